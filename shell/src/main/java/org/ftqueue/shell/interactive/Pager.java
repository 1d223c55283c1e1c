package org.ftqueue.shell.interactive;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.SearchPath;
import org.ftqueue.shell.render.DisplayWidth;
import org.ftqueue.shell.render.ErrorLines;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;

/** The program that shows long output at the prompt: that of FTQ_PAGER or PAGER, or else less or more. It runs once at a time. Thread-safe. */
final class Pager {
    /** The codes with which sh says that it cannot run a program. */
    private static final List<Integer> NOT_RUN = List.of(126, 127);

    private final Terminal terminal;
    private volatile String command;
    private volatile @Nullable Process newest;

    Pager(Terminal terminal, Environment environment) {
        this.terminal = terminal;
        this.command = Optional.ofNullable(environment.variables().get("FTQ_PAGER"))
                .or(() -> Optional.ofNullable(environment.variables().get("PAGER")))
                .or(() -> Stream.of("less", "more")
                        .filter(program -> SearchPath.has(program, environment))
                        .findFirst())
                .orElse("");
    }

    /** Returns false if paging is turned off, or the terminal does not tell its size. */
    boolean isOn() {
        Size size = terminal.getSize();
        return !command.isBlank() && size.getRows() > 0 && size.getColumns() > 0;
    }

    /** Returns whether the start of this text would scroll away before the next prompt. */
    boolean isNeededFor(String text) {
        Size size = terminal.getSize();
        int columns = Math.max(1, size.getColumns());
        int rows = text.lines()
                .limit(size.getRows())
                .mapToInt(line -> 1 + Math.max(0, DisplayWidth.of(line) - 1) / columns)
                .sum();
        return rows >= size.getRows();
    }

    /** Returns whether the program has the terminal. Ctrl-C is then meant for it. */
    boolean isShowing() {
        Process process = newest;
        return process != null && process.isAlive();
    }

    Run start() throws IOException {
        ProcessBuilder builder = ChildProcesses.builder(List.of("/bin/sh", "-c", command))
                .redirectOutput(Redirect.INHERIT)
                .redirectError(Redirect.INHERIT);
        // Our output is UTF-8 in every locale.
        builder.environment().putIfAbsent("LESSCHARSET", "utf-8");
        Attributes before = terminal.getAttributes();
        Process process = builder.start();
        newest = process;
        return new Run(process, before);
    }

    /** Tells why the program cannot be run, and pages no more. */
    void turnOff(String why, PrintStream err) {
        new ErrorLines(err)
                .failure("the pager '" + command + "' cannot be run: " + why
                        + "; paging is now off, so repeat the command, and correct FTQ_PAGER or PAGER");
        command = "";
    }

    /** One run of the program. */
    final class Run {
        private final Process process;
        private final Attributes before;

        private Run(Process process, Attributes before) {
            this.process = process;
            this.before = before;
        }

        /** Blocks while the person reads, and throws once they have quit. */
        void write(byte[] bytes) throws IOException {
            OutputStream input = process.getOutputStream();
            input.write(bytes);
            input.flush();
        }

        /** Blocks until the person has quit, and ignores interrupts. */
        void finish(PrintStream err) {
            try {
                process.getOutputStream().close();
            } catch (IOException quit) {
                // The person has not read to the end.
            }
            int code = process.onExit().join().exitValue();
            // A pager that was killed leaves the terminal in raw mode.
            terminal.setAttributes(before);
            if (NOT_RUN.contains(code)) {
                turnOff("exit code " + code, err);
            }
        }
    }
}
