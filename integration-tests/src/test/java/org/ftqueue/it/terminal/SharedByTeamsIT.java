package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Grants, names and keys on a node with access control, beside the queues of another team. */
class SharedByTeamsIT {
    private static final List<String> THEIRS =
            List.of("shopping.mail", "receipts-eu", "invoices-eu", "celery-eu", "ftq.outbox.0123456789abcdef");
    /** Leaves out the remedy in a quoted error message. */
    private static final Pattern IN_COMMAND = Pattern.compile(
            "(?<!run: )ftq access grant (?<client>\\S+) (?<rights>(?:read|push|take|declare|manage)\\S*) '?(?<on>[^'`\n]+)");

    private static final Pattern IN_FILE =
            Pattern.compile("(?m)^ {2}(?<client>\\S+): \\{\"?(?<on>[^\":]+)\"?: \\[(?<rights>[a-z, ]+)]}");

    /** What each client of the manual does, by page and name. {@code @} is its queue, which has a ready job and a dead one. */
    private static final Map<String, Use> USES = Map.of(
            "clients/celery.md tasks", new Use("celery", "push @ x; take @"),
            "clients/sqs.md shop", new Use("default", "push @ x; take @"),
            "operating/access.md billing", new Use("billing.invoices", "push @ x; take @"),
            "operating/definitions.md billing", new Use("shop.mail", "push @ x"),
            "operating/teams.md shop-oncall", new Use("shop.mail", "purge @ --yes"),
            "reference/sqs.md billing", new Use("invoices", "push @ x; take @"));

    private static final String PYTHON_CLIENT = """
    import logging, sys, ftqueue
    logging.basicConfig(level=logging.INFO)
    def handle(item):
        client.size("keys.python")
        item.push("keys.java", item.text)
    with ftqueue.connect(authority=sys.argv[1], access_key=sys.argv[2]) as client:
        client.work("keys.python", handle, parallel=2)
    """;

    @TempDir
    private static Path home;

    private static TestCluster cluster;
    private static FtqClient client;
    private static InProcessFtq admin;
    private static Path authority;

    private record Use(String queue, String commands) {}

    private record Grant(String right, String pattern) {}

