package org.ftqueue.lab.clock.log;

import java.io.BufferedWriter;
import java.io.FileWriter;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Text files that are there as a whole: one that cannot be written stays as it was. */
public final class WholeFile {
    /** What is being written; left behind only by a process that was killed. */
    private static final String NEXT = ".new";

    private WholeFile() {}

    /** Says what stands in a file. */
    public interface Content {
        void writeTo(Appendable out) throws IOException;
    }

    /** @throws IOException that names the file; nothing that was begun is in the way then, as on a full disk it would be */
    public static void write(Path file, Content content) throws IOException {
        Path next = file.resolveSibling(file.getFileName() + NEXT);
        try {
            try (Writer out = new BufferedWriter(new FileWriter(next.toFile(), StandardCharsets.UTF_8))) {
                content.writeTo(out);
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            Files.deleteIfExists(next);
            throw new IOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** The name of the file that was to be written, for one that a killed process left. */
    public static String nameOf(String left) {
        return left.endsWith(NEXT) ? left.substring(0, left.length() - NEXT.length()) : left;
    }
}
