package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.it.bench.TimedLines.Took;
import org.ftqueue.it.bench.peer.ForeignServers;
import org.ftqueue.it.bench.peer.RabbitSystem;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;

/**
 * Measures pushes from the command line as whole processes, against two local clusters of one node, of which one has TLS. The command
 * line of {@code ftq.baseline} uses the same clusters.
 */
public final class CommandSpeed {
    private static final int MANY = 10_000;

    /** The cost of a line is the difference between two scripts of these lengths, which leaves out the start of the process. */
    private static final int SHORTER = 300;

    private static final int LONGER = 1_500;

    private static final String PYTHON = """
            import ftqueue, sys
            with ftqueue.connect() as client:
                for number in range(int(sys.argv[1])):
                    client.push("jobs", f"item-{number}")
            """;

    private final ForeignServers servers;
    private final TimedLines bash;
    private final String ftq;

    /** The launchers by name. */
    private final Map<String, String> builds = new LinkedHashMap<>();

    private CommandSpeed(ForeignServers servers) {
        this.servers = servers;
        this.bash = new TimedLines(servers.directory());
        this.ftq = launcher(Distribution.ofSystemProperty());
        builds.put("ftq", ftq);
        Distribution.baseline().ifPresent(other -> builds.put("baseline", launcher(other)));
    }

    /** Takes the number of rounds, and the flags of the parts. */
    public static void main(String[] args) throws Exception {
        int rounds = Parts.numbers(args).stream().findFirst().orElse(3.0).intValue();
        Predicate<String> chosen = Parts.chosen(args, "--one", "--many", "--line");
        try (ForeignServers servers = new ForeignServers("commands")) {
            CommandSpeed speed = new CommandSpeed(servers);
            try {
                speed.start("plain", "");
                speed.start("tls", " --tls");
                if (chosen.test("--one")) {
                    speed.onePush(5 * rounds);
                }
                if (chosen.test("--many")) {
                    speed.manyPushes(rounds);
                }
                if (chosen.test("--line")) {
                    speed.lineWithTls(rounds);
                }
            } finally {
                speed.bash.run("for file in */cluster.yaml; do " + speed.ftq + " local stop --dir ${file%/*}; done");
            }
        }
    }

    private static String launcher(Distribution distribution) {
        if (ClassArchive.of(distribution).isEmpty()) {
            throw new IllegalStateException(
                    distribution.home() + " has no CDS archive; run its lib/make-class-archive");
        }
        return ShellWord.of(distribution.home().resolve("bin/ftq").toAbsolutePath());
    }

    private void start(String cluster, String options) throws IOException, InterruptedException {
        bash.run(ftq + " -e 'local start --nodes 1 --dir " + cluster + options + "; queue create jobs'");
        bash.run(ftq + " -f " + write("queue push jobs item-%d", 2_000));
    }

    private void onePush(int rounds) throws IOException, InterruptedException {
        String script = write("queue push jobs item-%d", 1);
        Map<String, String> lines = new LinkedHashMap<>();
        builds.forEach((name, launcher) -> {
            lines.put(name + " queue push", launcher + " --dir plain queue push jobs x");
            lines.put(name + " queue push, with TLS", launcher + " --dir tls queue push jobs x");
            lines.put(name + " -f, one line", launcher + " --dir plain -f " + script);
        });
        lines.put("FTQ_CDS=off ftq queue push", "FTQ_CDS=off " + ftq + " --dir plain queue push jobs x");
        PeerServers.redis(servers).forEach((name, words) -> lines.put(name, ShellWord.line(words)));
        PeerServers.etcd(servers).forEach((name, words) -> lines.put(name, ShellWord.line(words)));
        try (RabbitSystem rabbit = ForeignServers.areInstalled("rabbitmq-server") ? new RabbitSystem() : null) {
            if (rabbit != null) {
                // It has no command that publishes.
                lines.put("rabbitmqctl list_queues", ShellWord.line(rabbit.controlCommand("list_queues")));
            }
            bash.inTurns(lines, 1);
            print(bash.inTurns(lines, rounds));
        }
    }

