package org.ftqueue.internal.worker;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The interpreter that runs {@code tests.simulation}, for one run of {@link PythonWorkers} after the other. It is {@code python3}, or the
 * system property {@code ftq.python}. Confined to the test's thread.
 */
final class PythonProcess implements SimulatedWorkers.Language, AutoCloseable {
    private final Process process;
    private final BufferedReader output;
    private final BufferedWriter input;

    PythonProcess() throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        System.getProperty("ftq.python", "python3"), "-B", "-m", "tests.simulation")
                .directory(new File("../python"))
                // A traceback or a warning is then an unknown line, which fails the run.
                .redirectErrorStream(true);
        command.environment().keySet().removeIf(name -> name.startsWith("FTQ_") || name.startsWith("PYTHON"));
        process = command.start();
        output = process.inputReader(StandardCharsets.UTF_8);
        input = process.outputWriter(StandardCharsets.UTF_8);
    }

    @Override
    public SimulatedWorkers join(UnreliableCluster cluster, WorkerHistory history, long seed) {
        return new PythonWorkers(this, cluster, history, seed);
    }

    void write(String line) {
        try {
            input.write(line + "\n");
            input.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Blocks for the next line of the protocol. Throws with all other output if a line has no tab. */
    String read() {
        try {
            String line = output.readLine();
            if (line == null || !line.contains("\t")) {
                input.close();
                throw new IllegalStateException("Python has failed: " + line + "\n"
                        + String.join("\n", output.lines().toList()));
            }
            return line;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
