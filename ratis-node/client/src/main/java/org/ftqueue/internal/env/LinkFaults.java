package org.ftqueue.internal.env;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.ftqueue.api.HostAndPort;

/**
 * The links from this process to other nodes that are cut or slow on purpose, as a file says. A process that follows no file has
 * none, and pays nothing for it. Thread-safe.
 */
public final class LinkFaults {
    /** How often what is held back looks whether it may go on. */
    static final long LOOK_MILLIS = 20;

    private static final LinkFaults PROCESS = new LinkFaults(Clock.system());

    private final Clock clock;
    private volatile boolean followed;
    private volatile Map<HostAndPort, LinkFault> faults = Map.of();

    LinkFaults(Clock clock) {
        this.clock = clock;
    }

    /** Those of this process. */
    public static LinkFaults ofProcess() {
        return PROCESS;
    }

    /**
     * Does what the file says, and what it will say, until the process ends. To be called before there are connections.
     *
     * @throws IOException if it cannot be read
     */
    public void follow(Path path) throws IOException {
        LinkFaultsFile file = new LinkFaultsFile(path);
        faults = file.read();
        followed = true;
        file.lines().follow("link-faults", lines -> faults = file.parse(lines));
    }

    /** Returns whether a link of this process can be cut or slow at all. */
    public boolean isFollowed() {
        return followed;
    }

    private LinkFault to(HostAndPort node) {
        return faults.getOrDefault(node, LinkFault.NONE);
    }

    /** What is wrong with the link to this address, now and whenever it is asked again; empty if nothing ever will be. */
    Optional<Supplier<LinkFault>> of(String host, int port) {
        if (!followed) {
            return Optional.empty();
        }
        HostAndPort node = new HostAndPort(host, port);
        return Optional.of(() -> to(node));
    }

    /**
     * Waits as long as a message to this address, or an answer from there, is on its way.
     *
     * @param sinceNanos when it set out, by the monotonic clock; the patience counts from then too
     * @param open whether somebody still waits for it
     * @throws SocketTimeoutException if it would arrive later than that
     */
    public void delayMessage(String node, long sinceNanos, int patienceMillis, BooleanSupplier open)
            throws IOException {
        if (followed) {
            delay(HostAndPort.parse(node), sinceNanos, patienceMillis, open, LinkFault::delayMillis);
        }
    }

    /** Waits while a connection to this address could not be opened. */
    public void delayOpening(String node, int patienceMillis) throws IOException {
        if (followed) {
            delay(HostAndPort.parse(node), clock.monotonicNanos(), patienceMillis, () -> true, fault -> 0);
        }
    }

    private void delay(
            HostAndPort node, long begun, int patienceMillis, BooleanSupplier open, ToLongFunction<LinkFault> delay)
            throws IOException {
        while (true) {
            LinkFault fault = to(node);
            long delayMillis = fault.cut() ? Long.MAX_VALUE : delay.applyAsLong(fault);
            long passedNanos = clock.monotonicNanos() - begun;
            long passedMillis = TimeUnit.NANOSECONDS.toMillis(passedNanos);
            if (delayMillis == 0 || delayMillis <= Math.min(passedMillis, patienceMillis)) {
                return;
            }
            if (passedMillis >= patienceMillis) {
                throw new SocketTimeoutException("nothing from " + node + " in " + patienceMillis + " ms");
            }
            if (!open.getAsBoolean()) {
                throw new AsynchronousCloseException();
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new ClosedByInterruptException();
            }
            LockSupport.parkNanos(
                    TimeUnit.MILLISECONDS.toNanos(Math.min(delayMillis, passedMillis + LOOK_MILLIS)) - passedNanos);
        }
    }
}
