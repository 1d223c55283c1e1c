package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.ftqueue.Tier;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.outbox.OutboxRelay;
import org.ftqueue.testing.FullNode;
import org.ftqueue.testing.GuardedNode;
import org.ftqueue.testing.InMemoryFtq;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The promises of the outbox, for each database that it supports. */
public abstract class OutboxCases {
    private final InMemoryFtq ftq = new InMemoryFtq();
    private final FtqClient client = ftq.client();
    private final AtomicLong nanos = new AtomicLong();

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
    protected void onlyCommittedRowsArePushedAlsoOutOfIdOrder() throws Exception {
        try (Connection slow = database().getConnection();
                Connection failing = database().getConnection()) {
            slow.setAutoCommit(false);
            failing.setAutoCommit(false);
            Outbox.push(slow, "jobs", "slow");
            Outbox.push(failing, "jobs", "rolled back");
            commit("jobs", "fast");
            relay().flush();
            failing.rollback();
            slow.commit();
        }
        relay().flush();
        assertThat(ftq.texts("jobs")).containsExactly("fast", "slow");
        assertThat(sql("SELECT id FROM ftq_outbox")).isEmpty();
    }

    @Test
    protected void theBacklogHasTheRowsAndTheAgeOfTheOldest() throws Exception {
        assertThat(new OutboxRelay(database(), client).backlog()).isEqualTo(new OutboxRelay.Backlog(0, Duration.ZERO));
        commit("jobs", "a");
        sql("UPDATE ftq_outbox SET created_at = "
                + (Sql.isSqlite(database()) ? "datetime(created_at, '-1 hour')" : "created_at - INTERVAL '1' HOUR"));
        commit("jobs", "b");
        assertThat(new OutboxRelay(database(), client).backlog().rows()).isEqualTo(2);
        assertThat(new OutboxRelay(database(), client).backlog().age().toHours())
                .isOne();
    }

    @Test
    protected void aRelayHoldsNoConnectionWhileItWaitsForTheCluster() throws Exception {
        commit("jobs", "a");
        commit("missing", "b");
        AtomicInteger opensAndCloses = new AtomicInteger();
        List<Integer> held = new CopyOnWriteArrayList<>();
        try (FullNode node = new FullNode("jobs")) {
            node.refuse(step -> !held.add(opensAndCloses.get() % 2));
            language()
                    .relay(around(opensAndCloses::incrementAndGet), node.client())
                    .flush();
        }
        assertThat(held).containsOnly(0);
    }

    @Test
    protected void aRelayMayDieAroundAnyStatementAndStayAwayForYears() throws Exception {
        atEachStep(() -> {
            throw new SQLException("killed");
        });
    }

    @Test
    protected void aRelayMayFreezeAroundAnyStatementWhileOthersGoOn() throws Exception {
        ftq.create("other");
        atEachStep(() -> {
            for (int i = 0; i < 2; i++) {
                commit("other", "x");
                relay().flush();
            }
            ftq.advance(Duration.ofDays(400));
        });
    }

    private void atEachStep(Action fault) throws Exception {
        for (int step = 1; ; step++) {
            commit("jobs", "a");
            commit("missing", "splits the round");
            commit("jobs", "b", "c");
            AtomicInteger left = new AtomicInteger(step);
            flushWith(() -> {
                if (left.decrementAndGet() == 0) {
                    fault.run();
                }
            });
            ftq.advance(Duration.ofDays(400));
            relay().flush();
            assertThat(ftq.texts("jobs")).as("step " + step).containsExactly("a", "b", "c");
            client.purge(ref("jobs")).join();
            sql("DELETE FROM ftq_outbox WHERE queue = 'missing'");
            if (left.get() > 0) {
                assertThat(step).isGreaterThan(10);
                return;
            }
        }
    }

