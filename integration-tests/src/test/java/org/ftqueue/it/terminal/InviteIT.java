package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.client.Worker;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.it.once.BookingShop.Database;
import org.ftqueue.it.once.DjangoProject;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.sqs.SecuredSqsNode;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.once.OnceScenario;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each role of {@code ftq invite} is enough for its job, and for no more. Each test has a team of its own. */
class InviteIT {
    private static final String TASKS = """
    import sqlite3, ftqueue
    tasks = ftqueue.Tasks(keep_done=60)
    def connect():
        return sqlite3.connect("shop.db", isolation_level="IMMEDIATE")
    @tasks.task(queue="py.receipts")
    def receipt():
        pass
    @tasks.task(queue="py.orders")
    def summary():
        pass
    @tasks.task(queue="py.orders")
    def order():
        def book():
            with summary.after_batch("py.batch"):
                receipt.using(batch="py.batch").enqueue()
        ftqueue.current_item().once(connect(), "book", book)
    tasks.periodic(summary, cron="0 0 29 2 *", name="py.summary", overlap=False)
    ftqueue.create_once_table(connect())
    ftqueue.add_once_database(connect)
    order.enqueue()
    tasks.work(count=3)
    """;

    @TempDir
    private static Path home;

    private static SecuredSqsNode node;
    private static InProcessFtq admin;

    @BeforeAll
    static void start() throws IOException {
        node = SecuredSqsNode.startInThisJvm(home);
        admin = node.admin();
        admin.done("-e", "queue create theirs; queue push theirs x");
    }

    @AfterAll
    static void stop() {
        node.cluster().close();
    }

    private static Path file(String name) {
        return home.resolve(name + ".context");
    }

    private static Ended invite(String words, Path file) {
        return admin.run(
                Stream.concat(Stream.of(("invite " + words).split(" ", -1)), Stream.of("--out", file.toString()))
                        .toList());
    }

    /** Returns the environment of a program with a new invitation, whose name is the first word. */
    private static UserEnvironment invited(String words) {
        Path file = file(words.substring(0, words.indexOf(' ')));
        Ended ended = invite(words, file);
        assertThat(ended.code()).as("%s", ended).isZero();
        return with(file);
    }

    private static UserEnvironment with(Path file) {
        return UserEnvironment.at(home).with("FTQ_CONTEXT", file.toString());
    }

    private static AccessKey key(Path file) throws IOException {
        return AccessKey.parse(
                ContextFile.read(file).get(ContextFile.Key.ACCESS_KEY).orElseThrow());
    }

    private static void assertDenied(UserEnvironment user, String... lines) {
        for (String line : lines) {
            Ended ended = new InProcessFtq(user).run(line.split(" ", -1));
            assertThat(ended.err()).as(line).contains(" needs ");
            assertThat(ended.code()).as(line).isEqualTo(ExitCode.AUTHENTICATION.code());
        }
    }

    private static String accessOfTheCluster() {
        return admin.done("-e", "access show; access keys");
    }

    @Test
    @SuppressWarnings("try") // The worker only has to run.
    void aJavaWorkerDeclaresItsWorkUsesOnceAndKeepsItsRelayToItself() throws Exception {
        UserEnvironment shop = invited("shop --role worker --queues shop.*");
        DataSource database = SharedDatabases.postgres().dataSource();
        OnceScenario.prepare(database);
        Sql.run(database, "DELETE FROM ftq_outbox_identity");
        Label mail = Label.of("shop.mail");
        try (FtqClient client = FtqClient.connect(ClientOptions.fromEnvironment(shop.variables()))) {
            QueueRef orders = QueueRef.of(client.create(Label.of("shop.orders")).join());
            client.create(mail).join();
            client.create(Label.of("shop.failed")).join();
            client.setOptions(orders, new QueueOptions(3, Optional.of(Label.of("shop.failed"))))
                    .join();
            client.addSchedule(new ScheduleDefinition(
                            "shop.digest",
                            new Timetable.Every(Duration.ofDays(300).toMillis()),
                            mail,
                            Item.of("x")))
                    .join();
            client.batches()
                    .open(new BatchDefinition(Label.of("shop.batch"), mail, Item.of("end")))
                    .join();
            client.batches().close(Label.of("shop.batch")).join();
            client.push(orders, List.of(Item.of("a"))).join();
            try (Worker worker = client.work(
                    WorkOptions.of("shop.orders"),
                    item -> Once.run(database, item, "bill", connection -> {
                        item.push("shop.mail", OnceScenario.book(connection, 5));
                        return null;
                    }))) {
                await().untilAsserted(() ->
                        assertThat(admin.done("queue", "size", "shop.mail")).isEqualTo("2\n"));
            }
        } finally {
            Once.removeDatabase(database);
        }

        String relay = Outbox.checkpointQueue(database).toString();
        assertDenied(shop, "queue destroy " + relay + " --force --yes");
        assertDenied(
                invited("billing --role worker --queues billing.*"),
                "queue create " + relay,
                "queue show " + relay,
                "queue pop " + relay,
                "queue push " + relay + " x",
                "queue set " + relay + " --max-items 9",
                "schedule remove shop.digest --yes",
                "batch close shop.batch");
        assertThat(invite("shop --role worker --queues shop.*", file("shop")).code())
                .as("the grant on its relay's queue belongs to the role")
                .isZero();

        Path definitions = Files.writeString(home.resolve("relays.yaml"), "scope: ['ftq.outbox.*']\ngrants: {}\n");
        admin.done("definitions", "apply", definitions.toString(), "--prune", "--yes");
        assertThat(admin.done("access", "show")).contains(relay.toString());
    }

