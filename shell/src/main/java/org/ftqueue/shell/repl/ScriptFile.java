package org.ftqueue.shell.repl;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Objects;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.text.TextLines;
import org.ftqueue.text.TextReader;

/**
 * The lines of a script as it was when it was read: one that is edited while it runs does not change. They are made anew
 * each time, since a script of a million lines takes several times its size in memory as lines, and more as words.
 */
public final class ScriptFile implements Iterable<String> {
    private static final int MAX_BYTES = 64 << 20;
    /** Several times what one command can carry. */
    private static final int LONGEST_LINE = 16 << 20;

    private final String name;
    private final byte[] bytes;

    private ScriptFile(String name, byte[] bytes) {
        this.name = name;
        this.bytes = bytes;
    }

    /** @throws Failure if it is a directory, or too long */
    public static ScriptFile read(Path file) throws IOException {
        Failure.refuseDirectory(file);
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw Failure.configuration(file + ": a script has at most " + MAX_BYTES
                        + " bytes, because all of it is checked before it runs; standard input takes any length");
            }
            return new ScriptFile(file.toString(), bytes);
        }
    }

    /** Returns whether it has only blank lines and comments. */
    public boolean isEmpty() {
        for (String line : this) {
            if (!line.isBlank() && !line.strip().startsWith("#")) {
                return false;
            }
        }
        return true;
    }

    /** Throws an {@link UncheckedIOException} at a line that is no text. */
    @Override
    public Iterator<String> iterator() {
        TextLines lines =
                new TextLines(new TextReader(name, new ByteArrayInputStream(bytes)), TextLines.End.ANY, LONGEST_LINE);
        return Stream.generate(() -> next(lines)).takeWhile(Objects::nonNull).iterator();
    }

    private static String next(TextLines lines) {
        try {
            return lines.next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
