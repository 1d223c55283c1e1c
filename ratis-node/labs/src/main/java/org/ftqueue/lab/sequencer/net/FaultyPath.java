package org.ftqueue.lab.sequencer.net;

import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.PriorityQueue;
import org.ftqueue.internal.env.Randomness;

/**
 * One direction of a socket, in which datagrams are lost, doubled, overtaken and late. Time is passed in; the same seed
 * and the same datagrams give the same fate. Not safe for use by two threads.
 */
final class FaultyPath {
    private static final long MILLI = 1_000_000;
    private static final int CHANCE_STEPS = 1 << 20;
    private static final int MAX_HELD = 1 << 16;

    private final DatagramFaults.Direction way;
    private final Sink sink;
    private final PriorityQueue<Held> held = new PriorityQueue<>();
    private DatagramFaults faults;
    private boolean faulty;
    private Randomness chance;
    private long arrivals;
    private long lost;

    /** Where datagrams come out. The bytes are valid during the call. */
    interface Sink {
        void accept(byte[] bytes, int count, InetSocketAddress address);
    }

    private record Held(long dueNanos, long arrival, byte[] bytes, InetSocketAddress address)
            implements Comparable<Held> {
        @Override
        public int compareTo(Held other) {
            int byTime = Long.compare(dueNanos - other.dueNanos, 0);
            return byTime != 0 ? byTime : Long.compare(arrival, other.arrival);
        }
    }

    FaultyPath(DatagramFaults faults, DatagramFaults.Direction way, Sink sink) {
        this.way = way;
        this.sink = sink;
        change(faults);
    }

    /** Applies these faults to all later datagrams. Datagrams that are delayed already keep their time. */
    void change(DatagramFaults faults) {
        this.faults = faults;
        this.faulty = faults.befall(way);
        // Two ways with one seed would share their luck.
        this.chance = Randomness.seeded(faults.seed() * 31 + way.ordinal());
    }

    /** Lets a datagram through at once, later, twice or never. */
    void pass(byte[] bytes, int count, InetSocketAddress address, long nowNanos) {
        if (!faulty) {
            sink.accept(bytes, count, address);
            return;
        }
        if (happens(faults.loss())) {
            lost++;
            return;
        }
        send(bytes, count, address, nowNanos);
        if (happens(faults.duplication())) {
            send(bytes, count, address, nowNanos);
        }
    }

    private void send(byte[] bytes, int count, InetSocketAddress address, long nowNanos) {
        long delayNanos = delayNanos();
        if (happens(faults.reordering())) {
            delayNanos += DatagramFaults.HELD_BACK_MILLIS * MILLI;
        }
        if (delayNanos == 0) {
            sink.accept(bytes, count, address);
        } else if (held.size() < MAX_HELD) {
            held.add(new Held(nowNanos + delayNanos, arrivals++, Arrays.copyOf(bytes, count), address));
        }
    }

    private long delayNanos() {
        long spread = (faults.maxDelayMillis() - faults.minDelayMillis()) * MILLI;
        long extra = spread == 0 ? 0 : chance.bits64() % (spread + 1);
        return faults.minDelayMillis() * MILLI + Math.abs(extra);
    }

    private boolean happens(double share) {
        return share > 0 && chance.below(CHANCE_STEPS) < share * CHANCE_STEPS;
    }

    /** Returns how many datagrams the configured loss has discarded. */
    long lost() {
        return lost;
    }

    /** Lets through what is due. */
    void release(long nowNanos) {
        while (!held.isEmpty() && held.peek().dueNanos() - nowNanos <= 0) {
            Held due = held.poll();
            sink.accept(due.bytes(), due.bytes().length, due.address());
        }
    }

    /** When the next one is due; {@link Long#MAX_VALUE} if none is held. */
    long nextNanos() {
        return held.isEmpty() ? Long.MAX_VALUE : held.peek().dueNanos();
    }
}
