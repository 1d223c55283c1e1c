package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * What is left of a write that a kill or a power cut interrupted: the beginning of an entry, followed by zeros or the end of
 * the file, or any later sectors of a write whose first sector is missing. It was not fsynced, so it was not acknowledged.
 *
 * @param position where the entry begins
 * @param bytes    up to the last one that is not zero
 */
public record TornTail(Path file, long position, int bytes) {

    /**
     * Tells a torn entry from a damaged one. Whatever survives of a torn entry is as it was written, so a checksum of
     * which a part survives must agree with the entry, and the entry must not be complete under another length than the
     * one before it. An entry whose end became zeros looks torn; only the {@link AppliedMark} tells them apart.
     *
     * @param position where the last record begins, which is none
     * @param index    that this record must have
     */
    static Optional<TornTail> at(Path file, long position, long index) throws IOException {
        try (FileWindow in = new FileWindow(file)) {
            TailBytes found = new TailBytes(in, position, index);
            long left = found.length();
            if (found.startsInOldSector() && found.fitsOneWrite()) {
                return Optional.of(new TornTail(file, position, (int) left));
            }
            Varint length = length(in, position);
            long whole = length.bytes() + length.value() + SegmentReader.CRC_BYTES;
            if (length.value() > SegmentReader.MAX_ENTRY_BYTES || left > whole) {
                return Optional.empty();
            }
            TornTail tail = new TornTail(file, position, (int) left);
            return tail.contradictsChecksum(in, length) || tail.isWholeUnderAnotherLength(in)
                    ? Optional.empty()
                    : Optional.of(tail);
        }
    }

    private static Varint length(FileWindow in, long position) throws IOException {
        in.available(position, 1);
        return Varint.read(in, position);
    }

    /** The entry is complete, and what is there of its checksum is another one's. */
    private boolean contradictsChecksum(FileWindow in, Varint length) throws IOException {
        int checked = length.bytes() + (int) length.value();
        if (bytes <= checked) {
            return false;
        }
        in.available(position, bytes);
        byte[] expected = crc(in.slice(position, checked));
        for (int i = checked; i < bytes; i++) {
            if (in.at(position + i) != expected[i - checked]) {
                return true;
            }
        }
        return false;
    }

    /** The damage is in the length: with the right one, entry and checksum agree. The checksum may end in zeros. */
    private boolean isWholeUnderAnotherLength(FileWindow in) throws IOException {
        int there = in.available(position, bytes + SegmentReader.CRC_BYTES - 1);
        for (int end = bytes; end <= there; end++) {
            for (int lengthBytes = 1; lengthBytes <= 4; lengthBytes++) {
                int length = end - SegmentReader.CRC_BYTES - lengthBytes;
                if (length > 0
                        && Varint.sizeOf(length) == lengthBytes
                        && in.slice(position + end - SegmentReader.CRC_BYTES, SegmentReader.CRC_BYTES)
                                .equals(ByteBuffer.wrap(crc(
                                        ByteBuffer.wrap(Varint.encode(length)),
                                        in.slice(position + lengthBytes, length))))) {
                    return true;
                }
            }
        }
        return false;
    }

    private static byte[] crc(ByteBuffer... checked) {
        CRC32C crc = new CRC32C();
        for (ByteBuffer part : checked) {
            crc.update(part);
        }
        return ByteBuffer.allocate(SegmentReader.CRC_BYTES)
                .putInt((int) crc.getValue())
                .array();
    }

    /** Cuts it off in one step; on return that is on disk, and the log ends with the entry before. */
    void remove() throws IOException {
        SegmentFile.truncate(file, position);
    }
}
