package org.ftqueue.shell.interactive;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.FullScreen;
import org.ftqueue.shell.environment.InputLine;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.utils.InfoCmp;

/** The terminal of the process, if a line can be edited on it. */
public final class Terminals {
    /** Held here, because a logger that nobody holds forgets its level. */
    private static final Logger LIBRARY = Logger.getLogger("org.jline");

    /** The value that switches a control character off. */
    private static final int DISABLED = 0;

    private Terminals() {}

    /** Empty where the cursor cannot be moved, or the library finds no way to the terminal. To be closed. */
    public static Optional<Terminal> open(Environment environment) {
        String type = environment.variables().getOrDefault("TERM", "");
        if (!environment.terminal().interactive() || type.isEmpty() || type.equals(Terminal.TYPE_DUMB)) {
            return Optional.empty();
        }
        if (InfoCmp.getDefaultInfoCmp(type) == null) {
            // For a type without terminfo, JLine would assume one that has no alternate screen and wraps lines
            // differently.
            InfoCmp.setDefaultInfoCmp(type, InfoCmp.getDefaultInfoCmp("xterm"));
        }
        return openSystem();
    }

    /** The whole terminal for one command: that of the shell, or the one it was started on; empty in the same cases. */
    public static Optional<FullScreen> openScreen(Environment environment) {
        return environment
                .screen()
                .take()
                .or(() -> openForCommand(environment)
                        .map(terminal -> new AlternateScreen(terminal, colour(environment), () -> close(terminal))));
    }

    /** Likewise, a line of it to type in. */
    public static Optional<InputLine> openInputLine(Environment environment, Supplier<List<String>> beginnings) {
        return environment
                .screen()
                .inputLine(beginnings)
                .or(() -> openForCommand(environment)
                        .map(terminal -> new TerminalInputLine(
                                terminal, colour(environment), beginnings, () -> close(terminal))));
    }

    /** Ctrl-C interrupts the calling thread. */
    private static Optional<Terminal> openForCommand(Environment environment) {
        Optional<Terminal> terminal = open(environment);
        if (terminal.isPresent()) {
            Thread command = Thread.currentThread();
            terminal.get().handle(Terminal.Signal.INT, signal -> command.interrupt());
        }
        return terminal;
    }

    /** Makes a control character a key like others; returns what sets the terminal back. */
    static Attributes disable(Terminal terminal, Attributes.ControlChar character) {
        Attributes before = terminal.getAttributes();
        Attributes changed = terminal.getAttributes();
        changed.setControlChar(character, DISABLED);
        terminal.setAttributes(changed);
        return before;
    }

    static boolean colour(Environment environment) {
        return environment.variables().getOrDefault("NO_COLOR", "").isEmpty();
    }

    private static void close(Terminal terminal) {
        try {
            terminal.close();
        } catch (IOException gone) {
            // and with it what had to be closed
        }
    }

    private static Optional<Terminal> openSystem() {
        LIBRARY.setLevel(Level.OFF);
        try {
            return Optional.of(TerminalBuilder.builder()
                    .system(true)
                    .dumb(false)
                    .nativeSignals(true)
                    .build());
        } catch (IOException | IllegalStateException | LinkageError none) {
            return Optional.empty();
        }
    }
}
