package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.ftqueue.env.DurableFiles;

/**
 * Finds and changes the members that a stopped node has written down. They stand in {@code raft-meta.conf} and in the log,
 * there again at the beginning of each term, and the entry with the highest index counts; so all of them are changed.
 */
public final class MemberRewrite {
    private final RaftDirectory directory;
    private final Map<Path, Segment> segments = new LinkedHashMap<>();
    private final Optional<LogEntryProto> stored;
    private LogEntryProto newest;

    /** An entry of the log that names members. */
    private record Place(long position, int length, LogEntryProto entry) {}

    /** @param end of the last entry; behind it nothing is worth keeping */
    private record Segment(List<Place> places, long end) {}

    /** @throws DamagedFileException if the log cannot be read to its end */
    public MemberRewrite(RaftDirectory directory) throws IOException {
        this.directory = directory;
        try (LogReader log = directory.log()) {
            for (Optional<LogRecord> next = log.next(); next.isPresent(); next = log.next()) {
                add(next.get());
            }
        }
        Path configuration = directory.configuration();
        this.stored = Files.exists(configuration)
                ? Optional.of(LogEntryProto.parseFrom(Files.readAllBytes(configuration)))
                : Optional.empty();
        stored.filter(entry -> newest == null || entry.getIndex() >= newest.getIndex())
                .ifPresent(entry -> newest = entry);
    }

    private void add(LogRecord record) throws IOException {
        List<Place> places = segments.containsKey(record.file())
                ? segments.get(record.file()).places()
                : new ArrayList<>();
        if (record.body() instanceof LogRecord.Members) {
            newest = read(record);
            places.add(new Place(record.position(), record.length(), newest));
        }
        segments.put(record.file(), new Segment(places, record.position() + record.length()));
    }

    /** Returns the whole entry, from its file. */
    public static LogEntryProto read(LogRecord record) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(record.length());
        try (FileChannel file = FileChannel.open(record.file(), StandardOpenOption.READ)) {
            while (bytes.hasRemaining() && file.read(bytes, record.position() + bytes.position()) > 0) {
                // until all of it is here
            }
        }
        CodedInputStream in = CodedInputStream.newInstance(bytes.flip());
        return LogEntryProto.parseFrom(in.readByteArray());
    }

    /** The entry that counts; empty if the node has never heard of any. */
    public Optional<LogEntryProto> newest() {
        return Optional.ofNullable(newest);
    }

    /**
     * Writes every file anew that names members, the one that counts last. What was interrupted can be done again.
     *
     * @param copies an empty directory on the same disk, where the files are kept as they were
     */
    public void apply(UnaryOperator<RaftPeerProto> change, Path copies) throws IOException {
        MetadataChecksum.remove(directory);
        for (Map.Entry<Path, Segment> segment : segments.entrySet()) {
            if (!segment.getValue().places().isEmpty()) {
                replace(segment.getKey(), copies, out -> write(segment.getKey(), segment.getValue(), change, out));
            }
        }
        if (stored.isPresent()) {
            replace(
                    directory.configuration(),
                    copies,
                    out -> changed(stored.get(), change).writeTo(out));
        }
    }

    private static void replace(Path file, Path copies, DurableFiles.Content content) throws IOException {
        Files.createLink(copies.resolve(file.getFileName()), file);
        DurableFiles.forceDirectory(copies);
        DurableFiles.replace(file.resolveSibling(file.getFileName() + ".tmp"), file, content);
    }

    private static void write(Path file, Segment segment, UnaryOperator<RaftPeerProto> change, OutputStream out)
            throws IOException {
        try (FileChannel old = FileChannel.open(file, StandardOpenOption.READ)) {
            long copied = 0;
            for (Place place : segment.places()) {
                copy(old, copied, place.position(), out);
                out.write(record(changed(place.entry(), change)));
                copied = place.position() + place.length();
            }
            copy(old, copied, segment.end(), out);
        }
    }

    private static void copy(FileChannel from, long start, long end, OutputStream out) throws IOException {
        for (long at = start; at < end; ) {
            at += from.transferTo(at, end - at, Channels.newChannel(out));
        }
    }

    private static byte[] record(LogEntryProto entry) {
        byte[] length = Varint.encode(entry.getSerializedSize());
        byte[] body = entry.toByteArray();
        ByteBuffer record = ByteBuffer.allocate(length.length + body.length + SegmentReader.CRC_BYTES);
        record.put(length).put(body);
        CRC32C crc = new CRC32C();
        crc.update(record.array(), 0, record.position());
        return record.putInt((int) crc.getValue()).array();
    }

    private static LogEntryProto changed(LogEntryProto entry, UnaryOperator<RaftPeerProto> change) {
        RaftConfigurationProto old = entry.getConfigurationEntry();
        RaftConfigurationProto.Builder next = old.toBuilder().clearPeers().clearOldPeers();
        old.getPeersList().forEach(peer -> next.addPeers(change.apply(peer)));
        old.getOldPeersList().forEach(peer -> next.addOldPeers(change.apply(peer)));
        return entry.toBuilder().setConfigurationEntry(next).build();
    }
}
