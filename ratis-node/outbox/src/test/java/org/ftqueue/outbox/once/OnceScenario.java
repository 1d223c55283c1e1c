package org.ftqueue.outbox.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.RetryFromStart;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RelayAccess;
import org.ftqueue.internal.worker.RunPolicy;
import org.ftqueue.internal.worker.RunningWorkers;
import org.ftqueue.outbox.Once;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.outbox.relay.Schema;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;

/** Runs one scenario of {@code once-scenarios.txt} on the test kit's cluster, with a real outbox. */
public final class OnceScenario {
    private static final String QUEUE = "jobs é+%";
    private static final QueueRef JOBS = QueueRef.of(Label.of(QUEUE));
    private static final Pattern CALL = Pattern.compile("crash|(\\?)?(\\w+)(?::([^(]*))?\\(([^)]*)\\)");

    private final List<String> lines;
    private final Map<String, ItemId> ids = new HashMap<>();
    private final Map<String, String> keys = new HashMap<>();
    private final Map<String, String> lastRun = new HashMap<>();
    private InMemoryFtq ftq;
    private DataSource database;
    private Implementation once;
    private OutboxRelay relay;
    private JobStates states;
    private String script;
    private int calls;

    /** The once under test. {@code key} is null for the idempotency key. */
    public interface Implementation {
        String run(WorkItem item, String name, String key, Once.Effect effect) throws Exception;
    }

    private OnceScenario(String text) {
        this.lines = text.lines().map(String::strip).toList();
    }

    public static Stream<OnceScenario> all() {
        return Stream.of(Schema.resource("once-scenarios.txt").split("\n\n"))
                .skip(1)
                .map(OnceScenario::new);
    }

    /** Lets a run in the test kit write to the outbox, as that of a worker does. */
    public static void asInAWorker(WorkItem item) throws ReflectiveOperationException {
        Method setPolicy = JobRun.class.getDeclaredMethod("setPolicy", RunPolicy.class);
        setPolicy.setAccessible(true);
        setPolicy.invoke(JobRun.of(item), RunPolicy.OF_A_WORKER);
    }

    /** Makes an empty {@code ftq_once} and outbox, and an account with a balance of 0. */
    public static void prepare(DataSource database) throws SQLException {
        Sql.run(database, "DROP TABLE IF EXISTS ftq_once");
        Sql.run(database, "DROP TABLE IF EXISTS account");
        Sql.run(database, "CREATE TABLE account (balance BIGINT)");
        Sql.run(database, "INSERT INTO account VALUES (0)");
        Once.createTable(database);
        Sql.run(database, "DELETE FROM ftq_outbox");
        // The next test can have another cluster.
        Sql.run(database, "DELETE FROM ftq_outbox_identity");
    }

