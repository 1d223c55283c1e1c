package org.ftqueue.config;

import java.nio.file.Path;
import java.util.Map;

/**
 * Paths as people write them: {@code ~} is the home directory also where no shell has replaced it, as in a file, behind
 * {@code --dir=} or in a shell of this program. Otherwise a directory of that name would be made, and {@code rm -r ~}
 * is how people would try to get rid of it.
 */
public final class HomePath {
    private static final String HOME = "~";

    private HomePath() {}

    /**
     * @param variables of the environment, which may name the home directory
     * @throws java.nio.file.InvalidPathException if no file can be called so
     */
    public static Path of(String text, Map<String, String> variables) {
        if (!text.equals(HOME) && !text.startsWith(HOME + "/")) {
            return Path.of(text);
        }
        String home = variables.getOrDefault("HOME", System.getProperty("user.home"));
        return Path.of(home, text.substring(HOME.length()));
    }
}
