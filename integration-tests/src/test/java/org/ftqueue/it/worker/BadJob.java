package org.ftqueue.it.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.client.WorkItem;

/**
 * One way in which the cluster refuses the output of a job. In all texts, {@code @} stands for the prefix of a trial's names.
 *
 * @param setup commands of {@code ftq}; empty if a {@link RefusingProxy} gives the refusal
 * @param body as {@link #run} reads it
 * @param cause a text that the worker must log with the job's id
 */
record BadJob(Reason reason, Optional<String> setup, String body, Fate fate, String cause) {
    enum Fate {
        /** The obstacle passes. */
        DONE,
        GOES_BACK,
        WAITS,
        WAITS_FOR_SPACE
    }

    private static final String FULL = "queue create @full; queue set @full --max-items 1; queue push @full x";

    /** Has no default, so a new reason does not compile without its case. */
    static List<BadJob> of(Reason reason) {
        return switch (reason) {
            case ACCESS_DENIED ->
                List.of(
                        real(reason, "", "push other-@ 1", Fate.WAITS, "ftq access grant bob push other-@"),
                        real(
                                reason,
                                "queue create other-@; batch open @batch --then other-@ x",
                                "close @batch",
                                Fate.WAITS,
                                "'bob'"));
            case NO_SUCH_QUEUE -> List.of(real(reason, "", "push @missing 1", Fate.GOES_BACK, "@missing"));
            case LIMIT_EXCEEDED ->
                List.of(
                        real(reason, FULL, "push @full 1", Fate.WAITS_FOR_SPACE, "'@full' holds 1 item"),
                        real(reason, FULL, "push @full 2", Fate.GOES_BACK, "do not fit"),
                        real(
                                reason,
                                "queue create @fair; queue set @fair --fair on --group-max-items 1; queue push @fair x",
                                "push @fair 1",
                                Fate.GOES_BACK,
                                "--group-max-items"),
                        // The worker itself drains these two.
                        real(reason, "queue set @second --max-items 5", "push @second 5", Fate.DONE, ""),
                        real(reason, "queue set @first --max-items 6", "push @first 5", Fate.DONE, ""),
                        scripted(reason, Fate.WAITS, RefusingProxy.HINT));
            case NO_SUCH_BATCH -> List.of(real(reason, "", "join @out @batch", Fate.GOES_BACK, "@batch"));
            case BATCH_CLOSED ->
                List.of(real(
                        reason,
                        "queue create @then; batch open @batch --then @then x; batch close @batch",
                        "join @out @batch",
                        Fate.GOES_BACK,
                        "@batch"));
            case BATCH_CONFLICT ->
                List.of(real(
                        reason, "batch open @batch --then @out other", "open @out @batch", Fate.GOES_BACK, "@batch"));
            case NO_SPACE -> List.of(scripted(reason, Fate.WAITS_FOR_SPACE, RefusingProxy.HINT));
            case TOO_LARGE, MALFORMED, NOT_YET -> List.of(scripted(reason, Fate.GOES_BACK, RefusingProxy.HINT));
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

    private static BadJob real(Reason reason, String setup, String body, Fate fate, String cause) {
        return new BadJob(reason, Optional.of(setup), body, fate, cause);
    }

    private static BadJob scripted(Reason reason, Fate fate, String cause) {
        return new BadJob(
                reason,
                Optional.empty(),
                "send @side " + RefusingProxy.mark(reason, fate == Fate.DONE, "@"),
                fate,
                cause);
    }

    /** The handler of all jobs; {@code bad_jobs.py} has the same. A body is a list of statements, and {@code x} does nothing. */
    static void run(WorkItem item) {
        for (String statement : item.text().split("; ")) {
            String[] words = statement.split(" ");
            switch (words[0]) {
                case "push" ->
                    item.push(words[1], "x".repeat(Integer.parseInt(words[2])).split(""));
                case "send" -> item.push(words[1], words[2]);
                case "join" ->
                    item.push(new QueueCommand.Push(
                            QueueRef.of(Label.of(words[1])),
                            List.of(Item.of("x")),
                            PushOptions.NONE.inBatch(Label.of(words[2]))));
                case "open" ->
                    item.openBatch(new BatchDefinition(Label.of(words[2]), Label.of(words[1]), Item.of("x")));
                case "close" -> item.closeBatch(Label.of(words[1]));
                case "checkpoint" -> item.checkpoint("a", "1");
                default -> assertThat(statement).isEqualTo("x");
            }
        }
    }
}
