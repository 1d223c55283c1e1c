package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.sqs.SqsAssertions.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.FreePorts;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.SqsConfig;
import org.ftqueue.edge.sqs.GatewayCallers;
import org.ftqueue.edge.sqs.SqsServer;
import org.ftqueue.edge.sqs.action.SqsActions;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.sqs.SqsPrograms.Running;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;

/**
 * An application each for Rails, Symfony and Go, set up as their pages say, behind one gateway. Closing kills them. For one thread.
 *
 * <p>Each sends the jobs 0 to 199. Twenty fail once, and four fail in both their attempts. Two files order the steps around a fault: the
 * sends from 100 on wait for {@code killing}, and those from 190 on, and the run of job 99, wait for {@code killed}.
 */
final class FrameworkPrograms implements AutoCloseable {
    static final Path ADAPTER = Python.repository().resolve("conf/http/ftq.rb");

    private static final int JOBS = 200;
    private static final int MAX_CONNECTIONS = 100;

    private final URI gateway = SqsPrograms.freeEndpoint();
    private final Path directory;
    private final TestCluster cluster;
    private final UserEnvironment user;
    private final InProcessFtq ftq;

    /** The server of {@code ftq sqs gateway}, which costs less in this JVM. */
    private final SqsServer server;

    private final List<SqsPrograms> opened = new ArrayList<>();
    private final List<Application> applications = new ArrayList<>();

    private record Application(String queue, Running producer, Running worker) {
        List<Integer> numbers(String word) throws IOException {
            return Pattern.compile("(?m)^" + word + " (\\d+)\n")
                    .matcher(worker.output())
                    .results()
                    .map(line -> Integer.valueOf(line.group(1)))
                    .toList();
        }

        void requireHealthy() throws IOException {
            worker.requireAlive();
            if (!producer.process().isAlive() && producer.process().exitValue() != 0) {
                producer.requireAlive();
            }
        }
    }

    FrameworkPrograms(Path directory, TestCluster cluster) {
        this.directory = directory;
        this.cluster = cluster;
        this.user = UserEnvironment.at(directory).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
        this.ftq = new InProcessFtq(user);
        this.server = new SqsServer(
                SqsConfig.DEFAULT,
                new GatewayCallers(ClientOptions.of(cluster.addresses())),
                SqsActions::answer,
                MAX_CONNECTIONS);
    }

    /** Starts the applications, and waits until each is in the middle of a job. */
    void start() throws IOException {
        server.listen(Optional.empty(), LocalUsers.EVERYBODY, gateway.getHost(), gateway.getPort());
        startGo();
        startRails();
        startSymfony();
        for (Application application : applications) {
            await().untilAsserted(() -> {
                application.requireHealthy();
                assertThat(application.numbers("run"))
                        .as(application.worker().output())
                        .contains(99);
            });
        }
    }

    private void startGo() throws IOException {
        SqsPrograms programs = application("go");
        Path example = Files.copy(SqsPrograms.EXAMPLES.resolve("queue.go"), directory.resolve("go/queue.go"));
        assertThat(example)
                .content()
                .containsIgnoringWhitespaces(
                        PageBlocks.of("clients/go.md", "go").get(0));
        programs.set("GO111MODULE", "off");
        programs.set("GOPATH", "/usr/share/gocode");
        // Without optimization and debug information, the SDK compiles sooner.
        programs.set("GOFLAGS", "-gcflags=github.com/...=-N -ldflags=-w");
        Running both = follow("go", programs);
        ftq.done("queue", "set", "jobs", "--max-deliveries", "2");
        applications.add(new Application("jobs", both, both));
    }

    private void startRails() throws IOException {
        SqsPrograms programs = application("rails");
        List<String> blocks = PageBlocks.of("clients/rails.md", "ruby");
        write("rails/config/ftq.rb", Files.readString(ADAPTER));
        write("rails/config/settings.rb", blocks.get(0));
        write("rails/config/route.rb", blocks.get(1));
        programs.set("RAILS_ENV", "production");
        // On SQLite the adapter pushes, so the fault hits its requests.
        programs.set("DATABASE_URL", "sqlite3::memory:");
        Running both = follow("rails", programs);
        ftq.done("queue", "set", "default", "--max-deliveries", "2");
        applications.add(new Application("default", both, both));
    }

