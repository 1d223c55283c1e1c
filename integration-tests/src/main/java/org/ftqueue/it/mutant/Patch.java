package org.ftqueue.it.mutant;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A change of one source file.
 *
 * @param file relative to {@code org/ftqueue}, in the sources of the client, the node or the labs
 * @param from what stands there exactly once
 * @param to   what stands there instead
 */
record Patch(String file, String from, String to) {
    private static final List<String> MODULES =
            List.of("ratis-node/client", "ratis-node/core", "ratis-node/server", "ratis-node/labs");

    /** The source as it is in a clone. */
    String source(Path repository) throws IOException {
        for (String module : MODULES) {
            Path path = repository
                    .resolve(module)
                    .resolve("src/main/java/org/ftqueue")
                    .resolve(file);
            if (Files.exists(path)) {
                return Files.readString(path);
            }
        }
        throw new IllegalStateException(file + " is in none of " + MODULES);
    }

    /** @throws IllegalStateException if the source has changed and the patch no longer fits */
    String apply(String source) {
        int at = source.indexOf(from);
        if (at < 0 || source.indexOf(from, at + 1) >= 0) {
            throw new IllegalStateException(
                    file + " has " + (at < 0 ? "no" : "more than one") + " place for this bug: " + from.strip());
        }
        return source.substring(0, at) + to + source.substring(at + from.length());
    }
}
