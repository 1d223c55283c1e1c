package org.ftqueue.shell.local;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.SearchPath;

/**
 * Starts users' programs. Where the system has {@code setsid}, each leads a session of its own: Ctrl-C is for {@code ftq} and not for
 * what it started, and whatever the program starts can be ended with it. Thread-safe.
 */
public final class Launcher {
    private static final int ATTEMPTS = 5;

    private Launcher() {}

    /** Returns whether programs get a session of their own, which a {@link Watchdog} needs. */
    public static boolean hasSessions(Environment environment) {
        return SearchPath.has("setsid", environment);
    }

    /**
     * Returns the command that starts a program with these words.
     *
     * @throws Failure if there is no such program
     */
    public static List<String> command(List<String> words, Environment environment) {
        String name = words.get(0);
        if (!name.contains(File.separator)) {
            if (!SearchPath.has(name, environment)) {
                throw Failure.configuration("there is no program '" + name + "' on the PATH");
            }
        } else if (!Files.isRegularFile(Path.of(name)) || !Files.isExecutable(Path.of(name))) {
            throw Failure.configuration(name + ": no such program, or not an executable one");
        }
        return hasSessions(environment)
                ? Stream.concat(Stream.of("setsid"), words.stream()).toList()
                : List.copyOf(words);
    }

    /**
     * Starts the process. Until it leads its own session, Ctrl-C reaches it, and the helper by which Java starts it. Then nothing was
     * started, and the start is repeated.
     *
     * <p>One at a time: a helper has all pipes that are open when it begins. If this process died, two of them would hold each
     * other's pipe and that of the watchdog, wait for ever, and no program would be ended.
     */
    public static synchronized Process start(ProcessBuilder builder) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return builder.start();
            } catch (IOException e) {
                if (attempt == ATTEMPTS || !String.valueOf(e.getMessage()).contains("spawn helper")) {
                    throw e;
                }
            }
        }
    }
}
