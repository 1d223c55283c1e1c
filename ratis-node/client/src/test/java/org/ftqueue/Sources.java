package org.ftqueue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the source files of the repository, from the directory of any module. */
public final class Sources {
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");

    private Sources() {}

    /** Returns the directories of the modules that the root POM lists. */
    public static List<Path> modules() {
        Path root = Stream.of(Path.of(".."), Path.of("../.."))
                .filter(directory -> Files.isDirectory(directory.resolve(".mvn")))
                .findFirst()
                .orElseThrow();
        try {
            return MODULE.matcher(Files.readString(root.resolve("pom.xml")))
                    .results()
                    .map(module -> root.resolve(module.group(1)))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the modules that are shipped. */
    public static List<Path> productModules() {
        return modules().stream()
                .filter(module -> !module.endsWith("integration-tests"))
                .toList();
    }

    /** Returns the file with this path in the first module that has one. */
    public static Path find(String path) {
        return modules().stream()
                .map(module -> module.resolve(path))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no module has " + path));
    }
}
