package org.ftqueue.it.fault;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.it.process.TestCluster;

/** Dated items and a schedule, by which a cluster's time of day is compared with this machine's. For one thread; its methods block. */
public final class DatedJobs implements AutoCloseable {
    private static final Duration ALLOWED_ERROR = Duration.ofSeconds(5);
    private static final int WAITING_ITEMS = 1_000;
    private static final Label LATER = Label.of("later");
    private static final Label SOON = Label.of("soon");
    private static final Label TICKS = Label.of("ticks");

    private final FtqClient client;

    /** Pushes items that are due in six hours, and adds a schedule for each second. */
    public DatedJobs(TestCluster cluster) {
        client = FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Fault.PATIENCE));
        List.of(LATER, SOON, TICKS).forEach(label -> client.create(label).join());
        PushOptions later = PushOptions.NONE.at(Instant.now().plus(Duration.ofHours(6)));
        client.push(QueueRef.of(LATER), Collections.nCopies(WAITING_ITEMS, Item.of(1)), later)
                .join();
        client.addSchedule(new ScheduleDefinition("tick", Timetable.every(Duration.ofSeconds(1)), TICKS, Item.of(1)))
                .join();
    }

    /**
     * Checks the time of a push, that no item is early, and that a dated item and the schedule become due.
     *
     * @throws ViolationException if not; its message begins with {@code situation}
     */
    public void requireOnTime(String situation) {
        Instant before = Instant.now();
        client.push(QueueRef.of(SOON), List.of(Item.of(1)), PushOptions.NONE.at(before.plusMillis(200)))
                .join();
        long early = client.size(QueueRef.of(LATER)).join();
        if (early > 0) {
            throw new ViolationException(
                    situation + ", " + early + " of " + WAITING_ITEMS + " dated items are ready hours early");
        }
        requireSince(before, next(SOON, situation).pushedAt().orElseThrow(), situation + ", a push has the time ");
        client.purge(QueueRef.of(TICKS)).join();
        String due = next(TICKS, situation).attributes().values().getOrDefault(ScheduleDefinition.DUE_ATTRIBUTE, "");
        requireSince(before, Instant.parse(due), situation + ", the schedule has run for ");
    }

    private QueuedItem next(Label queue, String situation) {
        return client
                .takeItems(List.of(QueueRef.of(queue)), 1, Duration.ofHours(1), Duration.ofSeconds(30), "check")
                .join()
                .stream()
                .map(TakenItem::item)
                .findFirst()
                .orElseThrow(() -> new ViolationException(
                        situation + ", no item of '" + queue + "' becomes due", new TimeoutException()));
    }

    private static void requireSince(Instant before, Instant time, String what) {
        Instant after = Instant.now();
        if (time.isBefore(before.minus(ALLOWED_ERROR)) || time.isAfter(after.plus(ALLOWED_ERROR))) {
            throw new ViolationException(what + time + ", between " + before + " and " + after);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
