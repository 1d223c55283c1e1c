package org.ftqueue.internal.wire.queue;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.JobCommand.Checkpoint;
import org.ftqueue.api.Progress;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * The bytes of an item's {@link Checkpoints}: one tagged field of its record, with each name and value after its length. A queue stores it
 * before the attributes, after the fields of {@link SqsItemFields#stored}, and followed by the {@link RememberedCalls}. Immutable.
 */
public final class CheckpointField {

    /** No checkpoints, and no other stored fields. */
    public static final CheckpointField NONE = new CheckpointField(new byte[0], new byte[0], RememberedCalls.NONE);

    static final int TAG = SqsItemFields.LAST_TAG + 1;

    /** A tag and a length. The two lengths of an entry take as much. */
    static final int HEADER_BYTES = 3;

    /** Of {@link ItemCodec#endHead}. */
    private static final int END_BYTES = 7;

    private static final byte[] PROGRESS = Checkpoints.PROGRESS.getBytes(UTF_8);

    private final byte[] otherFields;
    private final byte[] entries;
    private final RememberedCalls calls;

    private CheckpointField(byte[] otherFields, byte[] entries, RememberedCalls calls) {
        this.otherFields = otherFields;
        this.entries = entries;
        this.calls = calls;
    }

    /** Finds the field in the bytes that a queue stores before an item's attributes, which must not be empty. */
    public static CheckpointField in(byte[] stored) {
        int end = stored.length - END_BYTES;
        int at = 0;
        while (at < end && stored[at] < TAG) {
            at += HEADER_BYTES + u16(stored, at + 1);
        }
        int callsAt = at < end && stored[at] == TAG ? at + HEADER_BYTES + u16(stored, at + 1) : at;
        return new CheckpointField(
                Arrays.copyOf(stored, at),
                valueOf(stored, at, callsAt),
                new RememberedCalls(valueOf(stored, callsAt, end)));
    }

    private static byte[] valueOf(byte[] stored, int start, int end) {
        return Arrays.copyOfRange(stored, Math.min(start + HEADER_BYTES, end), end);
    }

    public RememberedCalls calls() {
        return calls;
    }

    /** Returns it with these calls in place of its own. */
    public CheckpointField with(RememberedCalls others) {
        return new CheckpointField(otherFields, entries, others);
    }

    /** Returns whether it has neither a name nor a call. */
    public boolean isEmpty() {
        return entries.length == 0 && calls.isEmpty();
    }

    /** Returns the bytes that {@link #in} reads, for an item with these lengths; none if there is no field. */
    public byte[] stored(int attributeBytes, int bodyBytes) {
        if (otherFields.length == 0 && isEmpty()) {
            return new byte[0];
        }
        WireWriter out = new WireWriter(overheadBytes() + entries.length).raw(otherFields);
        writeTo(out);
        calls.writeTo(out);
        return ItemCodec.endHead(out, attributeBytes, bodyBytes).toByteArray();
    }

    /** Returns the length of all names and values in bytes; 0 if there are none. */
    public int length() {
        return entries.length;
    }

    /** Returns the part of {@link #length} that counts towards {@link Checkpoints#MAX_BYTES}. */
    public int lengthWithoutProgress() {
        int start = startOf(PROGRESS);
        return entries.length - (endOf(start) - start);
    }

    /** Returns by how many bytes {@link #stored} exceeds a {@link #length} above 0. */
    public int overheadBytes() {
        return otherFields.length + HEADER_BYTES + calls.fieldBytes() + END_BYTES;
    }

    /** Returns the progress, without reading the other values. */
    public Optional<Progress> progress() {
        int start = startOf(PROGRESS);
        return read(new WireReader(entries, start, endOf(start) - start)).progress();
    }

    /** Returns a checksum of all names and values; 0 if there are none. */
    public long checksum() {
        CRC32C sum = new CRC32C();
        sum.update(entries);
        return sum.getValue();
    }

    /** Returns it with one value set. A known name keeps its place. */
    public CheckpointField with(Checkpoint checkpoint) {
        return replacing(
                checkpoint.name().getBytes(UTF_8),
                writeEntry(new WireWriter(), checkpoint).toByteArray());
    }

    /** Returns it without the progress. */
    public CheckpointField withoutProgress() {
        return replacing(PROGRESS, new byte[0]);
    }

    /** Returns it without any name but this one. */
    public CheckpointField only(String name) {
        int start = startOf(name.getBytes(UTF_8));
        return new CheckpointField(otherFields, Arrays.copyOfRange(entries, start, endOf(start)), calls);
    }

    /** Returns it without any name or call. */
    public CheckpointField cleared() {
        return new CheckpointField(otherFields, new byte[0], RememberedCalls.NONE);
    }

    private CheckpointField replacing(byte[] name, byte[] entry) {
        int start = startOf(name);
        int end = endOf(start);
        byte[] after = Arrays.copyOf(entries, entries.length - (end - start) + entry.length);
        System.arraycopy(entry, 0, after, start, entry.length);
        System.arraycopy(entries, end, after, start + entry.length, entries.length - end);
        return new CheckpointField(otherFields, after, calls);
    }

    /** Returns the offset of the entry with this name, or the end of all. */
    private int startOf(byte[] name) {
        int at = 0;
        while (at < entries.length && !Arrays.equals(entries, at + 1, endOfName(at), name, 0, name.length)) {
            at = endOf(at);
        }
        return at;
    }

    private int endOfName(int start) {
        return start + 1 + (entries[start] & 0xFF);
    }

    private int endOf(int start) {
        return start == entries.length ? start : endOfName(start) + Short.BYTES + u16(entries, endOfName(start));
    }

    private static int u16(byte[] bytes, int at) {
        return ((bytes[at] & 0xFF) << Byte.SIZE) | (bytes[at + 1] & 0xFF);
    }

    void writeTo(WireWriter out) {
        Tags.putNonEmpty(out, TAG, entries);
    }

    static WireWriter writeEntry(WireWriter out, Checkpoint checkpoint) {
        return out.text8(checkpoint.name()).text16(checkpoint.json());
    }

    static Checkpoints read(WireReader in) {
        Map<String, String> all = new LinkedHashMap<>();
        while (in.remaining() > 0) {
            if (all.put(in.text8("name of a checkpoint"), in.text16("value of a checkpoint")) != null) {
                throw new WireException("the name of a checkpoint occurs twice");
            }
        }
        return new Checkpoints(all);
    }
}
