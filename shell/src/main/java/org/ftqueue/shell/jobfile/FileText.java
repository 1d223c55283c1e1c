package org.ftqueue.shell.jobfile;

import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.CharBuffer;
import java.util.HexFormat;
import org.ftqueue.api.Item;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.text.TextException;
import org.ftqueue.text.TextReader;

/**
 * The text of a file of jobs, with its line ends, which may be part of a body. Bounds what a parser can read for one record. Mistakes are
 * thrown as a {@link Failure}. For one thread.
 */
final class FileText extends Reader {
    /** In JSON, each byte of a body can take six characters. */
    static final int MAX_RECORD_CHARS = 7 * Item.MAX_BYTES;

    private final JobFile file;
    private final Reader text;
    private final CharBuffer chars = CharBuffer.allocate(1 << 16);
    private boolean ended;
    private long recordLine = 1;
    private long recordChars;

    /** Reads the first block. The caller closes the stream. */
    FileText(JobFile file, InputStream in) throws IOException {
        byte[] start = in.readNBytes(4);
        if (HexFormat.of().formatHex(start).matches("504b0304|d0cf11e0|1f8b.*|28b52ffd")) {
            throw Failure.configuration(
                    file.source() + " is a workbook or a compressed file; save it as CSV, or unpack it");
        }
        PushbackInputStream whole = new PushbackInputStream(in, 4);
        whole.unread(start);
        this.file = file;
        this.text = new TextReader(file.source(), whole, file.encoding());
        fill();
    }

    /** Returns the start of the text, and leaves it to be read. Call it before the first read. */
    String head() {
        return chars.toString();
    }

    /** Notes that a record begins in this line. */
    void beginRecord(long firstLine) {
        recordLine = firstLine;
        recordChars = 0;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        if (recordChars > MAX_RECORD_CHARS) {
            throw file.mistake(
                    recordLine,
                    "the record is too long, or a quote is not closed; an item has at most " + Item.MAX_BYTES
                            + " bytes");
        } else if (!chars.hasRemaining() && !fill()) {
            return -1;
        }
        int count = Math.min(length, chars.remaining());
        chars.get(into, offset, count);
        recordChars += count;
        return count;
    }

    /** Reads the next block; returns false at the end. */
    private boolean fill() throws IOException {
        chars.clear();
        try {
            while (!ended && chars.hasRemaining()) {
                ended = text.read(chars) < 0;
            }
        } catch (TextException invalid) {
            throw file.mistake(invalid.line(), invalid.column(), invalid.problem());
        }
        return chars.flip().hasRemaining();
    }

    @Override
    public void close() {}
}
