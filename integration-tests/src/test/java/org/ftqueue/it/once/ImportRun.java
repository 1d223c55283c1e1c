package org.ftqueue.it.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.outbox.Sql;

/**
 * Replaces the workers of an {@link Importer} again and again. A worker's lifetime is counted in reads of the source, which block when its
 * allowance is used up, so the outcome does not depend on the machine's speed.
 */
public final class ImportRun implements AutoCloseable {
    private static final QueueRef IMPORTS = QueueRef.of(Label.of("imports"));
    private static final int ROWS = 100_000;

    /** Three workers cannot read so many, so two are killed in the middle of the job. */
    private static final int FEW_ROWS = 60_000;

    private static final int ROWS_OF_A_READ = 1_000;
    private static final int READS = ROWS / ROWS_OF_A_READ;
    private static final int READS_OF_A_WORKER = 15;
    private static final int READS_AFTER_SIGTERM = 5;

    /** Together they may read the source more than once. */
    private static final int MOST_WORKERS = 8;

    private final Path directory;
    private final Postgres database = new Postgres();
    private final DatabaseProxy proxy = new DatabaseProxy(database);
    private final LocalCluster cluster;
    private ItemId job;
    private Process worker;
    private int kills;

    private ImportRun(Path directory) throws IOException {
        this.directory = directory;
        this.cluster = new LocalCluster(directory.resolve("cluster"));
    }

    /** Requires that the job finishes, with each row and each push once. The directory gets the cluster and the workers' log. */
    public static void assertFinishes(Importer importer, Path directory) throws Exception {
        assertFinishes(importer, ROWS, directory);
    }

    private static void assertFinishes(Importer importer, int rows, Path directory) throws Exception {
        try (ImportRun run = new ImportRun(directory)) {
            run.replaceWorkers(importer, rows);
            assertThat(run.status().state()).isEqualTo(ItemState.DONE);
            assertThat(run.kills).isGreaterThan(1);
            assertThat(run.rows()).isEqualTo(rows);
            assertThat(run.database.number("SELECT count(DISTINCT n) FROM imported_rows"))
                    .isEqualTo(rows);
            assertThat(run.pushed()).hasSize(rows / ROWS_OF_A_READ).doesNotHaveDuplicates();
        }
    }

    /** Requires the same of a job that is just long enough for two crashes, one deployment and the kill of the leader. */
    public static void assertShortJobFinishes(Importer importer, Path directory) throws Exception {
        assertFinishes(importer, FEW_ROWS, directory);
    }

    /** Requires that a job without checkpoints gets no further than one worker can, and pushes what it has committed. */
    public static void assertNeverFinishes(Importer importer, Path directory) throws Exception {
        try (ImportRun run = new ImportRun(directory)) {
            run.replaceWorkers(importer, ROWS);
            assertThat(run.isDone()).isFalse();
            assertThat(run.reads()).isGreaterThan(READS);
            assertThat(run.rows()).isBetween(1L, ROWS / 2L);
            assertThat(run.pushed()).hasSize((int) run.rows() / ROWS_OF_A_READ).doesNotHaveDuplicates();
        }
    }

