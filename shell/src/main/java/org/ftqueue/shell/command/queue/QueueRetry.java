package org.ftqueue.shell.command.queue;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Seen;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.shell.command.queue.repair.NewBody;
import org.ftqueue.shell.command.queue.repair.RetryNotes;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.IdSteps;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "retry",
        customSynopsis = {"ftq queue retry [OPTIONS] LABEL ID…", "       ftq queue retry [OPTIONS] LABEL --all"},
        description = {
            "Return dead letters to the queue that they failed in, or make delayed jobs ready now.",
            "Prints the number of retried jobs. A dead letter goes to the tail of its original queue, with its",
            "attempts reset. LABEL is the original queue or the dead-letter queue.",
            "Exit code 1 if an id is not found; the other jobs are still retried."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue retry jobs 3-1042",
            "  ftq queue retry jobs 3-1042 --from-start",
            "  ftq queue retry jobs 3-1042 --edit",
            "  ftq queue retry jobs --all",
            "  ftq queue retry jobs --all --group acme",
            "  ftq queue retry jobs --all --match 'timed out'"
        })
final class QueueRetry extends ShellCommand implements DashedWords, Trait.TakesJobs {
    @Mixin
    private ItemArguments arguments = new ItemArguments();

    @Option(
            names = "--all",
            description = "Retry all dead letters that exist when the command starts, but no delayed jobs.")
    private boolean all;

    @Option(
            names = "--match",
            paramLabel = "TEXT",
            description = "With --all: only dead letters with this text in their body, attributes or failure.")
    private String match = "";

    @Option(
            names = "--from-start",
            description = "Drop the checkpoints and the progress of the retried jobs, so that all steps run again."
                    + RetryNotes.FROM_START_HELP)
    private boolean fromStart;

    @Mixin
    private NewBody body = new NewBody();

    @Mixin
    private GroupOption group = new GroupOption();

    @Override
    public List<ItemState> jobStates() {
        return List.of(ItemState.DEAD, ItemState.DELAYED);
    }

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        arguments.findMessageIds(shell);
        QueueRef queue = arguments.queue();
        if (all == !arguments.ids().isEmpty()) {
            throw Failure.usage(
                    all
                            ? "ids and --all are given; use one of them"
                            : "which item? Give ids as 'ftq queue items' prints them, or --all for all dead letters");
        }
        if (body.isGiven() && arguments.ids().size() != 1) {
            throw Failure.usage(
                    "a new body is for one id; for many jobs, correct an export and use 'ftq queue import --retry'");
        }
        if (all) {
            return retryAll(queue, shell);
        }
        if (!match.isEmpty()) {
            throw Failure.usage("--match goes with --all; ids name the items already");
        }
        if (group.get().isPresent()) {
            throw Failure.usage("--group goes with --all; ids name the items already");
        }
        if (body.isGiven()) {
            return body.retry(queue, arguments.ids().get(0), fromStart, shell);
        }
        ItemChanges changes = new ItemChanges(
                fromStart ? "retry --from-start" : "retry", arguments, ids -> request(queue, ids), shell);
        for (ItemState state : List.of(ItemState.READY, ItemState.LEASED)) {
            List<ItemId> unchanged = changes.had(Optional.of(state));
            if (!unchanged.isEmpty()) {
                shell.output()
                        .remark("not retried, since " + state.word() + " already: " + ItemArguments.some(unchanged));
            }
        }
        if (fromStart
                && Stream.of(ItemState.DEAD, ItemState.DELAYED)
                        .anyMatch(state -> !changes.had(Optional.of(state)).isEmpty())) {
            RetryNotes.fromStart(shell.output());
        }
        return changes.print("retried", Set.of(ItemState.DEAD, ItemState.DELAYED));
    }

    private QueueCommand request(QueueRef queue, List<ItemId> ids) {
        return fromStart ? new JobCommand.RetryFromStart(queue, ids) : new QueueCommand.RetryItems(queue, ids);
    }

    private ExitCode retryAll(QueueRef queue, Invocation shell) {
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("--all takes many requests, so --request-id does not apply; run it again without");
        }
        ItemFilter filter = Invocation.checked(() -> group.limit(ItemFilter.ALL.matching(match)));
        PartialWork work = new PartialWork(shell);
        Retries retries = new Retries(queue, work.operations());
        work.run(failure -> PartialWork.repeatable(failure, retries.count, "item", "retried"), () -> {
            retries.ofListed(filter.in(ItemState.DEAD), item -> true);
            if (QueueDescriptions.isDeadLetterQueue(
                    QueueDescriptions.describe(queue, work.operations()::readNow)
                            .details(),
                    work.operations())) {
                retries.ofListed(
                        filter.in(ItemState.READY),
                        item -> item.failure()
                                .map(failure -> !failure.queue().equals(item.queue()))
                                .orElse(true));
            }
            return retries.count;
        });
        return retries.print(shell);
    }

    /** Retries one page of a listing after the other. A listing leaves out later arrivals, so an item that fails again ends it too. */
    private final class Retries {
        private final QueueRef queue;
        private final Operations operations;
        private final ItemListing listing;
        private Optional<Operations.Done> last = Optional.empty();
        private long count;
        private long withoutOrigin;

        Retries(QueueRef queue, Operations operations) {
            this.queue = queue;
            this.operations = operations;
            this.listing = new ItemListing(operations::readNow, Long.MAX_VALUE, 0);
        }

        void ofListed(ItemFilter filter, Predicate<QueuedItem> wanted) {
            listing.list(
                    queue,
                    filter,
                    wanted,
                    items -> IdSteps.sendUntilFull(
                            items.stream().map(Seen.Job::of).toList(), this::retry));
        }

        private void retry(List<Seen.Job> jobs) {
            var done = operations.changeAnew(ListedJobs.retry(queue, jobs, fromStart));
            last = Optional.of(done);
            List<Optional<ItemState>> before =
                    ItemOps.RETRY.decodeReply(done.applied().reply());
            count += Collections.frequency(before, Optional.of(ItemState.DEAD));
            withoutOrigin += Collections.frequency(before, Optional.of(ItemState.READY));
        }

        ExitCode print(Invocation shell) {
            if (withoutOrigin > 0) {
                shell.output()
                        .remark("not retried, since they have no record of a queue that they failed in: "
                                + withoutOrigin + "; 'ftq queue move' moves them");
            }
            if (fromStart && count > 0) {
                RetryNotes.fromStart(shell.output());
            }
            Field retried = Field.everywhere("retried", count);
            return last.isPresent()
                    ? operations.print(last.get(), retried)
                    : shell.print(Result.one(retried, listing.position(), Field.onlyData("requestId", Cell.ABSENT)));
        }
    }
}
