package org.ftqueue.it.process;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/**
 * Loopback ports that nobody listens on, and that nobody takes while their node is down: they lie below the range from
 * which systems take ports for outgoing connections and above the one of {@code ftq local start}, and each JVM that
 * runs tests at the same time has a share of its own. Thread-safe.
 */
public final class FreePorts {
    private static final int FIRST = 20_000;
    private static final int SHARE = 3_000;
    private static final int MOST_JVMS = 4;

    private static final int OWN_FIRST = FIRST + SHARE * (jvm() - 1);
    private static final AtomicInteger TAKEN =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(SHARE));

    private FreePorts() {}

    public static Deque<Integer> take(int count) {
        return take(count, FreePorts::isFree);
    }

    /** The same for UDP, whose ports are others. */
    static Deque<Integer> takeUdp(int count) {
        return take(count, FreePorts::isFreeUdp);
    }

    /** None twice before the whole share was taken once. */
    private static Deque<Integer> take(int count, IntPredicate isFree) {
        Deque<Integer> ports = new ArrayDeque<>();
        while (ports.size() < count) {
            int port = OWN_FIRST + Math.floorMod(TAKEN.getAndIncrement(), SHARE);
            if (isFree.test(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    /** The number of this JVM among those that run tests at the same time. */
    private static int jvm() {
        int number = Integer.getInteger("ftq.jvm", 1);
        if (number < 1 || number > MOST_JVMS) {
            throw new IllegalStateException("there are ports for JVM 1 to " + MOST_JVMS + ", not for " + number);
        }
        return number;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static boolean isFreeUdp(int port) {
        try (DatagramSocket socket = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (SocketException taken) {
            return false;
        }
    }
}
