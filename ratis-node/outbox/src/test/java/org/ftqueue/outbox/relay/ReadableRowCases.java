package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rows of a plain INSERT, for each database that the outbox supports. */
public abstract class ReadableRowCases {
    private static final Path MANUAL = Path.of(System.getProperty("ftq.repository", "../.."), "ratis-node/docs");

    /** Columns beside {@code queue}, their values, and a part of the refusal. */
    private static final String MALFORMED = """
            delay_ms | 0 | exactly one of body and body_bytes
            body, ttl_ms | 'x', -1 | ttl_ms must be between 0 ms and 366 days
            body, ttl_ms | 'x', 9000000000000000000 | ttl_ms must be between
            body, delay_ms, due_at_ms | 'x', 1, 1 | exclude each other
            body, due_at_ms | 'x', 9223372036854775807 | between the years 1970 and 9999
            body, due_at_ms | 'x', 99999999999999 | at most 366 days
            body, unique_key | 'x', REPEAT('ü', 200) | unique_key must have 1 to 255 bytes
            body, dedup_key | 'x', 'k' | must be set together
            body, replaces | 'x', TRUE | replaces needs unique_key
            body, attributes | 'x', '{"ftqueue.until": "done"}' | needs unique_key without replaces
            body, unique_key, attributes | 'x', 'k', '{"ftqueue.until": "secret"}' | must be done
            body, within_ms | 'x', 1 | within_ms needs follow_up_queue
            closes | TRUE | must have '' as its queue
            body, attributes | 'x', '{"secret": []}' | JSON object
            body, attributes | 'x', '{"a b": "secret"}' | the name of an attribute
            body | REPEAT('x', 1048577) | the body has more than 1048576 bytes
            body, attributes | 'x', REPEAT(' ', 3000000) | a column has 3000000 bytes
            """;

    private final InMemoryFtq ftq = new InMemoryFtq();

    protected abstract DataSource database();

    protected TestedRelay.Language language() {
        return TestedRelay.JAVA;
    }

    @BeforeEach
    protected void createTables() throws SQLException {
        Sql.dropOutbox(database());
        Outbox.createTables(database());
        ftq.create("jobs");
    }

    @AfterEach
    protected void close() {
        ftq.close();
    }

    @Test
    protected void theInsertsOfTheManualDoWhatItSays() throws Exception {
        ftq.create("receipts", "lines", "reports");
        for (String page : List.of("clients/outbox.md", "reference/outbox.md")) {
            for (String insert : Pattern.compile("(?m)^INSERT [^;]*")
                    .matcher(Files.readString(MANUAL.resolve(page)))
                    .results()
                    .map(found -> found.group())
                    .toList()) {
                sql(insert.replace("ftq.", ""));
            }
        }
        flush();
        QueuedItem receipt = ftq.items("receipts").get(0);
        assertThat(Item.text(receipt.body())).isEqualTo("{\"order\": 7}");
        assertThat(receipt.group()).contains(Label.of("customer-42"));
        assertThat(receipt.attributes().values()).isEqualTo(Map.of("source", "shop"));
        assertThat(ftq.batch("import-7").state()).isEqualTo(BatchInfo.State.CLOSED);
        ftq.client().work("lines", item -> {});
        assertThat(ftq.runDueJobs()).isOne();
        assertThat(ftq.texts("reports")).containsExactly("import 7 is done");
    }

    @Test
    protected void onlyCommittedRowsArePushedInOneOrderWithThoseOfJava() throws Exception {
        try (Connection failing = database().getConnection();
                Connection other = database().getConnection()) {
            failing.setAutoCommit(false);
            Sql.run(failing, "INSERT INTO ftq_outbox (queue, body) VALUES ('jobs', 'rolled back')");
            if (Sql.isSqlite(database())) {
                // It has one writer at a time.
                failing.rollback();
            }
            Outbox.push(other, "jobs", "a");
            insert("queue, body", "'jobs', ?", "Grüße 🎈 \\ ' ");
            insert("queue, body", "'jobs', ''");
            Outbox.push(other, "jobs", "b");
            assertThat(flush().moved()).isEqualTo(4);
            failing.rollback();
        }
        flush();
        assertThat(ftq.texts("jobs")).containsExactly("a", "Grüße 🎈 \\ ' ", "", "b");
    }

