package org.ftqueue.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits a text into lines of bounded length. Each line is returned as soon as its end has arrived. After a line that was refused or
 * cut, the next call returns the following line. For one thread.
 */
public final class TextLines implements AutoCloseable {
    /** Bytes; several times what one command can carry. */
    private static final int LONGEST_COMMAND = 1 << 24;

    /** What ends a line. */
    public enum End {
        /**
         * A line feed, perhaps with a carriage return before it. Any other carriage return is a character of its line,
         * unless no line feed comes within the longest line of the start: then lines end as with {@link #ANY}.
         */
        LINE_FEED,
        /** Either of them, or both. */
        ANY
    }

    private final TextReader text;
    private final int longest;
    private End lineEnd;
    private char[] block = new char[1 << 13];
    private int at;
    private int end;
    private long line;
    private boolean afterReturn;

    /** The end of the last line has not been read. */
    private boolean inLine;

    /** Creates the lines of a text; {@code longest} is in bytes of UTF-8. */
    public TextLines(TextReader text, End lineEnd, int longest) {
        this.text = text;
        this.lineEnd = lineEnd;
        this.longest = longest;
    }

    /** Returns lines of commands or records, with any line ends. Use only {@code readLine}, {@code lines} and {@code close}. */
    public static BufferedReader reader(String source, InputStream in) {
        TextLines lines = new TextLines(new TextReader(source, in), End.ANY, LONGEST_COMMAND);
        return new BufferedReader(lines.text, 1) {
            @Override
            public @Nullable String readLine() throws IOException {
                return lines.next();
            }
        };
    }

    /**
     * Whether a text that was decoded elsewhere has lost characters: Java puts U+FFFD in the place of bytes that are no text
     * when it reads arguments and variables, and so does the library that reads a terminal.
     */
    public static boolean isDamaged(String text) {
        return text.indexOf('\uFFFD') >= 0;
    }

    static boolean isLineEnd(int character) {
        return character == '\n' || character == '\r';
    }

    /** Returns whether more input can be read without waiting for its writer. */
    public boolean ready() throws IOException {
        return at < end || text.ready();
    }

    /** Returns the next line, or null at the end. Throws a {@link TextException} if it is invalid or too long. */
    public @Nullable String next() throws IOException {
        String next = nextOrCut();
        if (next != null && next.length() > longest / 3 && next.getBytes(UTF_8).length > longest) {
            throw new TextException(text.source(), line, 1, "is longer than " + longest + " bytes");
        }
        return next;
    }

    /** Returns the next line in UTF-8, or null at the end. One that is too long is cut, but stays too long, for the caller to refuse. */
    public byte @Nullable [] nextBytes() throws IOException {
        String next = nextOrCut();
        return next == null
                ? null
                : next.substring(0, Math.min(next.length(), longest + 1)).getBytes(UTF_8);
    }

    /** Returns all remaining lines in UTF-8, with line feeds between them. Stops when it has more bytes than a line may have. */
    public byte[] rest() throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        byte[] next = nextBytes();
        while (next != null) {
            all.writeBytes(next);
            next = all.size() > longest ? null : nextBytes();
            if (next != null) {
                all.write('\n');
            }
        }
        return all.toByteArray();
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    private @Nullable String nextOrCut() throws IOException {
        while (inLine) {
            try {
                scan();
            } catch (TextException inTheRefusedLine) {
                inLine = true;
            }
        }
        line++;
        String next;
        try {
            next = scan();
        } catch (TextException invalid) {
            inLine = true;
            afterReturn = false;
            // The reader also counts a single carriage return as a line end, which is right until a line feed has come.
            throw line == 1 ? invalid : new TextException(text.source(), line, invalid.column(), invalid.problem());
        }
        if (next == null || lineEnd == End.ANY) {
            return next;
        } else if (line == 1 && (inLine || end == 0) && next.indexOf('\r') >= 0) {
            block = (next + new String(block, at, end - at)).toCharArray();
            at = 0;
            end = block.length;
            inLine = false;
            lineEnd = End.ANY;
            return scan();
        }
        return next.endsWith("\r") ? next.substring(0, next.length() - 1) : next;
    }

    /** Reads up to a line end, the end of the text, or the block in which the line becomes too long. Returns null if nothing is left. */
    private @Nullable String scan() throws IOException {
        char otherEnd = lineEnd == End.ANY ? '\r' : '\n';
        StringBuilder begun = null;
        inLine = false;
        while (at < end || fill()) {
            int from = afterReturn && block[at] == '\n' ? at + 1 : at;
            int to = from;
            while (to < end && block[to] != '\n' && block[to] != otherEnd) {
                to++;
            }
            afterReturn = to < end && block[to] == '\r';
            at = Math.min(to + 1, end);
            if (to < end) {
                return begun == null
                        ? new String(block, from, to - from)
                        : begun.append(block, from, to - from).toString();
            } else if (to > from) {
                begun = (begun == null ? new StringBuilder() : begun).append(block, from, to - from);
                // A carriage return may still be removed.
                if (begun.length() - 1 > longest) {
                    inLine = true;
                    break;
                }
            }
        }
        return begun == null ? null : begun.toString();
    }

    private boolean fill() throws IOException {
        end = Math.max(0, text.read(block));
        at = 0;
        return end > 0;
    }
}
