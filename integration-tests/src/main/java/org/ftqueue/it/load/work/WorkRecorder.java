package org.ftqueue.it.load.work;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.ftqueue.it.check.work.Outage;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.load.ClientRecorder;

/** The history of all who work in one scenario. */
public final class WorkRecorder extends ClientRecorder<WorkEvent> {
    private final Queue<Outage> outages = new ConcurrentLinkedQueue<>();
    private final AtomicInteger values = new AtomicInteger();

    /** @param clock nanoseconds, for example those of the log of faults */
    public WorkRecorder(LongSupplier clock) {
        super(clock);
    }

    /** An int that no other push of this history carries. */
    public int nextValue() {
        return values.incrementAndGet();
    }

    /** Nobody can have led between these two moments. */
    public void record(Outage outage) {
        outages.add(outage);
    }

    /** Queues in which something was put, or looked for. */
    List<Integer> queueIds() {
        return events().stream()
                .flatMap(event -> event.operation().steps())
                .flatMap(step -> step instanceof WorkOperation.Push push
                        ? Stream.of(push.queue())
                        : step instanceof WorkOperation.Take take ? take.queues().stream() : Stream.empty())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the queues that a client has asked to pause. */
    List<Integer> everPaused() {
        return events().stream()
                .flatMap(event -> event.operation() instanceof WorkOperation.SetPaused change
                        ? Stream.of(change.queue())
                        : Stream.empty())
                .distinct()
                .toList();
    }

    /** Returns the queues whose deliveries a client has asked to limit. */
    List<Integer> everPaced() {
        return events().stream()
                .flatMap(event -> event.operation() instanceof WorkOperation.SetPace change
                        ? Stream.of(change.queue())
                        : Stream.empty())
                .distinct()
                .toList();
    }

    public WorkHistory history() {
        return new WorkHistory(events(), List.copyOf(outages), List.of());
    }
}