    @Test
    void aDeniedWorkerNamesTheGrantThatLetsItWork() throws Exception {
        UserEnvironment site = invited("newcomer --role worker --queues newcomer.*");
        String grant = "access grant newcomer read,push,take,declare default";
        Path script = Files.writeString(home.resolve("site_tasks.py"), """
                import ftqueue, sys
                tasks = ftqueue.Tasks()
                tasks.task(name="nothing")(lambda: None)
                try:
                    tasks.work(until_empty=True)
                except ftqueue.RejectedError as error:
                    assert str(error).endswith("; run: ftq " + sys.argv[1]), error
                else:
                    assert sys.argv[1] == "granted"
                """);

        runToItsEnd(Python.withSources().command(script.toString(), grant), site);
        assertThat(new InProcessFtq(site)
                        .run("work", "default", "--until-empty", "--", "true")
                        .err())
                .contains(grant);
        admin.done(grant.split(" ", -1));

        runToItsEnd(Python.withSources().command(script.toString(), "granted"), site);
    }

    @Test
    void aPythonWorkerDeclaresItsTasksAndPushesInOnce() throws Exception {
        Path script = Files.writeString(home.resolve("tasks.py"), TASKS);
        admin.done("-e", "queue create py.receipts; queue set py.receipts --keep-done 24h");

        runToItsEnd(
                Python.withSources().command(script.toString()).directory(home.toFile()),
                invited("py --role worker --queues py.*"));

        assertThat(admin.done("batch", "show", "py.batch")).contains("finished");
        assertThat(admin.done("schedule", "list")).contains("py.summary");
        assertThat(admin.done("queue", "show", "py.receipts", "-o", "json")).contains("86400000");
    }

    @Test
    @Tag("hunt")
    void aDjangoWorkerRelaysWhatAProducerHasCommitted() throws Exception {
        Postgres postgres = SharedDatabases.postgres();
        Database database = new Database(true, postgres.port());
        DjangoProject project = DjangoProject.copyOfShop(home);
        project.migrate(database);
        String enqueue = "from django.db import transaction\nfrom shop.tasks import credit\n"
                + "with transaction.atomic(): credit.enqueue(5)";

        runToItsEnd(project.manage(database, "shell", "-c", enqueue), invited("site --role producer --queues default"));
        runToItsEnd(
                project.manage(database, "ftqueue_worker", "--count", "1"),
                invited("django --role worker --queues default"));

        assertThat(postgres.number("SELECT count(*) FROM ftq_once")).isOne();
    }