    private void manyPushes(int rounds) throws IOException, InterruptedException {
        String plain = ftq + " --dir plain";
        String script = write("queue push jobs item-%d", MANY);
        int port = ClusterConfigFile.read(servers.directory().resolve("plain/cluster.yaml"))
                .nodes()
                .get(0)
                .sqsPort()
                .orElseThrow();
        String curl = "curl -sf --noproxy '*' -d '{\"item\":\"item-%d\"}' 127.0.0.1:" + port + "/v1/queues/jobs/jobs";
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("10 commands", ". ./" + write(plain.replace("%", "%%") + " queue push jobs item-%d", 10));
        lines.put("100 times curl", ". ./" + write(curl, 100));
        builds.forEach(
                (name, launcher) -> lines.put(MANY + " by " + name + " -f", launcher + " --dir plain -f " + script));
        lines.put(MANY + " through a pipe", "cat " + script + " | " + plain);
        lines.put(MANY + " by --file", plain + " queue push jobs --file " + write("item-%d", MANY));
        bash.run(plain + " queue purge jobs --yes");
        try (Postgres postgres = new Postgres()) {
            String psql = "psql -X -v ON_ERROR_STOP=1 -h 127.0.0.1 -U postgres -p " + postgres.port();
            bash.run(psql + " -c 'CREATE TABLE jobs (id bigserial PRIMARY KEY, item text)'");
            lines.put(MANY + " by psql -f", psql + " -f " + write("INSERT INTO jobs (item) VALUES ('item-%d');", MANY));
            print(bash.inTurns(lines, rounds));
        }
        bash.run(plain + " expect " + rounds * (10 + 100 + (builds.size() + 2) * MANY) + " -- queue size jobs");
    }

    private static void print(Map<String, List<Took>> turns) {
        Table table = new Table("client | ms | CPU ms of the client");
        turns.forEach((name, runs) ->
                table.row("%s | %s | %s", name, Spread.of(runs, Took::millis), Spread.of(runs, Took::cpuMillis)));
        System.out.println(table);
    }

    /** Python finds the cluster with TLS as the current one, because that was started last. */
    private void lineWithTls(int rounds) throws IOException, InterruptedException {
        Map<String, String> lines = new LinkedHashMap<>();
        for (int count : List.of(SHORTER, LONGER)) {
            String script = write("queue push jobs item-%d", count);
            builds.forEach((name, launcher) -> lines.put(name + count, launcher + " --dir tls -f " + script));
            lines.put("Python" + count, ShellWord.of(Python.withSources().interpreter()) + " -B push.py " + count);
        }
        Files.writeString(servers.directory().resolve("push.py"), PYTHON);
        Map<String, List<Took>> runs = bash.inTurns(lines, rounds);
        Table table = new Table("client | CPU µs of a push with TLS | ratio to Python");
        double python = microsOfALine(runs, "Python").median();
        table.row("Python | %s | 1", microsOfALine(runs, "Python"));
        for (String name : builds.keySet()) {
            Spread micros = microsOfALine(runs, name);
            table.row("%s -f | %s | %.1f", name, micros, micros.median() / python);
        }
        System.out.println(table);
    }

    private static Spread microsOfALine(Map<String, List<Took>> runs, String client) {
        List<Took> shorter = Objects.requireNonNull(runs.get(client + SHORTER));
        List<Took> longer = Objects.requireNonNull(runs.get(client + LONGER));
        return Spread.of(
                IntStream.range(0, longer.size()).boxed().toList(),
                round -> 1e3
                        * (longer.get(round).cpuMillis() - shorter.get(round).cpuMillis())
                        / (LONGER - SHORTER));
    }

    /** Writes so many lines, each with its number, into a new file. Returns the file's name. */
    private String write(String format, int lines) throws IOException {
        List<String> text =
                IntStream.range(0, lines).mapToObj(format::formatted).toList();
        return Files.write(Files.createTempFile(servers.directory(), "lines", ""), text)
                .getFileName()
                .toString();
    }
}
