package org.ftqueue.it.upgrade;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Distribution;

/**
 * A dead letter with a group, and an open batch with a dead member, which the release leaves for the upgraded cluster. The first still
 * holds its group, and the second still blocks its batch. Its queues are empty at the end.
 */
record EarlierFailures(TypedCommands commands, ClientOptions options) {
    static final List<String> QUEUES = List.of("events", "events.dead", "pages", "pages.dead", "books");

    /** Must be called while all nodes run the release. */
    void leave(Distribution release) {
        commands.require(
                release,
                "",
                "queue push events opened paid closed --group account",
                "batch open earlier --then books bound",
                "queue push pages torn --batch earlier");
        rejectFirst("events");
        rejectFirst("pages");
    }

    /**
     * Must be called after the raise.
     *
     * @throws IllegalStateException if a rule is broken
     */
    void finish(Distribution release, Distribution current) {
        commands.require(release, "", "queue show events", "queue list");
        require(take("events").isEmpty(), "an item has passed the dead letter of its group");
        commands.require(release, "opened\npaid\nclosed\n", "queue retry events --all", "queue pop events --count 3");

        commands.require(current, "0\n", "batch close earlier", "queue size books");
        commands.require(release, "", "batch show earlier", "batch list");
        commands.require(current, "bound\n", "queue retry pages --all", "queue pop pages", "queue pop books");
    }

    private void rejectFirst(String queue) {
        List<LeasedItem> items = take(queue);
        require(!items.isEmpty(), "queue '" + queue + "' delivers nothing");
        commands.require(
                Distribution.ofSystemProperty(),
                "",
                "queue reject " + queue + " " + items.get(0).lease());
    }

    private List<LeasedItem> take(String queue) {
        try (FtqClient client = FtqClient.connect(options)) {
            return client.take(List.of(QueueRef.of(Label.of(queue))), 1, Duration.ofMinutes(5), Duration.ZERO)
                    .join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RejectedException refusal && refusal.reason() == Reason.QUEUE_EMPTY) {
                return List.of();
            }
            throw e;
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalStateException(otherwise);
        }
    }
}
