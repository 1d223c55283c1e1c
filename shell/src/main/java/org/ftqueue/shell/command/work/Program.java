package org.ftqueue.shell.command.work;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.internal.worker.EnvironmentSecrets;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.RunSocket;
import org.ftqueue.shell.invocation.ProgramCluster;
import org.ftqueue.shell.local.Launcher;
import org.ftqueue.shell.local.ProcessTree;
import org.ftqueue.shell.local.Watchdog;

/** The program that does the work. */
final class Program implements AutoCloseable {
    private static final String SOCKETS = "ftq-run-" + ProcessTree.MARKS;

    private final List<String> command;
    private final Supplier<Map<String, String>> secrets;
    private final EnvironmentSecrets inheritedSecrets;
    private final ProgramCluster cluster;
    private final Watchdog watchdog;

    private Program(
            List<String> command,
            Supplier<Map<String, String>> secrets,
            EnvironmentSecrets inheritedSecrets,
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
        List<String> command = Launcher.command(words, environment);
        Watchdog watchdog = Launcher.hasSessions(environment)
                ? Watchdog.ofWorker(Path.of(System.getProperty("java.io.tmpdir"), SOCKETS))
                : Watchdog.none();
        return new Program(command, secrets, EnvironmentSecrets.in(environment.variables()), cluster, watchdog);
    }

    /** Returns the secrets in the variables of a run. */
    EnvironmentSecrets secrets() {
        return inheritedSecrets.and(secrets.get().values());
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
            String mark = ProcessTree.newMark();
            cluster.nameIn(builder.environment());
            builder.environment().putAll(secrets.get());
            builder.environment().keySet().removeIf(ItemVariables::isOfAnItem);
            if (variables.containsKey("TRACEPARENT")) {
                // The worker's own belongs to another trace.
                builder.environment().remove("TRACESTATE");
            }
            builder.environment().putAll(variables);
            builder.environment().put(ProcessTree.RUN_MARK, mark);
            Process run = Launcher.start(builder);
            watchdog.begun(run, mark);
            return new ProgramRun(
                    run, new ProcessTree(run.toHandle(), ProcessTree.RUN_MARK, mark), () -> watchdog.ended(run, mark));
        } finally {
            // No exception here: the program may run already.
            file.toFile().delete();
        }
    }

    /** When no run is left. */
    @Override
    public void close() {
        watchdog.close();
    }
}
