package org.ftqueue.it.upgrade;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;

/**
 * Sends what level 8 adds: the pause of a schedule, and long waits of SQS. Its methods block, and throw {@link IllegalStateException}
 * for a wrong answer.
 *
 * @param queue exists, is empty, and is empty again after each method
 */
record LevelEightRequests(ClientOptions options, Label queue) {
    static final String SCHEDULE = "held";

    private static final int DAY_SECONDS = 86_400;

    private List<QueueCommand> commands() {
        SqsCommands.Message delayed =
                new SqsCommands.Message(Item.of("x"), Attributes.NONE, 1, DAY_SECONDS, Optional.empty(), "", false);
        return List.of(
                new QueueCommand.PauseSchedule(SCHEDULE),
                new SqsCommands.SqsSend(queue, "", List.of(delayed)),
                new SqsCommands.SqsSettle(
                        queue, "", List.of(new SqsCommands.Change(0, new Lease(1, 0, 1), DAY_SECONDS))));
    }

    /** Long waits reach the log even below level 8, so the next comparison of replicas shows whether both versions reject them alike. */
    void requireRefused() {
        try (FtqClient client = FtqClient.connect(options)) {
            for (QueueCommand command : commands()) {
                Outcome outcome = client.submit(command).join().outcome();
                if (!(outcome instanceof Outcome.Rejected rejected
                        && rejected.reason().mayMeanLowerLevel())) {
                    throw new IllegalStateException("below level 8, " + command + " gets " + outcome);
                }
            }
        }
    }

    /** Pauses {@link #SCHEDULE} and sends the long waits. Both must outlast {@code meanwhile}. */
    void requireKeptThrough(Steps.Action meanwhile) throws InterruptedException {
        try (FtqClient client = FtqClient.connect(options)) {
            client.addSchedule(new ScheduleDefinition(
                            SCHEDULE, Timetable.every(Duration.ofDays(366)), queue, Item.of("x")))
                    .join();
            for (QueueCommand command : commands()) {
                Outcome outcome = client.submit(command).join().outcome();
                if (!(outcome instanceof Outcome.Applied)) {
                    throw new IllegalStateException("at level 8, " + command + " gets " + outcome);
                }
            }
            meanwhile.run();
            boolean paused = client.schedules().join().get(0).paused();
            long ready = client.size(QueueRef.of(queue)).join();
            client.removeSchedule(SCHEDULE).join();
            long stored = client.purge(QueueRef.of(queue)).join();
            if (!paused || ready != 0 || stored != 1) {
                throw new IllegalStateException("one delayed message and a pause were expected; paused: " + paused
                        + ", ready: " + ready + ", stored: " + stored);
            }
        }
    }
}
