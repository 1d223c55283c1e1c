package org.ftqueue.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.internal.tls.Secrets;
import org.jspecify.annotations.Nullable;

/** Keys and certificates in PEM format: a file, or the text itself. Its messages never quote the content. Immutable. */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public final class PemSource {
    private static final int MAX_BYTES = 1 << 20;

    private final String name;
    private final @Nullable Path file;
    private final String text;

    private PemSource(String name, @Nullable Path file, String text) {
        this.name = name;
        this.file = file;
        this.text = text;
    }

    /** Returns the source for a file, which is read when it is used and again when it changes. */
    public static PemSource file(Path file) {
        return new PemSource(Secrets.hide(file.toString()), file, "");
    }

    /**
     * Returns the source for PEM text. Line breaks may be missing, or written as a backslash and {@code n}.
     *
     * @param name stands for the text in messages, for example the name of its environment variable
     */
    public static PemSource text(String name, String pem) {
        return new PemSource(name, null, pem.replace("\\r", "").replace("\\n", "\n"));
    }

    /** Returns whether a value that may be either is PEM text, not the name of a file. */
    public static boolean isText(String value) {
        return value.contains("-----BEGIN ");
    }

    /** Returns the file; empty for text. */
    public Optional<Path> path() {
        return Optional.ofNullable(file);
    }

    /** Returns a value that changes when the file does, or the permission to read it. */
    String version() {
        if (file == null) {
            return "text";
        }
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return now.lastModifiedTime() + " " + now.size() + " " + now.fileKey() + " " + Files.isReadable(file);
        } catch (IOException missing) {
            return "none";
        }
    }

    /**
     * Reads at most 1 MiB, as one character for each byte.
     *
     * @hidden
     */
    public String read() throws IOException {
        String content = file == null ? text : readFile(file);
        if (content.length() > MAX_BYTES) {
            throw problem("it is longer than " + MAX_BYTES + " bytes");
        }
        return content;
    }

    /**
     * Returns the content as text with line feeds, whether it was saved as UTF-8 or, if it is ASCII, as UTF-16. Blocks.
     *
     * @throws IOException if it cannot be read, or is longer than this
     */
    public String text(int maxBytes) throws IOException {
        String content = file == null ? text : readFile(file);
        if (content.length() > maxBytes) {
            throw problem("it is longer than " + maxBytes + " bytes");
        }
        String decoded = file == null
                ? content
                : new String(content.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return decoded.replaceAll("[\\x00\\uFEFF\\uFFFD]", "").replaceAll("\r\n?", "\n");
    }

    /** Exceptions get no cause, because that would quote the path. */
    private String readFile(Path path) throws IOException {
        if (!Files.exists(path) && !name.equals(path.toString())) {
            throw new IOException("there is no file " + name + "; that looks like the content of a file, not its name");
        }
        if (Files.isDirectory(path)) {
            throw new IOException(name + " is a directory, and has no " + TlsFiles.CERTIFICATE + "; name a file");
        }
        try (InputStream in = Files.newInputStream(path)) {
            return new String(in.readNBytes(MAX_BYTES + 1), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no file " + name);
        } catch (AccessDeniedException e) {
            throw new IOException("cannot read " + name + ": permission denied");
        } catch (IOException e) {
            throw new IOException("cannot read " + name + ": " + Secrets.hide(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Returns the exception for something that is wrong with the content.
     *
     * @hidden
     */
    public IOException problem(String what) {
        return new IOException(name + ": " + what);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PemSource that && Objects.equals(file, that.file) && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return Objects.hash(file, text);
    }

    /** Returns the path, or the name of the text. */
    @Override
    public String toString() {
        return name;
    }
}
