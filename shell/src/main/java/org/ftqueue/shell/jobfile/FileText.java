package org.ftqueue.shell.jobfile;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Item;
import org.ftqueue.shell.environment.Failure;

/**
 * Decodes a file, and keeps its line ends, which may be part of a body. Bounds what a parser can read for one record. Mistakes are thrown
 * as a {@link Failure}. For one thread.
 */
final class FileText extends Reader {
    /** In JSON, each byte of a body can take six characters. */
    static final int MAX_RECORD_CHARS = 7 * Item.MAX_BYTES;

    private static final int BLOCK = 1 << 16;
    private static final char BYTE_ORDER_MARK = '\uFEFF';
    private static final Charset WINDOWS = Charset.forName("windows-1252");
    private static final String REMEDY =
            "; save the file as UTF-8, or name its encoding, as in --encoding windows-1250";

    /** What other scripts, UTF-8, and the letters of other code pages look like when they are read as Windows-1252. */
    private static final Pattern NOT_WESTERN =
            Pattern.compile("[^\\x00-\\x7f]{4}|[ÂÃ][\\xa0-\\xbf]|â€|\\p{L}[¡-¬¯-³¹-¿ˆ‡†‚„]\\p{L}|\\p{Ll}[ŠŸŽ]");

    private final JobFile file;
    private final InputStream in;
    private final Consumer<String> remarks;
    private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK).flip();
    private final CharBuffer chars = CharBuffer.allocate(BLOCK).flip();
    private CharsetDecoder decoder;
    private boolean ended;
    private boolean onlyAscii = true;
    private boolean guessed;
    private long line = 1;
    private long column = 1;
    private char previous;
    private long recordLine = 1;
    private long recordChars;

    /** Reads the first block. The caller closes the stream. */
    FileText(JobFile file, InputStream in, Consumer<String> remarks) throws IOException {
        this.file = file;
        this.in = in;
        this.remarks = remarks;
        readBytes();
        String start = HexFormat.of().formatHex(bytes.array(), 0, Math.min(4, bytes.limit()));
        if (start.matches("504b0304|d0cf11e0|1f8b.*|28b52ffd")) {
            throw Failure.configuration(
                    file.source() + " is a workbook or a compressed file; save it as CSV, or unpack it");
        }
        decoder = file.encoding().orElse(encodingOf(start)).newDecoder();
        if (decode() && chars.get(0) == BYTE_ORDER_MARK) {
            chars.position(1);
        }
    }

    /** Without a byte-order mark, the zeros of the first character tell. */
    private static Charset encodingOf(String hex) {
        if (hex.matches("(fffe|..00)0000|0000....")) {
            return Charset.forName(hex.startsWith("0000") ? "UTF-32BE" : "UTF-32LE");
        } else if (hex.matches("(fffe|..00).*")) {
            return StandardCharsets.UTF_16LE;
        }
        return hex.matches("(feff|00).*") ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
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
        } else if (!chars.hasRemaining() && !decode()) {
            return -1;
        }
        int count = Math.min(length, chars.remaining());
        chars.get(into, offset, count);
        recordChars += count;
        return count;
    }

    private void readBytes() throws IOException {
        bytes.compact();
        int count = in.readNBytes(bytes.array(), bytes.position(), bytes.remaining());
        ended = count < bytes.remaining();
        bytes.position(bytes.position() + count).flip();
    }

    /** Decodes the next block; returns false at the end. */
    private boolean decode() throws IOException {
        if (!ended) {
            readBytes();
        }
        chars.clear();
        CoderResult result = decodeAndCount();
        if (result.isError()
                && onlyAscii
                && file.encoding().isEmpty()
                && decoder.charset().equals(StandardCharsets.UTF_8)) {
            long firstLine = line;
            int first = chars.position();
            guessed = true;
            decoder = WINDOWS.newDecoder();
            result = decodeAndCount();
            if (!result.isError()) {
                remarks.accept(file.source() + " is not UTF-8, and is read as Windows-1252, with '" + chars.get(first)
                        + "' in line " + firstLine + "; --encoding names another encoding");
            }
        }
        if (result.isError()) {
            throw notText();
        }
        return chars.flip().hasRemaining();
    }

    private CoderResult decodeAndCount() {
        int from = chars.position();
        CoderResult result = decoder.decode(bytes, chars, ended);
        if (guessed) {
            Matcher odd = NOT_WESTERN.matcher(CharBuffer.wrap(chars.array(), 0, chars.position()));
            if (odd.find()) {
                count(from, odd.start());
                throw notText();
            }
        }
        count(from, chars.position());
        return result;
    }

    private void count(int from, int to) {
        char[] text = chars.array();
        for (int i = from; i < to; i++) {
            char next = text[i];
            column++;
            if (next > 0x7f) {
                onlyAscii = false;
            } else if (next == '\r' || next == '\n') {
                line += next == '\n' && previous == '\r' ? 0 : 1;
                column = 1;
            }
            previous = next;
        }
    }

    private Failure notText() {
        return file.mistake(
                line,
                column,
                "this character is not " + (guessed ? StandardCharsets.UTF_8 : decoder.charset()) + REMEDY);
    }

    @Override
    public void close() {}
}
