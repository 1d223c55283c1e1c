package org.ftqueue.shell.command.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.Randomness;
import org.ftqueue.node.LostChunksException;
import org.ftqueue.node.Recovery;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = {
            "Recover a cluster from one surviving node, after a majority is permanently lost.",
            "Stop all surviving nodes and pass their data directories. Without --apply this is a dry run: it",
            "shows which node has the newest log, which changes may be lost, and which unconfirmed changes may",
            "take effect.",
            "Plain output has five columns, separated by tabs: id, term, index, committed, newest."
        },
        footer = {"", "Examples:", "  ftq recover /var/lib/ftq/data/n3", "  ftq recover /var/lib/ftq/data/n3 --apply"})
public final class RecoverCommand extends ShellCommand {
    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("id"),
            Column.everywhere("term"),
            Column.everywhere("index"),
            Column.everywhere("committed"),
            Column.everywhere("newest"),
            Column.notPlain("directory"));

    @Parameters(
            paramLabel = "DIR",
            arity = "1..*",
            description = "Data directories of stopped nodes; each contains a node.json.")
    private List<Path> directories;

    @Option(names = "--apply", description = "Create a new cluster from the node with the newest log.")
    private boolean apply;

    @Option(
            names = "--allow-lost-chunks",
            description = "With --apply: continue even if some backlog chunks have no intact copy in any directory.")
    private boolean allowLostChunks;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        try (Recovery recovery = Recovery.of(directories)) {
            if (apply && recovery.majority()) {
                throw new Failure(ExitCode.REJECTED, majority(recovery));
            }
            List<String> story = new ArrayList<>(story(recovery));
            recovery.survivors().forEach(survivor -> damagedTail(survivor).ifPresent(story::add));
            if (!apply) {
                print(recovery, story, shell);
                return ExitCode.APPLIED;
            }
            Recovery.Survivor newest = recovery.newest();
            shell.confirm("abandon " + names(recovery.lost()) + " and make " + newest.id()
                    + " the only node of a new cluster");
            Recovery.Recovered recovered = apply(recovery);
            story.add(newest.id() + " is cluster " + recovered.clusterId()
                    + " now. Start it, and add nodes to it. The earlier content of its directory is in "
                    + recovered.kept()
                    + ".");
            if (!recovered.lostChunks().isEmpty()) {
                String loss = loss(recovered.lostChunks());
                story.add(loss);
                if (!shell.output().forPeople()) {
                    shell.output().remark(loss);
                }
            }
            print(recovery, story, shell);
            return ExitCode.APPLIED;
        }
    }

    private Recovery.Recovered apply(Recovery recovery) throws IOException {
        UUID origin = Randomness.system().uuid();
        try {
            return allowLostChunks ? recovery.applyDespiteLostChunks(origin) : recovery.apply(origin);
        } catch (LostChunksException e) {
            throw new Failure(
                    ExitCode.REJECTED,
                    e.getMessage() + ", so nothing was changed; also give the directory of any other node, or add"
                            + " --allow-lost-chunks to continue without these items");
        }
    }

    private static void print(Recovery recovery, List<String> story, Invocation shell) {
        Recovery.Survivor newest = recovery.newest();
        List<List<Cell>> rows = recovery.survivors().stream()
                .map(survivor -> Cell.row(
                        survivor.id().value(),
                        survivor.log().term(),
                        survivor.log().index(),
                        survivor.log().committedIndex(),
                        survivor == newest,
                        survivor.directory().toString()))
                .toList();
        shell.print(Result.rows(
                "nodes",
                COLUMNS,
                rows,
                Field.onlyData("cluster", newest.cluster()),
                Field.onlyData(
                        "lost",
                        new Cell.Names(
                                recovery.lost().stream().map(NodeId::value).toList())),
                Field.onlyData("majority", recovery.majority()),
                Field.onlyData("story", new Cell.Names(story))));
        if (shell.output().forPeople()) {
            shell.output().tell("");
            story.forEach(shell.output()::tell);
        }
    }

    private static List<String> story(Recovery recovery) {
        if (recovery.majority()) {
            return List.of("Nothing has to be recovered: " + majority(recovery) + ".");
        }
        Recovery.Survivor newest = recovery.newest();
        List<String> story = new ArrayList<>();
        story.add(newest.id() + " has the newest log, up to entry "
                + newest.log().index() + ", so the new cluster starts from it.");
        story.add("What may be lost: operations that " + names(recovery.lost()) + " acknowledged and " + newest.id()
                + " did not receive. That is everything after entry "
                + newest.log().index()
                + ", usually the last moment, and all that happened while " + newest.id() + " was down or cut off.");
        long open = newest.log().index() - recovery.committedIndex();
        if (open > 0) {
            story.add("What may take effect: the last " + open + " entries, from " + (recovery.committedIndex() + 1)
                    + " on, are not known to be committed. Most were acknowledged; any that were not are"
                    + " applied now.");
        }
        story.add("Never start " + names(recovery.lost())
                + " with their old data again: they would form the old cluster, beside the new one.");
        return story;
    }

    private static Optional<String> damagedTail(Recovery.Survivor survivor) {
        return survivor.log()
                .tail()
                .map(tail -> "The log of " + survivor.id() + " has a damaged tail, at byte " + tail.position() + " of "
                        + tail.file() + ". Its entries from " + tail.first() + " on are left out here"
                        + (tail.holdsCommitted() ? ", though they were committed up to " + tail.applied() : "")
                        + ". To start it in the old cluster, it needs 'ftq log repair'.");
    }

    private static String loss(List<ChunkName> chunks) {
        return "No survivor has a valid copy of " + LostChunksException.describe(chunks)
                + ". A queue stalls at such a chunk until 'ftq queue skip-lost' deletes its items; the other queues work.";
    }

    private static String majority(Recovery recovery) {
        return names(recovery.survivors().stream().map(Recovery.Survivor::id).toList())
                + " are a majority of their cluster; start them as they are, and nothing is lost";
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(" and "));
    }
}