    @Test
    protected void eachColumnHasItsEffect() throws Exception {
        ftq.create("times", "unique", "once", "large");
        Instant now = ftq.clock().instant();
        Instant due = Instant.ofEpochMilli(now.toEpochMilli() + 7_200_000);
        byte[] bytes = {0, -1, 92, 39};
        insert("queue, body_bytes, ttl_ms", "'jobs', ?, 60000", (Object) bytes);
        insert("queue, body, delay_ms", "'times', 'delayed', 3600000");
        insert("queue, body, due_at_ms", "'times', 'due', " + due.toEpochMilli());
        insert("queue, body, unique_key", "'unique', 'first', 'k'");
        insert("queue, body, unique_key, replaces", "'unique', 'latest', 'k', TRUE");
        insert("queue, body, unique_key, replaces", "'unique', 'duplicate', 'k', FALSE");
        insert("queue, body, unique_key, attributes", "'unique', 'lasting', 'u', '{\"ftqueue.until\": \"done\"}'");
        insert("queue, body, dedup_key, dedup_ms", "'once', 'first', 'k', 60000");
        insert("queue, body, dedup_key, dedup_ms", "'once', 'second', 'k', 60000");
        insert(
                "queue, body, attributes",
                "'large', ?, ?",
                "ü".repeat(Item.MAX_BYTES / 2),
                "{\"a\":\"" + "\\u0001".repeat(16_000) + "\"}");
        insert("queue, body_bytes", "'large', ?", (Object) new byte[Item.MAX_BYTES]);
        insert("queue, body, batch, follow_up_queue, within_ms", "'', 'late', 'b', 'once', 1000");
        flush();
        assertThat(ftq.items("jobs").get(0).body()).isEqualTo(bytes);
        assertThat(ftq.items("jobs").get(0).expiresAt()).contains(now.plusSeconds(60));
        assertThat(ftq.items("times").stream().map(item -> item.dueAt().orElseThrow()))
                .containsExactly(now.plusSeconds(3600), due);
        assertThat(ftq.texts("unique")).containsExactly("latest", "lasting");
        assertThat(ftq.items("unique")).allMatch(item -> item.attributes().isEmpty());
        ftq.client()
                .call(DeliveryOps.TAKE, new QueueCommand.Take(List.of(QueueRef.of(Label.of("unique"))), 2, 60_000))
                .join();
        assertThat(ftq.client()
                        .push("unique", "again", PushOptions.NONE.uniqueUntilDone(Label.of("u")))
                        .join()
                        .ready())
                .isEqualTo(QueueCommand.STORED_BEFORE);
        assertThat(ftq.items("large")).extracting(QueuedItem::length).containsExactly(Item.MAX_BYTES, Item.MAX_BYTES);
        assertThat(ftq.items("large").get(0).attributes().values().get("a")).hasSize(16_000);
        ftq.advance(Duration.ofSeconds(2));
        assertThat(ftq.texts("once")).containsExactly("first", "late");
        assertThat(sql("SELECT id FROM ftq_outbox")).isEmpty();
    }

    @Test
    protected void aMalformedRowIsReportedAndHoldsBackOnlyItsGroup() throws Exception {
        List<String[]> cases =
                MALFORMED.lines().map(line -> line.split(" \\| ")).toList();
        for (int i = 0; i < cases.size(); i++) {
            ftq.create("q" + i);
            insert("queue, group_key, " + cases.get(i)[0], "'q" + i + "', 'g', " + cases.get(i)[1]);
            insert("queue, group_key, body", "'q" + i + "', 'g', 'waits'");
            insert("queue, group_key, body", "'q" + i + "', 'h', 'other'");
            insert("queue, body", "'q" + i + "', 'none'");
        }
        TestedRelay relay = flush();
        for (int i = 0; i < cases.size(); i++) {
            assertThat(ftq.texts("q" + i)).as(cases.get(i)[2]).containsExactly("other", "none");
            assertThat(relay.refusals().get("group 'g' of queue 'q" + i + "'"))
                    .contains(cases.get(i)[2])
                    .doesNotContain("secret");
            assertThat(sql("SELECT refusal FROM ftq_outbox WHERE refusal NOT LIKE 'waits%' AND queue = 'q" + i + "'"))
                    .singleElement()
                    .asString()
                    .contains(cases.get(i)[2]);
        }
        sql("UPDATE ftq_outbox SET body = 'corrected' WHERE body IS NULL");
        relay.flush();
        assertThat(ftq.texts("q0")).containsExactly("other", "none", "corrected", "waits");
    }

    @Test
    protected void anyNumberOfMalformedRowsWithoutAGroupHoldsBackNoValidRow() throws Exception {
        // Only the cluster refuses the first two.
        insert("queue, body, due_at_ms", "'jobs', 'far', 99999999999999");
        insert("queue, body, due_at_ms", "'jobs', 'far too', 99999999999999");
        insert("queue, body, group_key", "'jobs', 'x', REPEAT('ü', 200)");
        sql("INSERT INTO ftq_outbox (queue) VALUES ('jobs')" + ", ('jobs')".repeat(600));
        insert("queue, body", "'jobs', 'valid'");
        AtomicLong nanos = new AtomicLong();
        try (TestedRelay relay = language().relay(database(), ftq.client(), nanos::get)) {
            relay.flush();
            assertThat(ftq.texts("jobs")).containsExactly("valid");
            assertThat(relay.refusals()).containsOnlyKeys("jobs");
            assertThat(sql("SELECT id FROM ftq_outbox WHERE refusal LIKE 'is malformed%'"))
                    .hasSize(603);

            sql("UPDATE ftq_outbox SET due_at_ms = NULL");
            nanos.addAndGet(Duration.ofSeconds(5).toNanos());
            relay.start();
            OutboxCases.eventually(() -> relay.refusals().toString().contains("row 3: group_key must have"));
            assertThat(ftq.texts("jobs")).containsExactly("valid", "far", "far too");
        }
    }

