package org.ftqueue.ordering.raft.disk;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The file {@code commits}: how far each other member is known to have committed. It has the format (1 byte), the number of members (1),
 * for each its Raft id (2 and the text) and an index (8), and the CRC32C of all that. Further bytes mean nothing.
 */
public final class CommitsFile {
    private static final int FORMAT = 1;
    private static final int MOST_BYTES = 64 << 10;

    private CommitsFile() {}

    /** Returns the stored indices by Raft id; none if the file is missing, unreadable or invalid. */
    public static Map<String, Long> read(RaftDirectory directory) {
        CRC32C crc = new CRC32C();
        try (InputStream file = Files.newInputStream(directory.commits())) {
            DataInputStream in = new DataInputStream(
                    new CheckedInputStream(new ByteArrayInputStream(file.readNBytes(MOST_BYTES)), crc));
            int format = in.readUnsignedByte();
            Map<String, Long> commits = new TreeMap<>();
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                commits.put(in.readUTF(), in.readLong());
            }
            int expected = (int) crc.getValue();
            return format == FORMAT && in.readInt() == expected ? commits : Map.of();
        } catch (IOException invalid) {
            return Map.of();
        }
    }

    /** Overwrites the file without an fsync, which would delay those of the log. After a power cut, it may be older. */
    public static void write(RaftDirectory directory, Map<String, Long> commits) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CRC32C crc = new CRC32C();
        DataOutputStream out = new DataOutputStream(new CheckedOutputStream(bytes, crc));
        out.writeByte(FORMAT);
        out.writeByte(commits.size());
        for (Map.Entry<String, Long> member : commits.entrySet()) {
            out.writeUTF(member.getKey());
            out.writeLong(member.getValue());
        }
        out.writeInt((int) crc.getValue());
        Files.write(directory.commits(), bytes.toByteArray(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}
