package org.ftqueue.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A file with an access key, alone or in a context, which may be replaced while a client runs. Thread-safe. */
public final class KeyFile {
    /** What a byte-order mark and UTF-16 add to ASCII text. */
    private static final Pattern ENCODING = Pattern.compile("^(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF)|\\x00");

    /** The line of a context file. */
    private static final Pattern LINE = Pattern.compile("^[ \\t]*access-key:(.*)$", Pattern.MULTILINE);

    private static final int MAX_BYTES = 1 << 16;

    private final Path path;
    private AccessKey last;

    private KeyFile(Path path) throws IOException {
        this.path = path;
        this.last = keyIn(path);
    }

    /**
     * Reads the file for the first time.
     *
     * @throws IllegalArgumentException if it holds no access key
     */
    public static KeyFile read(Path path) throws IOException {
        return new KeyFile(path);
    }

    /** Reads the file again. Returns the previous key while the file is missing or holds no key, and if it is a pipe. */
    synchronized AccessKey current() {
        try {
            last = Files.isRegularFile(path) ? keyIn(path) : last;
        } catch (IOException | IllegalArgumentException beingReplaced) {
            // A shell empties the file before the new key is written.
        }
        return last;
    }

    private static AccessKey keyIn(Path path) throws IOException {
        try (InputStream in = Files.newInputStream(path)) {
            String text = new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
            String ascii = ENCODING.matcher(text).replaceAll("");
            Matcher line = LINE.matcher(ascii);
            return AccessKey.parse(line.find() ? line.group(1) : ascii);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyFile that && path.equals(that.path);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    /** Returns the path. */
    @Override
    public String toString() {
        return path.toString();
    }
}
