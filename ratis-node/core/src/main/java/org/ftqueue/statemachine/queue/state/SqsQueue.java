package org.ftqueue.statemachine.queue.state;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies.Definition;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.SqsCodec;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.TextSize;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.ftqueue.statemachine.queue.items.TimeOfDay;

/**
 * The part of a queue that only SQS programs use. Immutable.
 *
 * @param purgedBelow the deduplication ids of items with lower numbers no longer count
 * @param heldBytes   of heap
 */
public record SqsQueue(Definition definition, long purgedBelow, Retention retention, MoveTasks moves, long heldBytes) {
    /** Of a queue that no SQS program has configured. */
    public static final SqsQueue NONE =
            new SqsQueue(new Definition(new TreeMap<>(), new TreeMap<>(), 0, 0), 0, Retention.NONE, MoveTasks.NONE, 0);

    /** This record, the definition and its two maps. */
    private static final int OBJECT_BYTES = 208;

    private static SqsQueue of(Definition definition, long purgedBelow, Retention retention, MoveTasks moves) {
        long texts = heldBytes(definition.attributes()) + heldBytes(definition.tags());
        return new SqsQueue(
                definition,
                purgedBelow,
                retention,
                moves,
                OBJECT_BYTES + texts + retention.heldBytes() + moves.heldBytes());
    }

    private static long heldBytes(Map<String, String> texts) {
        return texts.entrySet().stream()
                .mapToLong(each -> HeapSize.TREE_NODE + TextSize.of(each.getKey()) + TextSize.of(each.getValue()))
                .sum();
    }

    public boolean isUsed() {
        return heldBytes > 0;
    }

    /** Returns whether {@code CreateQueue} made the queue, on a cluster with a time of day. */
    public boolean wasCreatedBySqs() {
        return definition.createdMillis() != TimeOfDay.UNKNOWN;
    }

    public String text(SqsAttribute attribute) {
        return attribute.in(definition.attributes());
    }

    public int number(SqsAttribute attribute) {
        return Integer.parseInt(text(attribute));
    }

    /** Returns the seconds that a command gave, or those of this attribute for {@link SqsCommands#OF_QUEUE}, in milliseconds. */
    public long millis(int seconds, SqsAttribute otherwise) {
        return TimeUnit.SECONDS.toMillis(seconds == SqsCommands.OF_QUEUE ? number(otherwise) : seconds);
    }

    /**
     * Returns whether the retention period can delete the item with this number within so many seconds after {@code stampNanos}.
     *
     * @param fromReady whether the period begins when an item is first ready
     */
    public boolean expiresWithin(long number, long stampNanos, int seconds, boolean fromReady) {
        long periodNanos = TimeUnit.SECONDS.toNanos(number(SqsAttribute.RETENTION_PERIOD));
        return retention.dueNanos() != Deadline.NEVER
                && retention.expiryNanos(number, stampNanos, periodNanos, fromReady)
                        <= stampNanos + TimeUnit.SECONDS.toNanos(seconds);
    }

    public SqsQueue with(Definition other) {
        return of(other, purgedBelow, retention, moves);
    }

    public SqsQueue with(Retention other) {
        return of(definition, purgedBelow, other, moves);
    }

    public SqsQueue with(MoveTasks other) {
        return of(definition, purgedBelow, retention, other);
    }

    /** Returns it after the items below this number were purged. */
    public SqsQueue purged(long pushed) {
        return of(definition, pushed, retention, moves);
    }

    /** Returns it with its move task cancelled, and without the ages of items. The retention period stays in force. */
    public SqsQueue withoutProgress() {
        MoveTasks ended = moves.isRunning()
                ? moves.with(moves.newest().after(0, MoveState.CANCELLED, ""), Deadline.NEVER)
                : moves;
        return of(definition, purgedBelow, Retention.NONE.dueAt(retention.dueNanos()), ended);
    }

    /** Returns the replicated time at which {@code SqsTasks} has work in this queue, or {@link Deadline#NEVER}. */
    long dueNanos() {
        return Math.min(retention.dueNanos(), moves.dueNanos());
    }

    // ---- snapshots

    public void writeTo(DataOutputStream out, Level level) throws IOException {
        WireWriter bytes = SqsCodec.definition(new WireWriter(256), definition).u64(purgedBelow);
        retention.writeTo(bytes, level);
        SqsCodec.tasks(bytes, moves.tasks()).u64(moves.endNumber()).u64(moves.dueNanos());
        SnapshotFormat.writeIdentity(out, moves.creator());
        SnapshotFormat.writeBytes(out, bytes.toByteArray());
    }

    public static SqsQueue read(DataInputStream stream, Level level) throws IOException {
        Optional<Identity> creator = SnapshotFormat.readIdentity(stream);
        try {
            return new WireReader(SnapshotFormat.readBytes(stream, "SQS settings", Envelope.MAX_COMMAND_BYTES))
                    .whole(
                            "SQS settings",
                            in -> of(
                                    SqsCodec.definition(in),
                                    in.i64("purged below"),
                                    Retention.read(in, level),
                                    new MoveTasks(SqsCodec.tasks(in), creator, in.i64("end"), in.i64("due"))));
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
    }
}
