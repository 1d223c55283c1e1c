package org.ftqueue.text;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The lines of a text as a person sees them, whatever program saved it: a byte-order mark is no part of a line, UTF-16 with
 * one is read, and lines end as on any system. What is no text is refused in the line where it stands; the lines before it
 * have been given by then, and those behind it can be read on. Reads no more than what is there, so a slow writer is heard
 * line by line. For one thread.
 */
public final class TextLines implements AutoCloseable {
    private static final int BLOCK = 1 << 16;
    private static final byte[] MARK = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
    /** One of so many bytes, or more. */
    private static final int ZEROS_OF_UTF16 = 3;

    private static final int NO_SUCH_BYTE = 0xFF;
    private static final int OTHER_NO_SUCH_BYTE = 0xFE;

    /** What ends a line. */
    public enum End {
        /**
         * A line feed, perhaps with a carriage return before it. Any other carriage return is a character of its line,
         * unless no line feed comes within the longest line of the start: then lines end as with {@link #ANY}.
         */
        LINE_FEED,
        /** Either of them, or both. */
        ANY,
        /**
         * As {@link #LINE_FEED}, but in a text without any it is the carriage return. Only {@link TextLines#rest} can tell, so this is
         * for a text that is taken whole.
         */
        THAT_OF_THE_TEXT
    }

    private final String source;
    private End lineEnd;
    private final int longest;
    private final byte[] block = new byte[BLOCK];
    private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    private InputStream in;
    private String encoding = "";
    private int at;
    private int end;
    private long line;
    private boolean afterReturn;
    private boolean isLast;

    /** The last line was too long, and its end has not been read yet. */
    private boolean isCut;

    /**
     * @param source  as messages name it: a file, {@code standard input}
     * @param longest most bytes of a line in UTF-8
     */
    public TextLines(String source, InputStream in, End lineEnd, int longest) {
        this.source = source;
        this.in = in;
        this.lineEnd = lineEnd;
        this.longest = longest;
    }

    /** The same as characters, for those who read a stream line by line; a line that is no text fails its {@code readLine}. */
    public static BufferedReader reader(String source, InputStream in) {
        return new BufferedReader(new LineReader(new TextLines(source, in, End.ANY, LineReader.LONGEST)));
    }

    /**
     * Whether a text that was decoded elsewhere has lost characters: Java puts U+FFFD in the place of bytes that are no text
     * when it reads arguments and variables, and so does the library that reads a terminal.
     */
    public static boolean isDamaged(String text) {
        return text.indexOf('\uFFFD') >= 0;
    }

    /** The number of the line that was given last, or refused; from 1. */
    public long line() {
        return line;
    }

    /** Whether the next line can be had without waiting for whoever writes it, as far as anybody knows. */
    public boolean ready() throws IOException {
        return at < end || in.available() > 0;
    }

    /**
     * The next line without its end, or null if there is none. One that is too long is cut behind the first byte too many.
     *
     * @throws TextException if it is no text
     */
    public byte[] nextBytes() throws IOException {
        if (encoding.isEmpty()) {
            begin();
            if (end == 0 && encoding.equals("UTF-8")) {
                // A terminal reports Ctrl-D only once, so another read would wait.
                return null;
            }
        }
        while (isCut) {
            readLine();
        }
        byte[] next = readLine();
        if (next != null && line == 0 && lineEnd == End.LINE_FEED && (isLast || isCut) && hasReturn(next)) {
            lineEnd = End.ANY;
            unread(next);
            next = readLine();
        }
        if (next == null) {
            return null;
        }
        line++;
        int from = startsWithMark(next) ? MARK.length : 0;
        int to = next.length;
        if (lineEnd != End.ANY && to > from && next[to - 1] == '\r') {
            to--;
        }
        byte[] text = from == 0 && to == next.length ? next : Arrays.copyOfRange(next, from, to);
        if (text.length <= longest) {
            check(text);
        }
        return text;
    }

    /**
     * The same as text.
     *
     * @throws TextException if it is none, or too long
     */
    public String next() throws IOException {
        byte[] next = nextBytes();
        if (next != null && next.length > longest) {
            throw new TextException(source, line, "is longer than " + longest + " bytes");
        }
        return next == null ? null : new String(next, StandardCharsets.UTF_8);
    }

