package org.ftqueue.it.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.ftqueue.Tier.sized;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Python client as users get it: installed by pip into a new virtual environment outside the repository, without a network. */
@Tag("release")
@Tag("packages")
class PythonPackageIT {
    private static final Path BUILT = Distribution.ofSystemProperty().home();
    private static final String VERSION = BUILT.getFileName().toString().replace("ftqueue-", "");
    private static final String WHEEL = "python/ftqueue-" + VERSION + "-py3-none-any.whl";

    /** Debian's python3-setuptools-whl and python3-wheel-whl, with which pip builds from sources. */
    private static final String BUILD_TOOLS = "/usr/share/python-wheels";

    private static final int ITEMS = sized(3_000, 20_000);
    private static final int NODES_KILLED = sized(1, 4);
    private static final int WORKERS = 3;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Prints what pip has recorded of the package, and the SHA-256 of each file of it after comparing that with the record. */
    private static final String DESCRIBE = """
            import base64, hashlib, importlib.metadata, ftqueue
            package = importlib.metadata.distribution("ftqueue")
            print(package.version, package.requires, package.metadata["Requires-Python"], package.metadata["Summary"])
            for file in sorted(file for file in package.files if file.hash and file.parts[0] == "ftqueue"):
                assert base64.urlsafe_b64decode(file.hash.value + "=") == hashlib.sha256(file.read_binary()).digest(), file
                print(file, file.hash.value, file.size)
            """;

    @TempDir
    private static Path directory;

    private static Path unpacked;
    private static Python python;

    @BeforeAll
    static void installTheWheelOfTheTarFile() throws Exception {
        run(new ProcessBuilder("tar", "-xzf", BUILT + ".tar.gz"));
        unpacked = directory.resolve(BUILT.getFileName());
        python = install("from-tar", unpacked.resolve(WHEEL).toString());
    }

    private static Python install(String name, String source) throws Exception {
        Python system = new Python(Python.withSources().interpreter(), true);
        run(system.command("-m", "venv", "--without-pip", name));
        Python own = new Python(directory.resolve(name + "/bin/python").toString(), true);
        List<String> pip = new ArrayList<>(List.of("-m", "pip", "--isolated", "--python", own.interpreter()));
        pip.addAll(List.of("install", "--no-cache-dir", "--no-index", "--find-links", BUILD_TOOLS, source));
        run(system.command(pip.toArray(String[]::new)));
        return own;
    }

    private static String run(ProcessBuilder command) throws Exception {
        Path output = Files.createTempFile(directory, "output", ".txt");
        assertSucceeds(start(command, output), output);
        return Files.readString(output);
    }

    private static Process start(ProcessBuilder command, Path output) throws IOException {
        return command.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
                .start();
    }

    private static void assertSucceeds(Process process, Path output) throws Exception {
        try {
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) && process.exitValue() == 0)
                    .as(Files.readString(output))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @Tag("hunt")
    void aCloneAGitUrlAndBothWheelsInstallTheSamePackage() throws Exception {
        Path clone = directory.resolve("clone");
        Files.createDirectories(clone.resolve("ratis-node"));
        run(new ProcessBuilder("cp", "-R", Python.project().toString(), "clone/ratis-node"));
        run(
                new ProcessBuilder(
                        "sh",
                        "-ec",
                        "cd clone; git init -q; git add .; git -c user.name=test -c user.email=test@ftqueue.invalid commit -qm test"));
        run(new ProcessBuilder("dpkg-deb", "-x", BUILT.resolveSibling("ftqueue_" + VERSION + "_all.deb") + "", "deb"));

        String expected = run(python.command("-c", DESCRIBE));
        assertThat(expected).startsWith(VERSION + " None >=3.10 ").contains("ftqueue/py.typed", "ftqueue/client.py");
        for (Python other : List.of(
                install("from-git", "git+file://" + clone + "#subdirectory=ratis-node/python"),
                install("from-clone", "./clone/ratis-node/python"),
                install("from-deb", "deb/usr/share/ftqueue/" + WHEEL))) {
            assertThat(run(other.command("-c", DESCRIBE))).isEqualTo(expected);
        }
    }

    @Test
    void theCellsOfTheNotebookRun() throws Exception {
        ProcessBuilder command = python.command(
                Python.project().resolve("tests/cluster/run_notebook.py").toString(),
                unpacked.resolve("conf/queues.ipynb").toString());
        command.environment().putAll(UserEnvironment.at(directory).variables());
        command.environment()
                .merge("PATH", BUILT.resolve("bin").toString(), (path, bin) -> bin + File.pathSeparator + path);

        assertThat(run(command)).matches("[1-9]\\d* cells ran\n");
    }

    @Test
    @Tag("hunt")
    void everyItemOfTheExamplesHasOneResultWhileWorkersAndNodesAreKilled() throws Exception {
        SharedCluster.PROCESSES.destroyQueues();
        TestCluster cluster = SharedCluster.PROCESSES.take();
        Path output = directory.resolve("examples.txt");
        Deque<Process> workers = new ArrayDeque<>();
        Process producer = start(example(cluster, "producer.py", ITEMS), output);
        try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            QueueRef jobs = QueueRef.of(client.create(Label.of("jobs")).join());
            QueueRef results = QueueRef.of(client.create(Label.of("results")).join());
            for (int killed = 0; killed < NODES_KILLED; killed++) {
                while (workers.size() < WORKERS) {
                    workers.add(start(example(cluster, "worker.py", 0), output));
                }
                long wanted = 1 + (long) ITEMS * killed / NODES_KILLED;
                long reached =
                        await().atMost(TIMEOUT).until(() -> client.size(results).join(), size -> size >= wanted);
                NodeId node = killed % 3 == 2 ? cluster.followers().get(0) : cluster.awaitLeader();
                cluster.kill(node);
                workers.remove().destroyForcibly();
                System.out.println("killed " + node + " and a worker at " + reached + " results");
                cluster.heal();
            }
            assertSucceeds(producer, output);
            await().atMost(TIMEOUT).until(() -> itemsIn(client.details(jobs).join()) == 0);
            for (Process worker : workers) {
                worker.destroy();
                assertSucceeds(worker, output);
            }

            List<String> all = popAll(client, results);
            System.out.println(all.size() + " results");
            assertThat(all.stream().sorted())
                    .isEqualTo(IntStream.range(0, ITEMS)
                            .mapToObj(i -> "JOB " + i)
                            .sorted()
                            .toList());
            assertThat(output).content().doesNotContain("Traceback");
        } finally {
            producer.destroyForcibly();
            workers.forEach(Process::destroyForcibly);
        }
    }

    private static ProcessBuilder example(TestCluster cluster, String program, int argument) {
        return python.command(
                cluster.addresses(), unpacked.resolve("conf/python").resolve(program) + "", Integer.toString(argument));
    }

    private static long itemsIn(QueueDetails queue) {
        return queue.summary().size() + queue.leased() + queue.delayed();
    }

    private static List<String> popAll(FtqClient client, QueueRef queue) {
        List<String> items = new ArrayList<>();
        while (client.size(queue).join() > 0) {
            client.pop(queue, 10_000).join().forEach(item -> items.add(Item.text(item)));
        }
        return items;
    }
}
