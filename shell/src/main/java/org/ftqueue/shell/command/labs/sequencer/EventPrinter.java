package org.ftqueue.shell.command.labs.sequencer;

import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.lab.sequencer.MemberEvent;

/** Prints the events of one member as they happen, at a bounded rate. It stores none. Member's thread only. */
final class EventPrinter implements Consumer<MemberEvent> {
    static final int MAX_EVENTS_PER_SECOND = 1_000;
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final EventText text = new EventText(FrameId::toString);
    private final Consumer<String> lines;
    private final LongSupplier monotonicNanos;
    private long secondStartNanos;
    private long eventsInSecond;

    /** @param lines gets sentences without their subject, the member */
    EventPrinter(Consumer<String> lines, LongSupplier monotonicNanos) {
        this.lines = lines;
        this.monotonicNanos = monotonicNanos;
        this.secondStartNanos = monotonicNanos.getAsLong();
    }

    @Override
    public void accept(MemberEvent event) {
        long nowNanos = monotonicNanos.getAsLong();
        if (nowNanos - secondStartNanos >= SECOND_NANOS) {
            secondStartNanos = nowNanos;
            eventsInSecond = 0;
        }
        eventsInSecond++;
        if (eventsInSecond <= MAX_EVENTS_PER_SECOND) {
            lines.accept(text.of(event));
        } else if (eventsInSecond == MAX_EVENTS_PER_SECOND + 1) {
            lines.accept("has printed " + MAX_EVENTS_PER_SECOND + " events in this second, and skips the rest of it");
        }
    }
}
