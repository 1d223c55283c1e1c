package org.ftqueue.it.load.memory;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.inprocess.InProcessNode;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.NodeFrame;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.schedule.Planner;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.wire.Founding;

/**
 * One replica with real clients, and the faults that a state machine can notice: restarts from a snapshot, repeated commands and spills.
 *
 * <p>Everything runs on the caller's thread, so a request has its answer when the client's method returns. The time is virtual, so the
 * load of the machine changes nothing. The clients' timers have a clock of their own: a take that waits times out at once.
 */
public final class MemoryCluster {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration TICK = Duration.ofMillis(100);
    private static final int CHUNK_BYTES = 4 << 10;
    private static final int MOST_LOADS = 1_000;

    private final VirtualClock clientClock = new VirtualClock();
    private final CallerThread thread = new CallerThread(clientClock, this::serve);
    private final Chunks chunks = new MemoryChunks();
    private final List<Request> requests = new ArrayList<>();
    private final Set<Long> waits = new HashSet<>();
    private final List<String> violations = new ArrayList<>();
    private Replica replica = newReplica();
    private Planner planner = new Planner(violations::add);
    private Duration latency = Duration.ofMillis(1);
    private boolean losesAnswers;
    private long nowNanos;

    /** The time that earlier leaders did not log, by which the replicated time is behind. */
    private long unloggedNanos;

    private record Request(Envelope envelope, Consumer<Outcome> answer) {}

    /** Founds a cluster at the newest level. */
    public MemoryCluster() {
        apply(Envelope.found(new Founding(new UUID(0, 1), QueueLimits.OF_NEW_CLUSTER).encode()));
        apply(Envelope.raiseLevel(LevelCodec.encode(Level.NEWEST)));
    }

    /** Returns a client with a session of its own. It holds no resource. */
    public FtqClient connect() {
        return new Connection()
                .connect(ClientOptions.of(List.of(new NodeAddress("in-memory", 1))), clientClock, thread);
    }

    /** Returns the virtual time since the start. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Sets how much time each request takes (default: 1 ms). */
    public void setLatency(Duration latency) {
        this.latency = latency;
    }

    /** Lets time pass, and runs the schedules. As a leader does, it logs the time only while the state needs it. */
    public void advance(Duration time) {
        long endNanos = nowNanos + time.toNanos();
        while (nowNanos < endNanos) {
            nowNanos = Math.min(endNanos, nowNanos + TICK.toNanos());
            if (replica.needsTime()) {
                apply();
            }
            planner.steps(replica.schedules(), dayMillis()).forEach(step -> apply(Envelope.schedule(step.encode())));
        }
    }

    /** Orders all commands that {@code sender} submits, and then all again. Only the repetitions are answered. It must not block. */
    public void loseFirstAnswers(Runnable sender) {
        losesAnswers = true;
        thread.execute(sender);
        losesAnswers = false;
    }

    /** Moves all items to chunks. Requests load them again. */
    public void spill() {
        long all = Backlog.UNBOUNDED_BYTES;
        replica.backlog()
                .view()
                .spills(all, all, CHUNK_BYTES, queue -> 0, queue -> false)
                .forEach(command -> apply(Envelope.backlog(command)));
    }

    /** Goes on with a new leader that has only a snapshot. If that refuses the snapshot, the old leader stays. */
    public void restart() {
        ReplicatedStateMachine.Frozen before = replica.freeze();
        Replica next = newReplica();
        try {
            ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
            before.writeTo(snapshot);
            next.restore(new ByteArrayInputStream(snapshot.toByteArray()));
        } catch (IOException e) {
            violations.add("the snapshot of entry " + before.index() + " was refused: " + e.getMessage());
            return;
        }
        if (!Arrays.equals(before.contentDigest(), next.freeze().contentDigest())) {
            violations.add("replicas: digests at entry " + before.index() + " before and after a restart differ");
        }
        replica = next;
        planner = new Planner(violations::add);
        unloggedNanos = nowNanos - next.stampNanos();
    }

    /** Returns whether each restart brought the same state back. */
    public Verdict restarts() {
        return Verdict.of(violations);
    }

    private Replica newReplica() {
        return new Replica(Runnable::run, this::nowNanos, chunks);
    }

    private long dayMillis() {
        return START.plusNanos(nowNanos).toEpochMilli();
    }

    private void serve() {
        List<Request> batch = List.copyOf(requests);
        requests.clear();
        for (Request request : batch) {
            if (losesAnswers && request.envelope().kind() == Envelope.Kind.COMMAND) {
                execute(request.envelope());
            }
        }
        batch.forEach(request -> request.answer().accept(execute(request.envelope())));
        if (batch.isEmpty() && !waits.isEmpty()) {
            thread.execute(() -> thread.pass(TICK));
        }
    }

    private Outcome execute(Envelope request) {
        nowNanos += latency.toNanos();
        for (int i = 0; i < MOST_LOADS; i++) {
            Outcome outcome = apply(request).get(0);
            replica.backlog().takeWants().forEach(this::load);
            if (!outcome.equals(Backlog.NOT_LOADED)) {
                return outcome;
            }
        }
        throw new IllegalStateException("a request still lacks its items after " + MOST_LOADS + " loads");
    }

    private void load(Backlog.Want want) {
        for (Backlog.Load load : replica.backlog().view().load(want, 0)) {
            load.read().get().join().commands().forEach(command -> apply(Envelope.backlog(command)));
        }
    }

    private List<Outcome> apply(Envelope... envelopes) {
        List<Outcome> outcomes = new ArrayList<>();
        replica.deliver(
                new OrderedEntry(
                        replica.deliveredIndex() + 1, nowNanos - unloggedNanos, dayMillis(), List.of(envelopes), 0),
                new ReplicatedStateMachine.Answers() {
                    @Override
                    public void now(int ordinal, Outcome outcome) {
                        outcomes.add(outcome);
                    }

                    @Override
                    public void later(int ordinal, Supplier<Outcome> evaluation) {
                        outcomes.add(evaluation.get());
                    }
                });
        return outcomes;
    }

    private final class Connection implements InProcessNode {
        @Override
        public void handle(ClientFrame frame, Consumer<NodeFrame> replies) {
            if (frame instanceof ClientFrame.Submit submit) {
                requests.add(new Request(
                        submit.envelope(),
                        outcome -> replies.accept(new NodeFrame.Answer(submit.correlation(), outcome))));
            } else if (frame instanceof ClientFrame.Await await) {
                waits.add(await.correlation());
            } else if (frame instanceof ClientFrame.CancelAwait cancel) {
                waits.remove(cancel.correlation());
            } else {
                throw new UnsupportedOperationException(frame + " needs a real node");
            }
        }

        @Override
        public void close() {
            // A wait has ended before the call that began it returns.
        }
    }
}
