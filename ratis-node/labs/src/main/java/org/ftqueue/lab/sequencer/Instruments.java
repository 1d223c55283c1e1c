package org.ftqueue.lab.sequencer;

import java.util.function.Consumer;
import java.util.function.Predicate;
import org.ftqueue.internal.wire.datagram.Datagram;
import org.jspecify.annotations.Nullable;

/**
 * The means to watch a member and to experiment with it. The member calls both functions on its own thread, so they
 * must not block.
 *
 * @param listener gets each event as it happens, and has no influence on the protocol; null creates no events
 * @param loses    selects arriving datagrams that the member never sees, as if the network had lost them; null selects none
 * @param timers   how long the member waits before it asks other members
 */
public record Instruments(
        @Nullable Consumer<MemberEvent> listener, @Nullable Predicate<Datagram> loses, SequencerTimers timers) {

    /** An ordinary member. */
    public static final Instruments NONE = new Instruments(null, null, SequencerTimers.SHIPPED);

    /** Returns the instruments of an ordinary member that reports its events. */
    public static Instruments listening(Consumer<MemberEvent> listener) {
        return new Instruments(listener, null, SequencerTimers.SHIPPED);
    }
}
