package org.ftqueue.internal.wire.queue;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.ftqueue.api.CallDigest;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.RememberedPush;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * The calls that a job remembers: for each its digest, and the id of its first item. They are one tagged field after the job's
 * checkpoints, which no client gets. Immutable.
 */
public final class RememberedCalls {
    public static final RememberedCalls NONE = new RememberedCalls(new byte[0]);

    static final int TAG = CheckpointField.TAG + 1;

    /** The first call also adds the head of the field, and may add the end of all fields. */
    static final int MOST_BYTES_OF_A_CALL = 48;

    private static final int DIGEST_BYTES = 16;
    private static final int ID_BYTES = 16;
    private static final int CALL_BYTES = DIGEST_BYTES + ID_BYTES;

    private final byte[] calls;

    RememberedCalls(byte[] calls) {
        this.calls = calls;
    }

    public boolean isEmpty() {
        return calls.length == 0;
    }

    /** Returns whether they are {@link RememberedPush#MAX_CALLS}. */
    public boolean isFull() {
        return calls.length >= RememberedPush.MAX_CALLS * CALL_BYTES;
    }

    /** Returns the id of the first item of an equal call; empty if there is none. */
    public Optional<ItemId> firstIdOf(CallDigest call) {
        ByteBuffer all = ByteBuffer.wrap(calls);
        for (int at = 0; at < calls.length; at += CALL_BYTES) {
            if (all.getLong(at) == call.high() && all.getLong(at + Long.BYTES) == call.low()) {
                return Optional.of(ItemCodec.id(new WireReader(calls, at + DIGEST_BYTES, ID_BYTES)));
            }
        }
        return Optional.empty();
    }

    /** Returns them with one more. They must not be {@link #isFull full}. */
    public RememberedCalls plus(CallDigest call, ItemId first) {
        WireWriter out = new WireWriter(calls.length + CALL_BYTES).raw(calls);
        ItemCodec.id(digest(out, call), first);
        return new RememberedCalls(out.toByteArray());
    }

    static WireWriter digest(WireWriter out, CallDigest call) {
        return out.u64(call.high()).u64(call.low());
    }

    /** Returns the length of the field with its tag and length, in bytes; 0 without calls. */
    int fieldBytes() {
        return isEmpty() ? 0 : CheckpointField.HEADER_BYTES + calls.length;
    }

    void writeTo(WireWriter out) {
        Tags.putNonEmpty(out, TAG, calls);
    }
}
