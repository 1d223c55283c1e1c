package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectionDetail.Obstacle;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "move",
        description = {
            "Move the jobs of one queue to the end of another, in their order. Prints how many were moved.",
            "Moves the jobs that are ready when the command starts, in atomic batches of up to 10,000 jobs",
            "or 1 MiB. A job is always in exactly one of the two queues.",
            "Delayed and leased jobs stay, and so do those that wait for them in a group; a remark counts them.",
            "--group needs a fair source queue."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue move failed jobs",
            "  ftq queue move failed jobs --count 1",
            "  ftq queue move imports parked --group acme"
        })
final class QueueMove extends ShellCommand implements DashedWords {
    @Parameters(index = "0", paramLabel = "FROM", description = "Label of the source queue.")
    private Label from;

    @Parameters(index = "1", paramLabel = "TO", description = "Label of the destination queue.")
    private Label to;

    @Option(
            names = "--count",
            paramLabel = "N",
            description = "Maximum number of jobs to move, starting at the head (default: all).")
    private Long count;

    @Mixin
    private GroupOption group = new GroupOption();

    @Override
    protected ExitCode run(Invocation shell) {
        if (count != null && count < 1) {
            throw Failure.usage("--count is " + count + "; at least 1 item can be moved");
        }
        Optional<Label> only = group.get();
        if (only.isPresent()) {
            return moveGroup(only.get(), shell);
        }
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        Moves moves = new Moves();
        Operations.Done last = work.run(
                moves::position,
                () -> moves.send(operations, shell.options().requestId().isPresent(), shell.deadline()));
        ExitCode code = operations.print(last, Field.everywhere("moved", moves.moved));
        remarkOnRest(moves.moved, shell);
        return code;
    }

    private ExitCode moveGroup(Label only, Invocation shell) {
        GroupRequests requests = new GroupRequests(shell, "moved");
        long most = count == null ? Long.MAX_VALUE : count;
        long ready = group.count(QueueRef.of(from), new Operations(shell))
                .map(ItemCounts::ready)
                .orElse(0L);
        ExitCode code = requests.run(
                most,
                Math.min(most, ready),
                (items, end) -> new MoveGroup(QueueRef.of(from), only, QueueRef.of(to), items, end));
        remarkOnRest(requests.count(), shell);
        return code;
    }

    /** Says what the source still has, unless the caller got all that it asked for. */
    private void remarkOnRest(long moved, Invocation shell) {
        if ((count != null && moved == count) || shell.options().requestId().isPresent()) {
            return;
        }
        group.count(QueueRef.of(from), new Operations(shell))
                .filter(left -> !left.isEmpty())
                .ifPresent(left -> shell.output()
                        .remark("ftq: items" + group.display() + " left in '" + from + "': " + left.all()
                                + (left.ready() == 0
                                        ? "; only ready items move"
                                        : "; the ready ones came later"
                                                + (group.get().isPresent()
                                                        ? ""
                                                        : ", or wait for a leased or delayed item of their group"))));
    }

    /** The requests of one run of the command. */
    private final class Moves {
        private static final long RETRY_MILLIS = 20;

        private long moved;
        private long left;

        /** Sends them, and returns the last. With {@code once}, it asks for one step of an earlier command. */
        Operations.Done send(Operations operations, boolean once, Duration timeout) throws InterruptedException {
            left = count != null
                    ? count
                    : once
                            ? QueueCommand.MAX_BATCH
                            : operations
                                    .readNow(new QueueCommand.Query.Size(QueueRef.of(from)))
                                    .number();
            Operations.Done step;
            do {
                step = step(operations, once ? Duration.ZERO : timeout);
                moved += step.number();
                left -= step.number();
            } while (left > 0 && step.number() > 0 && !once);
            return step;
        }

        /** Waits up to so long while the queue looks for its next item: behind blocked groups, or because it is becoming fair. */
        private Operations.Done step(Operations operations, Duration timeout) throws InterruptedException {
            long endNanos = System.nanoTime() + timeout.toNanos();
            while (true) {
                try {
                    return operations.change(new QueueCommand.Move(QueueRef.of(from), QueueRef.of(to), stepItems()));
                } catch (Failure failure) {
                    if (!failure.detail(Obstacle.class).equals(Optional.of(Obstacle.SEARCHING))
                            || System.nanoTime() - endNanos >= 0) {
                        throw failure;
                    }
                }
                Thread.sleep(RETRY_MILLIS);
            }
        }

        private int stepItems() {
            return (int) Math.max(1, Math.min(left, QueueCommand.MAX_BATCH));
        }

        Failure position(Failure failure) {
            if (moved == 0 && failure.isDefinite()) {
                return failure;
            }
            String rest = count == null
                    ? "run the command again for the rest"
                    : left == 0
                            ? "nothing is left to do"
                            : "continue with --count " + left
                                    + (failure.request().isPresent() ? ", less what the last request has moved" : "");
            return failure.at(new Failure.Step(
                    PartialWork.counted(moved, "item") + " moved before; " + rest,
                    List.of(
                            "queue",
                            "move",
                            "--count",
                            Integer.toString(stepItems()),
                            "--",
                            from.toString(),
                            to.toString())));
        }
    }
}
