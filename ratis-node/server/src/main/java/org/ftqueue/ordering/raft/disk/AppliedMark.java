package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The file {@code applied}: the index of an entry that this node has applied. Ratis applies only what is committed and fsynced
 * here, and never truncates that, so the log or a snapshot must reach this index.
 *
 * <p>The mark is a lower bound. An old mark stays true, also when a version that does not know the file has run since.
 */
public final class AppliedMark {
    private static final Pattern TEXT = Pattern.compile("(\\d{18}) [0-9a-f]{8}\n");

    private AppliedMark() {}

    /** Returns the index; -1 if the file is missing or invalid, as it can be after a power cut or on a full disk. */
    public static long read(RaftDirectory directory) throws IOException {
        if (!Files.exists(directory.applied())) {
            return -1;
        }
        Matcher found = TEXT.matcher(Files.readString(directory.applied(), StandardCharsets.ISO_8859_1));
        if (!found.matches()) {
            return -1;
        }
        long index = Long.parseLong(found.group(1));
        return found.group().equals(text(index)) ? index : -1;
    }

    /**
     * Overwrites the file in place: its length is fixed and less than a sector. One thread at a time.
     *
     * @param index -1 for no entry
     * @param fsync whether the mark must be on disk on return
     */
    static void write(RaftDirectory directory, long index, boolean fsync) throws IOException {
        try (FileChannel file =
                FileChannel.open(directory.applied(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (index < 0) {
                file.truncate(0);
            } else {
                ByteBuffer bytes = StandardCharsets.US_ASCII.encode(text(index));
                while (bytes.hasRemaining()) {
                    file.write(bytes, bytes.position());
                }
            }
            if (fsync) {
                file.force(false);
            }
        }
    }

    private static String text(long index) {
        String digits = String.format(Locale.ROOT, "%018d", index);
        CRC32C crc = new CRC32C();
        crc.update(digits.getBytes(StandardCharsets.US_ASCII));
        return String.format(Locale.ROOT, "%s %08x\n", digits, crc.getValue());
    }
}
