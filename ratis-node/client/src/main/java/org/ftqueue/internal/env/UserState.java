package org.ftqueue.internal.env;

import java.nio.file.Path;
import java.util.Map;

/** Locates the state of {@code ftq}, of which libraries read the contexts and the {@link UserSecret}. */
public final class UserState {
    private UserState() {}

    /** Returns {@code ${XDG_STATE_HOME:-~/.local/state}/ftqueue} for these environment variables. */
    public static Path directory(Map<String, String> variables) {
        String chosen = variables.getOrDefault("XDG_STATE_HOME", "");
        return (chosen.isEmpty() ? path("~/.local/state", variables) : Path.of(chosen)).resolve("ftqueue");
    }

    /** Returns the path, with the user's home directory in place of a leading {@code ~/}. */
    public static Path path(String text, Map<String, String> variables) {
        String home = variables.getOrDefault("HOME", "");
        return text.startsWith("~/")
                ? Path.of(home.isEmpty() ? System.getProperty("user.home") : home, text.substring(2))
                : Path.of(text);
    }
}
