package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteOutput;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.ftqueue.wire.LogEntryCodec;
import org.ftqueue.wire.LogEntryCodec.LogEntry;

/**
 * Reads an entry where it lies in Ratis' memory, without a copy: bytes that lie in one array write themselves in one piece. An
 * {@code OutputStream} would get a copy of them.
 */
final class EntryInPlace extends ByteOutput {
    private final int length;
    private LogEntry entry;

    private EntryInPlace(int length) {
        this.length = length;
    }

    /** @throws org.ftqueue.internal.wire.WireException if it is none */
    static LogEntry decode(ByteString bytes) {
        EntryInPlace place = new EntryInPlace(bytes.size());
        try {
            UnsafeByteOperations.unsafeWriteTo(bytes, place);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return place.entry == null ? LogEntryCodec.decode(bytes.toByteArray()) : place.entry;
    }

    @Override
    public void writeLazy(byte[] bytes, int offset, int count) {
        if (count == length) {
            entry = LogEntryCodec.decode(bytes, offset, count);
        }
    }

    // Bytes in any other form are copied by decode.

    @Override
    public void writeLazy(ByteBuffer part) {}

    @Override
    public void write(byte[] part, int offset, int count) {}

    @Override
    public void write(ByteBuffer part) {}

    @Override
    public void write(byte part) {}
}
