package org.ftqueue.it.python;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tests in {@code ratis-node/python/tests}, with the nodes that they need. A test prints a line with tabs between its words to
 * have something done here, and reads one line as the answer.
 */
class PythonClientIT {
    private static final int LONGEST_MINUTES = 10;

    @TempDir
    private Path home;

    @Test
    void theUnitTestsPass() throws Exception {
        run(UserEnvironment.at(home), "discover", "-s", "tests/unit", "-t", ".");
    }

    @Test
    @Tag("hunt")
    void programsOfGeventEventletAndDjangoCanUseIt() throws Exception {
        run(UserEnvironment.at(home), "tests.hosts.test_green");
    }

    @Test
    void operationsAndWorkersBehaveOnThreeNodes() throws Exception {
        run(
                userOf(SharedCluster.THREE_NODES),
                "tests.cluster.test_operations",
                "tests.cluster.test_jobs",
                "tests.cluster.test_single_settings",
                "tests.cluster.test_long_jobs",
                "tests.cluster.test_tasks",
                "tests.cluster.test_groups",
                "tests.cluster.test_held_takes",
                "tests.cluster.test_ahead",
                "tests.cluster.test_worker");
    }

    @Test
    void theyGoOnWhileANodeIsPaused() throws Exception {
        run(userOf(SharedCluster.PROCESSES), "tests.cluster.test_faults");
    }

    private UserEnvironment userOf(SharedCluster shared) {
        shared.destroyQueues();
        return UserEnvironment.at(home)
                .with("FTQ_CONNECT", NodeAddress.join(shared.take().addresses()));
    }

    @Test
    void certificatesAndAccessKeysAreChecked() throws Exception {
        new InProcessFtq(UserEnvironment.at(home)).done("local", "start", "--nodes", "1", "--tls", "--dir", cluster());
        runAndStopCluster("tests.cluster.test_tls", "tests.cluster.test_waiting");
    }

    private String cluster() {
        return home.resolve("cluster").toString();
    }

    private void runAndStopCluster(String... modules) throws Exception {
        try {
            run(UserEnvironment.at(home), modules);
        } finally {
            new InProcessFtq(UserEnvironment.at(home)).run("local", "stop", "--dir", cluster());
        }
    }

    private void run(UserEnvironment user, String... tests) throws Exception {
        Path report = home.resolve("report.txt");
        List<String> arguments = new ArrayList<>(List.of("-W", "default", "-m", "unittest"));
        arguments.addAll(List.of(tests));
        ProcessBuilder command = Python.withSources()
                .command(arguments.toArray(String[]::new))
                .directory(Python.project().toFile())
                .redirectError(report.toFile());
        command.environment().putAll(user.variables());
        Process python = command.start();
        CompletableFuture.delayedExecutor(LONGEST_MINUTES, TimeUnit.MINUTES).execute(python::destroyForcibly);
        InProcessFtq ftq = new InProcessFtq(user);
        try (BufferedReader requests = python.inputReader(StandardCharsets.UTF_8);
                BufferedWriter answers = python.outputWriter(StandardCharsets.UTF_8)) {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                answers.write(operate(ftq, List.of(line.split("\t", -1))).replace('\n', '\u001f') + "\n");
                answers.flush();
            }
            python.waitFor();
        } finally {
            python.destroyForcibly();
            System.out.println(Files.readString(report));
        }
        // A test that ends a task, thread or socket badly passes, and Python prints a warning.
        assertThat(Files.readString(report))
                .endsWith("\nOK\n")
                .doesNotContain("Ran 0 tests", "Traceback", "ResourceWarning", "never awaited", "was destroyed");
    }

    private static String operate(InProcessFtq ftq, List<String> words) {
        return switch (words.get(0)) {
            case "ftq" -> ftq.done(words.subList(1, words.size()));
            case "nodes" -> leaderAndFollowers(SharedCluster.PROCESSES.take());
            case "pause" -> pause(SharedCluster.PROCESSES.take(), words.get(1));
            case "heal" -> NodeAddress.join(SharedCluster.PROCESSES.take().addresses());
            default -> throw new AssertionError("a Python test printed " + words);
        };
    }

    private static String leaderAndFollowers(TestCluster cluster) {
        return Stream.concat(Stream.of(cluster.awaitLeader()), cluster.nodes().stream())
                .distinct()
                .map(node -> cluster.address(node).toString())
                .collect(Collectors.joining(" "));
    }

    private static String pause(TestCluster cluster, String address) {
        cluster.nodes().stream()
                .filter(node -> cluster.address(node).toString().equals(address))
                .forEach(cluster::pause);
        return address;
    }
}
