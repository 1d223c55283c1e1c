package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.ftqueue.ordering.ChunkName;

/**
 * The bytes of a chunk file: chunks, each behind a header, and at the end a table of contents. The table is written only after the
 * chunks were forced, so a file with a table is durable. The checksums of headers and table cover their offset: an item that holds a
 * chunk file is not mistaken for a part of this one.
 */
public final class ChunkFormat {
    /** Magic number, name, CRC32C. */
    static final int HEADER_BYTES = Integer.BYTES + ChunkName.STORED_BYTES + Integer.BYTES;

    /** In the table: name and offset. */
    static final int ENTRY_BYTES = ChunkName.STORED_BYTES + Integer.BYTES;

    /** Behind the entries: their count, magic number, CRC32C. */
    static final int FOOTER_BYTES = 3 * Integer.BYTES;

    /** A file is closed when it has reached this length, so it can be longer by one chunk and the table. */
    public static final int FULL_BYTES = 32 << 20;

    /** {@code FTC1}. */
    private static final int HEADER_MAGIC = 0x46544331;

    /** {@code FTT1}. */
    private static final int TABLE_MAGIC = 0x46545431;

    private static final int LONGEST_FILE_BYTES = 2 * FULL_BYTES;
    private static final int SEARCH_BYTES = 1 << 16;

    private ChunkFormat() {}

    /**
     * One chunk of a file.
     *
     * @param offset of its first byte, which follows its header
     */
    record Entry(ChunkName name, int offset) {
        int end() {
            return offset + name.length();
        }
    }

    /** Returns how much of a file a chunk of this length takes. */
    static long storedBytes(int length) {
        return (long) HEADER_BYTES + length + ENTRY_BYTES;
    }

    /** Returns the header of a chunk. */
    static byte[] header(Entry entry) {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putInt(HEADER_MAGIC);
        putName(header, entry.name());
        return header.putInt(checksum(entry.offset() - HEADER_BYTES, header.array()))
                .array();
    }

    /** Returns the table of contents that is to stand at this offset. */
    static byte[] table(List<Entry> entries, int offset) {
        ByteBuffer table = ByteBuffer.allocate(entries.size() * ENTRY_BYTES + FOOTER_BYTES);
        for (Entry entry : entries) {
            putName(table, entry.name());
            table.putInt(entry.offset());
        }
        table.putInt(entries.size()).putInt(TABLE_MAGIC);
        return table.putInt(checksum(offset, table.array())).array();
    }

    /** Returns what the table of a file lists; empty if it has none or that is damaged. Reads no chunk. */
    static Optional<List<Entry>> readTable(ReadableParts file, long size) throws IOException {
        if (size < FOOTER_BYTES || size > LONGEST_FILE_BYTES) {
            return Optional.empty();
        }
        ByteBuffer footer = ByteBuffer.wrap(file.read(size - FOOTER_BYTES, FOOTER_BYTES));
        int count = footer.getInt();
        if (footer.getInt() != TABLE_MAGIC || count < 0 || count > size / storedBytes(1)) {
            return Optional.empty();
        }
        int length = count * ENTRY_BYTES + FOOTER_BYTES;
        int offset = (int) size - length;
        ByteBuffer table = ByteBuffer.wrap(file.read(offset, length));
        if (footer.getInt() != checksum(offset, table.array())) {
            return Optional.empty();
        }
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Optional<ChunkName> name = getName(table);
            if (name.isEmpty()) {
                return Optional.empty();
            }
            entries.add(new Entry(name.get(), table.getInt()));
        }
        return Optional.of(entries);
    }

    /** Returns the whole chunks of a file by their headers, also those behind damage. Reads all of the file. */
    static List<Entry> scan(ReadableParts file, long size) throws IOException {
        int end = (int) Math.min(size, LONGEST_FILE_BYTES);
        List<Entry> entries = new ArrayList<>();
        int at = 0;
        while (at + HEADER_BYTES < end) {
            Optional<Entry> found = readHeader(file, at).filter(entry -> entry.end() <= end);
            if (found.isEmpty()) {
                at = nextMagic(file, at + 1, end);
                continue;
            }
            Entry entry = found.get();
            if (entry.name().matches(file.read(entry.offset(), entry.name().length()))) {
                entries.add(entry);
            }
            at = entry.end();
        }
        return entries;
    }

    private static Optional<Entry> readHeader(ReadableParts file, int offset) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(file.read(offset, HEADER_BYTES));
        boolean whole = header.getInt() == HEADER_MAGIC
                && header.getInt(HEADER_BYTES - Integer.BYTES) == checksum(offset, header.array());
        return whole ? getName(header).map(name -> new Entry(name, offset + HEADER_BYTES)) : Optional.empty();
    }

    private static int nextMagic(ReadableParts file, int from, int end) throws IOException {
        for (int start = from; start + Integer.BYTES <= end; start += SEARCH_BYTES - Integer.BYTES + 1) {
            ByteBuffer window = ByteBuffer.wrap(file.read(start, Math.min(SEARCH_BYTES, end - start)));
            for (int i = 0; i + Integer.BYTES <= window.capacity(); i++) {
                if (window.getInt(i) == HEADER_MAGIC) {
                    return start + i;
                }
            }
        }
        return end;
    }

    private static void putName(ByteBuffer out, ChunkName name) {
        out.putLong(name.number()).putInt(name.length()).putInt(name.crc());
    }

    private static Optional<ChunkName> getName(ByteBuffer in) {
        try {
            return Optional.of(new ChunkName(in.getLong(), in.getInt(), in.getInt()));
        } catch (IllegalArgumentException noName) {
            return Optional.empty();
        }
    }

    /** Of the offset and of all bytes but the last four, where it will stand. */
    private static int checksum(int offset, byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(offset).array());
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