    @Test
    protected void severalInstancesKeepTheOrderOfEachGroupWithOneItemOfState() throws Exception {
        List<String> numbers = IntStream.range(0, Tier.sized(300, 5_000))
                .mapToObj(String::valueOf)
                .toList();
        List<Label> groups = Stream.of("a", "b", "c").map(Label::of).toList();
        List<FutureTask<Void>> instances = groups.stream()
                .map(group -> new FutureTask<Void>(() -> {
                    try (TestedRelay relay = relay();
                            Connection connection = database().getConnection()) {
                        relay.start();
                        for (String number : numbers) {
                            Outbox.push(connection, Label.of("jobs"), Item.of(number), PushOptions.NONE.inGroup(group));
                            relay.wake();
                        }
                        eventually(() -> sql("SELECT id FROM ftq_outbox").isEmpty());
                    }
                    return null;
                }))
                .toList();
        instances.forEach(instance -> DaemonThreads.start("instance", instance));
        for (FutureTask<Void> instance : instances) {
            instance.get();
        }
        for (Label group : groups) {
            assertThat(ftq.items("jobs").stream()
                            .filter(item -> item.group().equals(Optional.of(group)))
                            .map(item -> Item.text(item.body())))
                    .isEqualTo(numbers);
        }
        assertThat(ftq.items(checkpointQueue())).singleElement().matches(item -> item.length() <= 8_001);
    }

    @Test
    protected void aRefusedRowIsReportedAndHoldsBackOnlyItsQueue() throws Exception {
        String[] many = IntStream.range(0, 600).mapToObj(String::valueOf).toArray(String[]::new);
        commit("damaged", "x");
        sql("UPDATE ftq_outbox SET push = SUBSTRING(push, 1, 2)");
        commit("missing", many);
        commit("jobs", "a");
        try (TestedRelay relay = relay()) {
            relay.flush();
            assertThat(ftq.texts("jobs")).containsExactly("a");
            assertThat(relay.refusals()).containsOnlyKeys("damaged", "missing");
            assertThat(sql("SELECT refusal FROM ftq_outbox WHERE id = 2").get(0))
                    .contains("missing");
            ftq.create("missing");
            sql("DELETE FROM ftq_outbox WHERE id = 1");
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
            relay.start();
            eventually(() -> sql("SELECT id FROM ftq_outbox").isEmpty());
            assertThat(relay.refusals()).isEmpty();
            assertThat(ftq.texts("missing")).containsExactly(many);
        }
    }

    @Test
    protected void aFullGroupHoldsBackOnlyItsOwnRowsAndKeepsTheirOrder() throws Exception {
        Fairness.Change fair = Fairness.Change.NONE.withFair(true);
        client.configure(QueueCommand.Configure.fairness(ref("jobs"), fair.withGroupMaxItems(2)))
                .join();
        PushOptions flood = PushOptions.NONE.inGroup(Label.of("Flood\0"));
        List<String> many = IntStream.range(0, 600).mapToObj(String::valueOf).toList();
        try (Connection connection = database().getConnection()) {
            connection.setAutoCommit(false);
            for (String body : many) {
                Outbox.push(connection, Label.of("jobs"), Item.of(body), flood);
            }
            connection.commit();
        }
        commit("jobs", "a", "b", "c");
        commit("jobs", "quiet", PushOptions.NONE.inGroup(Label.of("flood")));
        try (TestedRelay relay = relay()) {
            relay.flush();
            relay().flush();
            assertThat(ftq.texts("jobs")).containsExactly("0", "1", "a", "b", "quiet");
            assertThat(relay.refusals())
                    .containsOnlyKeys("group 'Flood\0' of queue 'jobs'", "the unnamed group of queue 'jobs'");
            assertThat(sql("SELECT refusal FROM ftq_outbox WHERE id = 3").get(0))
                    .contains("--group-max-items");

            client.configure(QueueCommand.Configure.fairness(ref("jobs"), fair.withGroupMaxItems(0)))
                    .join();
            commit("jobs", "last", flood);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
            relay.start();
            eventually(() -> sql("SELECT id FROM ftq_outbox").isEmpty());
            assertThat(relay.refusals()).isEmpty();
            assertThat(ftq.texts("jobs")).containsSubsequence(many).hasSize(605).endsWith("last");
        }
    }