    @Test
    protected void emptyValuesPastTimesAndNumbersAsAttributesWork() throws Exception {
        insert("queue, body, attributes, group_key, delay_ms", "'jobs', 'a', '{\"userId\": 42}', '', -3");
        insert(
                "queue, body, body_bytes, attributes, unique_key, dedup_key, batch, follow_up_queue, due_at_ms, ttl_ms, dedup_ms, within_ms",
                "'jobs', 'b', ?, '', '', '', '', '', 0, 0, 0, 0",
                (Object) new byte[0]);
        insert("queue, body, body_bytes, due_at_ms", "'jobs', '', ?, -62135596800000", (Object) Item.of("c"));
        assertThat(flush().refusals()).isEmpty();
        assertThat(ftq.texts("jobs")).containsExactly("a", "b", "c");
        assertThat(ftq.items("jobs"))
                .allMatch(item -> item.group().isEmpty() && item.dueAt().isEmpty());
        assertThat(ftq.items("jobs").get(0).attributes().values()).isEqualTo(Map.of("userId", "42"));
    }

    @Test
    protected void theAttributesOfItsRowChooseTheKindOfABatch() throws Exception {
        String columns = "queue, batch, follow_up_queue, body, attributes";
        insert(columns, "'', 'plain', 'jobs', 'x', NULL");
        insert(columns, "'', 'always', 'jobs', 'x', '{\"always\": true}'");
        insert(columns, "'', 'done', 'jobs', 'x', '{\"always\": false}'");
        insert(columns, "'', 'bad', 'jobs', 'x', '{\"always\": \"no\"}'");

        TestedRelay relay = flush();

        assertThat(List.of("plain", "always", "done"))
                .map(name -> ftq.batch(name).always())
                .containsExactly(true, true, false);
        assertThat(relay.refusals().get("batch 'bad'")).contains("no attributes but");
    }

    @Test
    protected void aRowWithoutAQueueHoldsBackNoBatch() throws Exception {
        insert("queue, body", "'', 'forgot the queue'");
        insert("queue, closes", "'', TRUE");
        insert("queue, batch, follow_up_queue, body, delay_ms", "'', 'bad', 'jobs', 'x', 5");
        insert("queue, batch, body", "'jobs', 'bad', 'waits'");
        insert("queue, batch, follow_up_queue, body", "'', 'good', 'jobs', 'follow-up'");
        insert("queue, batch, closes", "'', 'good', TRUE");
        TestedRelay relay = flush();
        assertThat(ftq.texts("jobs")).containsExactly("follow-up");
        assertThat(relay.refusals()).containsOnlyKeys("", "batch 'bad'");
        assertThat(relay.refusals().get("batch 'bad'")).contains("must not set delay_ms");
    }

    @Test
    protected void namesThatDifferInCaseAccentOrSpaceAreDifferent() throws Exception {
        List<String> twins = List.of("JOBS", "jöbs", "jobs ", "🎈");
        ftq.create("🎉");
        for (String twin : twins) {
            insert("queue, body", "?, 'no such queue'", twin);
            insert("queue, body, batch", "'jobs', 'no such batch', ?", twin);
        }
        TestedRelay relay = flush();
        insert("queue, batch, follow_up_queue, body", "'', 'jobs', 'jobs', 'follow-up'");
        insert("queue, batch, body", "'jobs', 'jobs', 'member'");
        insert("queue, body", "'🎉', 'party'");
        relay.flush();
        assertThat(ftq.texts("jobs")).containsExactly("member");
        assertThat(ftq.texts("🎉")).containsExactly("party");
        assertThat(relay.missingQueues()).containsExactlyInAnyOrderElementsOf(twins);
    }

    @Test
    protected void aReusedIdIsANewRowAlsoWithoutJava() throws Exception {
        for (String body : List.of("a", "b")) {
            sql("DROP TABLE ftq_outbox");
            for (String statement :
                    Schema.script(new Statements(database()).dialect()).strip().split(";")) {
                sql(statement);
            }
            insert("queue, body", "'jobs', ?", body);
            assertThat(sql("SELECT id FROM ftq_outbox")).containsExactly("1");
            flush();
        }
        assertThat(ftq.texts("jobs")).containsExactly("a", "b");
    }

    @Test
    protected void missingTablesAreExplained() throws Exception {
        Sql.dropOutbox(database());
        assertThatThrownBy(this::flush).hasMessageContaining("ftq outbox create-tables");
    }

    private TestedRelay flush() throws Exception {
        TestedRelay relay = language().relay(database(), ftq.client(), () -> 0);
        relay.flush();
        return relay;
    }

    private void insert(String columns, String values, Object... parameters) throws SQLException {
        String portable = Sql.isSqlite(database())
                ? values.replaceAll("REPEAT\\(('.'), (\\d+)\\)", "replace(hex(zeroblob($2)), '00', $1)")
                : values;
        Sql.run(database(), "INSERT INTO ftq_outbox (" + columns + ") VALUES (" + portable + ")", parameters);
    }

    private List<String> sql(String sql) throws SQLException {
        return Sql.run(database(), sql);
    }
}
