package org.ftqueue.shell.command.cluster;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Position;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.shell.command.cluster.ReplicaDigests.Replica;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.targets.TargetView;
import picocli.CommandLine.Command;

@Command(
        name = "verify",
        description = {
            "Check that all replicas agree, by comparing digests of their state at one log position.",
            "Exit code 0 if the digests of all reachable nodes are equal, 1 if they differ, 3 if a reachable",
            "node did not reach that position.",
            "It also compares the members of a sequencer group. A group needs all of its members, so the exit",
            "code is 4 if one does not answer."
        },
        footer = {"", "Examples:", "  ftq cluster verify", "  ftq cluster verify -o json"})
final class ClusterVerify extends ReadingCommand {

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        Position position = new Operations(shell).digest().position();
        TargetView view = TargetView.of(shell);
        return report(ReplicaDigests.fetch(view, position, shell), view.needsAllMembers(), position, shell);
    }

    /** @param needsAll whether the replicas are a sequencer group, which does not work without one of them */
    static ExitCode exitCode(List<Replica> replicas, boolean needsAll) {
        Optional<Digest> first = first(replicas);
        var outcomes = replicas.stream().map(replica -> outcome(replica, first)).toList();
        if (outcomes.contains("DIFFERENT")) {
            return ExitCode.REJECTED;
        }
        if (needsAll ? outcomes.contains("unreachable") : replicas.stream().noneMatch(Replica::reachable)) {
            return ExitCode.UNAVAILABLE;
        }
        return outcomes.contains("behind") ? ExitCode.EMPTY : ExitCode.APPLIED;
    }

    private static Optional<Digest> first(List<Replica> replicas) {
        return replicas.stream().flatMap(replica -> replica.digest().stream()).findFirst();
    }

    private static ExitCode report(List<Replica> replicas, boolean needsAll, Position position, Invocation shell) {
        Optional<Digest> first = first(replicas);
        List<List<Cell>> rows = replicas.stream()
                .map(replica -> Cell.row(
                        replica.id(),
                        outcome(replica, first),
                        replica.digest().map(digest -> new Cell.Hash(digest.chainHex())),
                        replica.digest().map(digest -> new Cell.Hash(digest.contentHex()))))
                .toList();
        ExitCode code = exitCode(replicas, needsAll);
        shell.print(Result.rows(
                "nodes",
                List.of(
                        Column.everywhere("id"),
                        Column.everywhere("digests").rank(1),
                        Column.notPlain("chain").rank(2),
                        Column.notPlain("content").rank(2)),
                rows,
                Field.onlyData("position", position),
                Field.onlyData("equal", code == ExitCode.APPLIED)));
        long contents = replicas.stream()
                .flatMap(replica -> replica.digest().stream())
                .map(Digest::contentHex)
                .distinct()
                .count();
        if (code == ExitCode.REJECTED && contents == 1) {
            shell.output()
                    .remark(
                            "ftq: the nodes hold equal data, but have answered an earlier request differently, as when a read meets a bug in only one version; look for 'met a bug' in their logs, and see docs/operating/halts.md");
        }
        return code;
    }

    private static String outcome(Replica replica, Optional<Digest> first) {
        if (replica.digest().isEmpty()) {
            return replica.reachable() ? "behind" : "unreachable";
        }
        Digest digest = replica.digest().get();
        boolean equal = digest.chainHex().equals(first.orElseThrow().chainHex())
                && digest.contentHex().equals(first.orElseThrow().contentHex());
        return equal ? "equal" : "DIFFERENT";
    }
}
