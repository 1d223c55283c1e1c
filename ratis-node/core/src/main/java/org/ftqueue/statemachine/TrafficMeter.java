package org.ftqueue.statemachine;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.statemachine.meter.JobMeter;
import org.ftqueue.statemachine.queue.view.OutcomeCounts;
import org.ftqueue.statemachine.queue.view.QueueCounts;
import org.ftqueue.statemachine.queue.view.Standstills;
import org.ftqueue.statemachine.queue.view.Traffic;

/**
 * How fast items come to queues and leave them: their counts now, against those of the mark before the last one. A push or a pop
 * costs nothing for it. Thread-safe.
 */
final class TrafficMeter implements Traffic {
    private static final double NANOS_PER_SECOND = 1e9;

    /** Of a shorter time a rate says nothing. */
    private static final double FEWEST_SECONDS = 1;

    private static final long OUTCOMES_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final LongSupplier nanos;
    private final IntUnaryOperator waitingFor;
    private final IntSupplier waiting;
    private final JobMeter jobs;
    private final Standstills standstills;

    private Optional<Mark> last = Optional.empty();
    private Optional<Mark> beforeLast = Optional.empty();
    private long stampNanos = -1;
    private long seenNanos;

    private volatile Optional<OutcomeCounts> earlierOutcomes = Optional.empty();

    // Confined to the thread that marks outcomes.
    private Optional<OutcomeCounts> lastOutcomes = Optional.empty();
    private long lastOutcomesNanos;

    private record Mark(QueueCounts counts, long nanos) {}

    /**
     * @param nanos      a clock that only goes forward
     * @param waitingFor consumers that wait for the queue with this id
     * @param waiting    all that wait
     */
    TrafficMeter(LongSupplier nanos, IntUnaryOperator waitingFor, IntSupplier waiting) {
        this.nanos = nanos;
        this.waitingFor = waitingFor;
        this.waiting = waiting;
        this.jobs = new JobMeter(nanos);
        this.standstills = new Standstills(nanos);
    }

    /** To be called again and again, as often as rates are to be renewed. */
    synchronized void mark(QueueCounts counts) {
        beforeLast = last;
        last = Optional.of(new Mark(counts, nanos.getAsLong()));
    }

    /** To be called often, by one thread at a time. It evaluates the counts once in five minutes. */
    void markOutcomes(Supplier<OutcomeCounts> counts) {
        long now = nanos.getAsLong();
        if (lastOutcomes.isEmpty() || now - lastOutcomesNanos >= OUTCOMES_NANOS) {
            Optional<OutcomeCounts> next = Optional.of(counts.get());
            earlierOutcomes = lastOutcomes.or(() -> next);
            lastOutcomes = next;
            lastOutcomesNanos = now;
        }
    }

    @Override
    public Optional<OutcomeCounts> earlierOutcomes() {
        return earlierOutcomes;
    }

    /** What comes next is no work of clients: this node catches up. */
    synchronized void forget() {
        last = Optional.empty();
        beforeLast = Optional.empty();
    }

    private synchronized Optional<Mark> base() {
        return beforeLast.or(() -> last);
    }

    @Override
    public QueueTraffic of(int queueId, long pushed, long popped) {
        Optional<Mark> base = base();
        return new QueueTraffic(
                waitingFor.applyAsInt(queueId),
                rate(base, pushed, base.map(mark -> mark.counts().pushed(queueId))),
                rate(base, popped, base.map(mark -> mark.counts().popped(queueId))));
    }

    @Override
    public QueueTraffic ofAll(long pushed, long popped) {
        Optional<Mark> base = base();
        return new QueueTraffic(
                waiting.getAsInt(),
                rate(base, pushed, base.map(mark -> mark.counts().allPushed())),
                rate(base, popped, base.map(mark -> mark.counts().allPopped())));
    }

    private OptionalDouble rate(Optional<Mark> base, long count, Optional<Long> before) {
        double seconds = base.map(mark -> (nanos.getAsLong() - mark.nanos()) / NANOS_PER_SECOND)
                .orElse(0.0);
        return seconds < FEWEST_SECONDS
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(0, count - before.orElse(0L)) / seconds);
    }

    @Override
    public synchronized long sinceNanos(long stamp) {
        long now = nanos.getAsLong();
        if (stamp > stampNanos) {
            stampNanos = stamp;
            seenNanos = now;
        }
        return stamp == stampNanos ? now - seenNanos : 0;
    }

    @Override
    public Standstills standstills() {
        return standstills;
    }

    JobMeter jobMeter() {
        return jobs;
    }

    @Override
    public RecentJobs jobs(int queueId, long balance, boolean withNames) {
        return jobs.recent(queueId, balance, withNames);
    }

    @Override
    public long longestDoneMillis(int queueId) {
        return jobs.longestDoneMillis(queueId);
    }
}
