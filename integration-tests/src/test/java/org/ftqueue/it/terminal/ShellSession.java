package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.Distribution;

/** Runs the commands of a page in bash, with shared variables. The output of each stays in a file of the home directory. For one thread. */
public final class ShellSession implements AutoCloseable {
    private static final int LONGEST_MINUTES = 8;

    private final Path home;
    private final Map<String, String> variables = new HashMap<>();
    private final Map<Process, Path> outputs = new HashMap<>();
    private Path directory;

    public ShellSession(Path home, List<NodeAddress> nodes) {
        this.home = home;
        this.directory = home;
        variables.putAll(ClassArchive.variables(Distribution.ofSystemProperty()));
        variables.putAll(UserEnvironment.at(home).variables());
        variables.put("FTQ_CONNECT", NodeAddress.join(nodes));
    }

    public void set(String name, String value) {
        variables.put(name, value);
    }

    public void changeDirectory(String name) {
        directory = directory.resolve(name);
    }

    /** Starts commands, which end at the first that fails. A final {@code &} is ignored. */
    public Process start(String commands) {
        Path output = home.resolve("output-" + outputs.size() + ".txt");
        ProcessBuilder bash = new ProcessBuilder("bash", "-ec", commands.replaceFirst(" &$", ""))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        bash.environment().keySet().removeIf(name -> name.startsWith("FTQ_") || name.startsWith("PYTHON"));
        bash.environment().putAll(variables);
        try {
            Process process = bash.start();
            outputs.put(process, output);
            return process;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for commands that must succeed, and returns their standard output and error. */
    public String finish(Process process) throws IOException, InterruptedException {
        boolean succeeded = process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
        String output = Files.readString(outputs.get(process));
        assertThat(succeeded).as("%s", output).isTrue();
        return output;
    }

    /** As {@link #start} and {@link #finish}. */
    public String run(String commands) throws IOException, InterruptedException {
        return finish(start(commands));
    }

    /** Ends a process and its descendants with SIGKILL. */
    public static void kill(Process process) {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }

    @Override
    public void close() {
        outputs.keySet().stream().filter(Process::isAlive).forEach(ShellSession::kill);
    }
}
