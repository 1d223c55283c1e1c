package org.ftqueue.shell.command.test;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds the scripts that {@code ftq test} runs. */
public final class TestFiles {
    private TestFiles() {}

    /**
     * Returns the scripts in order. A directory gives its files that end in {@code .ftq}, also those in its subdirectories, sorted by
     * path and without hidden ones. Any other path is a script, even if it does not exist.
     */
    public static List<Path> of(Path given) throws IOException {
        if (!Files.isDirectory(given)) {
            return List.of(given);
        }
        List<Path> scripts = new ArrayList<>();
        try (Stream<Path> all = Files.walk(given, FileVisitOption.FOLLOW_LINKS)) {
            all.filter(file -> isScript(file) && !Files.isDirectory(file))
                    .filter(file -> !isHidden(given.relativize(file)))
                    .sorted()
                    .forEach(scripts::add);
        }
        return scripts;
    }

    /** Returns whether the name is that of a script. */
    public static boolean isScript(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".ftq");
    }

    /** Editors and macOS leave such files beside a script. */
    private static boolean isHidden(Path relative) {
        return StreamSupport.stream(relative.spliterator(), false)
                .anyMatch(name -> name.toString().startsWith("."));
    }
}
