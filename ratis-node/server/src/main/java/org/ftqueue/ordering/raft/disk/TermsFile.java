package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.ftqueue.env.DurableFiles;

/**
 * The file {@code terms}: which entries each term has committed, also those that the log no longer has. Leaders send the same bytes.
 * They are the format (1 byte), four numbers of 8 bytes for each {@link TermSpan}, and the CRC32C of all that.
 */
public final class TermsFile {
    /** The number of terms that a node remembers. */
    public static final int MOST_TERMS = 512;

    private static final byte FORMAT = 1;
    private static final int SPAN_BYTES = 4 * Long.BYTES;
    private static final int FRAME_BYTES = 1 + Integer.BYTES;
    private static final int MOST_BYTES = FRAME_BYTES + MOST_TERMS * SPAN_BYTES;

    private TermsFile() {}

    /** Returns the stored spans; none if the file is missing or invalid. */
    public static List<TermSpan> read(RaftDirectory directory) throws IOException {
        Path file = directory.terms();
        return Files.exists(file) && Files.size(file) <= MOST_BYTES ? decode(Files.readAllBytes(file)) : List.of();
    }

    /** Replaces the file; on return it is on disk. One thread at a time. */
    public static void write(RaftDirectory directory, List<TermSpan> spans) throws IOException {
        Path file = directory.terms();
        DurableFiles.replace(file.resolveSibling(file.getFileName() + ".tmp"), file, out -> out.write(encode(spans)));
    }

    /** Returns the bytes of at most {@link #MOST_TERMS} spans. */
    public static byte[] encode(List<TermSpan> spans) {
        ByteBuffer bytes =
                ByteBuffer.allocate(FRAME_BYTES + spans.size() * SPAN_BYTES).put(FORMAT);
        for (TermSpan span : spans) {
            bytes.putLong(span.term())
                    .putLong(span.first())
                    .putLong(span.last())
                    .putLong(span.leader());
        }
        byte[] encoded = bytes.array();
        bytes.putInt(checksum(encoded));
        return encoded;
    }

    /** Returns the spans; none if the bytes are damaged or of another format. */
    public static List<TermSpan> decode(byte[] encoded) {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        if (encoded.length % SPAN_BYTES != FRAME_BYTES
                || encoded.length > MOST_BYTES
                || bytes.get() != FORMAT
                || bytes.getInt(encoded.length - Integer.BYTES) != checksum(encoded)) {
            return List.of();
        }
        List<TermSpan> spans = new ArrayList<>();
        while (bytes.remaining() >= SPAN_BYTES) {
            spans.add(new TermSpan(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong()));
        }
        return spans;
    }

    private static int checksum(byte[] encoded) {
        CRC32C crc = new CRC32C();
        crc.update(encoded, 0, encoded.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