    /**
     * All lines that are left, with line feeds between them. Of a text that is too long, more than the longest line has:
     * enough to refuse it.
     */
    public byte[] rest() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        byte[] next = nextBytes();
        while (next != null) {
            text.writeBytes(next);
            next = text.size() > longest ? null : nextBytes();
            if (next != null) {
                text.write('\n');
            }
        }
        byte[] all = text.toByteArray();
        for (int i = 0; lineEnd == End.THAT_OF_THE_TEXT && line <= 1 && i < all.length; i++) {
            all[i] = all[i] == '\r' ? (byte) '\n' : all[i];
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** Looks for a mark of UTF-16: neither of its bytes is ever in UTF-8. */
    private void begin() throws IOException {
        encoding = "UTF-8";
        end = Math.max(0, in.read(block));
        boolean maybe = end > 0 && (block[0] & 0xFF) >= OTHER_NO_SUCH_BYTE;
        if (maybe && end == 1) {
            end += Math.max(0, in.read(block, 1, 1));
        }
        if (maybe && end > 1 && (block[0] & 0xFF) + (block[1] & 0xFF) == NO_SUCH_BYTE + OTHER_NO_SUCH_BYTE) {
            encoding = "UTF-16";
            boolean bigEndian = (block[0] & 0xFF) == OTHER_NO_SUCH_BYTE;
            InputStream begun = new ByteArrayInputStream(Arrays.copyOfRange(block, 2, end));
            in = new Utf16Stream(joined(begun, in), bigEndian);
            end = 0;
        }
    }

    /** A plain {@link SequenceInputStream} reports nothing available at the end of its first part. */
    private static InputStream joined(InputStream first, InputStream second) {
        return new SequenceInputStream(first, second) {
            @Override
            public int available() throws IOException {
                return first.available() > 0 ? first.available() : second.available();
            }
        };
    }

    /** Bytes up to what ends the line; null at the end of the text. */
    private byte[] readLine() throws IOException {
        isCut = false;
        ByteArrayOutputStream begun = null;
        while (true) {
            if (at == end && !fill()) {
                isLast = true;
                return begun == null ? null : begun.toByteArray();
            }
            if (afterReturn) {
                afterReturn = false;
                if (block[at] == '\n') {
                    at++;
                    continue;
                }
            }
            int from = at;
            // One byte more than allowed is enough to be refused; a mark and a carriage return are not counted.
            int room = longest + 1 + MARK.length + 1 - (begun == null ? 0 : begun.size());
            while (at < end && at - from <= room && !endsLine(block[at])) {
                at++;
            }
            int to = Math.min(at, from + room);
            if (at < end || to < at) {
                isCut = to < at;
                afterReturn = !isCut && block[at] == '\r';
                at = isCut ? to : at + 1;
                if (begun == null) {
                    return Arrays.copyOfRange(block, from, to);
                }
                begun.write(block, from, to - from);
                return begun.toByteArray();
            }
            begun = begun == null ? new ByteArrayOutputStream() : begun;
            begun.write(block, from, to - from);
        }
    }

    private boolean endsLine(byte next) {
        return next == '\n' || next == '\r' && lineEnd == End.ANY;
    }

    private boolean fill() throws IOException {
        int count = in.read(block);
        at = 0;
        end = Math.max(0, count);
        return count > 0;
    }

    /** Also at the beginning of a later line, where a file begins that was put behind another. */
    private static boolean startsWithMark(byte[] next) {
        return next.length >= MARK.length && Arrays.equals(next, 0, MARK.length, MARK, 0, MARK.length);
    }

    private void check(byte[] text) throws TextException {
        boolean ascii = true;
        int zeros = 0;
        for (byte next : text) {
            zeros += next == 0 ? 1 : 0;
            ascii &= next >= 0;
        }
        // In UTF-16 every other byte of a text in Latin letters is one; a single NUL is a character like any other.
        if (zeros > 0 && ZEROS_OF_UTF16 * zeros >= text.length) {
            throw refused("has a NUL character, as UTF-16 without a byte-order mark does");
        }
        if (!ascii && !isUtf8(text)) {
            throw refused("is not " + encoding + " text");
        }
    }

    private static boolean hasReturn(byte[] text) {
        for (byte next : text) {
            if (next == '\r') {
                return true;
            }
        }
        return false;
    }

    /** Puts the bytes that were read last before the rest of the input. */
    private void unread(byte[] bytes) throws IOException {
        byte[] again = Arrays.copyOf(bytes, bytes.length + end - at);
        System.arraycopy(block, at, again, bytes.length, end - at);
        PushbackInputStream rest = new PushbackInputStream(in, again.length);
        rest.unread(again);
        in = rest;
        at = end;
    }

    private TextException refused(String why) {
        return new TextException(source, line, why + "; save it as UTF-8");
    }

    private boolean isUtf8(byte[] text) {
        try {
            decoder.decode(ByteBuffer.wrap(text));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
