package org.ftqueue.ordering.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Reads one segment file, record by record: eight bytes {@code RaftLog1}; then for each entry its length as a varint,
 * its bytes (a {@code LogEntryProto}) and the CRC32C of both; then nothing, or zeros that were allocated in advance.
 * Holds one record in memory at a time.
 */
final class SegmentReader implements Closeable {
    static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
    static final int CRC_BYTES = 4;

    /** Ratis neither writes nor reads longer entries. */
    static final int MAX_ENTRY_BYTES = 4 << 20;

    private final SegmentFile segment;
    private final FileWindow in;
    private long position;

    SegmentReader(SegmentFile segment) throws IOException {
        this.segment = segment;
        this.in = new FileWindow(segment.path());
    }

    /**
     * The next record, empty after the last.
     *
     * @throws DamagedFileException naming the first byte of the record that is none; nothing can be read after it
     */
    Optional<LogRecord> next() throws IOException {
        if (position == 0 && !readHeader()) {
            return Optional.empty();
        }
        if (in.available(position, 1) == 0 || in.at(position) == 0) {
            requireZerosFrom(position);
            return Optional.empty();
        }
        Varint length = Varint.read(in, position);
        if (length.value() > MAX_ENTRY_BYTES) {
            throw damaged("an entry of " + length.value() + " bytes, which is above the limit");
        }
        int checked = length.bytes() + (int) length.value();
        if (length.cut() || in.available(position, checked + CRC_BYTES) < checked + CRC_BYTES) {
            throw damaged("the file ends within an entry");
        }
        CRC32C crc = new CRC32C();
        crc.update(in.slice(position, checked));
        if (in.slice(position + checked, CRC_BYTES).getInt() != (int) crc.getValue()) {
            throw damaged("an entry whose CRC32C does not match");
        }
        LogRecord record =
                record(parse(in.slice(position + length.bytes(), (int) length.value())), checked + CRC_BYTES);
        position += record.length();
        return Optional.of(record);
    }

    /** Where the next record begins, or the end of the last one. */
    long position() {
        return position;
    }

    /** False if the file was made but never written to: zeros, or the beginning of a header and zeros. */
    private boolean readHeader() throws IOException {
        int there = in.available(0, HEADER.length);
        int matching = 0;
        while (matching < there && in.at(matching) == HEADER[matching]) {
            matching++;
        }
        if (matching == HEADER.length) {
            position = HEADER.length;
            return true;
        }
        if (in.lastByteThatIsNotZero() >= matching) {
            throw DamagedFileException.at(segment.path(), matching, "the file does not begin with \"RaftLog1\"");
        }
        return false;
    }

    private void requireZerosFrom(long end) throws IOException {
        if (in.lastByteThatIsNotZero() >= end) {
            throw DamagedFileException.at(segment.path(), end, "the log ends here, but more bytes follow");
        }
    }

    private LogEntryProto parse(ByteBuffer bytes) throws IOException {
        try {
            return LogEntryProto.parseFrom(CodedInputStream.newInstance(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw damaged("an entry that cannot be parsed, though its checksum matches");
        }
    }

    private LogRecord record(LogEntryProto entry, int length) throws IOException {
        return new LogRecord(segment.path(), position, length, entry.getTerm(), entry.getIndex(), body(entry));
    }

    private LogRecord.Body body(LogEntryProto entry) throws IOException {
        return switch (entry.getLogEntryBodyCase()) {
            case STATEMACHINELOGENTRY ->
                new LogRecord.Requests(
                        entry.getStateMachineLogEntry().getLogData().toByteArray());
            case CONFIGURATIONENTRY -> members(entry.getConfigurationEntry());
            case METADATAENTRY ->
                new LogRecord.Committed(entry.getMetadataEntry().getCommitIndex());
            case LOGENTRYBODY_NOT_SET -> throw damaged("an entry without a body");
        };
    }

    static LogRecord.Members members(RaftConfigurationProto configuration) {
        return new LogRecord.Members(members(configuration.getPeersList()), members(configuration.getOldPeersList()));
    }

    private static List<LogRecord.Member> members(List<RaftPeerProto> peers) {
        return peers.stream()
                .map(peer -> new LogRecord.Member(peer.getId().toStringUtf8(), peer.getAddress()))
                .toList();
    }

    private DamagedFileException damaged(String what) {
        return DamagedFileException.at(segment.path(), position, what);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
