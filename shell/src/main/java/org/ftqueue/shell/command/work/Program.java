package org.ftqueue.shell.command.work;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.RunSocket;
import org.ftqueue.shell.environment.SearchPath;

/**
 * The program that does the work. Where the system has {@code setsid}, each run leads a session of its own: Ctrl-C is for
 * {@code ftq} and not for what it started, and whatever a run started can be ended with it.
 */
final class Program implements AutoCloseable {
    private static final int ATTEMPTS = 5;

    /** The time keeps a later worker with the same pid from the marks of this one. */
    private static final String MARKS = ProcessHandle.current().pid() + "-" + System.currentTimeMillis() + "-";

    private static final String SOCKETS = "ftq-run-" + MARKS;
    private static final AtomicLong RUNS = new AtomicLong();

    private final List<String> command;
    private final Supplier<Map<String, String>> secrets;
    private final List<String> inheritedSecrets;
    private final ProgramCluster cluster;
    private final Watchdog watchdog;

    private Program(
            List<String> command,
            Supplier<Map<String, String>> secrets,
            List<String> inheritedSecrets,
            ProgramCluster cluster,
            Watchdog watchdog) {
        this.inheritedSecrets = inheritedSecrets;
        this.cluster = cluster;
        this.command = command;
        this.secrets = secrets;
        this.watchdog = watchdog;
    }

    /**
     * @param secrets variables that each run gets; it inherits none of them otherwise
     * @throws Failure if there is no such program
     */
    static Program of(
            List<String> words, Supplier<Map<String, String>> secrets, ProgramCluster cluster, Environment environment)
            throws IOException {
        String name = words.get(0);
        if (!isThere(name, environment)) {
            throw Failure.configuration(
                    name.contains(File.separator)
                            ? name + ": no such program, or not an executable one"
                            : "there is no program '" + name + "' on the PATH");
        }
        List<String> inherited = ErrorTail.secretsIn(environment.variables());
        if (!SearchPath.has("setsid", environment)) {
            return new Program(words, secrets, inherited, cluster, Watchdog.none());
        }
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(words);
        return new Program(
                List.copyOf(command),
                secrets,
                inherited,
                cluster,
                Watchdog.start(Path.of(System.getProperty("java.io.tmpdir"), SOCKETS)));
    }

    private static boolean isThere(String name, Environment environment) {
        if (!name.contains(File.separator)) {
            return SearchPath.has(name, environment);
        }
        Path file = Path.of(name);
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    /** Returns the secrets in the variables of a run. */
    Collection<String> secrets() {
        return Stream.concat(secrets.get().values().stream(), inheritedSecrets.stream())
                .toList();
    }

    /** Opens the socket for one run. */
    RunSocket newSocket() throws IOException {
        return new RunSocket(SOCKETS);
    }

    /** @param input what it reads from its standard input; nothing is left of it afterwards */
    ProgramRun start(byte[] input, Map<String, String> variables) throws IOException {
        // A pipe would block whoever writes to a program that does not read.
        Path file = Files.createTempFile("ftq-work-", "");
        try {
            Files.write(file, input);
            ProcessBuilder builder = ChildProcesses.builder(command).redirectInput(file.toFile());
            String mark = MARKS + RUNS.incrementAndGet();
            cluster.nameIn(builder.environment());
            builder.environment().putAll(secrets.get());
            builder.environment().keySet().removeIf(ItemVariables::isOfAnItem);
            if (variables.containsKey("TRACEPARENT")) {
                // The worker's own belongs to another trace.
                builder.environment().remove("TRACESTATE");
            }
            builder.environment().putAll(variables);
            builder.environment().put(ProcessTree.MARK, mark);
            Process run = begin(builder);
            watchdog.begun(run, mark);
            return new ProgramRun(run, new ProcessTree(run.toHandle(), mark), () -> watchdog.ended(run, mark));
        } finally {
            // No exception here: the program may run already.
            file.toFile().delete();
        }
    }

    /**
     * Until the run leads its own session, Ctrl-C reaches it, and the helper by which Java starts it. Then nothing was started, and
     * the item is not to blame.
     *
     * <p>One at a time: a helper has all pipes that are open when it begins. If this process died, two of them would hold each
     * other's pipe and that of the watchdog, wait for ever, and no run would be ended.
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

    /** When no run is left. */
    @Override
    public void close() {
        watchdog.close();
    }
}
