package org.ftqueue.ordering.leader;

import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.ordering.leader.admission.EntryAdmission;

/** A batcher whose entries go nowhere until a test applies or fails them. */
abstract class BatcherRig {
    final Queue<Batch> submitted = new ConcurrentLinkedQueue<>();
    final AtomicInteger inFlight = new AtomicInteger();
    final AtomicInteger mostInFlight = new AtomicInteger();
    volatile boolean accepting = true;
    volatile long stampNanos = 1;
    volatile Optional<Outcome> refusal = Optional.empty();
    final OutputBudget output = new OutputBudget(1 << 30);
    volatile long nanos;
    volatile boolean bulkFits;
    volatile long roundTripNanos;
    volatile boolean holdsUpNothing = true;
    volatile LongConsumer park = LockSupport::parkNanos;

    /** What is to be done in a moment. */
    final Queue<Runnable> soon = new ConcurrentLinkedQueue<>();

    /** How long the submitter wanted to pause each time, in nanoseconds. */
    final Queue<Long> parks = new ConcurrentLinkedQueue<>();

    final EntryBatcher batcher = batcher(1);

    EntryBatcher batcher(int entriesInFlight) {
        return batcher(entriesInFlight, new Refusing());
    }

    EntryBatcher batcher(int entriesInFlight, EntryAdmission.Source admission) {
        return new EntryBatcher(
                new EntryPace(entriesInFlight, () -> roundTripNanos, () -> nanos),
                Runnable::run,
                parkNanos -> {
                    parks.add(parkNanos);
                    park.accept(parkNanos);
                },
                Runnable::run,
                () -> stampNanos,
                () -> accepting,
                admission,
                () -> bulkFits,
                new ReadTurns(output, () -> nanos, soon::add),
                new LoadShedder(() -> nanos),
                new ParkedRequests(() -> nanos, () -> 0),
                new LazyAcknowledgements(request -> holdsUpNothing, () -> nanos),
                batch -> {
                    mostInFlight.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
                    submitted.add(batch);
                });
    }

    /** Refuses odd numbers while there is a refusal. */
    private final class Refusing implements EntryAdmission.Source {
        @Override
        public EntryAdmission begin() {
            Optional<Outcome> now = refusal;
            return new EntryAdmission() {
                @Override
                public Decision decide(Envelope envelope) {
                    return now.isPresent() && envelope.number() % 2 == 1 ? new Refuse(now.get()) : new Admit(envelope);
                }

                @Override
                public void release() {}
            };
        }
    }

    static Envelope request(long session, long number, int bytes) {
        RequestId id = new RequestId(new SessionId(new Position(session, 0)), number);
        return Envelope.command(Machine.QUEUE, id, 0, new byte[bytes]);
    }

    CompletableFuture<Outcome> add(Envelope envelope) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        batcher.add(envelope, outcome::complete);
        return outcome;
    }

    Batch take() {
        return submitted.remove();
    }

    void finish(Batch batch) {
        inFlight.decrementAndGet();
        batcher.finished(batch);
    }

    /** Applies the batch: the outcome of each envelope is its position in the order. */
    void apply(Batch batch, long index) {
        apply(batch, index, 0);
    }

    /** The same with answers of this length. */
    void apply(Batch batch, long index, int replyBytes) {
        batch.begin();
        for (int ordinal = 0; ordinal < batch.entry().envelopes().size(); ordinal++) {
            batch.now(ordinal, new Outcome.Applied(new Position(index, ordinal), new byte[replyBytes]));
        }
        inFlight.decrementAndGet();
        batcher.applied(batch);
    }
}
