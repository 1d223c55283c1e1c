package org.ftqueue.lab.sequencer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.Packet;

/** Several cores on virtual time, joined by a network that does what it is told to each packet. */
final class Group {
    /** What the network does with a packet. */
    @FunctionalInterface
    interface Fate {
        /** How long each of its copies is under way; none if it is lost. */
        List<Long> delaysNanos(int from, int to, Packet.Protocol packet);
    }

    /** Hears of everything that a core wants done. */
    @FunctionalInterface
    interface Listener {
        void did(long nowNanos, int member, Action action);
    }

    private record Event(long nanos, long serial, Runnable run) {}

    private final List<SequencerCore> cores = new ArrayList<>();
    private final Fate fate;
    private final Listener listener;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::nanos).thenComparingLong(Event::serial));
    private long serial;
    private long nowNanos;

    Group(List<SequencerSettings> settings, long seed, Fate fate, Listener listener) {
        this.fate = fate;
        this.listener = listener;
        for (SequencerSettings one : settings) {
            cores.add(new SequencerCore(
                    one, StartingPoint.founding(one.members()), Randomness.seeded(seed + one.self()), 0));
        }
    }

    int members() {
        return cores.size();
    }

    SequencerCore core(int member) {
        return cores.get(member);
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Runs it so much later. */
    void after(long nanos, Runnable run) {
        serial++;
        events.add(new Event(nowNanos + nanos, serial, run));
    }

    /** A packet is under way, from a client or from a member. */
    void send(int from, int to, Packet.Protocol packet) {
        long nextDelivered = from < cores.size() ? cores.get(from).nextDelivered() : 0;
        for (long delay : fate.delaysNanos(from, to, packet)) {
            after(delay, () -> act(to, cores.get(to).onPacket(from, nextDelivered, packet, nowNanos)));
        }
    }

    /** Lets so much time pass. */
    void run(long nanos) {
        long end = nowNanos + nanos;
        while (true) {
            int member = earliest();
            long wake = cores.get(member).wakeAtNanos();
            Event next = events.peek();
            if (next != null && next.nanos() <= Math.min(wake, end)) {
                nowNanos = events.remove().nanos();
                next.run().run();
            } else if (wake <= end) {
                nowNanos = Math.max(nowNanos, wake);
                act(member, cores.get(member).onTick(nowNanos));
            } else {
                nowNanos = end;
                return;
            }
        }
    }

    private int earliest() {
        int earliest = 0;
        for (int member = 1; member < cores.size(); member++) {
            if (cores.get(member).wakeAtNanos() < cores.get(earliest).wakeAtNanos()) {
                earliest = member;
            }
        }
        return earliest;
    }

    private void act(int member, List<Action> actions) {
        for (Action action : List.copyOf(actions)) {
            listener.did(nowNanos, member, action);
            if (action instanceof Action.Send send) {
                send(member, send.member(), send.packet());
            } else if (action instanceof Action.Multicast multicast) {
                for (int to = 0; to < cores.size(); to++) {
                    if (to != member) {
                        send(member, to, multicast.packet());
                    }
                }
            }
        }
    }
}
