package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A secured cluster loses all three disks, and comes back by the commands of the page about backups and the shipped units. */
@Tag("hunt")
class RestoreDrillIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("ftq.repository"));
    private static final Path STAND_INS =
            REPOSITORY.resolve("integration-tests/src/test/resources/org/ftqueue/it/install/one-machine.sh");
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final List<String> TENANTS = List.of("acme", "bob", "cyd");
    private static final int JOBS = 60;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private final List<String> addresses = new ArrayList<>();
    private final List<String> metricsPages = new ArrayList<>();

    @Test
    void everyJobOfTheScheduledBackupFinishesAfterAllDisksAreLost() throws IOException {
        Iterator<String> page = PageBlocks.of("operating/backups.md", "bash").iterator();
        install();
        fill();
        String keyId =
                ftq("access key billing --days 7").substring("ftqkey_".length()).substring(0, 8);
        assertThat(gauge(metrics(), "ftqueue_backup_time_seconds")).isZero();

        type("""
                ftq invite backup --role backup --out /etc/ftqueue/backup.context
                echo FTQ_CONTEXT=/etc/ftqueue/backup.context > /etc/ftqueue/backup.env
                systemctl start ftq-backup
                """);
        assertWatched();
        assertThat(type("unset FTQ_CONNECT FTQ_CERTIFICATE\n" + page.next()))
                .as("the rehearsal")
                .contains("imports", "reports", "held", "this cluster has TLS", "rehearsal --all --except=held\n");

        startWorker();
        Set<String> firstRuns = awaitAllJobs();
        ftq("access revoke-key " + keyId);
        ftq("queue purge held --yes");
        ftq("queue destroy held --yes");
        assertThat(type("cat n?.log"))
                .containsPattern("changed by 'backup' from .*: backup at index \\d+ completed")
                .containsPattern("changed by 'ann' from .*: pause.*held")
                .containsPattern("changed by 'ann' from .*: pause-schedule 'stopped'")
                .containsPattern("changed by 'ann' from .*: purge.*held")
                .containsPattern("changed by 'ann' from .*: destroy.*held");

        for (String node : NODES) {
            kill(root.resolve(node + ".pid"));
        }
        type("rm -r /var/lib/ftqueue; : > done");

        assertThat(type(page.next() + page.next()))
                .containsPattern("the backup is from 2[-0-9T:]+Z, .* ago; queues: 3, items: \\d+, schedules: 2")
                .contains("run again", "are valid again", keyId + " of ", "ftq queue resume --all --except=held");
        assertThat(ftq("access keys")).contains(keyId);
        assertThat(ftq("queue show imports -o json")).contains("\"paused\":true");
        assertThat(ftq("schedule list -o json")).containsOnlyOnce("\"paused\":true");
        ftq("queue purge reports --yes");
        Awaitility.await("the schedule")
                .atMost(TIMEOUT)
                .until(() -> !ftq("queue size reports").equals("0\n"));
        assertThat(root.resolve("done")).isEmptyFile();

        type(page.next());
        assertThat(page).isExhausted();
        assertThat(awaitAllJobs())
                .as("the same worker gets the same jobs and keys")
                .isEqualTo(firstRuns);
        assertThat(ftq("queue pop held")).isEqualTo("kept\n");
        ftq("cluster verify");
        assertThat(type("ls /var/lib/ftqueue-backups")).hasLineCount(2);
    }

    private void install() throws IOException {
        Deque<Integer> ports = FreePorts.take(3 * NODES.size());
        StringBuilder config = new StringBuilder(
                "cluster: office\ntls: {certificate: certs}\nraft: {electionTimeoutMinMillis: 1500}\nnodes:\n");
        for (String node : NODES) {
            int binary = ports.pop();
            int http = ports.pop();
            config.append("  - {id: %s, host: 127.0.0.1, raft: %d, binary: %d, http: %d}\n"
                    .formatted(node, ports.pop(), binary, http));
            addresses.add("127.0.0.1:" + binary);
            metricsPages.add("https://127.0.0.1:" + http + "/metrics");
        }
        Files.writeString(Files.createDirectories(root.resolve("etc/ftqueue")).resolve("cluster.yaml"), config);
        String file = " --config /etc/ftqueue/cluster.yaml";
        for (String command :
                List.of("init" + file, "node" + file, "client admin", "client ann --days 365", "client worker")) {
            new InProcessFtq(UserEnvironment.at(root))
                    .done(local("cert " + command + " --dir /etc/ftqueue/certs").split(" ", -1));
        }
        type("""
                echo FTQ_START_OPTIONS=--bootstrap > /etc/ftqueue/node.env
                for node in n1 n2 n3; do systemctl start ftq@$node; done
                """);
        ftq("access grant ann admin --certificate /etc/ftqueue/certs/admin.pem");
        Awaitility.await("all nodes").atMost(TIMEOUT).untilAsserted(() -> ftq("cluster verify"));
        type(": > /etc/ftqueue/node.env");
        ftq("access grant worker take imports");
        ftq("invite prometheus --role monitor --out " + root.resolve("prometheus.context"));
    }

    private void fill() {
        Stream.of("imports", "reports", "held").forEach(queue -> ftq("queue create " + queue));
        ftq("queue set imports --fair on --group-max-leased 2");
        for (String tenant : TENANTS) {
            String jobs = IntStream.range(0, JOBS / TENANTS.size())
                    .mapToObj(job -> tenant + job)
                    .collect(Collectors.joining(" "));
            ftq("queue push imports " + jobs + " --group " + tenant);
        }
        ftq("queue push held kept");
        ftq("queue pause held");
        ftq("schedule add report --every 1s reports report");
        ftq("schedule add stopped --every 366d reports never");
        ftq("schedule pause stopped");
        // These are running at the time of the backup, and their worker never returns.
        ftq("queue take imports --count 3 --lease 8s");
    }

    private void assertWatched() throws IOException {
        String metrics = metrics();
        double backup = gauge(metrics, "ftqueue_backup_time_seconds");
        assertThat(Stream.of("access_key", "client_certificate", "ca")
                        .map(name -> Math.round(
                                (gauge(metrics, "ftqueue_" + name + "_end_time_seconds") - backup) / 86_400)))
                .as("days from the backup to each expiry")
                .containsExactly(7L, 365L, 3650L);
        assertThat(ftq("console --config /etc/ftqueue/cluster.yaml"))
                .contains("https://")
                .doesNotContain("token");
    }

    private String metrics() throws IOException {
        return type("curl -sS --noproxy '*' --cacert prometheus.crt --oauth2-bearer $(cat prometheus.key) "
                + String.join(" ", metricsPages));
    }

    /** Returns the highest value among the nodes. */
    private static double gauge(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
                .filter(Double::isFinite)
                .max()
                .orElseThrow();
    }

    private void startWorker() throws IOException {
        type("""
                : > done
                ftq work imports --parallel 4 --certificate /etc/ftqueue/certs/worker.pem \\
                  -- sh -c 'echo "$(cat) $FTQ_IDEMPOTENCY_KEY" >> done' > worker.log 2>&1 &
                echo $! > worker.pid
                """);
    }

    /** Waits until every job has run and is acknowledged; returns their bodies with their keys. */
    private Set<String> awaitAllJobs() throws IOException {
        Awaitility.await("all jobs")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> ftq("queue items imports").isEmpty());
        Set<String> runs = Set.copyOf(Files.readAllLines(root.resolve("done")));
        assertThat(runs).hasSize(JOBS);
        return runs;
    }

    private UserEnvironment operator() {
        return UserEnvironment.at(root)
                .with("FTQ_CONNECT", String.join(",", addresses))
                .with("FTQ_CERTIFICATE", local("/etc/ftqueue/certs/ann.pem"));
    }

    private String local(String commands) {
        // The variables name the cluster here, and the timer has its default directory.
        return commands.replace(" --context prod", "")
                .replace("/srv/backups", "/var/lib/ftqueue-backups")
                .replaceAll("/(etc|var/lib)/ftqueue", Matcher.quoteReplacement(root.toString()) + "$0");
    }

    private String ftq(String command) {
        return new InProcessFtq(operator().with("FTQ_DATA", local("/var/lib/ftqueue")))
                .done(local(command + " --deadline 2m").split(" ", -1));
    }

    /** Runs commands in bash, each of which must succeed; returns what they print. */
    private String type(String commands) throws IOException {
        Path script = Files.writeString(
                root.resolve("typed.sh"), Files.readString(STAND_INS) + "cd; exec 2>&1\n" + local(commands));
        FtqCommand.Ended ended = FtqCommand.in(operator())
                .with("ROOT", root.toString())
                .with("UNITS", REPOSITORY.resolve("conf/systemd").toString())
                .with("FTQ_PROFILE", "local")
                .script(script);
        assertThat(ended.code())
                .as("%s%n%s%nthe logs are in %s", commands, ended.out(), root)
                .isZero();
        return ended.out();
    }

    private static void kill(Path pidFile) throws IOException {
        if (Files.exists(pidFile)) {
            ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip())).ifPresent(process -> {
                process.destroyForcibly();
                // In a container, nobody may reap an orphan. A zombie has no command.
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> process.info().command().isEmpty());
            });
            Files.delete(pidFile);
        }
    }

    @AfterEach
    void stop() throws IOException {
        for (String file : List.of("worker.pid", "n1.pid", "n2.pid", "n3.pid", "rehearsal/n1/pid")) {
            kill(root.resolve(file));
        }
    }
}