    /** Adds to the balance, and returns the amount as JSON. */
    public static String book(Connection connection, long cents) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("UPDATE account SET balance = balance + " + cents);
        }
        return Long.toString(cents);
    }

    public static long balance(DataSource database) throws SQLException {
        return Long.parseLong(Sql.run(database, "SELECT balance FROM account").get(0));
    }

    /** Makes all rows older, runs one round of the sweep and of the cleanup, and returns its warnings. */
    public static List<String> age(DataSource database, JobStates states, long days) throws SQLException {
        Sql.run(database, "UPDATE ftq_once SET check_at_ms = check_at_ms - " + TimeUnit.DAYS.toMillis(days));
        List<String> problems = new ArrayList<>();
        new StoredPushes(new OnceDatabase(database), states).sweep(refusal -> {});
        new OnceCleanup(new OnceDatabase(database), states, problems::add).round();
        return problems;
    }

    /** Does what the workers of this JVM do each minute. */
    public static void sweepAsWorkers() {
        RunningWorkers.clusters().forEach(client -> Sweeper.of(client).round().join());
    }

    public void run(DataSource source, Implementation implementation) throws SQLException {
        database = source;
        once = implementation;
        prepare(database);
        try (InMemoryFtq kit = new InMemoryFtq()) {
            ftq = kit;
            states = RelayAccess.statesOf(ftq.client());
            relay = new OutboxRelay(database, ftq.client());
            flush();
            ftq.create("next", "follow-ups", "parked");
            ftq.keepDone(QUEUE, Duration.ofDays(1));
            ftq.client().work(WorkOptions.of(QUEUE), this::handle, new WorkListener() {
                @Override
                public void dead(WorkItem item, Throwable why, Optional<Label> deadLetters) {
                    // Not logged, since most scenarios have one.
                }
            });
            for (String line : lines.subList(1, lines.size())) {
                step(line.split(" ", 2)[0], line.split(" ", 2)[1]);
            }
        }
    }

    private void flush() throws SQLException {
        try {
            relay.flush();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void step(String verb, String rest) throws SQLException {
        String[] words = rest.split(" ");
        switch (verb) {
            case "run" -> deliver(words[0], rest);
            case "member" -> {
                Label batch = Label.of("batch");
                ftq.client()
                        .batches()
                        .open(new BatchDefinition(batch, Label.of("follow-ups"), Item.of("f")).withAlways())
                        .join();
                ids.put(rest, push(PushOptions.NONE.inBatch(batch)));
                ftq.client().batches().close(batch).join();
            }
            case "delete" ->
                assertThat(ftq.client().delete(JOBS, List.of(ids.get(rest))).join())
                        .containsExactly(Optional.of(ItemState.DEAD));
            case "move" -> {
                QueueRef parked = QueueRef.of(Label.of("parked"));
                boolean away = words[1].equals("away");
                ftq.client().retry(JOBS, List.of(ids.get(words[0]))).join();
                assertThat(ftq.client()
                                .move(away ? JOBS : parked, away ? parked : JOBS, 1)
                                .join())
                        .isOne();
            }
            case "age" ->
                assertThat(age(database, states, Long.parseLong(rest))).isEmpty();
            case "queue" ->
                (rest.equals("gone")
                                ? ftq.client().destroy(QueueRef.of(Label.of("next")), false)
                                : ftq.client().create(Label.of("next")))
                        .join();
            case "restart" ->
                ftq.client()
                        .call(JobOps.RETRY_FROM_START, new RetryFromStart(JOBS, List.of(ids.get(rest))))
                        .join();
            case "owe" -> {
                long setId = words[1].equals("own") ? states.namedReport().setId() : 1;
                Sql.run(
                        database,
                        "INSERT INTO ftq_once (job_key, name, jobs, outcome, keep_ms, check_at_ms) VALUES (?, ?, ?, ?, 604800000, ?)",
                        keys.get(words[0]),
                        "ftq.pushes 0000000000000001 00000001 0000000000000007 %016x".formatted(setId),
                        lineOf(words[0]),
                        HexFormat.of().parseHex(words[2] + "0000000000000007"),
                        StoredPushes.UNCONFIRMED);
            }
            case "claim" ->
                Sql.run(database, "UPDATE ftq_once SET jobs = ? WHERE job_key = ?", lineOf(words[0]), words[1]);
            case "load" -> load(rest);
            case "sql" -> Sql.run(database, rest);
            case "store" ->
                Sql.run(
                        database,
                        "UPDATE ftq_once SET outcome = ? WHERE jobs LIKE ? AND name = ?",
                        HexFormat.of().parseHex(words[2]),
                        ids.get(words[0]) + "@%",
                        words[1]);
            case "expect" -> {
                for (String fact : words) {
                    expect((fact.contains("=") ? fact : "state=" + fact).split("=", 2));
                }
            }
            default -> throw new AssertionError("unknown step " + verb);
        }
    }

    private String lineOf(String job) {
        return keys.get(job) + " " + URLEncoder.encode(QUEUE, StandardCharsets.UTF_8);
    }

    private void load(String release) throws SQLException {
        OnceDialect dialect = new OnceDatabase(database).autoCommitted(OnceTable::dialect);
        boolean h2 = dialect == OnceDialect.H2;
        String vendor = h2 ? "postgresql" : dialect.name().toLowerCase(Locale.ROOT);
        String fixture = Schema.resource("released-once-" + release + "-" + vendor + ".sql")
                .strip();
        if (h2) {
            fixture = fixture.replace(" COLLATE \"C\"", "").replaceAll("decode\\(('\\w+'), 'hex'\\)", "X$1");
        }
        Sql.run(database, "DROP TABLE ftq_once");
        for (String statement : fixture.split(";")) {
            Sql.run(database, statement);
        }
        Once.createTable(database);
    }

    private ItemId push(PushOptions options) {
        return ftq.client()
                .pushForIds(JOBS, List.of(Item.of("job")), options)
                .join()
                .ids()
                .get(0);
    }

    private void deliver(String job, String text) {
        ItemId id = ids.computeIfAbsent(job, absent -> push(PushOptions.NONE));
        ftq.client().retry(JOBS, List.of(id)).join();
        script = text;
        lastRun.clear();
        assertThat(ftq.runDueJobs()).isOne();
        // The first call starts a cleanup, which must not run beside the next step.
        Sweeper.of(states).round().join();
        QueuedItem status = ftq.client().status(JOBS, id).join();
        keys.put(job, status.idempotencyKey());
        lastRun.put("state", status.state().word());
        lastRun.put("result", status.result().map(Item::text).orElse(""));
    }

    private void handle(WorkItem item) throws ReflectiveOperationException {
        asInAWorker(item);
        for (Matcher call = CALL.matcher(script); call.find(); ) {
            String actions = call.group(4);
            if (actions == null) {
                throw new PermanentFailureException("crash");
            }
            try {
                lastRun.put(
                        "value",
                        once.run(item, call.group(2), call.group(3), connection -> act(item, connection, actions)));
            } catch (Exception e) {
                lastRun.put("error", e.getMessage());
                lastRun.put("retried", e instanceof PermanentFailureException ? "no" : "yes");
                if (call.group(1) == null) {
                    throw new PermanentFailureException("failed", e);
                }
            }
        }
    }

    private String act(WorkItem item, Connection connection, String actions) throws Exception {
        calls++;
        String value = null;
        for (String action : actions.split(" ")) {
            String[] words = action.split("=", 2);
            switch (words[0]) {
                case "book" -> book(connection, Long.parseLong(words[1]));
                case "push" -> item.push("next", words[1]);
                case "member" -> item.pushToBatch("next", words[1]);
                case "batch" -> {
                    Label name = Label.of("own");
                    item.openBatch(new BatchDefinition(name, Label.of("follow-ups"), Item.of("f")));
                    item.push(new QueueCommand.Push(
                            QueueRef.of(Label.of("next")), List.of(Item.of(words[1])), PushOptions.NONE.inBatch(name)));
                    item.closeBatch(name);
                }
                case "mark" -> Sql.run(connection, "SAVEPOINT s");
                case "undo" -> Sql.run(connection, "ROLLBACK TO SAVEPOINT s");
                case "result" -> item.result(words[1]);
                case "value" -> value = words[1];
                case "not-json" -> value = "booked";
                case "raise" -> throw new IOException("raised");
                case "huge" -> Stream.of("a", "b").forEach(letter -> item.push("next", letter.repeat(600_000)));
                case "nest" -> once.run(item, "inner", null, inner -> null);
                case "begin", "commit", "rollback" -> Sql.run(connection, action);
                default -> throw new AssertionError("unknown action " + action);
            }
        }
        return value;
    }

    private void expect(String[] fact) throws SQLException {
        if (fact[0].equals("next") || fact[0].equals("outbox")) {
            flush();
        }
        Object found = switch (fact[0]) {
            case "balance" -> balance(database);
            case "calls" -> calls;
            case "all" -> Sql.run(database, "SELECT count(*) FROM ftq_once").get(0);
            case "rows" ->
                Sql.run(database, "SELECT count(*) FROM ftq_once WHERE name NOT LIKE 'ftq.%'")
                        .get(0);
            case "owed" ->
                Sql.run(database, "SELECT count(*) FROM ftq_once WHERE check_at_ms >= " + StoredPushes.UNCONFIRMED)
                        .get(0);
            case "next" -> String.join(",", ftq.texts("next"));
            case "outbox" ->
                Sql.run(database, "SELECT count(*) FROM ftq_outbox").get(0);
            case "outcome" -> outcome();
            default -> lastRun.get(fact[0]);
        };
        if (fact[0].equals("error")) {
            assertThat((String) found).contains(fact[1]).hasLineCount(1);
        } else {
            assertThat(found).as("%s after %s", fact[0], lastRun).hasToString(fact[1]);
        }
    }

    private String outcome() throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement query = connection.prepareStatement("SELECT outcome FROM ftq_once");
                ResultSet row = query.executeQuery()) {
            row.next();
            return HexFormat.of().formatHex(row.getBytes(1));
        }
    }

    @Override
    public String toString() {
        return lines.get(0);
    }
}
