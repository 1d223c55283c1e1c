package org.ftqueue.shell.command.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.FileErrors;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.node.HaltFile;
import org.ftqueue.offline.LostChunksException;
import org.ftqueue.offline.Recovery;
import org.ftqueue.offline.RecoveryPlan;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.jobfile.ExportLines;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.restore.PauseOption;
import org.ftqueue.shell.restore.RestoreNotes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "recover",
        description = {
            "Recover a cluster from one surviving node, after a majority is lost or a bug halts it.",
            "Stop all surviving nodes and pass their data directories. Without --apply this is a dry run: it",
            "shows which node has the newest log, which changes may be lost, and which unconfirmed changes may",
            "take effect. It also replays the log, and reports a failing entry and chunks with no intact copy.",
            "The new cluster starts paused, unless the command proves that no confirmed request is lost.",
            "Plain output has five columns, separated by tabs: id, term, index, committed, newest."
        },
        footer = {
            "",
            "Examples:",
            "  ftq recover /var/lib/ftq/data/n3",
            "  ftq recover /var/lib/ftq/data/n3 --apply",
            "  ftq recover data/n1 data/n2 data/n3 --before 4711"
        })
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

    @Option(
            names = "--before",
            paramLabel = "INDEX",
            description =
                    "Drop the log entry at which the nodes halt, and all later ones. Needs the directory of every member.")
    private Optional<Long> before = Optional.empty();

    @Option(
            names = "--empty-queue",
            paramLabel = "LABEL",
            description = "Move the jobs of this queue to files and pause it, if its state triggers a bug. Repeatable.")
    private List<String> emptied = new ArrayList<>();

    @Mixin
    private PauseOption pause;

    @Option(
            names = "--allow-lost-requests",
            description = "With --before or --empty-queue: continue even if confirmed requests may be lost.")
    private boolean allowLostRequests;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        RecoveryPlan.Changes changes = changes();
        try (Recovery recovery = Recovery.of(directories, chunksFrom)) {
            List<String> story = new ArrayList<>();
            if (!changes.avoidBug()) {
                Optional<String> halt = halt(recovery);
                if (apply && recovery.majority()) {
                    throw new Failure(ExitCode.REJECTED, halt.orElse(majority(recovery)));
                }
                if (!recovery.majority()) {
                    story.addAll(story(recovery));
                } else if (halt.isEmpty()) {
                    tryReplay(recovery, story, shell);
                }
                halt.ifPresent(line -> warn(line + ".", story, shell));
            }
            recovery.survivors().forEach(survivor -> damagedTail(survivor).ifPresent(story::add));
            recovery.survivors()
                    .forEach(survivor -> uncounted(recovery, survivor).ifPresent(story::add));
            if (changes.avoidBug()) {
                runPlan(recovery, changes, story, shell);
            } else if (apply) {
                confirm(recovery, shell);
                List<String> notes = new ArrayList<>();
                report(recovery, apply(recovery, notes), story, shell);
                notes.forEach(line -> warn(line, story, shell));
            } else if (!recovery.majority()) {
                if (pause.pauses()) {
                    story.add("The new cluster starts with all queues paused, since finished jobs may run again.");
                }
                obstacle(recovery).ifPresent(line -> warn(line, story, shell));
            }
            print(recovery, story, shell);
            return ExitCode.APPLIED;
        }
    }

    private RecoveryPlan.Changes changes() {
        if (before.filter(index -> index < 1).isPresent()) {
            throw Failure.usage("--before must be at least 1; take the index from " + HaltFile.NAME);
        }
        return new RecoveryPlan.Changes(
                before.map(OptionalLong::of).orElse(OptionalLong.empty()),
                Invocation.checked(
                        () -> emptied.stream().map(Label::of).distinct().toList()),
                pause.choice());
    }

    private static Optional<String> halt(Recovery recovery) throws IOException {
        for (Recovery.Survivor survivor : recovery.survivors()) {
            long index = HaltFile.in(survivor.directory()).map(HaltFile::index).orElse(0L);
            if (index > Math.max(0, survivor.log().appliedIndex())) {
                return Optional.of(survivor.id() + " has halted at entry " + index
                        + "; if no majority gets past that entry, add '--before " + index + "'");
            }
        }
        return Optional.empty();
    }

    /** A node that runs out of memory ends before it can write its halt file, so only a replay shows the entry. */
    private static void tryReplay(Recovery recovery, List<String> story, Invocation shell) {
        try {
            recovery.tryReplay();
            story.add("Nothing has to be recovered: " + majority(recovery) + ".");
        } catch (Recovery.FailingEntryException e) {
            warn("The log of " + recovery.newest().id() + " cannot be replayed: " + e.getMessage() + ".", story, shell);
        } catch (IOException e) {
            warn(
                    "The entries of " + recovery.newest().id() + " were not checked: " + FileErrors.line(e) + ".",
                    story,
                    shell);
        }
    }

    private void runPlan(Recovery recovery, RecoveryPlan.Changes changes, List<String> story, Invocation shell)
            throws IOException {
        RecoveryPlan plan = new RecoveryPlan(recovery, changes, RestoreNotes::ofRecovery);
        Optional<String> refusal = refusal(recovery, plan);
        if (apply && refusal.isPresent()) {
            throw new Failure(ExitCode.REJECTED, "nothing was changed: " + refusal.get());
        }
        plan.lines().forEach(line -> warn(line, story, shell));
        if (refusal.isEmpty()) {
            warn(
                    plan.doubts().isEmpty() ? "No confirmed request is lost." : "Warning: " + doubts(plan) + ".",
                    story,
                    shell);
            neverStart(recovery).ifPresent(line -> warn(line, story, shell));
        }
        if (!apply) {
            warn(
                    refusal.map(why -> "--apply would fail: " + why + ".")
                            .orElse("Nothing was changed; add --apply to make "
                                    + recovery.newest().id() + " the new cluster."),
                    story,
                    shell);
            return;
        }
        confirm(recovery, shell);
        RecoveryPlan.Applied applied =
                plan.apply(Randomness.system().uuid(), job -> ExportLines.of(job.item(), job.unique()));
        report(recovery, applied.cluster(), story, shell);
        applied.lines().forEach(line -> warn(line, story, shell));
    }

    private Optional<String> refusal(Recovery recovery, RecoveryPlan plan) {
        if (!plan.doubts().isEmpty() && !allowLostRequests) {
            return Optional.of(
                    doubts(plan)
                            + ". Stop every member, and then give its directory or a new copy. If the other nodes or the earlier version get past the bug, run those instead; --allow-lost-requests accepts the loss");
        } else if (!recovery.newest().equals(recovery.survivors().get(0))) {
            return Optional.of(
                    "the new cluster must start from " + recovery.newest().id()
                            + ", but only the first directory is changed, since the others may be copies; run the command on that node, with its own directory first");
        } else if (!plan.lostChunks().isEmpty() && !allowLostChunks) {
            return Optional.of("no survivor has a valid copy of " + LostChunksException.describe(plan.lostChunks())
                    + "; " + LOST_CHUNKS_REMEDY);
        }
        return plan.obstacle();
    }

    private static String doubts(RecoveryPlan plan) {
        return "confirmed requests may be lost, because " + String.join(", and ", plan.doubts());
    }

    private static void confirm(Recovery recovery, Invocation shell) {
        String abandon = recovery.abandoned().isEmpty() ? "" : "abandon " + names(recovery.abandoned()) + " and ";
        shell.confirmWithoutCluster(abandon + "make " + recovery.newest().id() + " the only node of a new cluster");
    }

    private static void report(Recovery recovery, Recovery.Recovered recovered, List<String> story, Invocation shell) {
        warn(
                recovery.newest().id() + " is cluster " + recovered.clusterId()
                        + " now. Start it alone, and add empty nodes to it; with their old data, the others would form the old cluster again. The earlier content of its directory is in "
                        + recovered.kept() + ".",
                story,
                shell);
        if (Files.exists(recovered.kept().resolveSibling("../../" + ClusterChoice.FOUNDED_FILE))) {
            warn(
                    "Restart the workers and other clients that have found this local cluster by its directory: they wait for its old id.",
                    story,
                    shell);
        }
        if (!recovered.lostChunks().isEmpty()) {
            warn(loss(recovered.lostChunks()), story, shell);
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
                        .or(() -> Optional.of(
                                        survivor.id()
                                                + " lacks entries that it had committed, so its vote counts only if all members run.")
                                .filter(line -> recovery.isOlderCopy(survivor)))
                : Optional.of(survivor.directory()
                        + " is not the directory of a current member, so it does not count for a majority.");
    }

    /** Adds the lines about the pause to {@code notes}. */
    private Recovery.Recovered apply(Recovery recovery, List<String> notes) throws IOException {
        try {
            return recovery.applyChanged(Randomness.system().uuid(), allowLostChunks, state -> {
                notes.addAll(RestoreNotes.ofRecovery(state, pause.pauses()));
                if (pause.pauses()) {
                    state.restoredQueues().pauseAll();
                }
            });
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
        neverStart(recovery).ifPresent(story::add);
        return story;
    }

    private static Optional<String> neverStart(Recovery recovery) {
        return recovery.abandoned().isEmpty()
                ? Optional.empty()
                : Optional.of("Never start " + names(recovery.abandoned())
                        + " with their old data again: they would form the old cluster, beside the new one.");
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