    @BeforeAll
    static void start() throws IOException {
        cluster = TestCluster.start(
                Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1).with(ClusterSpec.Own.CERTIFICATE));
        Path certificate = cluster.directory().resolve("certs/tester.pem");
        String pem = Files.readString(certificate);
        authority = Files.writeString(home.resolve("ca.crt"), pem.substring(pem.lastIndexOf("-----BEGIN")));
        client = FtqClient.connect(ClientOptions.of(cluster.addresses()));
        admin = new InProcessFtq(user().with("FTQ_CERTIFICATE", certificate.toString()));
        THEIRS.forEach(label -> client.create(Label.of(label)).join());
    }

    @AfterAll
    static void stop() {
        client.close();
        cluster.close();
    }

    private static UserEnvironment user() {
        return UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
    }

    private static UserEnvironment withKey(String keyOrFile) {
        return user().with("FTQ_AUTHORITY", authority.toString()).with("FTQ_ACCESS_KEY", keyOrFile);
    }

    private static FtqClient connect(UserEnvironment user) {
        return FtqClient.connect(ClientOptions.fromEnvironment(user.variables()));
    }

    private static String newKey(String name) {
        return admin.done("access", "key", name).strip();
    }

    private static Map<String, List<Grant>> grantsOfTheManual() throws IOException {
        Map<String, List<Grant>> grants = new TreeMap<>();
        PageBlocks.all().forEach((page, text) -> {
            for (Matcher found : List.of(IN_COMMAND.matcher(text), IN_FILE.matcher(text))) {
                while (found.find()) {
                    for (String right : found.group("rights").split(", ?", -1)) {
                        grants.computeIfAbsent(page + " " + found.group("client"), absent -> new ArrayList<>())
                                .add(new Grant(right, found.group("on")));
                    }
                }
            }
        });
        return grants;
    }

    /** A hunt also takes each single right away. */
    @Test
    void eachGrantOfTheManualWorksAndReachesNoOtherTeam() throws Exception {
        Map<String, List<Grant>> documented = grantsOfTheManual();
        assertThat(documented.keySet()).isEqualTo(USES.keySet());
        for (Map.Entry<String, List<Grant>> each : documented.entrySet()) {
            assertThat(refusal(USES.get(each.getKey()), each.getValue()))
                    .as(each.getKey())
                    .isEmpty();
        }
        assertThatThrownBy(() -> refusal(new Use("any", "id @"), List.of(new Grant("manage", "ftq.outbox.*"))))
                .hasMessageContaining("a right on ftq.outbox.0123");
    }

    @Test
    void theLabelOfACopiedOutboxIsNotPrintedForAGrant() throws Exception {
        Postgres database = SharedDatabases.postgres();
        Outbox.createTables(database.dataSource());
        admin.done("outbox", "checkpoint-queue", "--database", database.url());
        Sql.run(database.dataSource(), "UPDATE ftq_outbox_identity SET place = 'original'");
        Ended ofCopy = admin.run("outbox", "checkpoint-queue", "--database", database.url());
        assertThat(ofCopy.err()).contains("checkpoint of its original");
        assertThat(ofCopy.out()).isEmpty();
    }

    @Test
    @Tag("hunt")
    void noGrantOfTheManualWorksWithOneRightLess() throws Exception {
        for (Map.Entry<String, List<Grant>> each : grantsOfTheManual().entrySet()) {
            for (Grant dropped : each.getValue()) {
                List<Grant> fewer = each.getValue().stream()
                        .filter(other -> !other.equals(dropped))
                        .toList();
                assertThat(refusal(USES.get(each.getKey()), fewer))
                        .as("%s without %s", each.getKey(), dropped)
                        .contains("needs ", dropped.right());
            }
        }
    }

    /** Lets a new client with these grants do its work. Returns its first error; empty if there is none. */
    private static String refusal(Use use, List<Grant> grants) {
        String name = UUID.randomUUID().toString();
        grants.forEach(grant -> admin.done("access", "grant", name, grant.right(), grant.pattern()));
        QueueRef queue = QueueRef.of(client.create(Label.of(use.queue())).join());
        client.push(queue, List.of(Item.of("a"), Item.of("b"))).join();
        admin.done(
                "queue",
                "reject",
                use.queue(),
                client.take(List.of(queue), 1, Duration.ofHours(1), Duration.ZERO)
                        .join()
                        .get(0)
                        .lease()
                        .toString());
        UserEnvironment user = withKey(newKey(name));
        try (FtqClient own = connect(user)) {
            for (String theirs : THEIRS) {
                // Any right at all lets a client create a queue that exists.
                assertThatThrownBy(() -> own.create(Label.of(theirs)).join(), "a right on %s", theirs)
                        .hasMessageContaining("needs ");
            }
            for (String command : use.commands().replace("@", use.queue()).split("; ", -1)) {
                Ended ended = new InProcessFtq(user).run(("queue " + command).split(" "));
                if (ended.code() != 0) {
                    return ended.toString();
                }
            }
            return "";
        } catch (RejectedException refused) {
            return refused.getMessage();
        }
    }

    @Test
    void aNameOfAnotherTeamIsExplained() throws Exception {
        admin.done(
                "-e",
                "schedule add nightly --every 366d shopping.mail x; batch open import-7 --then shopping.mail x; queue create own; access grant namer read,push,take,manage own");
        UserEnvironment user = withKey(newKey("namer"));
        InProcessFtq team = new InProcessFtq(user);
        for (String line : List.of(
                "schedule add nightly --every 1d own x",
                "schedule add nightly --every 1d own x --replace",
                "schedule remove nightly --yes",
                "schedule pause nightly",
                "batch open import-7 --then own x",
                "queue push own x --batch import-7",
                "batch close import-7",
                "batch show import-7")) {
            assertThat(team.run(line.split(" ")).err()).as(line).containsOnlyOnce("belongs to another team");
        }
        Path file = Files.writeString(
                home.resolve("own.yaml"), "queues: {own: {}}\nschedules: {nightly: {every: 1d, queue: own, item: x}}");
        assertThat(team.run("definitions", "apply", "--yes", file.toString()).err())
                .contains("belongs to another team", "rename the schedule in the file");
        assertThat(team.run("queue", "push", "shopping.mail", "x").err())
                .contains("needs the right")
                .doesNotContain("team");
    }

    /** Jobs circle between a Java and a Python worker that share a key file. A single failure would make a job a dead letter. */
    @Test
    @SuppressWarnings("try") // The worker only has to run.
    void runningClientsChangeTheirKeyWithoutAFailedRequest() throws Exception {
        admin.done(
                "-e",
                "queue create keys.java; queue create keys.python; queue set keys.java --max-deliveries 1; queue set keys.python --max-deliveries 1; access grant keyed push,take keys.*; queue push keys.java a b");
        AccessKey old = AccessKey.parse(newKey("keyed"));
        AccessKey next = AccessKey.parse(newKey("keyed"));
        Path file = Files.writeString(home.resolve("keyed.key"), old.text());
        Path log = home.resolve("python.log");
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(FtqClient.class.getName());
        logger.setFilter(event -> lines.add(event.getMessage()));
        Consumer<String> bothLog = text -> await().untilAsserted(() ->
                assertThat(List.of(lines.toString(), Files.readString(log))).allMatch(all -> all.contains(text)));
        Semaphore runs = new Semaphore(0);
        Runnable jobsRun = () -> {
            runs.drainPermits();
            await().until(() -> runs.tryAcquire(10));
        };
        Process python = Python.withSources()
                .command(cluster.addresses(), "-c", PYTHON_CLIENT, authority.toString(), file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try (FtqClient own = connect(withKey(file.toString()));
                Worker worker = own.work(WorkOptions.of("keys.java").withParallel(2), item -> {
                    own.push(QueueRef.of(Label.of("keys.python")), List.of(Item.of("x")))
                            .join();
                    runs.release();
                })) {
            jobsRun.run();
            Files.writeString(
                    file, AccessKey.of(new byte[AccessKey.RANDOM_BYTES]).text());
            bothLog.accept("the new key in the key file is refused");
            jobsRun.run();
            Files.writeString(file, next.text() + "\r\n");
            bothLog.accept("the client now uses " + next);
            Files.writeString(file, "");
            admin.done("access", "revoke-key", old.id());
            jobsRun.run();

            assertThat(admin.done("queue", "list", "keys.*")).doesNotContain(".dead");
            assertThat(lines).hasSize(2);
            assertThat(Files.readString(log)).containsOnlyOnce("WARNING").doesNotContain("ERROR", next.text());
        } finally {
            python.destroyForcibly();
            logger.setFilter(null);
        }
    }
}
