package org.ftqueue.internal.worker;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;

/**
 * One way in which the cluster refuses the output of a job. Its worker takes from 'jobs' and 'second', and has no right on 'other'.
 *
 * @param setup runs when the jobs are in their queues
 * @param script in the language of {@link SimulatedWorkers}
 * @param cause a text that the worker must log with the job's id
 */
record BadJob(Reason reason, Consumer<GuardedQueues> setup, String script, Fate fate, String cause) {
    enum Fate {
        /** The obstacle passes. */
        DONE,
        GOES_BACK,
        WAITS,
        WAITS_FOR_SPACE
    }

    private static final Label BATCH = Label.of("batch");
    private static final String HINT = "as scripted";
    private static final String MARK = "refuse-me";

    /** Has no default, so a new reason does not compile without its case. */
    static List<BadJob> of(Reason reason) {
        return switch (reason) {
            case ACCESS_DENIED ->
                List.of(
                        new BadJob(reason, queues -> {}, "push other x", Fate.WAITS, "ftq access grant bob push other"),
                        new BadJob(
                                reason,
                                queues -> {
                                    queues.create("other");
                                    openBatch(queues, "other", "x");
                                },
                                "close batch",
                                Fate.WAITS,
                                "'bob'"));
            case NO_SUCH_QUEUE ->
                List.of(new BadJob(reason, queues -> {}, "push missing x", Fate.GOES_BACK, "missing"));
            case LIMIT_EXCEEDED ->
                List.of(
                        new BadJob(
                                reason, BadJob::fillQueue, "push side x", Fate.WAITS_FOR_SPACE, "'side' holds 1 item"),
                        new BadJob(reason, BadJob::fillQueue, "push side x x", Fate.GOES_BACK, "do not fit"),
                        new BadJob(reason, BadJob::fillGroup, "push side x", Fate.GOES_BACK, "--group-max-items"),
                        // The worker itself drains these two.
                        new BadJob(reason, queues -> queues.limit("second", 5), "push second x x x x x", Fate.DONE, ""),
                        new BadJob(reason, queues -> queues.limit("jobs", 6), "push jobs x x x x x", Fate.DONE, ""),
                        scripted(reason, Fate.WAITS, HINT));
            case NO_SUCH_BATCH ->
                List.of(new BadJob(reason, queues -> {}, "join results batch", Fate.GOES_BACK, "'batch'"));
            case BATCH_CLOSED ->
                List.of(new BadJob(
                        reason,
                        queues -> {
                            openBatch(queues, "side", "x");
                            queues.apply(new QueueCommand.CloseBatch(BATCH));
                        },
                        "join results batch",
                        Fate.GOES_BACK,
                        "'batch'"));
            case BATCH_CONFLICT ->
                List.of(new BadJob(
                        reason,
                        queues -> openBatch(queues, "results", "other"),
                        "open results batch",
                        Fate.GOES_BACK,
                        "'batch'"));
            case NO_SPACE -> List.of(scripted(reason, Fate.WAITS_FOR_SPACE, HINT));
            case TOO_LARGE, MALFORMED, NOT_YET, UNKNOWN -> List.of(scripted(reason, Fate.GOES_BACK, HINT));
            case LEASE_LOST -> List.of(scripted(reason, Fate.GOES_BACK, "lost"));
            case BUSY, NO_LEADER, STOPPING, WINDOW_FULL, OUT_OF_ORDER, SESSION_EXPIRED ->
                List.of(scripted(reason, Fate.DONE, ""));
            // Only other commands get these, or a connection at its start.
            case QUEUE_EMPTY,
                    NOT_AN_INT,
                    QUEUE_NOT_EMPTY,
                    REQUEST_ID_REUSED,
                    ALREADY_FOUNDED,
                    WRONG_CLUSTER,
                    UNSUPPORTED_VERSION,
                    NO_SUCH_POSITION,
                    NO_SUCH_ACCOUNT,
                    ACCOUNT_EXISTS,
                    NOT_LOGGED_IN,
                    FENCED,
                    WRONG_PASSWORD,
                    TOO_MANY_ATTEMPTS,
                    MAILBOX_FULL,
                    MAILBOX_NOT_EMPTY,
                    BAD_PATTERN,
                    PATTERN_TOO_COMPLEX,
                    CHANGE_GOING_ON,
                    MEMBERS_DIFFER,
                    NOT_JOINING,
                    QUORUM_AT_RISK,
                    NO_ADMIN,
                    NO_SUCH_GRANT,
                    NO_SUCH_SCHEDULE,
                    SCHEDULE_EXISTS,
                    NO_SUCH_ITEM,
                    ITEM_GONE -> List.of();
        };
    }

    private static void fillQueue(GuardedQueues queues) {
        queues.limit("side", 1);
        queues.add("side", "x", PushOptions.NONE);
    }

    private static void fillGroup(GuardedQueues queues) {
        queues.makeFair("side", Fairness.Change.NONE.withGroupMaxItems(1));
        queues.add("side", "x", PushOptions.NONE);
    }

    private static void openBatch(GuardedQueues queues, String then, String body) {
        queues.apply(new QueueCommand.OpenBatch(new BatchDefinition(BATCH, Label.of(then), Item.of(body))));
    }

    /** For a refusal that a healthy node does not give. If the obstacle passes, only the first request is refused. */
    private static BadJob scripted(Reason reason, Fate fate, String cause) {
        Consumer<GuardedQueues> setup = queues -> {
            AtomicInteger left = new AtomicInteger(fate == Fate.DONE ? 1 : Integer.MAX_VALUE);
            queues.cluster.refuse(request -> new String(request.command(), StandardCharsets.ISO_8859_1).contains(MARK)
                            && left.getAndDecrement() > 0
                    ? Optional.of(Outcome.rejected(reason, HINT))
                    : Optional.empty());
        };
        return new BadJob(reason, setup, "push side " + MARK, fate, cause);
    }

    /** Returns whether the test gives the refusal, and not the replica. */
    boolean isScripted() {
        return script.contains(MARK);
    }
}
