package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.FreePorts;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.TestCluster;

/** Starts the programs of one test: AWS clients, the gateway and HAProxy. Closing kills them. For one thread. */
public final class SqsPrograms implements AutoCloseable {
    /** Debian's packages are installed for this interpreter only. */
    static final String PYTHON = "/usr/bin/python3";

    static final Path EXAMPLES = Python.repository().resolve("conf/sqs");
    static final Path SOURCES = Python.repository().resolve("integration-tests/src/test/sqs");

    private final Path directory;
    private final Map<String, String> variables = new HashMap<>();
    private final List<Process> processes = new ArrayList<>();

    /** A process, and the file with its standard output and error. */
    public record Running(Process process, Path log) {
        public String output() throws IOException {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        }

        /** Closes its input and waits for exit code 0; returns its output. */
        public String finish() throws IOException, InterruptedException {
            process.getOutputStream().close();
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).as("%s", output()).isTrue();
            assertThat(process.exitValue()).as("%s", output()).isZero();
            return output();
        }

        void requireAlive() throws IOException {
            if (!process.isAlive()) {
                throw new IllegalStateException("a program exited early: " + output());
            }
        }
    }

    /** The programs inherit no variable but {@code PATH}, and {@code directory} is their home, so they find no real AWS account. */
    public SqsPrograms(Path directory, URI endpoint) {
        this.directory = directory;
        set("PATH", System.getenv("PATH"));
        set("HOME", directory);
        set("LC_ALL", "C.UTF-8");
        set("JAVA_HOME", System.getProperty("java.home"));
        set("PYTHONPATH", EXAMPLES);
        set("PYTHONDONTWRITEBYTECODE", 1);
        set("AWS_EC2_METADATA_DISABLED", true);
        set("AWS_ENDPOINT_URL", endpoint);
        set("AWS_REGION", "us-east-1");
        set("AWS_DEFAULT_REGION", "us-east-1");
        set("AWS_ACCESS_KEY_ID", "dummy");
        set("AWS_SECRET_ACCESS_KEY", "dummy");
    }

    public static URI freeEndpoint() {
        return URI.create("http://127.0.0.1:" + FreePorts.take());
    }

    /** Sets an environment variable of the programs that start from now on. */
    public void set(String name, Object value) {
        variables.put(name, value.toString());
    }

    public Running start(Object... words) throws IOException {
        ProcessBuilder command =
                new ProcessBuilder(Stream.of(words).map(Object::toString).toList());
        command.environment().clear();
        command.environment().putAll(variables);
        return launch(command);
    }

    private Running launch(ProcessBuilder command) throws IOException {
        Path log = directory.resolve("program-" + processes.size() + ".log");
        Process process = command.directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        processes.add(process);
        return new Running(process, log);
    }

    /** Runs {@code aws sqs} with these words, which are separated by spaces; returns its output as text. */
    String aws(String words) throws IOException, InterruptedException {
        String line =
                "/usr/bin/aws --output text --endpoint-url " + variables.get("AWS_ENDPOINT_URL") + " sqs " + words;
        return start((Object[]) line.split(" ")).finish().strip();
    }

    /** Starts a JavaScript program. The first call installs the packages of the lock file, with the user's own npm settings. */
    Running node(Path script) throws IOException, InterruptedException {
        if (!Files.exists(directory.resolve("node_modules"))) {
            for (String file : List.of("package.json", "package-lock.json")) {
                Files.copy(SOURCES.resolve(file), directory.resolve(file));
            }
            launch(new ProcessBuilder(
                            "npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-update-notifier"))
                    .finish();
        }
        return start("node", Files.copy(script, directory.resolve(script.getFileName())));
    }

    /** Starts {@code ftq sqs gateway}, and waits until it listens. */
    void gateway(URI endpoint, TestCluster cluster) throws IOException {
        Path ftq = cluster.distribution().home().resolve("bin/ftq");
        Running gateway = start(
                ftq,
                "sqs",
                "gateway",
                "--listen",
                endpoint.getAuthority(),
                "--connect",
                NodeAddress.join(cluster.addresses()));
        SqsAssertions.await().until(() -> {
            gateway.requireAlive();
            return gateway.output().contains(endpoint.toString());
        });
    }

    /** Starts HAProxy with {@code conf/sqs/haproxy.cfg}, adapted to the nodes of this cluster, and waits until it listens. */
    void haproxy(URI endpoint, TestCluster cluster) throws IOException {
        String config = Files.readString(EXAMPLES.resolve("haproxy.cfg"))
                .replace("bind :9324", "bind " + endpoint.getAuthority());
        for (NodeId node : cluster.nodes()) {
            config = config.replace(
                    "192.168.1.1" + node.number() + ":7601 port 7301",
                    SqsSdk.endpoint(cluster, node).getAuthority() + " port "
                            + HostAndPort.parse(cluster.httpAddress(node)).port());
        }
        config = config.replaceAll("(?m)^ *server n[23] 192.*\n", "");
        assertThat(config).doesNotContain("192.168.", ":9324");
        if (cluster.addresses().get(0).tls().isEmpty()) {
            config = config.replace("check-ssl verify none", "");
        }
        Running proxy =
                start("/usr/sbin/haproxy", "-db", "-f", Files.writeString(directory.resolve("haproxy.cfg"), config));
        SqsAssertions.await().ignoreException(ConnectException.class).until(() -> {
            proxy.requireAlive();
            try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
                return socket.isConnected();
            }
        });
    }

    @Override
    public void close() {
        for (Process process : processes) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