    @Test
    protected void aMalformedRowNeitherOvertakesItsFullGroupNorKeepsEarlierRowsWaiting() throws Exception {
        Fairness.Change fair = Fairness.Change.NONE.withFair(true);
        client.configure(QueueCommand.Configure.fairness(ref("jobs"), fair.withGroupMaxItems(1)))
                .join();
        sql(
                "INSERT INTO ftq_outbox (queue, body, group_key, ttl_ms) VALUES ('jobs', '1', 'g', 0), ('jobs', '2', 'g', 0),"
                        + " ('jobs', '3', 'g', 0), ('jobs', '4', 'h', 0), ('jobs', '5', 'h', 0), ('jobs', '6', 'g', -1)");
        try (TestedRelay relay = relay()) {
            relay.flush();
            assertThat(ftq.texts("jobs")).containsExactly("1", "4");

            client.configure(QueueCommand.Configure.fairness(ref("jobs"), fair.withGroupMaxItems(2)))
                    .join();
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
            relay.start();
            eventually(() -> ftq.texts("jobs").containsAll(List.of("2", "5")));

            client.configure(QueueCommand.Configure.fairness(ref("jobs"), fair.withGroupMaxItems(0)))
                    .join();
            sql("UPDATE ftq_outbox SET ttl_ms = 0");
            eventually(() -> {
                nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
                return sql("SELECT id FROM ftq_outbox").isEmpty();
            });
            assertThat(ftq.texts("jobs")).containsSubsequence("1", "2", "3", "6");
        }
    }

    @Test
    protected void aSmallRowDoesNotOvertakeOneThatDoesNotFit() throws Exception {
        client.configure(new QueueCommand.Configure(
                        ref("jobs"), Optional.empty(), Optional.empty(), OptionalLong.empty(), OptionalLong.of(5)))
                .join();
        commit("jobs", "aa", "bbbb", "c", "d");
        relay().flush();
        assertThat(ftq.texts("jobs")).containsExactly("aa");
    }

    @Test
    protected void theLargestPushesFitAndKeepTheirOptions() throws Exception {
        PushOptions options = PushOptions.NONE.withAttribute("a", "x".repeat(Attributes.MAX_BYTES - 1));
        try (Connection connection = database().getConnection()) {
            for (String key : List.of("a", "a", "b")) {
                Outbox.push(
                        connection, Label.of("jobs"), new byte[Item.MAX_BYTES], options.onceFor(Label.of(key), 1_000));
            }
            assertThatThrownBy(() -> Outbox.push(
                            connection,
                            Label.of("jobs"),
                            new byte[1],
                            options.at(Instant.parse("2199-01-01T00:00:00Z"))))
                    .hasMessageContaining("366 days");
        }
        relay().flush();
        assertThat(ftq.items("jobs")).extracting(QueuedItem::length).containsExactly(Item.MAX_BYTES, Item.MAX_BYTES);
    }

    @Test
    protected void aReusedIdIsANewRow() throws Exception {
        commit("jobs", "a");
        relay().flush();
        sql(
                switch (new Statements(database()).dialect()) {
                    case POSTGRESQL, H2 -> "TRUNCATE TABLE ftq_outbox RESTART IDENTITY";
                    case MYSQL -> "TRUNCATE TABLE ftq_outbox";
                    case SQLITE -> "DELETE FROM sqlite_sequence";
                });
        commit("jobs", "b");
        relay().flush();
        assertThat(ftq.texts("jobs")).containsExactly("a", "b");
    }

    @Test
    protected void theRelayRecoversFromAnExpiredLeaseOfItsCheckpointAndFromItsLoss() throws Exception {
        relay().flush();
        QueueRef queue = ref(checkpointQueue());
        client.take(List.of(queue), 1, Duration.ofSeconds(5), Duration.ZERO).join();
        commit("jobs", "a");
        try (TestedRelay relay = relay()) {
            relay.start();
            eventually(() -> relay.failure().orElse("").contains("only relays may use it"));
            ftq.advance(Duration.ofSeconds(5));
            eventually(() -> relay.failure().isEmpty()
                    && sql("SELECT id FROM ftq_outbox").isEmpty());
        }
        client.destroy(queue, false).join();
        commit("jobs", "b");
        relay().flush();
        assertThat(ftq.texts("jobs")).containsExactly("a", "b");
    }

