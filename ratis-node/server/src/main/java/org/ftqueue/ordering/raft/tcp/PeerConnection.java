package org.ftqueue.ordering.raft.tcp;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.ftqueue.env.IoTimeout;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.LinkFaults;
import org.ftqueue.ordering.raft.rpc.Frames;
import org.ftqueue.ordering.raft.rpc.PeerSecurity;

/**
 * A connection on which this node calls another. One thread at a time makes calls; any thread may close it. It uses a channel, because
 * an interrupt does not wake a thread that reads from a socket.
 */
final class PeerConnection implements Closeable {
    private final String address;
    private final PeerSecurity security;
    private final SocketChannel channel;
    private final Frames frames;
    private final IoTimeout timeout;
    private final LinkFaults faults = LinkFaults.ofProcess();
    private final Clock clock = Clock.system();

    /** Reads the answers to started calls. Like the next two, it has no thread until it is used. */
    private final ExecutorService reader = Executors.newSingleThreadExecutor(DaemonThreads.named("raft-reply"));

    /** Where a link is slowed down on purpose, started calls wait here, and their answers in the next. */
    private final ExecutorService outbound = Executors.newSingleThreadExecutor(DaemonThreads.named("link-faults"));

    private final ExecutorService inbound = Executors.newSingleThreadExecutor(DaemonThreads.named("link-faults"));

    private CompletableFuture<?> lastStarted = CompletableFuture.completedFuture(null);

    private record Arrival<A>(A answer, long nanos) {}

    @FunctionalInterface
    private interface Step<A> {
        A run() throws IOException;
    }

    /** Connects within that time; a TLS handshake may take longer. */
    PeerConnection(String address, RaftPeerId peer, PeerSecurity security, int withinMillis) throws IOException {
        PeerSecurity.Link link = security.connect(address, peer, withinMillis);
        this.address = address;
        this.security = security;
        this.channel = link.channel();
        this.frames = link.frames();
        this.timeout = new IoTimeout(channel);
        try {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    /** Returns whether {@link #call} may be used: the connection is open, and no started call waits for its answer. */
    boolean isIdle() {
        return lastStarted.isDone() && channel.isOpen();
    }

    /** Sends a call and reads its answer on this thread. After a failure the caller must close the connection. */
    <A> A call(int kind, MessageLite call, Parser<A> answers, int timeoutMillis) throws IOException {
        long begun = clock.monotonicNanos();
        delay(begun, timeoutMillis);
        Frames.Frame answer = within(timeoutMillis, () -> {
            frames.write(kind, call);
            return frames.read();
        });
        long arrived = clock.monotonicNanos();
        delay(arrived, timeoutMillis - (int) TimeUnit.NANOSECONDS.toMillis(arrived - begun));
        return parse(kind, answer, answers);
    }

    /**
     * Sends a call after those that were started before, and blocks only while the socket's buffer is full. The other node must answer
     * in order. A failure closes the connection, so all later calls fail too.
     *
     * @param timeoutMillis for the answer, from when the previous one was read
     */
    <A> CompletableFuture<A> start(int kind, MessageLite call, Parser<A> answers, int timeoutMillis) {
        long begun = clock.monotonicNanos();
        // Reading starts first, so that its timeout also ends a write that the other node does not take.
        CompletableFuture<Arrival<A>> read = on(reader, () -> {
            A answer = parse(kind, within(timeoutMillis, frames::read), answers);
            return new Arrival<>(answer, clock.monotonicNanos());
        });
        lastStarted = read;
        CompletableFuture<?> unused = on(faults.isFollowed() ? outbound : Runnable::run, () -> {
            delay(begun, timeoutMillis);
            frames.write(kind, call);
            return call;
        });
        if (!faults.isFollowed()) {
            return read.thenApply(Arrival::answer);
        }
        return read.thenCompose(arrival -> on(inbound, () -> {
            delay(arrival.nanos(), timeoutMillis);
            return arrival.answer();
        }));
    }

    private <A> CompletableFuture<A> on(Executor executor, Step<A> step) {
        Supplier<A> closing = () -> {
            try {
                return step.run();
            } catch (IOException | RuntimeException e) {
                close();
                throw new CompletionException(e);
            }
        };
        try {
            return CompletableFuture.supplyAsync(closing, executor);
        } catch (RejectedExecutionException closed) {
            return CompletableFuture.failedFuture(closed);
        } catch (OutOfMemoryError noThreadLeft) {
            close();
            return CompletableFuture.failedFuture(noThreadLeft);
        }
    }

    private void delay(long sinceNanos, int timeoutMillis) throws IOException {
        faults.delayMessage(address, sinceNanos, timeoutMillis, channel::isOpen);
    }

    private Frames.Frame within(int timeoutMillis, Step<Frames.Frame> exchange) throws IOException {
        timeout.begin(timeoutMillis);
        try {
            return exchange.run();
        } catch (IOException e) {
            throw timeout.isExhausted()
                    ? new SocketTimeoutException(address + " gave no answer within " + timeoutMillis + " ms")
                    : e;
        } finally {
            timeout.end();
        }
    }

    private <A> A parse(int kind, Frames.Frame answer, Parser<A> answers) throws IOException {
        if (answer.kind() != kind) {
            String why = answer.text();
            if (answer.kind() == Frames.NOT_ADMITTED) {
                security.notAdmitted(address, why);
            }
            throw new IOException(address + " refuses: " + why);
        }
        return answers.parseFrom(answer.content());
    }

    /** Ends all calls with a failure. */
    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException gone) {
            // It is closed either way.
        }
        reader.shutdown();
        outbound.shutdown();
        inbound.shutdown();
    }
}
