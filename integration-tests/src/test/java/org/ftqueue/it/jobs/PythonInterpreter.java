package org.ftqueue.it.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Lease;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.it.process.Python;

/** Runs programs on Python's worker. All workers are in one process of {@code interpreter.py}, which describes the lines to and from it. */
final class PythonInterpreter implements Interpreter {
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("python-job"));
    private final Map<String, Run> runs = new ConcurrentHashMap<>();
    private final Process process;
    private final PrintWriter input;

    private record Run(Director director, CompletableFuture<String> ended) {}

    PythonInterpreter(JobDatabase database, Path log) throws IOException {
        Path script = Python.repository().resolve("integration-tests/src/test/jobs/interpreter.py");
        process = new Python(System.getProperty("ftq.fastapi", "python3"), false)
                .command(script.toString(), database.url())
                .redirectError(log.toFile())
                .start();
        input = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
        threads.execute(() -> process.inputReader(StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> threads.execute(() -> receive(line))));
    }

    @Override
    public CompletableFuture<String> start(NodeAddress node, String queue, boolean graceful, Director director) {
        assertThat(process.isAlive()).as("Python runs").isTrue();
        Run run = new Run(director, new CompletableFuture<>());
        runs.put(node.hostAndPort(), run);
        input.println("start " + node.hostAndPort() + " " + queue + " " + graceful);
        return run.ended;
    }

    private void receive(String line) {
        String[] words = line.split(" ", 3);
        Run run = runs.get(words[1]);
        if (words[0].equals("ended")) {
            run.ended.complete(words[2]);
        } else {
            String[] place = words[2].split(" ");
            input.println(
                    "order " + words[1] + " " + place[0] + " " + run.director.at(place[0], Lease.parse(place[1])));
        }
    }

    @Override
    public void close() {
        input.close();
        process.onExit()
                .completeOnTimeout(process, Waits.SECONDS, TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
        threads.shutdownNow();
    }
}
