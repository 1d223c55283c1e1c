package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Builds the C libraries that replace calls of a node's process. */
public final class PreloadedLibrary {
    private PreloadedLibrary() {}

    /** Returns whether gcc is installed. */
    public static boolean isPossible() {
        try {
            Program.run("gcc", "--version");
            return true;
        } catch (UncheckedIOException | IllegalStateException missing) {
            return false;
        }
    }

    /** Returns the assignment of {@code LD_PRELOAD}. Builds the library in the directory, unless it is there. */
    static String variable(Path directory, String name, String source) {
        Path library = directory.resolve(name + ".so");
        if (!Files.exists(library)) {
            try {
                Path file = Files.writeString(directory.resolve(name + ".c"), source);
                Program.run("gcc", "-shared", "-fPIC", "-o", library.toString(), file.toString());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return "LD_PRELOAD=" + library;
    }
}
