package org.ftqueue.it.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FreePorts;

/** One instance of the example application, from its fat jar. Any thread may send requests. */
final class ShopProcess implements AutoCloseable {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final int port = FreePorts.take(1).remove();
    private final Path log = Path.of("target", "shop-" + port + ".log");
    private final ProcessBuilder builder;
    private Process process;

    ShopProcess(Path jar, List<String> properties) throws IOException {
        List<String> command = command(jar, "--server.port=" + port);
        command.addAll(properties);
        builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        process = builder.start();
    }

    static List<String> command(Path jar, String... properties) {
        List<String> command = new ArrayList<>(List.of(
                Distribution.javaExecutable().toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:CompileThresholdScaling=5",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote",
                "-jar",
                jar.toString()));
        command.addAll(List.of(properties));
        return command;
    }

    HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .timeout(Duration.ofMinutes(1))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    void awaitPage(String path, String... parts) {
        await().atMost(Duration.ofMinutes(3))
                .failFast("the application has exited; see " + log, () -> !process.isAlive())
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(send("GET", path).body()).as("see " + log).contains(parts));
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    void killAndRestart() throws IOException {
        close();
        process = builder.start();
    }

    /** Sends SIGTERM, and waits for the exit. */
    void terminate() throws Exception {
        process.destroy();
        process.onExit().get(2, TimeUnit.MINUTES);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
