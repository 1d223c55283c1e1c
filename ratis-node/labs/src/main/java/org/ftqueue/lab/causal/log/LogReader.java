package org.ftqueue.lab.causal.log;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.wire.WriteCodec;

/** Reads a log from its beginning, and tells a crash in the middle of writing from damage. */
final class LogReader {
    /** Length, the same inverted, CRC32C of the body. */
    static final int RECORD_HEADER_BYTES = 12;

    private static final int MAX_HEADER_BYTES = 512;

    private final Path file;
    private final List<Write> writes = new ArrayList<>();
    private long position;

    private LogReader(Path file) {
        this.file = file;
    }

    /**
     * What is in a log.
     *
     * @param log   drawn when it was made
     * @param end   where the last whole record ends
     * @param bytes how long the file is; more than {@code end} after a crash in the middle of writing
     */
    record Content(long log, List<Write> writes, long end, long bytes) {}

    /** @throws LogException if it is another's, or damaged anywhere but where a crash leaves its traces */
    static Content read(Path file, LogOwner owner) throws IOException, LogException {
        return new LogReader(file).read(owner);
    }

    private Content read(LogOwner owner) throws IOException, LogException {
        long bytes = Files.size(file);
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            in.mark(MAX_HEADER_BYTES);
            LogOwner.Header header = header(in.readNBytes(MAX_HEADER_BYTES));
            if (!header.owner().equals(owner)) {
                throw new LogException(file + " belongs to " + header.owner() + ", not to " + owner
                        + "; give each data centre of each run a directory of its own");
            }
            in.reset();
            position = header.bytes();
            in.skipNBytes(position);
            while (position < bytes && record(in, bytes)) {
                // each read takes the position to the next
            }
            return new Content(header.log(), writes, position, bytes);
        }
    }

    private LogOwner.Header header(byte[] front) throws LogException {
        try {
            return LogOwner.of(front);
        } catch (WireException e) {
            throw damaged(e.getMessage());
        }
    }

    /** Whether it was whole; if not, it is the last one, which a crash cut short. */
    private boolean record(InputStream in, long fileBytes) throws IOException, LogException {
        long left = fileBytes - position;
        byte[] header = in.readNBytes(RECORD_HEADER_BYTES);
        if (header.length < RECORD_HEADER_BYTES) {
            return false;
        }
        WireReader fields = new WireReader(header);
        int length = fields.i32("length");
        if (~length != fields.i32("length inverted")) {
            if (Arrays.equals(header, new byte[RECORD_HEADER_BYTES]) && restIsZero(in)) {
                // The file had grown, and the crash came before its bytes.
                return false;
            }
            throw damaged("the length of a record does not match its check");
        }
        if (length < 0 || length > FrameCodec.MAX_FRAME_BYTES) {
            throw damaged("a record of " + length + " bytes");
        }
        if (left < RECORD_HEADER_BYTES + length) {
            return false;
        }
        byte[] body = in.readNBytes(length);
        if (new WireWriter().raw(body).crcFrom(0) != fields.i32("CRC32C")) {
            throw damaged("the CRC32C of a record does not match");
        }
        WireReader write = new WireReader(body);
        try {
            writes.add(WriteCodec.decode(write));
            write.expectEnd("a write");
        } catch (WireException e) {
            throw damaged(e.getMessage());
        }
        position += RECORD_HEADER_BYTES + length;
        return true;
    }

    private static boolean restIsZero(InputStream in) throws IOException {
        int next = in.read();
        while (next == 0) {
            next = in.read();
        }
        return next < 0;
    }

    private LogException damaged(String what) {
        return new LogException(file + " is damaged at byte " + position + ": " + what
                + "; replace the file with a valid copy, or start the whole run again on empty directories");
    }
}