    private static void runToItsEnd(ProcessBuilder command, UserEnvironment user) throws Exception {
        Path log = Files.createTempFile(home, "python", ".log");
        command.environment().putAll(user.variables());
        Process python =
                command.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            boolean ended = python.waitFor(Waits.SECONDS, TimeUnit.SECONDS);
            assertThat(Files.readString(log)).doesNotContain("Traceback");
            assertThat(Files.readAllLines(log))
                    .noneMatch(line -> line.contains("needs ") && !line.contains("stays so"));
            assertThat(ended).isTrue();
            assertThat(python.exitValue()).isZero();
        } finally {
            python.destroyForcibly();
        }
    }

    @Test
    void aWorkerInTheShellSeesItsDeadLettersAndRemovesNothing() {
        UserEnvironment user = invited("sh --role worker --queues sh");
        InProcessFtq ftq = new InProcessFtq(user);
        ftq.done("-e", "queue create sh; queue set sh --max-deliveries 1 --keep-done 1h; queue push sh bad good");

        ftq.run("work", "sh", "--count", "2", "--", "grep", "-q", "good");

        assertThat(ftq.done("queue", "top", "sh.dead")).isEqualTo("bad\n");
        assertThat(ftq.done("queue", "size", "sh")).isEqualTo("0\n");
        assertDenied(
                user,
                "queue purge sh.dead --yes",
                "queue destroy sh --force --yes",
                "queue set sh --keep-done 1m",
                "queue set sh --dead-letters theirs",
                "queue create shop",
                "queue pop theirs",
                "access key sh",
                "invite other --role admin --out " + file("other"));
    }

    @Test
    void aProducerPushesOnceTheQueueExists() {
        UserEnvironment web = invited("web --role producer --queues web.*");
        InProcessFtq ftq = new InProcessFtq(web);
        assertThat(ftq.run("queue", "push", "web.mail", "x").err()).contains("NO_SUCH_QUEUE");
        assertThat(ftq.run("queue", "create", "web.mail").err()).contains("needs the right 'declare'");

        admin.done("queue", "create", "web.mail");

        ftq.done("queue", "push", "web.mail", "x");
        assertThat(ftq.done("queue", "top", "web.mail")).isEqualTo("x\n");
        assertDenied(web, "queue pop web.mail", "queue set web.mail --max-items 1", "queue push theirs x");
    }

    @Test
    void aBackupMakesBackupsAndNothingElse() throws IOException {
        UserEnvironment user = invited("nightly --role backup");
        Path directory = Files.createDirectory(home.resolve("backups"));

        new InProcessFtq(user).done("backup", "create", directory.toString(), "--keep", "2");

        assertThat(directory).isDirectoryContaining("glob:**.ftqb");
        assertThat(new InProcessFtq(user).done("queue", "list")).isEmpty();
        assertDenied(user, "queue size theirs", "queue create theirs", "access keys", "chat list", "cluster verify");
    }

    @Test
    void aMonitorGetsTheFilesThatPrometheusReads() throws IOException {
        Path keyFile = Files.writeString(home.resolve("prometheus.key"), "a private key");
        assertThat(invite("prometheus --role monitor", file("prometheus")).err())
                .contains("prometheus.key exists");
        Files.delete(keyFile);

        UserEnvironment user = invited("prometheus --role monitor");

        assertThat(keyFile).hasContent(key(file("prometheus")).text());
        assertThat(Files.getPosixFilePermissions(keyFile)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(home.resolve("prometheus.crt")).hasSameTextualContentAs(node.authority());
        assertThat(admin.done("access", "show")).contains("prometheus\tmonitor\t*\n");
        assertDenied(user, "queue top theirs", "backup create " + home.resolve("stolen.ftqb"));
    }

    @Test
    void aRepetitionKeepsAValidKeyAndReplacesARevokedOne() throws IOException {
        UserEnvironment ann = invited("ann --role admin");
        AccessKey first = key(file("ann"));
        String before = accessOfTheCluster();

        Ended again = invite("ann --role admin -o json", file("ann"));

        assertThat(again.out()).contains(first.id()).doesNotContain(first.text());
        assertThat(accessOfTheCluster()).isEqualTo(before);
        assertThat(Files.getPosixFilePermissions(file("ann"))).isEqualTo(PosixFilePermissions.fromString("rw-------"));

        new InProcessFtq(ann).done("access", "revoke-key", first.id());
        new InProcessFtq(invited("ann --role admin")).done("access", "keys");
        assertThat(key(file("ann"))).isNotEqualTo(first);
    }

    @Test
    void aRefusedInvitationChangesNothing() throws IOException {
        Path notes = Files.writeString(home.resolve("notes.txt"), "mine");
        Path out = file("refused");
        admin.done("access", "grant", "old", "manage", "old.*");
        String before = accessOfTheCluster();

        assertThat(invite("a --role admin", notes).err()).contains("is no invitation of 'a'");
        assertThat(invite("a --role admin", home.resolve("missing/a")).err()).contains("there is no directory");
        // No file system has such a name, so only the write itself fails.
        assertThat(invite("a --role admin", file("a".repeat(300))).code()).isNotZero();
        assertThat(invite("admin --role monitor", out).err()).contains("more than its role");
        assertThat(invite("old --role worker --queues old.*", out).err()).contains("has manage on 'old.*'");
        assertThat(invite("a --role boss", out).err()).contains("there are worker, producer");
        assertThat(invite("a --role worker", out).err()).contains("needs --queues");
        assertThat(invite("a --role backup --queues a", out).err()).contains("leave out --queues");
        admin.done("access", "disable");
        Ended whileOff = invite("a --role backup", out);
        admin.done("access", "enable");

        assertThat(whileOff.err()).contains("access control is off");
        assertThat(accessOfTheCluster()).isEqualTo(before);
        assertThat(notes).hasContent("mine");
        assertThat(out).doesNotExist();
        assertThat(invite("old --role worker --queues old.* --keep-rights", out).code())
                .isZero();
    }

    @Test
    void aChatAccountWithoutAPasswordServesOnlyItsCreator() {
        InProcessFtq dora = new InProcessFtq(invited("dora --role monitor"));
        InProcessFtq eve = new InProcessFtq(invited("eve --role monitor"));
        admin.done("-e", "access grant dora chat; access grant eve chat");
        dora.done("chat", "create", "dora");

        assertThat(eve.run("chat", "read", "--as", "dora").err()).contains("belongs to the client that made it");
        assertThat(eve.run("chat", "delete", "--as", "dora", "--yes").err()).contains("belongs to the client");

        dora.done("chat", "delete", "--as", "dora", "--yes");
    }
}
