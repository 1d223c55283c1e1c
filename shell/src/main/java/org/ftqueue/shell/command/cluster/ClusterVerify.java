package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ftqueue.api.Digest;
import org.ftqueue.api.Position;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.NodeProbe;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;

@Command(
        name = "verify",
        description = {
            "Check that all replicas agree, by comparing digests of their state at one log position.",
            "Exit code 0 if the digests of all reachable nodes are equal, 1 if they differ, 3 if a reachable",
            "node did not reach that position."
        },
        footer = {"", "Examples:", "  ftq cluster verify", "  ftq cluster verify -o json"})
final class ClusterVerify extends ShellCommand {
    private static final Duration BETWEEN_QUESTIONS = Duration.ofMillis(50);

    private record Verdict(ClusterView.Member member, Optional<Digest> digest) {}

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        shell.raftCluster("'cluster verify'");
        Position position = new Operations(shell).digest().position();
        ClusterView view = shell.view();
        long deadlineNanos = System.nanoTime() + shell.deadline().toNanos();
        List<Verdict> verdicts = new ArrayList<>();
        for (ClusterView.Member member : view.members()) {
            verdicts.add(new Verdict(
                    member,
                    member.status().isPresent()
                            ? digest(member.address(), position, deadlineNanos)
                            : Optional.empty()));
        }
        return report(verdicts, position, shell);
    }

    private static ExitCode report(List<Verdict> verdicts, Position position, Invocation shell) {
        Optional<Digest> first =
                verdicts.stream().flatMap(verdict -> verdict.digest().stream()).findFirst();
        List<List<Cell>> rows = verdicts.stream()
                .map(verdict -> Cell.row(
                        verdict.member().id(),
                        outcome(verdict, first),
                        verdict.digest().map(digest -> new Cell.Hash(digest.chainHex())),
                        verdict.digest().map(digest -> new Cell.Hash(digest.contentHex()))))
                .toList();
        var outcomes = verdicts.stream().map(verdict -> outcome(verdict, first)).collect(Collectors.toSet());
        shell.print(Result.rows(
                "nodes",
                List.of(
                        Column.everywhere("id"),
                        Column.everywhere("digests").rank(1),
                        Column.notPlain("chain").rank(2),
                        Column.notPlain("content").rank(2)),
                rows,
                Field.onlyData("position", position),
                Field.onlyData("equal", !outcomes.contains("DIFFERENT") && !outcomes.contains("behind"))));
        long contents = verdicts.stream()
                .flatMap(verdict -> verdict.digest().stream())
                .map(Digest::contentHex)
                .distinct()
                .count();
        if (outcomes.contains("DIFFERENT") && contents == 1) {
            shell.output()
                    .remark(
                            "ftq: the nodes hold equal data, but have answered an earlier request differently, as when a read meets a bug in only one version; look for 'met a bug' in their logs, and see docs/operating/halts.md");
        }
        return outcomes.contains("DIFFERENT")
                ? ExitCode.REJECTED
                : outcomes.contains("behind") ? ExitCode.EMPTY : ExitCode.APPLIED;
    }

    private static String outcome(Verdict verdict, Optional<Digest> first) {
        if (verdict.digest().isEmpty()) {
            return verdict.member().status().isPresent() ? "behind" : "unreachable";
        }
        Digest digest = verdict.digest().get();
        boolean equal = digest.chainHex().equals(first.orElseThrow().chainHex())
                && digest.contentHex().equals(first.orElseThrow().contentHex());
        return equal ? "equal" : "DIFFERENT";
    }

    /** A node that is behind refuses until it has got there. */
    private static Optional<Digest> digest(NodeAddress node, Position position, long deadlineNanos)
            throws InterruptedException {
        while (true) {
            Optional<Digest> digest = NodeProbe.digest(node, position.index(), Invocation.NODE_PATIENCE)
                    .handle((answer, refusal) -> Optional.ofNullable(answer))
                    .join();
            if (digest.isPresent() || System.nanoTime() > deadlineNanos) {
                return digest;
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_QUESTIONS.toNanos());
        }
    }
}
