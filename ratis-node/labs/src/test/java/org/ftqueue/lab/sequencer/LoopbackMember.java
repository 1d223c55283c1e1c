package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.lab.sequencer.net.Datagrams;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.Replica;

/** A member of a group on real sockets, with a replica behind it, and what a test wants to know of it. */
final class LoopbackMember implements AutoCloseable {
    final List<String> lines = new CopyOnWriteArrayList<>();

    /** What was delivered, in order. */
    final List<String> delivered = new CopyOnWriteArrayList<>();

    /** Completes with the hint when the group refuses the member, and fails when the member halts. */
    final CompletableFuture<String> end = new CompletableFuture<>();

    /** Replaces each entry before the replica gets it, to plant a bug. */
    volatile UnaryOperator<OrderedEntry> distortion = UnaryOperator.identity();

    final Datagrams datagrams;
    private final ExecutorService background = Executors.newSingleThreadExecutor();
    private final Replica replica;
    private final SequencerMember member;
    private final SequencerEngine engine;

    LoopbackMember(GroupSettings group, Datagrams datagrams, Randomness randomness) {
        this.datagrams = datagrams;
        this.replica = new Replica(background);
        OwnRequests requests = new OwnRequests(group);
        this.member = new SequencerMember(
                group,
                datagrams,
                new RequestFrames(recorded(), QueueLimits.DEFAULT, requests, background, datagrams),
                requests,
                new View(replica),
                new MemberContext(
                        Clock.system(),
                        randomness,
                        background,
                        new GroupLog(group.self(), lines::add),
                        new End(),
                        "test"));
        this.engine = new SequencerEngine(member, requests);
    }

    /** Passes everything on to the replica, and notes what is delivered. */
    private ReplicatedStateMachine recorded() {
        InvocationHandler recorder = (proxy, method, arguments) -> {
            if (method.getName().equals("deliver")) {
                delivered.add(arguments[0].toString());
                arguments[0] = distortion.apply((OrderedEntry) arguments[0]);
            }
            return method.invoke(replica, arguments);
        };
        Class<?>[] type = {ReplicatedStateMachine.class};
        return (ReplicatedStateMachine) Proxy.newProxyInstance(getClass().getClassLoader(), type, recorder);
    }

    private record View(Replica replica) implements StateView {
        @Override
        public Outcome read(Machine machine, byte[] query) {
            return replica.staleRead(machine, query);
        }

        @Override
        public Optional<Digest> digestAt(long number) {
            return replica.digestAt(number);
        }

        @Override
        public Size size() {
            Replica.Figures figures = replica.figures();
            return new Size(figures.sessions(), figures.queues(), figures.items());
        }
    }

    private final class End implements MemberEnd {
        @Override
        public void refused(String hint) {
            end.complete(hint);
        }

        @Override
        public void left() {
            end.complete("left");
        }

        @Override
        public void halted(Throwable cause) {
            end.completeExceptionally(cause);
        }
    }

    void start() {
        member.start();
    }

    boolean isRunning() {
        return member.isRunning();
    }

    CompletableFuture<Outcome> submit(Envelope envelope) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        engine.submit(envelope, outcome::complete);
        return outcome;
    }

    /** What its replica was at this number, if it was ordered that all say so there. */
    Optional<String> digestAt(long number) {
        return replica.digestAt(number).map(digest -> digest.chainHex() + " " + digest.contentHex());
    }

    MemberReport report() {
        return member.report().join();
    }

    /** Stops the loop, as SIGSTOP would, until the result is completed. */
    CompletableFuture<Void> pause() {
        CompletableFuture<Void> resume = new CompletableFuture<>();
        CompletableFuture<Void> paused = new CompletableFuture<>();
        datagrams.execute(() -> {
            paused.complete(null);
            resume.join();
        });
        paused.join();
        return resume;
    }

    /** Waits until it has said something that contains this. */
    void awaitLine(String part) {
        LoopbackGroup.soon().untilAsserted(() -> assertThat(lines).anyMatch(line -> line.contains(part)));
    }

    @Override
    public void close() {
        engine.close();
        background.shutdownNow();
    }
}
