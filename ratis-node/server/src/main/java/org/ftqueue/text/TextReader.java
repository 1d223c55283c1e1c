package org.ftqueue.text;

import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Decodes a user's file or stream: in the encoding of its byte-order mark, or else in the one that the user names, or else as UTF-8.
 * A mark at the start of any line is dropped, since files may have been joined. Invalid bytes cause a {@link TextException} after all
 * characters before them have been read, and reading can continue after it. Waits for no byte beyond a line end. For one thread.
 */
public final class TextReader extends Reader {
    private static final char MARK = '\uFEFF';
    private static final char MARK_OF_OTHER_BYTE_ORDER = '\uFFFE';

    /** Stands for invalid bytes until they are reached. Unlike U+FFFD, half a surrogate pair is in no valid text. */
    private static final String INVALID = "\uDFFF";

    private final String source;
    private final InputStream in;
    private final Optional<Charset> named;
    private final boolean hasOption;

    /** Holds all that the JDK decodes of one read, so that {@link #ready} misses nothing. */
    private final char[] block = new char[1 << 14];

    private @Nullable Reader decoder;
    private Charset charset = StandardCharsets.UTF_8;
    private boolean marked;
    private int at;
    private int end;
    private long line = 1;
    private long column;
    private char previous;

    /** Creates a reader for a command without {@code --encoding}. Messages begin with {@code source}. */
    public TextReader(String source, InputStream in) {
        this(source, in, Optional.empty(), false);
    }

    /** Creates a reader for a command with the option {@code --encoding}, which its messages then suggest. */
    public TextReader(String source, InputStream in, Optional<Charset> encoding) {
        this(source, in, encoding, true);
    }

    private TextReader(String source, InputStream in, Optional<Charset> named, boolean hasOption) {
        this.source = source;
        this.in = in;
        this.named = named;
        this.hasOption = hasOption;
    }

    /**
     * Returns a file that FTQueue wrote and an editor may have saved again, with line feeds and without blank lines at its end. Invalid
     * bytes become U+FFFD, because a killed writer may have left half a character. Also works on an interrupted thread.
     */
    public static String readOwnFile(Path file) throws IOException {
        StringWriter all = new StringWriter();
        // Not a channel, which an interrupt closes.
        try (Reader reader = new TextReader(
                file.toString(), new FileInputStream(file.toFile()), Optional.of(StandardCharsets.UTF_8))) {
            char[] part = new char[1 << 12];
            for (int count = 0; count >= 0; ) {
                try {
                    count = reader.read(part);
                    all.write(part, 0, Math.max(0, count));
                } catch (TextException damaged) {
                    all.write('\uFFFD');
                }
            }
        }
        String text = all.toString().replace("\r\n", "\n").replace('\r', '\n');
        int lastEnd = text.indexOf('\n', text.stripTrailing().length());
        return lastEnd < 0 ? text : text.substring(0, lastEnd + 1);
    }

    String source() {
        return source;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        int count = 0;
        while (count < length && (at < end || (count == 0 && fill()))) {
            int plain = plainCharacters(Math.min(end, at + length - count));
            if (plain > 0) {
                System.arraycopy(block, at, into, offset + count, plain);
                at += plain;
                count += plain;
                column += plain;
                previous = block[at - 1];
                continue;
            }
            char next = block[at];
            if (isInvalid(next)) {
                if (count > 0) {
                    break;
                }
                at++;
                previous = ' ';
                throw new TextException(source, line, ++column, problem(next));
            }
            if (next == '\r' || next == '\n') {
                line += next == '\n' && previous == '\r' ? 0 : 1;
                column = 0;
                into[offset + count++] = next;
            } else if (next != MARK || column > 0) {
                column++;
                into[offset + count++] = next;
            }
            at++;
            previous = next;
        }
        return count == 0 && length > 0 ? -1 : count;
    }

    /** Returns how many of the next characters, up to this index of the block, need no check and end no line. */
    private int plainCharacters(int limit) {
        int to = at;
        while (to < limit && block[to] > '\r' && block[to] < Character.MIN_SURROGATE) {
            to++;
        }
        return Character.isHighSurrogate(previous) ? 0 : to - at;
    }

    /** UTF-16 without a mark is often valid UTF-8, with NUL characters. */
    private boolean isInvalid(char next) {
        return Character.isLowSurrogate(next) != Character.isHighSurrogate(previous)
                || (next == 0 && !marked && named.isEmpty())
                || (next == MARK_OF_OTHER_BYTE_ORDER && column == 0);
    }

    private String problem(char found) {
        String cause = found == 0
                ? "has a NUL character, as UTF-16 without a byte-order mark does"
                : "is not " + charset + " text";
        String option = ", or name its encoding, as in --encoding " + (found == 0 ? "utf-16le" : "windows-1252");
        if (marked || !hasOption) {
            option = "";
        } else if (named.isPresent()) {
            option = ", or name another encoding with --encoding";
        }
        return cause + "; save it as UTF-8" + option;
    }

    private boolean fill() throws IOException {
        if (decoder == null) {
            decoder = open();
        }
        end = Math.max(0, decoder.read(block));
        at = 0;
        return end > 0;
    }

    /** The library only reads the mark. As a decoder it would wait for a second line after a short one, and lose the line of an error. */
    private Reader open() throws IOException {
        Bytes bytes = new Bytes(in);
        try (YamlUnicodeReader mark = new YamlUnicodeReader(new ByteArrayInputStream(bytes.start))) {
            mark.read(block, 0, 0);
            marked = !mark.getEncoding().equals(charset) || new String(bytes.start, charset).charAt(0) == MARK;
            charset = marked ? mark.getEncoding() : named.orElse(charset);
        }
        return new InputStreamReader(
                bytes,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(INVALID));
    }

    @Override
    public boolean ready() throws IOException {
        return at < end || in.available() > 0;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }

    /** A stream whose start has been read ahead. It reports nothing as available, since the JDK's reader hides an error of that call. */
    private static final class Bytes extends InputStream {
        /** As long as the longest mark; filled up with line feeds if the first line is shorter. */
        final byte[] start = {'\n', '\n', '\n', '\n'};

        private final InputStream rest;
        private final InputStream readAhead;

        /** A terminal reports Ctrl-D only once. */
        private boolean sawEnd;

        Bytes(InputStream in) throws IOException {
            int count = 0;
            while (!sawEnd && count < start.length && (count == 0 || !TextLines.isLineEnd(start[count - 1]))) {
                sawEnd = in.read(start, count, 1) < 0;
                count += sawEnd ? 0 : 1;
            }
            readAhead = new ByteArrayInputStream(start, 0, count);
            rest = in;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int count = readAhead.read(into, offset, length);
            if (count < 0 && !sawEnd) {
                return rest.read(into, offset, length);
            }
            sawEnd &= count >= 0;
            return count;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException("the JDK's reader reads blocks");
        }
    }
}
