package org.ftqueue.shell.command.work;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.SearchPath;

/**
 * The program that does the work. Where the system has {@code setsid}, each run leads a session of its own: Ctrl-C is for
 * {@code ftq} and not for what it started, and whatever a run started can be ended with it.
 */
final class Program implements AutoCloseable {
    /**
     * Reads what to do with which group of processes. A shell, because Java knows two signals and no groups. When this process
     * dies, however it does, its end of the pipe is closed; then what still runs is ended: others will get the items.
     */
    private static final String SENDER = """
            send() { kill -s "$1" -- "-$2" 2>/dev/null; }
            running=
            while read -r what group; do
              case "$what" in
                BEGUN) running="$running $group" ;;
                ENDED)
                  send TERM "$group"
                  left=
                  for other in $running; do [ "$other" = "$group" ] || left="$left $other"; done
                  running="$left" ;;
                *) send "$what" "$group" ;;
              esac
            done
            [ -n "$running" ] || exit 0
            for group in $running; do send TERM "$group"; done
            sleep 2
            for group in $running; do send KILL "$group"; done
            """;

    private static final int ATTEMPTS = 5;

    private final List<String> command;
    private final Map<String, String> secrets;
    private final Process sender;

    private Program(List<String> command, Map<String, String> secrets, Process sender) {
        this.command = command;
        this.secrets = secrets;
        this.sender = sender;
    }

    /**
     * @param secrets variables that each run gets; it inherits none of them otherwise
     * @throws Failure if there is no such program
     */
    static Program of(List<String> words, Map<String, String> secrets, Environment environment) throws IOException {
        String name = words.get(0);
        if (!isThere(name, environment)) {
            throw Failure.configuration(
                    name.contains(File.separator)
                            ? name + ": no such program, or not an executable one"
                            : "there is no program '" + name + "' on the PATH");
        }
        if (!SearchPath.has("setsid", environment)) {
            return new Program(words, secrets, null);
        }
        Process sender = ChildProcesses.builder(List.of("setsid", "sh", "-c", SENDER))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(words);
        return new Program(List.copyOf(command), secrets, sender);
    }

    private static boolean isThere(String name, Environment environment) {
        if (!name.contains(File.separator)) {
            return SearchPath.has(name, environment);
        }
        Path file = Path.of(name);
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    /** @param input what it reads from its standard input; nothing is left of it afterwards */
    Process start(byte[] input, Map<String, String> variables) throws IOException {
        // A pipe would block whoever writes to a program that does not read.
        Path file = Files.createTempFile("ftq-work-", "");
        try {
            Files.write(file, input);
            ProcessBuilder builder = ChildProcesses.builder(command).redirectInput(file.toFile());
            builder.environment().putAll(secrets);
            builder.environment().putAll(variables);
            Process run = begin(builder);
            send("BEGUN", run);
            return run;
        } finally {
            Files.delete(file);
        }
    }

    /**
     * Until the run leads its own session, Ctrl-C reaches it, and the helper by which Java starts it. Then nothing was started, and
     * the item is not to blame.
     *
     * <p>One at a time: a helper has all pipes that are open when it begins. If this process died, two of them would hold each
     * other's pipe and that of the sender, wait for ever, and no run would be ended.
     */
    private static synchronized Process begin(ProcessBuilder builder) throws IOException {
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

    /** Ends what a run has left behind. */
    void ended(Process run) {
        send("ENDED", run);
    }

    /** Asks a run, and what it started, to end. */
    void terminate(Process run) {
        if (!send("TERM", run)) {
            tree(run).forEach(ProcessHandle::destroy);
        }
    }

    /** Does not ask. */
    void kill(Process run) {
        if (!send("KILL", run)) {
            tree(run).forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static List<ProcessHandle> tree(Process run) {
        return Stream.concat(run.descendants(), Stream.of(run.toHandle())).toList();
    }

    private synchronized boolean send(String what, Process run) {
        if (sender == null) {
            return false;
        }
        try {
            String line = what + " " + run.pid() + "\n";
            sender.getOutputStream().write(line.getBytes(StandardCharsets.US_ASCII));
            sender.getOutputStream().flush();
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    /** When no run is left. */
    @Override
    public void close() throws IOException {
        if (sender != null) {
            sender.getOutputStream().close();
        }
    }
}
