package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.process.SharedDatabases;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.outbox.relay.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Two teams follow the page on sharing a cluster, in a real shell, while both insert jobs into their outboxes. */
@Tag("hunt")
class TeamsPageIT {
    private static final String PAGE = "operating/teams.md";
    private static final List<String> TEAMS = List.of("shop", "billing");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private final Map<String, Process> programs = new HashMap<>();
    private final AtomicInteger rows = new AtomicInteger();
    private final ScheduledExecutorService producer = Executors.newSingleThreadScheduledExecutor();
    private volatile String queueOfShop = "shop.mail";
    private FtqCommand ftq;
    private Postgres database;

    @AfterEach
    void stop() {
        producer.shutdownNow();
        programs.values().forEach(Process::destroyForcibly);
        FtqCommand.in(UserEnvironment.at(home)).run("local", "stop", "--yes", "--dir", file("").toString());
    }

    @Test
    void noJobFailsOrIsLeftBehind() throws Exception {
        database = SharedDatabases.postgres();
        ftq = FtqCommand.in(UserEnvironment.at(home));
        assertThat(ftq.run("local", "start", "--tls", "--dir", file("").toString())
                        .code())
                .isZero();
        for (String team : TEAMS) {
            addTeam(team);
        }
        run("ftq cert client shop");
        start("shop-worker", program(3, "shop").replace("--context shop.context", "--certificate certs/shop.pem"));
        start("billing-worker", program(3, "billing"));
        Future<?> inserting = producer.scheduleWithFixedDelay(this::insertRows, 0, 100, TimeUnit.MILLISECONDS);
        awaitJobs();

        run(block(2).replace("sleep 10", "until grep -q 'now uses access key' shop-relay.log; do sleep 0.1; done"));
        awaitJobs();

        Files.copy(file("certs/shop.pem"), file("laptop.pem"));
        assertThat(run(block(3)))
                .contains("the newest certificate of client shop")
                .doesNotContain("further");
        assertThat(run("! ftq queue size shop.mail --certificate laptop.pem")).contains("was revoked");
        awaitJobs();

        renameTheQueue();
        awaitJobs();

        assertThat(inserting.cancel(false)).as("the producer still ran").isTrue();
        producer.submit(() -> {}).get();
        awaitJobs();
        for (String team : TEAMS) {
            assertThat(done(team)).hasSize(rows.get()).doesNotHaveDuplicates();
        }
        assertThat(run("ftq queue list")).doesNotContain(".dead");
        assertThat(programs.values()).allMatch(Process::isAlive);
        assertThat(run("cat *.log")).doesNotContain("WARNING", "DENIED");
        System.out.println("jobs of each team: " + rows);
    }

    private void addTeam(String team) throws Exception {
        // With one delivery, any failure would leave a dead letter.
        Files.writeString(
                file(team + ".yaml"),
                PageBlocks.of(PAGE, "yaml")
                        .get(0)
                        .replace("shop", team)
                        .replace("maxDeliveries: 5", "maxDeliveries: 1"));
        Files.writeString(
                file(team + ".url"), "postgresql://postgres@127.0.0.1:" + database.port() + "/postgres?schema=" + team);
        Files.writeString(
                file(team + ".sh"),
                "echo \"$(cat)\" >> " + Files.createFile(file(team + ".done")).getFileName());
        run(block(0).replace("shop", team));
        run(program(0, team) + "\n" + program(1, team));
        start(team + "-relay", program(2, team));
    }

    private void renameTheQueue() throws Exception {
        run("ftq queue pause shop.mail; sed -i s/shop.mail/shop.email/ shop.yaml\n" + program(0, "shop"));
        start("new-worker", program(3, "shop").replace("shop.mail", "shop.email"));
        queueOfShop = "shop.email";
        producer.submit(() -> {}).get();
        run("ftq queue resume shop.mail");
        awaitJobs();
        Process old = programs.get("shop-worker");
        old.destroy();
        assertThat(old.waitFor()).isZero();
        programs.remove("shop-worker");
        run("ftq queue destroy shop.mail --context shop-oncall.context");
        run("ftq definitions diff billing.yaml --exit-code");
    }

    private void insertRows() {
        String body = String.valueOf(rows.incrementAndGet());
        try {
            Sql.run(
                    database.dataSource(),
                    "INSERT INTO shop.ftq_outbox (queue, body) VALUES (?, ?)",
                    queueOfShop,
                    body);
            Sql.run(
                    database.dataSource(),
                    "INSERT INTO billing.ftq_outbox (queue, body) VALUES ('billing.mail', ?)",
                    body);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Waits until both teams have run all jobs that were inserted so far, and at least one. */
    private void awaitJobs() {
        List<String> all = IntStream.rangeClosed(1, Math.max(1, rows.get()))
                .mapToObj(String::valueOf)
                .toList();
        TEAMS.forEach(team -> await().until(() -> done(team).containsAll(all)));
    }

    /** Leaves out the job of the nightly schedule. */
    private List<String> done(String team) throws IOException {
        return Files.readAllLines(file(team + ".done")).stream()
                .filter(line -> !line.equals("digest"))
                .toList();
    }

    private static String block(int number) throws IOException {
        return PageBlocks.of(PAGE, "sh").get(number);
    }

    private static String program(int line, String team) throws IOException {
        return block(1).lines().toList().get(line).replace("send", team).replace("shop", team);
    }

    private Path file(String name) {
        return home.resolve("shared").resolve(name);
    }

    private String run(String script) {
        Ended ended = ftq.shell("set -e; cd ~/shared; exec 2>&1\n" + script);
        System.out.println(script + "\n" + ended.out());
        assertThat(ended.code()).as("%s%s", script, ended).isZero();
        return ended.out();
    }

    private void start(String name, String line) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(line.split(" "))
                .directory(file("").toFile())
                .redirectErrorStream(true)
                .redirectOutput(file(name + ".log").toFile());
        builder.command().set(0, ftq.program().toString());
        ftq.environment().applyTo(builder.environment());
        programs.put(name, builder.start());
    }
}
