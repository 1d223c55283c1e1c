package org.ftqueue.it.bench;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A Node.js process with one contender of {@code src/main/http/contender.mjs}. For one thread. */
final class NodeApplication implements AutoCloseable {
    static final int AT_ONCE = 32;
    static final String BODY = "x".repeat(200);

    /** For the route and its worker. */
    static final Map<String, String> SECRET =
            Map.of("FTQ_URL_SECRET", UUID.randomUUID().toString());

    private static final int TIMEOUT_MINUTES = 2;

    private final String kind;
    private final Process process;

    /** The route listens on this port of loopback, and each other kind connects to it. */
    NodeApplication(String kind, int port) throws IOException {
        this.kind = kind;
        String script = System.getProperty("ftq.repository") + "/integration-tests/target/http/contender.mjs";
        ProcessBuilder builder = new ProcessBuilder(
                        "node", "--no-warnings", script, kind, Integer.toString(port), Integer.toString(AT_ONCE), BODY)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // Variables and the user's files could name another database or endpoint.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "AWS_EC2_METADATA_DISABLED",
                        "true",
                        "AWS_CONFIG_FILE",
                        "/dev/null",
                        "AWS_SHARED_CREDENTIALS_FILE",
                        "/dev/null"));
        builder.environment().putAll(SECRET);
        process = builder.start();
    }

    ProcessHandle process() {
        return process.toHandle();
    }

    /** Waits until it has started, and has a peer store so many jobs without running them. */
    void prepare(int jobs) throws IOException {
        ask("prepare " + jobs);
    }

    /** Blocks until it has run or pushed so many jobs. */
    void run(int jobs) throws IOException {
        ask("run " + jobs);
    }

    private void ask(String line) throws IOException {
        CompletableFuture<Void> timeout = CompletableFuture.runAsync(
                process::destroyForcibly, CompletableFuture.delayedExecutor(TIMEOUT_MINUTES, TimeUnit.MINUTES));
        process.outputWriter().append(line).append('\n').flush();
        String answer = process.inputReader().readLine();
        timeout.cancel(false);
        if (!"done".equals(answer)) {
            throw new IOException(
                    kind + (answer == null ? " has exited or timed out at: " + line : " has printed: " + answer));
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
