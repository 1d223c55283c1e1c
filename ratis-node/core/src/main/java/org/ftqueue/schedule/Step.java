package org.ftqueue.schedule;

import java.time.Instant;
import java.util.Optional;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * What a leader orders for one schedule, in an envelope of the kind SCHEDULE. {@code docs/internals/commands.md} has the bytes. Replicas ignore a
 * step that was planned for another state, so a leader may order one again.
 *
 * @param addedNanos       replicated time at which the schedule was added; tells it from an earlier one of that name
 * @param fromCursorMillis the cursor that the step was planned for
 * @param cursorMillis     the new cursor
 * @param run              if present, the item is pushed for the due time at its end, and the span is done
 */
public record Step(
        String name, long addedNanos, long fromCursorMillis, long cursorMillis, Optional<Progress.Span> run) {

    /** Returns its bytes. */
    public byte[] encode() {
        WireWriter out = new WireWriter(64).text8(name).u64(addedNanos).u64(fromCursorMillis);
        out.u64(cursorMillis).flag(run.isPresent());
        run.ifPresent(span -> out.u64(span.fromMillis()).u64(span.toMillis()));
        return out.toByteArray();
    }

    /**
     * Reads what {@link #encode} wrote.
     *
     * @throws WireException if the bytes are no step
     */
    public static Step decode(byte[] bytes) {
        return new WireReader(bytes)
                .whole(
                        "step of a schedule",
                        in -> new Step(
                                in.text8("name"),
                                in.i64("added"),
                                in.count64("old cursor"),
                                in.count64("new cursor"),
                                in.flag("run")
                                        ? Optional.of(new Progress.Span(in.count64("from"), in.count64("due time")))
                                        : Optional.empty()));
    }

    /** Returns one line for {@code ftq log dump}. */
    @Override
    public String toString() {
        return run.map(span -> "run schedule '" + name + "' for " + Instant.ofEpochMilli(span.toMillis()))
                .orElse("continue schedule '" + name + "' after " + Instant.ofEpochMilli(cursorMillis));
    }
}
