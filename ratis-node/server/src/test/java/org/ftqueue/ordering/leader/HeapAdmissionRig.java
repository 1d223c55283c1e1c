package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.space.DiskSpace.MEBIBYTE;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.ordering.space.Threshold;
import org.ftqueue.report.Leadership;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.statemachine.queue.HeapChunks;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.AfterEach;

/** A real batcher and a real state with the budget of a small heap. After each test, the state must have stayed within its bound. */
abstract class HeapAdmissionRig extends BatcherRig {
    static final NodeId N1 = new NodeId("n1");
    static final HeapBudget HEAP = new HeapBudget(96 * MEBIBYTE);
    static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));
    static final long MINUTE_MILLIS = 60_000;

    /** The second limit, the allowance for sessions above it, and the largest single request. */
    static final long BOUND = HEAP.secondLimitBytes() + HEAP.part(Threshold.SMALL_ANSWERS) + 4 * MEBIBYTE;

    final Replica replica = new Replica(Runnable::run, System::nanoTime, new HeapChunks());
    final EntryBatcher leader = batcher(2, Gauges.admission(replica, HEAP, () -> stampNanos));
    long mostHeld;
    int entries;

    @AfterEach
    void theStateStayedWithinItsBound() {
        assertThat(mostHeld).isLessThan(BOUND);
    }

    SessionId open(Optional<Identity> caller) {
        return new SessionId(((Outcome.Applied) one(Envelope.open().by(caller))).position());
    }

    /** Each worker takes one item of 1 MiB, releases it in the same request and dies; all of them ask at once. */
    List<Outcome> deadWorkers(int count) {
        Client producer = new Client();
        producer.send(Rig.create("large"));
        QueueRef large = QueueRef.of(Label.of("large"));
        producer.send(new QueueCommand.SetOptions(large, new QueueOptions(0, Optional.empty())));
        producer.send(new QueueCommand.Push(large, List.of(new byte[1_000_000])));
        int id = (int) QueueReplies.decodeNumber(((Outcome.Applied) producer.send(Rig.create("large"))).reply());
        List<Client> workers =
                IntStream.range(0, count).mapToObj(i -> new Client()).toList();
        return together(
                count,
                i -> workers.get(i)
                        .next(
                                new QueueCommand.Transaction(List.of(
                                        new QueueCommand.Take(List.of(large), 1, MINUTE_MILLIS),
                                        new QueueCommand.Release(new Lease(id, 0, i + 1), 0))),
                                true));
    }

    final class Client {
        private final Optional<Identity> caller;
        final SessionId session;
        private long number;

        Client() {
            this(Optional.empty());
        }

        Client(Optional<Identity> caller) {
            this.caller = caller;
            this.session = open(caller);
        }

        Envelope next(QueueCommand command, boolean acknowledging) {
            number++;
            return Envelope.command(
                            Machine.QUEUE,
                            new RequestId(session, number),
                            acknowledging ? number - 1 : 0,
                            QueueOps.encode(command))
                    .by(caller);
        }

        Outcome send(QueueCommand command) {
            Outcome outcome = one(next(command, true));
            number -= outcome instanceof Outcome.Rejected refusal
                            && refusal.position().isEmpty()
                    ? 1
                    : 0;
            return outcome;
        }
    }

    final class Engine implements OrderingEngine {
        @Override
        public void submit(Envelope envelope, Consumer<Outcome> answer) {
            leader.add(envelope, answer);
        }

        @Override
        public boolean accepting() {
            return true;
        }

        @Override
        public Leadership leadership() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void onLeadershipChange(Runnable listener) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int pending() {
            return leader.pending();
        }
    }

    void begin(int level) {
        one(Rig.founding());
        one(Rig.raiseLevel(level == 2 ? Level.SECOND : Level.THIRD));
        new Client().send(Rig.create("jobs"));
    }

    static boolean is(Outcome outcome, Reason reason) {
        return outcome instanceof Outcome.Rejected rejected && rejected.reason() == reason;
    }

    Outcome one(Envelope envelope) {
        return together(1, i -> envelope).get(0);
    }

    /** All requests wait at the leader before the first entry is applied. */
    List<Outcome> together(int count, IntFunction<Envelope> request) {
        List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            CompletableFuture<Outcome> outcome = new CompletableFuture<>();
            leader.add(request.apply(i), outcome::complete);
            outcomes.add(outcome);
        }
        applyAll();
        assertThat(outcomes).allMatch(CompletableFuture::isDone);
        return outcomes.stream().map(CompletableFuture::join).toList();
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the thread of the test writes it.
    void pass(long millis) {
        stampNanos = replica.stampNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        leader.addEmpty();
        applyAll();
    }

    void bypass(Envelope envelope) {
        Rig.deliver(replica, new OrderedEntry(replica.deliveredIndex() + 1, stampNanos, List.of(envelope), 0));
    }

    void applyAll() {
        while (!submitted.isEmpty()) {
            applyNext();
        }
    }

    void applyNext() {
        Batch batch = take();
        LogEntryCodec.LogEntry entry = batch.entry();
        replica.deliver(
                new OrderedEntry(replica.deliveredIndex() + 1, entry.stampNanos(), entry.envelopes(), entry.crc()),
                batch);
        mostHeld = Math.max(mostHeld, replica.heldBytes());
        entries++;
        leader.applied(batch);
    }
}
