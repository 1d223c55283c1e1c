package org.ftqueue.statemachine.queue.sqs;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.jspecify.annotations.Nullable;

/** The recent requests of SQS programs to all queues, by which retries and duplicates are recognised. */
public final class SqsMemory {
    /** Precedes it in a snapshot, in place of the number of schedules or queues. */
    static final int MARK = Integer.MIN_VALUE;

    /** Precedes the tokens of pushes in a snapshot, from level 7 on. */
    private static final int PUSHES_MARK = Integer.MIN_VALUE + 2;

    /** Most rows of the two tables that forget nothing early, together. */
    private static final int PROMISED_ROWS = 1 << 21;

    private final RecentKeys changes = new RecentKeys(1 << 14, TimeUnit.HOURS.toNanos(24));
    private final RecentKeys sends = new RecentKeys(1 << 19, TimeUnit.MINUTES.toNanos(15));
    private final RecentKeys receives = new RecentKeys(1 << 18, TimeUnit.MINUTES.toNanos(5));
    private final RecentKeys deduplicationIds = new RecentKeys(PROMISED_ROWS, TimeUnit.MINUTES.toNanos(5));
    private final RecentKeys pushes = new RecentKeys(PROMISED_ROWS, TimeUnit.MINUTES.toNanos(15));
    private final List<RecentKeys> tables = List.of(changes, sends, receives, deduplicationIds);
    private final QueueTable queues;

    /** 0 until the first message was sent or received. */
    private long salt;

    public SqsMemory(QueueTable queues) {
        this.queues = queues;
    }

    /** Returns the tokens of changes to queues. They are kept apart, so that a high rate of sends does not displace them. */
    RecentKeys changes() {
        return changes;
    }

    /** Returns the tokens of sends. */
    RecentKeys sends() {
        return sends;
    }

    /** Returns the leases of receives, by their tokens. */
    RecentKeys receives() {
        return receives;
    }

    /** Returns the numbers of FIFO messages, by their deduplication ids. Ask {@link #hasSpaceFor} before adding. */
    RecentKeys deduplicationIds() {
        return deduplicationIds;
    }

    /** Returns the ids of the pushes of the JSON API, by their tokens. Ask {@link #hasSpaceForPush} before adding. */
    RecentKeys pushes() {
        return pushes;
    }

    /** Returns whether so many rows may be added to {@link #deduplicationIds} or {@link #pushes}. */
    boolean hasSpaceFor(int rows, int halvings) {
        return deduplicationIds.size() + pushes.size() + rows <= PROMISED_ROWS >> halvings;
    }

    /** As {@link #hasSpaceFor}, for {@link #pushes}. They leave a quarter, so that they cannot stop FIFO sends. */
    boolean hasSpaceForPush(int rows, int halvings) {
        return hasSpaceFor(rows, halvings) && pushes.size() + rows <= (PROMISED_ROWS >> halvings) / 4 * 3L;
    }

    /** Returns the key for a list of texts. */
    RecentKeys.Key key(String... parts) {
        WireWriter out = new WireWriter(128);
        for (String part : parts) {
            out.text16(part);
        }
        try {
            ByteBuffer hash =
                    ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(out.toByteArray()));
            return new RecentKeys.Key(hash.getLong(), hash.getLong());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** Returns the key of a command in {@link #changes} or {@link #sends}; null if it has no token. */
    RecentKeys.@Nullable Key keyOf(Handler.Call call, QueueCommand.Sqs command, String token) {
        return token.isEmpty()
                ? null
                : key(
                        QueueOps.of(command).name(),
                        command.queue().toString(),
                        call.caller().name(),
                        token);
    }

    /** Returns {@link SqsReplies.Stored#salt}. The first call chooses it, so a command that is rejected must not call this. */
    long salt() {
        if (salt == 0) {
            salt = ((long) queues.idEra().entryCrc() << 32 ^ queues.timeOfDay().millis()) | 1;
        }
        return salt;
    }

    /** Returns the salt without choosing it; 0 if there is none yet. */
    public long chosenSalt() {
        return salt;
    }

    /** Returns {@link SqsReplies.Received#epoch}. */
    long epoch() {
        return salt + queues.idEra().tag();
    }

    public void timePasses(long stampNanos) {
        pushes.timePasses(stampNanos);
        for (int i = 0; i < tables.size(); i++) {
            tables.get(i).timePasses(stampNanos);
        }
    }

    /** Returns whether one of the large tables has rows to forget. */
    public boolean needsTime() {
        return heldBytes() > changes.heldBytes();
    }

    public long heldBytes() {
        return changes.heldBytes()
                + sends.heldBytes()
                + receives.heldBytes()
                + deduplicationIds.heldBytes()
                + pushes.heldBytes();
    }

    // ---- snapshots

    /** Its state at one moment. */
    public record Frozen(long salt, List<RecentKeys.Frozen> tables, RecentKeys.Frozen pushes) {
        /** Writes nothing for a cluster that SQS programs do not use. */
        public void writeTo(DataOutputStream out) throws IOException {
            if (salt != 0 || tables.stream().anyMatch(table -> table.first() < table.end())) {
                out.writeInt(MARK);
                out.writeLong(salt);
                for (RecentKeys.Frozen table : tables) {
                    table.writeTo(out);
                }
            }
            if (pushes.first() < pushes.end()) {
                out.writeInt(PUSHES_MARK);
                pushes.writeTo(out);
            }
        }
    }

    public Frozen freeze() {
        return new Frozen(salt, tables.stream().map(RecentKeys::freeze).toList(), pushes.freeze());
    }

    public void clear() {
        salt = 0;
        tables.forEach(RecentKeys::clear);
        pushes.clear();
    }

    /** Reads what {@link Frozen#writeTo} wrote, and returns the int that follows it. */
    public int read(DataInputStream in) throws IOException {
        int next = in.readInt();
        if (next == MARK) {
            salt = in.readLong();
            for (RecentKeys table : tables) {
                table.read(in);
            }
            next = in.readInt();
        }
        if (next == PUSHES_MARK) {
            pushes.read(in);
            next = in.readInt();
        }
        return next;
    }
}
