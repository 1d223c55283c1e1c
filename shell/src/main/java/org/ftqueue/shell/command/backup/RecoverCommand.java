package org.ftqueue.shell.command.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.FileErrors;
import org.ftqueue.env.Randomness;
import org.ftqueue.offline.LostChunksException;
import org.ftqueue.offline.Recovery;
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
            "take effect. It also reads the backlog, and reports chunks that have no intact copy.",
            "Plain output has five columns, separated by tabs: id, term, index, committed, newest."
        },
        footer = {"", "Examples:", "  ftq recover /var/lib/ftq/data/n3", "  ftq recover /var/lib/ftq/data/n3 --apply"})
public final class RecoverCommand extends ShellCommand {
    private static final String LOST_CHUNKS_REMEDY =
            "add --chunks-from with any other directory that has chunk files, or add"
                    + " --allow-lost-chunks to continue without these items";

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

    @Option(
            names = "--chunks-from",
            paramLabel = "DIR",
            description =
                    "Also take backlog chunks from this directory: a damaged or old data directory, or one with chunk files. Repeatable.")
    private List<Path> chunksFrom = new ArrayList<>();

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        try (Recovery recovery = Recovery.of(directories, chunksFrom)) {
            if (apply && recovery.majority()) {
                throw new Failure(ExitCode.REJECTED, majority(recovery));
            }
            List<String> story = new ArrayList<>(story(recovery));
            recovery.survivors().forEach(survivor -> damagedTail(survivor).ifPresent(story::add));
            recovery.survivors()
                    .forEach(survivor -> uncounted(recovery, survivor).ifPresent(story::add));
            if (!apply) {
                if (!recovery.majority()) {
                    obstacle(recovery).ifPresent(line -> warn(line, story, shell));
                }
                print(recovery, story, shell);
                return ExitCode.APPLIED;
            }
            Recovery.Survivor newest = recovery.newest();
            String abandon = recovery.abandoned().isEmpty() ? "" : "abandon " + names(recovery.abandoned()) + " and ";
            shell.confirm(abandon + "make " + newest.id() + " the only node of a new cluster");
            Recovery.Recovered recovered = apply(recovery);
            story.add(newest.id() + " is cluster " + recovered.clusterId()
                    + " now. Start it, and add nodes to it. The earlier content of its directory is in "
                    + recovered.kept()
                    + ".");
            if (!recovered.lostChunks().isEmpty()) {
                warn(loss(recovered.lostChunks()), story, shell);
            }
            print(recovery, story, shell);
            return ExitCode.APPLIED;
        }
    }

    private static void warn(String line, List<String> story, Invocation shell) {
        story.add(line);
        if (!shell.output().forPeople()) {
            shell.output().remark(line);
        }
    }

    /** Returns why --apply would fail. */
    private static Optional<String> obstacle(Recovery recovery) {
        try {
            List<ChunkName> lost = recovery.findLostChunks();
            return lost.isEmpty()
                    ? Optional.empty()
                    : Optional.of("No survivor has a valid copy of " + LostChunksException.describe(lost) + "; "
                            + LOST_CHUNKS_REMEDY + ".");
        } catch (IOException e) {
            return Optional.of("--apply would fail: " + FileErrors.line(e) + ".");
        }
    }

    private static Optional<String> uncounted(Recovery recovery, Recovery.Survivor survivor) {
        return recovery.isMember(survivor)
                ? survivor.damage()
                        .map(damage ->
                                survivor.id() + " cannot start, so it does not count for a majority: " + damage + ".")
                : Optional.of(survivor.directory()
                        + " is not the directory of a current member, so it does not count for a majority.");
    }

    private Recovery.Recovered apply(Recovery recovery) throws IOException {
        UUID origin = Randomness.system().uuid();
        try {
            return allowLostChunks ? recovery.applyDespiteLostChunks(origin) : recovery.apply(origin);
        } catch (LostChunksException e) {
            throw new Failure(ExitCode.REJECTED, e.getMessage() + ", so nothing was changed; " + LOST_CHUNKS_REMEDY);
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
        story.add(newest.id()
                + (newest.hasForgottenEntries()
                        ? " has committed entries that the other nodes have forgotten"
                        : " has the newest log")
                + ", up to entry " + newest.log().index() + ", so the new cluster starts from it.");
        if (newest.hasForgottenEntries()) {
            story.add("What is left out: all that the other nodes have accepted without " + newest.id()
                    + ". To keep that too, take it from their queues or back it up before you stop them.");
        } else if (!recovery.lost().isEmpty()) {
            story.add("What may be lost: operations that " + names(recovery.lost()) + " acknowledged and " + newest.id()
                    + " did not receive. That is everything after entry "
                    + newest.log().index()
                    + ", usually the last moment, and all that happened while " + newest.id()
                    + " was down or cut off.");
        }
        long open = newest.log().index() - recovery.committedIndex();
        if (open > 0) {
            story.add("What may take effect: the last " + open + " entries, from " + (recovery.committedIndex() + 1)
                    + " on, are not known to be committed. Most were acknowledged; any that were not are"
                    + " applied now.");
        }
        if (!recovery.abandoned().isEmpty()) {
            story.add("Never start " + names(recovery.abandoned())
                    + " with their old data again: they would form the old cluster, beside the new one.");
        }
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
        return names(recovery.startable())
                + " are a majority of their cluster; start them as they are, and nothing is lost, unless a directory is an older"
                + " copy: never start that one, and give it with --chunks-from instead";
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).collect(Collectors.joining(" and "));
    }
}