    private void startSymfony() throws IOException {
        SqsPrograms programs = application("symfony");
        write(
                "symfony/config/packages/messenger.yaml",
                atGateway(PageBlocks.of("clients/symfony.md", "yaml").get(0)));
        write(
                "symfony/src/RefuseLongDelays.php",
                PageBlocks.of("clients/symfony.md", "php").get(0));
        Running worker = follow("symfony", programs);
        applications.add(new Application("messages", programs.start("php", "bin/console", "send"), worker));
    }

    /** Copies the sources of an application into a folder of its own. */
    private SqsPrograms application(String name) throws IOException {
        try (Stream<Path> files = Files.walk(SqsPrograms.SOURCES.resolve(name))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                write(SqsPrograms.SOURCES.relativize(file).toString(), Files.readString(file));
            }
        }
        SqsPrograms programs = new SqsPrograms(directory.resolve(name), gateway);
        opened.add(programs);
        user.variables().forEach(programs::set);
        ClassArchive.variables(cluster.distribution()).forEach(programs::set);
        programs.set("PATH", cluster.distribution().home().resolve("bin") + ":" + System.getenv("PATH"));
        return programs;
    }

    /** Runs the commands of a page, except for its gateway and outbox. Those for the queue run in this JVM. */
    private Running follow(String page, SqsPrograms programs) throws IOException {
        List<String> lines = atGateway(
                        PageBlocks.of("clients/" + page + ".md", "sh").get(0))
                .replace(":3000", ":" + FreePorts.take())
                .lines()
                .toList();
        assertThat(lines).startsWith("ftq sqs gateway &");
        List<String> script = new ArrayList<>();
        for (String line : lines.subList(1, lines.size())) {
            if (line.startsWith("ftq queue ")) {
                ftq.done(line.substring("ftq ".length()).split(" "));
            } else if (!line.startsWith("ftq outbox ")) {
                script.add(line);
            }
        }
        return programs.start("bash", "-ec", String.join("\n", script));
    }

    private String atGateway(String text) {
        return text.replace("127.0.0.1:9324", gateway.getAuthority());
    }

    private void write(String path, String text) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Runs a fault while each application sends jobs and holds one. */
    void during(Runnable fault) throws IOException {
        write("killing", "");
        fault.run();
        write("killed", "");
    }

    /** Waits until all jobs have ended, and checks that each has run as often as its failures require. */
    void assertNoJobIsLostOrRepeated() throws IOException {
        List<Integer> all = IntStream.range(0, JOBS).boxed().toList();
        List<Integer> runs = Stream.concat(all.stream(), all.stream().filter(job -> job % 10 == 3 || job % 50 == 7))
                .toList();
        for (Application application : applications) {
            await().untilAsserted(() -> {
                application.requireHealthy();
                assertThat(application.producer().output()).contains("sent all");
                assertThat(application.numbers("run"))
                        .as(application.worker().output())
                        .hasSizeGreaterThanOrEqualTo(runs.size());
                assertThat(ftq.done("queue", "items", application.queue(), "-o", "plain")
                                .lines())
                        .allMatch(item -> item.contains("\tdead\t"));
            });
            assertThat(application.numbers("run")).containsExactlyInAnyOrderElementsOf(runs);
            assertThat(application.numbers("done"))
                    .containsExactlyInAnyOrderElementsOf(
                            all.stream().filter(job -> job % 50 != 7).toList());
        }
        assertThat(ftq.done("queue", "size", "jobs.dead")).isEqualTo("4\n");
        assertThat(ftq.done("queue", "size", "failed")).isEqualTo("4\n");
        // The other two are discarded.
        assertThat(ftq.done("queue", "size", "default.dead")).isEqualTo("2\n");
        assertThat(ftq.done("queue", "failures", "default", "-o", "plain"))
                .hasLineCount(1)
                .contains("NumberJob", "ArgumentError: no customer #");
        assertThat(ftq.done("queue", "items", "default", "-o", "table")).contains("| NumberJob |");
    }

    @Override
    public void close() {
        opened.forEach(SqsPrograms::close);
        server.close();
    }
}
