package org.ftqueue.it.load;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;
import org.ftqueue.it.check.ClientEvent;

/** The events of all clients of one history, under one monotonic clock: without it real-time order means nothing. Thread-safe. */
public abstract class ClientRecorder<E extends ClientEvent> {
    private final LongSupplier clock;
    private final Queue<E> events = new ConcurrentLinkedQueue<>();
    private final AtomicInteger clients = new AtomicInteger();

    protected ClientRecorder(LongSupplier clock) {
        this.clock = clock;
    }

    /** In nanoseconds. */
    public long now() {
        return clock.getAsLong();
    }

    /** A client number that nobody else has. */
    public int nextClient() {
        return clients.incrementAndGet();
    }

    public void record(E event) {
        events.add(event);
    }

    /** In the order in which they were invoked. */
    protected List<E> events() {
        return events.stream()
                .sorted(Comparator.comparingLong(ClientEvent::invoked))
                .toList();
    }

    /** Waits until a counter has grown by so much. */
    protected static void awaitFurther(long count, String what, AtomicLong counter, Duration patience) {
        long goal = counter.get() + count;
        Awaitility.await(count + " further " + what + ", beyond " + counter)
                .atMost(patience)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> counter.get() >= goal);
    }
}