    private void replaceWorkers(Importer importer, int total) throws Exception {
        BookingShop.Database address = new BookingShop.Database(true, proxy.port());
        importer.prepare(address);
        prepare(importer.job(total));
        ProcessBuilder command = importer.worker(address)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("workers.log").toFile()));
        command.environment().put("FTQ_CONNECT", cluster.connect());
        for (int number = 1; number <= MOST_WORKERS && !isDone(); number++) {
            allow(reads() + READS_OF_A_WORKER);
            worker = command.start();
            until("the worker has used its reads", this::isIdle);
            if (number == 2) {
                betweenCommitAndCheckpoint(() -> cluster.command("local", "kill", "leader"));
                assertThat(rows()).as("rows at the kill of the leader").isBetween(1L, total - 1L);
                until("the job goes on with a new leader", this::isIdle);
            }
            if (number % 2 == 0 || isDone()) {
                terminate();
            } else {
                betweenCommitAndCheckpoint(
                        () -> worker.destroyForcibly().onExit().join());
                assertThat(worker.exitValue()).as("the exit code after kill -9").isEqualTo(137);
                kills += isDone() ? 0 : 1;
            }
            QueuedItem status = status();
            System.out.println("after worker " + number + ": " + rows() + " rows, " + pushed().size() + " pushes, "
                    + kills + " kills, " + status.deliveries() + " deliveries, " + status.stateWord() + " "
                    + status.saved().all());
        }
    }

    private void prepare(byte[] body) throws SQLException {
        Sql.run(database.dataSource(), """
                CREATE TABLE imported_rows (n BIGINT);
                CREATE TABLE allowance AS SELECT 0::BIGINT AS last_read;
                CREATE SEQUENCE source_reads;
                CREATE FUNCTION read_source(first_row BIGINT) RETURNS BIGINT LANGUAGE plpgsql AS $$
                DECLARE this_read BIGINT := nextval('source_reads');
                BEGIN
                    WHILE this_read > (SELECT last_read FROM allowance) LOOP PERFORM pg_sleep(0.05); END LOOP;
                    RETURN first_row;
                END $$
                """);
        cluster.start("--nodes", "3");
        cluster.command("queue", "create", "imports");
        cluster.command("queue", "set", "imports", "--keep-done", "1h");
        cluster.command("queue", "create", "imported");
        job = cluster.client()
                .pushForIds(IMPORTS, List.of(body), PushOptions.NONE)
                .join()
                .ids()
                .get(0);
    }

    /** Lets the job read once more. If it commits new rows, the fault comes before the worker hears of that. */
    private void betweenCommitAndCheckpoint(Runnable fault) throws SQLException {
        long before = rows();
        proxy.holdRepliesWhile(() -> rows() != before);
        allow(reads());
        until("the job has committed", () -> rows() != before || isIdle());
        fault.run();
        proxy.holdRepliesWhile(() -> false);
    }

    private void terminate() throws SQLException {
        long last = reads() + READS_AFTER_SIGTERM;
        worker.destroy();
        await("the worker exits; see " + directory)
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(300))
                .until(() -> {
                    allow(Math.min(reads(), last));
                    return !worker.isAlive();
                });
    }

    private void until(String what, Callable<Boolean> condition) {
        await(what + "; see " + directory)
                .atMost(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(300))
                .failFast("the worker has exited; see " + directory, () -> !worker.isAlive())
                .ignoreException(CompletionException.class)
                .until(condition);
    }

    private void allow(long lastRead) throws SQLException {
        Sql.run(database.dataSource(), "UPDATE allowance SET last_read = ?", lastRead);
    }

    /** Counts a read that waits. */
    private long reads() throws SQLException {
        return database.number("SELECT CASE WHEN is_called THEN last_value ELSE 0 END FROM source_reads");
    }

    private boolean isIdle() throws SQLException {
        return database.number("SELECT count(*) FROM source_reads, allowance WHERE last_value > last_read") > 0
                || isDone();
    }

    private long rows() throws SQLException {
        return database.number("SELECT count(*) FROM imported_rows");
    }

    private boolean isDone() {
        return status().state() == ItemState.DONE;
    }

    private QueuedItem status() {
        return cluster.client().status(IMPORTS, job).join();
    }

    private List<String> pushed() {
        return cluster
                .client()
                .items(QueueRef.of(Label.of("imported")), ItemFilter.ALL, Optional.empty(), 2 * READS)
                .join()
                .items()
                .stream()
                .map(item -> Item.text(item.body()))
                .toList();
    }

    @Override
    public void close() throws IOException {
        try (database;
                proxy;
                cluster) {
            if (worker != null) {
                worker.destroyForcibly().onExit().join();
            }
        }
    }
}
