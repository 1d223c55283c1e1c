package org.ftqueue.it.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's programs run as printed on the cluster of {@code ftq local start}, and the Java client runs on Netty 4.1 and 4.2. */
@Tag("release")
@Tag("packages")
class ReadmeProgramsIT {
    private static final String README = "../../README.md";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int TERMINATED = 143;

    /** From its fifth connection on, a process uses BoringSSL. One handler ends within the grace period, the other is interrupted. */
    private static final String CARELESS = """
            import java.time.Duration;
            import java.util.List;
            import java.util.concurrent.CountDownLatch;
            import org.ftqueue.api.*;
            import org.ftqueue.client.*;

            class Careless {
                public static void main(String[] args) {
                    if (args.length > 0) {
                        var neverClosed = FtqClient.connect();
                        neverClosed.session().join();
                        for (int i = 0; i < 1_000; i++) {
                            neverClosed.push(QueueRef.of(Label.of(args[0])), List.of(Item.of(1)));
                        }
                        neverClosed.purge(QueueRef.of(Label.of("missing")));
                        return;
                    }
                    System.out.println(io.netty.util.Version.identify().get("netty-transport"));
                    for (int clients = 0; clients < 5; clients++) {
                        try (var client = FtqClient.connect()) {
                            client.create(Label.of("many")).join();
                            for (int i = 0; i < 300; i++) {
                                client.push(QueueRef.of(Label.of("many")), List.of(Item.of(i)));
                            }
                        }
                    }
                    var client = FtqClient.connect();
                    try {
                        client.work("missing", item -> {}).run();
                    } catch (RejectedException e) {
                        System.out.println("run threw " + e.reason());
                    }
                    var signalled = new CountDownLatch(1);
                    Runtime.getRuntime().addShutdownHook(new Thread(signalled::countDown));
                    var main = Thread.currentThread();
                    client.work(WorkOptions.of("slow").withParallel(2), item -> {
                        while (main.getState() != Thread.State.WAITING) {
                            Thread.sleep(1);
                        }
                        System.out.println("started " + item.text());
                        (item.text().equals("ends") ? signalled : new CountDownLatch(1)).await();
                    }).run(Duration.ofSeconds(3));
                }
            }
            """;

    @TempDir
    private static Path home;

    private static InProcessFtq ftq;

    private final List<Process> started = new ArrayList<>();
    private final Path output = home.resolve("output.txt");

    @BeforeAll
    static void startClusterAndCompile() throws IOException {
        ftq = new InProcessFtq(UserEnvironment.at(home));
        ftq.done("local", "start", "--nodes", "1", "--tls");
        Path upper = Files.writeString(home.resolve("Upper.java"), onlyBlock("java"));
        Path careless = Files.writeString(home.resolve("Careless.java"), CARELESS);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-cp",
                                clientWith("netty-"),
                                upper.toString(),
                                careless.toString()))
                .isZero();
    }

    @AfterEach
    void killPrograms() {
        started.forEach(Process::destroyForcibly);
    }

    @AfterAll
    static void stopCluster() {
        ftq.run("local", "stop");
    }

    @Test
    void bothWorkersRunAsPrinted() throws Exception {
        ftq.done("queue", "create", "results");
        Process python = start(Python.withSources().command("-c", onlyBlock("python")));
        assertThat(List.of(nextResult(), nextResult())).containsExactly("ONE", "TWO");
        assertThat(terminate(python)).isZero();
        assertThat(output).content().isEmpty();

        ftq.done("queue", "push", "jobs", "three");
        Process java = startJava(clientWith("netty-"), "Upper");
        assertThat(nextResult()).isEqualTo("THREE");
        assertThat(terminate(java)).isEqualTo(TERMINATED);
        assertThat(output).content().doesNotContain("Exception", "ftqueue.client");
    }

    @Test
    void onTheOlderNettyCloseLosesNoPushAndASignalNoDelivery() throws Exception {
        ftq.done("queue", "create", "slow");
        ftq.done("queue", "push", "slow", "ends", "hangs");
        Process java = startJava(clientWith("netty-tcnative") + ":target/netty-4.1/*", "Careless");
        await().atMost(TIMEOUT)
                .until(() -> !java.isAlive()
                        || Files.readAllLines(output).containsAll(List.of("started ends", "started hangs")));

        assertThat(terminate(java)).as(Files.readString(output)).isEqualTo(TERMINATED);

        assertThat(output).content().contains("netty-transport-4.1.", "run threw NO_SUCH_QUEUE", "went back uncounted");
        assertThat(ftq.done("queue", "size", "many").strip()).isEqualTo("1500");
        assertThat(ftq.done("queue", "items", "slow", "-o", "json"))
                .contains("\"hangs\"", "\"state\":\"ready\"", "\"deliveries\":0")
                .doesNotContain("\"ends\"");
    }

    @Test
    void aProgramThatNeverClosesItsClientLosesNoPush() throws Exception {
        ftq.done("queue", "create", "kept");
        Process java = startJava(clientWith("netty-"), "Careless", "kept");

        assertThat(java.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(ftq.done("queue", "size", "kept").strip())
                .as(Files.readString(output))
                .isEqualTo("1000");
        assertThat(output).content().contains("were not read: 1");
    }

    private static String onlyBlock(String language) throws IOException {
        List<String> blocks = PageBlocks.of(README, language);
        assertThat(blocks).hasSize(1);
        return blocks.get(0);
    }

    private String nextResult() throws IOException {
        var popped = ftq.run("queue", "pop", "results", "--wait", TIMEOUT.toSeconds() + "s");
        assertThat(popped.code()).as(popped.err() + Files.readString(output)).isZero();
        return popped.out().strip();
    }

    /** Returns a class path of the client's jar, and of the distribution's jars whose names begin so. */
    private static String clientWith(String prefix) throws IOException {
        try (Stream<Path> jars =
                Files.list(Distribution.ofSystemProperty().home().resolve("lib"))) {
            return jars.filter(jar -> jar.getFileName().toString().matches("(ftqueue-client|" + prefix + ").*"))
                    .map(Path::toString)
                    .collect(Collectors.joining(":"));
        }
    }

    private Process startJava(String classPath, String... main) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Distribution.javaExecutable().toString(), "-XX:TieredStopAtLevel=1", "-cp", home + ":" + classPath));
        command.addAll(List.of(main));
        return start(new ProcessBuilder(command));
    }

    private Process start(ProcessBuilder command) throws IOException {
        command.environment().keySet().removeIf(name -> name.startsWith("FTQ_"));
        command.environment().putAll(UserEnvironment.at(home).variables());
        Process process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        started.add(process);
        return process;
    }

    private static int terminate(Process process) throws InterruptedException {
        process.destroy();
        assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }
}
