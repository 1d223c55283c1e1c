package org.ftqueue.lab.sequencer;

import static org.ftqueue.lab.sequencer.SequencerTimers.SHIPPED;

import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.datagram.Header;
import org.ftqueue.internal.wire.datagram.Packet;

/** One core alone: a test feeds it what the others would say, and sees what it wants done. Time stands still unless told. */
final class OneMember {
    static final long MILLI = 1_000_000;

    private final SequencerCore core;
    private long nowNanos;

    OneMember(SequencerSettings settings) {
        core = new SequencerCore(settings, StartingPoint.founding(settings.members()), Randomness.seeded(1), nowNanos);
    }

    static OneMember of(int members, int self) {
        return new OneMember(SequencerSettings.of(members, self));
    }

    /** With room for so many frames that wait. */
    static OneMember small(int members, int self, int maxWaitingFrames) {
        return new OneMember(
                new SequencerSettings(members, self, 80, 4 << 20, 4096, maxWaitingFrames, 64 << 20, 65_536, SHIPPED));
    }

    /** With numbers of so many frames, and as few clients remembered as is allowed. */
    static OneMember forgetful(int members, int self, int maxOrderFrames) {
        int clients = members * maxOrderFrames;
        return new OneMember(
                new SequencerSettings(members, self, maxOrderFrames, 4 << 20, 4096, 8192, 64 << 20, clients, SHIPPED));
    }

    List<Action> client(Packet.Protocol packet) {
        return List.copyOf(core.onPacket(Header.CLIENT, 0, packet, nowNanos));
    }

    /** From a member that has delivered nothing. */
    List<Action> member(int sender, Packet.Protocol packet) {
        return member(sender, 1, packet);
    }

    List<Action> member(int sender, long nextDelivered, Packet.Protocol packet) {
        return List.copyOf(core.onPacket(sender, nextDelivered, packet, nowNanos));
    }

    List<Action> submit(Packet.Data frame, boolean multicast) {
        return List.copyOf(core.submit(frame, multicast, nowNanos));
    }

    /** Time passes, and the core is woken exactly when it wants to be. What it did meanwhile. */
    List<Action> pass(long nanos) {
        long end = nowNanos + nanos;
        List<Action> actions = new ArrayList<>();
        while (core.wakeAtNanos() <= end) {
            nowNanos = Math.max(nowNanos, core.wakeAtNanos());
            actions.addAll(core.onTick(nowNanos));
        }
        nowNanos = end;
        return actions;
    }

    /** As {@link #pass}, without saying where it stands. */
    List<Action> passQuietly(long nanos) {
        return pass(nanos).stream()
                .filter(action ->
                        !(action instanceof Action.Multicast multicast && multicast.packet() instanceof Packet.Status))
                .toList();
    }

    /** Time passes without the core being woken. */
    void skip(long nanos) {
        nowNanos += nanos;
    }

    long nextWakeNanos() {
        return core.wakeAtNanos() - nowNanos;
    }

    SequencerCore.Figures figures() {
        return core.figures();
    }
}