    @Test
    protected void aRoundWithManyRefusalsKeepsTheOrderOfEachQueue() throws Exception {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            commit("missing-" + i, "first", "second");
            commit("jobs", "member", PushOptions.NONE.inBatch(Label.of("unknown-" + i)));
            commit("jobs", "job " + i);
            expected.add("job " + i);
        }
        commitBatch("b", "jobs", "jobs");
        expected.add("member");
        TestedRelay relay = relay();
        relay.flush();
        assertThat(ftq.texts("jobs")).isEqualTo(expected);
        assertThat(relay.refusals()).hasSize(24);
        assertThat(sql("SELECT id FROM ftq_outbox WHERE refusal IS NOT NULL")).hasSize(24);
        ftq.create("missing-7");
        relay.flush();
        assertThat(ftq.texts("missing-7")).containsExactly("first", "second");
    }

    @Test
    protected void aDirectPushWaitsOnlyForTheRowsOfItsGroupOrReplacedKey() throws Exception {
        Relay relay = new Relay(database(), client);
        relay.findTables();
        commit("jobs", "x", PushOptions.NONE.inGroup(Label.of("Änn?")));
        commit("jobs", "x", PushOptions.NONE.uniqueBy(Label.of("key")));
        sql("INSERT INTO ftq_outbox (queue, body, group_key, unique_key) VALUES ('jobs', 'x', 'bob', 'plain')");
        commit("other", "x", PushOptions.NONE.inGroup(Label.of("cy")));
        Map<PushOptions, Boolean> goes = Map.of(
                PushOptions.NONE.inGroup(Label.of("Änn?")), false,
                PushOptions.NONE.inGroup(Label.of("bob")), false,
                PushOptions.NONE.replacing(Label.of("key")), false,
                PushOptions.NONE.replacing(Label.of("plain")), false,
                PushOptions.NONE.uniqueBy(Label.of("key")), true,
                PushOptions.NONE.inGroup(Label.of("Bob")), true,
                PushOptions.NONE.inGroup(Label.of("key")), true,
                PushOptions.NONE.inGroup(Label.of("cy")), true);
        for (PushOptions options : goes.keySet()) {
            assertThat(relay.awaitEarlierRows(Label.of("jobs"), options, null, Duration.ZERO))
                    .as(options.toString())
                    .isEqualTo(goes.get(options));
        }
        try (relay) {
            relay.start();
            assertThat(relay.awaitEarlierRows(
                            Label.of("jobs"), PushOptions.NONE.inGroup(Label.of("bob")), null, Duration.ofMinutes(2)))
                    .isTrue();
            assertThat(ftq.texts("jobs")).hasSize(3);
        }
    }

    /** The relay of a renamed database freezes or dies, and an operator gives the database to the same cluster. */
    @Test
    protected void anAdoptionAroundAnyStatementOfARelayRepeatsNoRow() throws Exception {
        try (GuardedNode node = new GuardedNode()) {
            FtqClient own = node.client(Set.of());
            own.create(Label.of("jobs")).join();
            AtomicInteger left = new AtomicInteger();
            for (int step = 1; left.get() <= 0; step++) {
                language().relay(database(), own).flush();
                commit("jobs", "a", "b");
                left.set(step);
                DataSource source = around(() -> {
                    if (left.decrementAndGet() == 0) {
                        sql("UPDATE ftq_outbox_identity SET owner = 'another name' WHERE id = 1");
                        new Adoption(database(), own).adopt(false);
                        language().relay(database(), own).flush();
                    }
                });
                language().relay(source, own).flush();
                assertThat(own.pop(ref("jobs"), 10).join())
                        .as("step " + step)
                        .map(Item::text)
                        .containsExactly("a", "b");
            }
        }
    }

    @Test
    protected void aQueueWithoutSpaceHoldsBackNoOther() throws Exception {
        try (FullNode node = new FullNode("large", "small")) {
            node.refuse(step ->
                    step instanceof QueueCommand.Push push && push.queue().equals(ref("large")));
            commit("large", "a", "b");
            commit("small", "c");
            TestedRelay relay = language().relay(database(), node.client());
            relay.flush();
            assertThat(relay.refusals()).containsOnlyKeys("large");
            assertThat(node.client().size(ref("small")).join()).isOne();
            node.refuse(step -> false);
            relay.flush();
            assertThat(node.client().size(ref("large")).join()).isEqualTo(2);
        }
    }

    @Test
    protected void noRowIsBlamedForAFullCluster() throws Exception {
        try (FullNode node = new FullNode("jobs")) {
            TestedRelay relay = language().relay(database(), node.client(), nanos::get);
            relay.flush();
            node.refuse(step -> true);
            commit("jobs", "a", "b");
            assertThatThrownBy(relay::flush).hasMessageContaining("the disk is full");
            assertThat(relay.refusals()).isEmpty();
        }
    }

    @Test
    protected void theRelayOutlivesAFullHeap() throws Exception {
        commit("jobs", "a");
        AtomicBoolean full = new AtomicBoolean(true);
        DataSource source = proxy(DataSource.class, (self, open, none) -> {
            if (full.getAndSet(false)) {
                throw new OutOfMemoryError("in a test");
            }
            return database().getConnection();
        });
        try (TestedRelay relay = language().relay(source, client)) {
            relay.start();
            eventually(() -> ftq.texts("jobs").equals(List.of("a")));
        }
    }

    @Test
    protected void aUniqueDuplicateIsDeletedAndTheRestOfItsRoundArrives() throws Exception {
        PushOptions unique = PushOptions.NONE.uniqueBy(Label.of("key"));
        commit("jobs", "first", unique);
        relay().flush();
        commit("jobs", "duplicate", unique);
        commit("jobs", "plain");
        relay().flush();
        assertThat(ftq.texts("jobs")).containsExactly("first", "plain");
        commit("jobs", "latest", unique.replacing(Label.of("key")));
        relay().flush();
        assertThat(ftq.texts("jobs")).containsExactly("latest", "plain");
        assertThat(sql("SELECT id FROM ftq_outbox")).isEmpty();
    }

    @Test
    protected void aCloseWaitsForAMemberThatWaitsForItsQueue() throws Exception {
        commit("missing", "before");
        commitBatch("b", "jobs", "missing");
        commit("missing", "after");
        relay().flush();
        assertThat(ftq.batch("b").state()).isEqualTo(BatchInfo.State.OPEN);
        assertThat(new OutboxRelay(database(), client).awaitBatch(Label.of("b"), Duration.ZERO))
                .isFalse();
        ftq.create("missing");
        try (TestedRelay relay = relay()) {
            relay.start();
            assertThat(new OutboxRelay(database(), client).awaitBatch(Label.of("b"), Duration.ofMinutes(2)))
                    .isTrue();
        }
        assertThat(ftq.texts("missing")).containsExactly("before", "member", "after");
        assertThat(ftq.batch("b").state()).isEqualTo(BatchInfo.State.CLOSED);
    }

    @Test
    protected void aRowThatIsRefusedForItsBatchHoldsBackOnlyThatBatch() throws Exception {
        ftq.create("other");
        commitBatch("taken", "other", "other");
        commitBatch("closed", "other", "other");
        relay().flush();
        commitBatch("taken", "jobs", "jobs");
        commit("jobs", "late", PushOptions.NONE.inBatch(Label.of("closed")));
        commit("jobs", "misspelt", PushOptions.NONE.inBatch(Label.of("unknown")));
        commit("jobs", "plain");
        TestedRelay relay = relay();
        relay.flush();
        assertThat(ftq.texts("jobs")).containsExactly("plain");
        assertThat(relay.refusals()).containsOnlyKeys("batch 'taken'", "batch 'closed'", "batch 'unknown'");
        assertThat(sql("SELECT refusal FROM ftq_outbox WHERE held ORDER BY id"))
                .zipSatisfy(
                        List.of("exists with another follow-up", "is closed", "there is no batch"),
                        (line, part) -> assertThat(line).contains(part));
        client.batches().remove(Label.of("taken")).join();
        sql("DELETE FROM ftq_outbox WHERE batch = 'closed'");
        relay.flush();
        assertThat(ftq.texts("jobs")).containsExactly("plain", "member");
        assertThat(ftq.batch("taken").state()).isEqualTo(BatchInfo.State.CLOSED);
        assertThat(relay.refusals()).containsOnlyKeys("batch 'unknown'");
    }

    @Test
    protected void moreThanAPageOfHeldBatchesTakeTurns() throws Exception {
        for (int i = 0; i < 55; i++) {
            commit("jobs", "never", PushOptions.NONE.inBatch(Label.of("a" + i)));
        }
        commitBatch("z", "missing", "jobs");
        try (TestedRelay relay = relay()) {
            relay.flush();
            assertThat(relay.refusals()).hasSize(50);
            ftq.create("missing");
            relay.start();
            eventually(() -> {
                nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
                relay.wake();
                return ftq.texts("jobs").equals(List.of("member"));
            });
        }
    }

    @Test
    protected void aRelayThatFreezesUntilItsBatchIsForgottenCausesNoSecondFollowUp() throws Exception {
        ftq.create("then");
        client.work("jobs", item -> {});
        Action finish = () -> {
            relay().flush();
            ftq.runDueJobs();
            ftq.advance(Duration.ofDays(400));
        };
        AtomicInteger left = new AtomicInteger();
        for (int step = 1; left.get() <= 0; step++) {
            commitBatch("b", "then", "jobs");
            left.set(step);
            flushWith(() -> {
                if (left.decrementAndGet() == 0) {
                    finish.run();
                }
            });
            finish.run();
            assertThat(ftq.items("then"))
                    .hasSize(step)
                    .allSatisfy(item -> assertThat(item.attributes().values())
                            .isEqualTo(Map.of("batch", "b", "done", "1", "failed", "0")));
            assertThat(sql("SELECT id FROM ftq_outbox")).isEmpty();
        }
    }

    /** The rows of a batch as 0.4.0 stores them. */
    @Test
    protected void theFirstFormatOfABatchIsRead() throws Exception {
        try (Connection connection = database().getConnection()) {
            OutboxTable.insert(
                    connection,
                    NewRows.TABLE,
                    1,
                    "",
                    "b",
                    false,
                    HexFormat.of().parseHex("220162046a6f62730000000161000000009a7ec80000"));
            OutboxTable.insert(
                    connection, NewRows.TABLE, 2, "", "b", true, HexFormat.of().parseHex("230162"));
        }
        relay().flush();
        assertThat(ftq.texts("jobs")).containsExactly("a");
    }

    private void commitBatch(String name, String followUpQueue, String memberQueue) throws SQLException {
        Label batch = Label.of(name);
        try (Connection connection = database().getConnection()) {
            connection.setAutoCommit(false);
            Outbox.openBatch(connection, new BatchDefinition(batch, Label.of(followUpQueue), Item.of("follow-up")));
            Outbox.push(connection, Label.of(memberQueue), Item.of("member"), PushOptions.NONE.inBatch(batch));
            Outbox.closeBatch(connection, batch);
            connection.commit();
        }
    }

    private interface Action {
        void run() throws Exception;
    }

    /** Runs a relay, with the action before and after each of its statements. */
    private void flushWith(Action action) throws InterruptedException {
        try {
            language().relay(around(action), client).flush();
        } catch (SQLException e) {
            assertThat(e.getMessage()).isEqualTo("killed");
        }
    }

    /** Returns the database, with the action before each connection is opened and after it is closed. */
    private DataSource around(Action action) {
        return proxy(DataSource.class, (source, open, none) -> {
            action.run();
            Connection real = database().getConnection();
            return proxy(Connection.class, (connection, method, arguments) -> {
                Object result = method.invoke(real, arguments);
                if (method.getName().equals("close")) {
                    action.run();
                }
                return result;
            });
        });
    }

    private static <T> T proxy(Class<T> type, java.lang.reflect.InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(OutboxCases.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(condition);
    }

    private TestedRelay relay() {
        return language().relay(database(), client, nanos::get);
    }

    private String checkpointQueue() throws SQLException {
        return sql("SELECT checkpoint_queue FROM ftq_outbox_identity").get(0);
    }

    private static QueueRef ref(String label) {
        return QueueRef.of(Label.of(label));
    }

    private void commit(String queue, String... bodies) throws SQLException {
        try (Connection connection = database().getConnection()) {
            connection.setAutoCommit(false);
            for (String body : bodies) {
                Outbox.push(connection, queue, body);
            }
            connection.commit();
        }
    }

    private void commit(String queue, String body, PushOptions options) throws SQLException {
        try (Connection connection = database().getConnection()) {
            Outbox.push(connection, Label.of(queue), Item.of(body), options);
        }
    }

    private List<String> sql(String sql) throws SQLException {
        return Sql.run(database(), sql);
    }
}
