package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Tells whether files have been written, replaced, created or deleted, without opening them. Not thread-safe. */
final class FileVersions {
    private final Map<Path, List<Object>> versions = new HashMap<>();

    /** Records the version of a file, which need not exist. Call it before the file is read, so that no change is missed. */
    void add(Path file) {
        versions.put(file, version(file));
    }

    /** Returns whether each file still has its recorded version. */
    boolean areCurrent() {
        for (Map.Entry<Path, List<Object>> recorded : versions.entrySet()) {
            // The exception for a missing file costs more than asking first.
            boolean missing = recorded.getValue().isEmpty() && !Files.exists(recorded.getKey());
            if (!missing && !version(recorded.getKey()).equals(recorded.getValue())) {
                return false;
            }
        }
        return true;
    }

    private static List<Object> version(Path file) {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            return List.of(now.lastModifiedTime(), now.size(), Objects.requireNonNullElse(now.fileKey(), file));
        } catch (IOException deleted) {
            return List.of();
        }
    }
}
