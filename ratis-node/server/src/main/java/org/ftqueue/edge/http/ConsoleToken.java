package org.ftqueue.edge.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.env.Randomness;

/**
 * The secret that opens the console of one node while access control is off. A node makes a new one at each start and writes it into
 * its data directory, so it is for those who can read the items on the disk anyway. Immutable; {@code toString} does not show it.
 */
public final class ConsoleToken {
    /** The name of the file in the data directory. */
    public static final String FILE = "console.token";

    /** Begins every token, so that redaction can find one in any text. */
    public static final String PREFIX = "ftqtoken_";

    private static final int RANDOM_BYTES = 16;
    private static final int LENGTH = PREFIX.length() + 2 * RANDOM_BYTES;
    private static final Pattern FORM = Pattern.compile(PREFIX + "[0-9a-f]{" + 2 * RANDOM_BYTES + "}");

    private final String text;

    private ConsoleToken(String text) {
        this.text = text;
    }

    /** Returns a new token. */
    public static ConsoleToken random(Randomness randomness) {
        return new ConsoleToken(PREFIX + HexFormat.of().formatHex(randomness.bytes(RANDOM_BYTES)));
    }

    /**
     * Reads the token of the node that was last started on this data directory.
     *
     * @throws IOException if the file is missing, unreadable or holds no token; the message never has its content
     */
    public static ConsoleToken read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(LENGTH), StandardCharsets.US_ASCII);
            if (!FORM.matcher(text).matches()) {
                throw new IOException(file + " holds no token; restart the node to get a new one");
            }
            return new ConsoleToken(text);
        }
    }

    /** Replaces the token in the data directory with a file that only the directory's owner can read. Blocks for an fsync. */
    public void write(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        // Otherwise the new file would get the permissions of the old one.
        Files.deleteIfExists(file);
        DurableFiles.replace(
                directory.resolve(FILE + ".new"),
                file,
                out -> out.write((text + "\n").getBytes(StandardCharsets.US_ASCII)));
    }

    /** Returns the end of the console's address, from {@code #} on. A browser puts a fragment into no request and no Referer. */
    public String fragment() {
        return "#token=" + text;
    }

    /** Returns whether {@code shown} is this token, in a time that does not tell how much of it matches. */
    boolean matches(String shown) {
        return MessageDigest.isEqual(text.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
    }
}
