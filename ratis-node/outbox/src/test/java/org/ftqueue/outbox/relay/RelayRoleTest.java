package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.outbox.Outbox;
import org.ftqueue.testing.GuardedNode;
import org.ftqueue.testing.InMemoryFtq;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Active relays and standbys. The test takes the place of their threads, in virtual time. */
public class RelayRoleTest {
    /** A standby's longest pause, its second look, and the round. */
    private static final long STANDBY_MILLIS = 6_300;

    private final GuardedNode node = new GuardedNode();
    private final FtqClient admin = node.client(Set.of());
    private final List<Member> members = new ArrayList<>();
    private final AtomicInteger statements = new AtomicInteger();
    private final Logger logger = Logger.getLogger(Relay.LOGGER);
    private final List<LogRecord> log = new CopyOnWriteArrayList<>();
    private final Handler collector = new Handler() {
        @Override
        public void publish(LogRecord event) {
            log.add(event);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private DataSource database;
    private volatile long nowMillis;

    /** A relay, and what its thread would wait for. */
    private final class Member {
        final TestedRelay relay;
        long dueMillis = nowMillis;
        boolean wakes;

        Member(Set<String> missingRights) {
            relay = language().relay(counted(), node.client(missingRights), RelayRoleTest.this::nanos);
        }

        void wake() {
            dueMillis = wakes ? nowMillis : dueMillis;
        }
    }

    protected TestedRelay.Language language() {
        return TestedRelay.JAVA;
    }

    protected DataSource newDatabase() {
        JdbcDataSource h2 = new JdbcDataSource();
        h2.setURL("jdbc:h2:mem:roles;DB_CLOSE_DELAY=-1");
        return h2;
    }

    @BeforeEach
    protected void createTables() throws SQLException {
        database = newDatabase();
        Sql.dropOutbox(database);
        new Schema(database).create();
        admin.create(Label.of("jobs")).join();
        admin.create(Label.of("mail")).join();
        logger.addHandler(collector);
    }

    @AfterEach
    protected void close() {
        logger.removeHandler(collector);
        node.close();
    }

    @Test
    protected void twentyIdleRelaysCostAtMostTwiceOne() throws Exception {
        join();
        int ofOne = statementsIn(100_000);
        assertThat(ofOne).isBetween(2_000, 2_020);
        IntStream.range(1, 20).forEach(i -> join());
        pass(STANDBY_MILLIS);
        long checkpoints = checkpoints();
        assertThat(statementsIn(100_000)).isBetween(ofOne, 2 * ofOne);
        assertThat(checkpoints() - checkpoints).isOne();
        assertThat(active()).containsExactly(members.get(19));
    }

    @Test
    protected void theActiveRelayMovesARowWithinOnePollAndWokenStandbysDoNotFight() throws Exception {
        IntStream.range(0, 20).forEach(i -> join());
        pass(STANDBY_MILLIS);
        for (int row = 1; row <= 300; row++) {
            commit("jobs");
            members.get(row % 19).wake();
            pass(50);
            assertThat(size("jobs")).isEqualTo(row);
        }
        assertThat(members.get(19).relay.moved()).isEqualTo(300);
    }

    @Test
    protected void aStandbyTakesOverWhenARowWaitsOrTheCheckpointIsOld() throws Exception {
        List<Member> all = List.of(join(), join(), join(), join());
        pass(STANDBY_MILLIS);

        members.remove(all.get(3));
        commit("jobs");
        pass(STANDBY_MILLIS);
        assertThat(size("jobs")).isOne();
        assertThat(active()).hasSize(1);

        members.removeAll(active());
        pass(1_000);
        commit("jobs");
        Member woken = members.get(0);
        woken.wake();
        pass(200);
        assertThat(size("jobs")).isEqualTo(2);

        pass(STANDBY_MILLIS);
        members.removeAll(active());
        pass(80_000);
        assertThat(active()).isEmpty();
        pass(25_000);
        assertThat(active()).hasSize(1);
    }

    @Test
    protected void aRowThatTheActiveRelayMayNotPushIsMovedByAStandbyThatMay() throws Exception {
        Member permitted = join();
        Member restricted = join(Set.of("mail"));
        pass(STANDBY_MILLIS);
        assertThat(active()).containsExactly(restricted);
        commit("mail");
        commit("jobs");
        pass(2 * STANDBY_MILLIS);
        assertThat(List.of(size("mail"), size("jobs"))).containsExactly(1L, 1L);
        assertThat(permitted.relay.moved()).isOne();
        assertThat(restricted.relay.refusals()).isEmpty();
    }

    @Test
    protected void noStandbyTakesTheActiveRoleForRowsThatItCannotMoveEither() throws Exception {
        List<Member> all = List.of(join(), join(), join(Set.of("mail")), join());
        pass(STANDBY_MILLIS);
        commit("missing");
        Sql.run(database, "INSERT INTO ftq_outbox (queue, body, batch) VALUES ('jobs', 'x', 'unknown')");
        Sql.run(database, "INSERT INTO ftq_outbox (queue, body, ttl_ms) VALUES ('jobs', 'x', -1)");
        for (int second = 0; second < 30; second++) {
            pass(1_000);
            assertThat(active()).containsExactly(all.get(3));
        }
        assertThat(all).allMatch(member -> member.relay.refusals().size() == 3);

        members.remove(all.get(3));
        admin.create(Label.of("missing")).join();
        pass(2 * STANDBY_MILLIS);
        assertThat(size("missing")).isOne();
    }

    @Test
    protected void aRelayWithoutTheRightsOnItsQueueLogsOneErrorAndWorksAfterTheGrant() throws Exception {
        Set<String> missing = ConcurrentHashMap.newKeySet();
        missing.add(GuardedNode.READ);
        Member member = join(missing);
        commit("jobs");
        assertThat(statementsIn(600_000)).isLessThan(150);
        assertThat(log).singleElement().satisfies(event -> {
            assertThat(event.getLevel()).isEqualTo(Level.SEVERE);
            assertThat(event.getMessage())
                    .endsWith(
                            "; run: ftq access grant shop read,push,take,declare " + Outbox.checkpointQueue(database));
        });
        missing.clear();
        pass(5_000);
        assertThat(size("jobs")).isOne();
        assertThat(active()).containsExactly(member);
    }

    @Test
    protected void aRelayOfAnotherClusterMovesNothingAndNamesTheCommandThatAdmitsIt() throws Exception {
        try (GuardedNode first = new GuardedNode()) {
            language().relay(database, first.client(Set.of())).flush();
        }
        Member member = join();
        commit("jobs");
        assertThat(statementsIn(600_000)).isLessThan(400);
        assertThat(size("jobs")).isZero();
        assertThat(log).singleElement().satisfies(event -> {
            assertThat(event.getLevel()).isEqualTo(Level.SEVERE);
            assertThat(event.getMessage()).contains("another cluster", "(waiting: 1)", "run: ftq outbox adopt --");
        });
        commit("jobs");
        pass(5_000);
        assertThat(log).hasSize(2).last().matches(event -> event.getMessage().contains("(waiting: 2)"));
        try (Relay ofOnce = relay(Set.of())) {
            ofOnce.start();
            OutboxCases.eventually(() -> ofOnce.failure().isPresent());
            assertFault(ofOnce, "run: ftq outbox adopt");
        }

        new Adoption(database, admin).adopt(false);
        pass(5_000);
        assertThat(size("jobs")).isEqualTo(2);
        assertThat(member.relay.failure()).isEmpty();
    }

    @Test
    protected void aBusyRelayStopsAtItsNextSelectAfterAnotherClusterHasAdoptedTheDatabase() throws Exception {
        Member member = join();
        commit("jobs");
        member.relay.attempt();
        try (GuardedNode other = new GuardedNode()) {
            new Adoption(database, other.client(Set.of())).adopt(false);
        }
        commit("jobs");
        pass(10_000);
        assertThat(size("jobs")).isOne();
        assertThat(member.relay.failure().orElseThrow()).contains("another cluster");
    }

    @Test
    protected void anOutboxOfAnEarlierReleaseIsClaimedOnlyByAClusterWithItsCheckpoint() throws Exception {
        language().relay(database, admin).flush();
        Sql.run(database, "ALTER TABLE ftq_outbox_identity DROP COLUMN owner");
        commit("jobs");
        try (GuardedNode staging = new GuardedNode()) {
            // An export of 0.10.0 has made the queue there.
            FtqClient client = staging.client(Set.of());
            client.create(Label.of(Sql.run(database, "SELECT checkpoint_queue FROM ftq_outbox_identity")
                            .get(0)))
                    .join();
            assertThatThrownBy(language().relay(database, client)::flush).hasMessageContaining("before 0.11.0");
        }
        language().relay(database, admin).flush();
        assertThat(size("jobs")).isOne();
    }

    @Test
    protected void theTestKitMovesOnlyItsOwnRowsOfAnyDatabaseAndClaimsNone() throws Exception {
        for (int round = 1; round <= 2; round++) {
            commit("jobs");
            Sql.run(database, "UPDATE ftq_outbox SET created_at = '2020-01-01 00:00:00'");
            try (InMemoryFtq kit = new InMemoryFtq()) {
                kit.create("jobs");
                commit("jobs");
                new Relay(database, kit.client()).flush();
                assertThat(kit.texts("jobs")).hasSize(1);
                commit("missing");
                new Relay(database, kit.client()).dropRows();
            }
            language().relay(database, admin).flush();
            assertThat(size("jobs")).isEqualTo(round);
        }
        assertThat(log).isEmpty();
    }

    @Test
    protected void aDatabaseLacksARelayThreeMinutesAfterTheLastHasEnded() throws Exception {
        join();
        pass(400_000);
        members.clear();
        pass(110_000);
        assertThat(checkpoint().isRelayed()).isTrue();
        pass(70_000);
        assertThat(checkpoint().isRelayed()).isFalse();
        assertThat(checkpoint().database()).isPresent();
        assertThat(checkpoint().lacksRelay()).as("unless it is in memory").isEqualTo(Sql.isSqlite(database));
    }

    @Test
    protected void manyRefusedQueuesCostARowOfAnotherOnlyAFewStatements() throws Exception {
        Member member = join();
        pass(1_000);
        for (int i = 0; i < 400; i++) {
            commit("missing-" + i);
        }
        for (int row = 1; row <= 3; row++) {
            commit("jobs");
            statements.set(0);
            member.relay.attempt();
            assertThat(size("jobs")).isEqualTo(row);
            assertThat(statements).hasValueLessThan(40);
            node.advance(5_000);
            nowMillis = 1_000 + 5_000L * row;
        }
        assertThat(Sql.run(database, "SELECT refusal FROM ftq_outbox"))
                .hasSize(400)
                .allMatch(text -> text.contains("missing-"));
        admin.create(Label.of("missing-399")).join();
        member.dueMillis = nowMillis;
        pass(5_000);
        assertThat(size("missing-399")).isOne();
    }

    @Test
    protected void aDatabaseIsServedByAStartedRelayWithItsRightsOrByAFreshCheckpoint() throws Exception {
        Relay unstarted = relay(Set.of());
        assertFault(unstarted, "no relay is known to serve this database; the remedy");
        try (Relay denied = relay(Set.of(GuardedNode.READ))) {
            denied.start();
            OutboxCases.eventually(() -> denied.failure().isPresent());
            assertFault(denied, "run: ftq access grant shop");
            assertFault(unstarted, "the remedy");
        }
        join();
        pass(400_000);
        requireServed(unstarted);
        members.clear();
        pass(200_000);
        assertFault(unstarted, "the remedy");
        try (Relay started = relay(Set.of())) {
            started.start();
            requireServed(started);
        }
    }

    @Test
    protected void aRelayIsSilentAboutADatabaseWithoutTablesAndFindsThemLater() throws Exception {
        Sql.dropOutbox(database);
        try (Relay relay = relay(Set.of())) {
            relay.startIfUsed();
            relay.awaitStart();
            assertFault(relay, "ftq outbox create-tables");
            assertThat(relay.failure()).isEmpty();
            assertThat(log).isEmpty();
            new Schema(database).create();
            OutboxCases.eventually(relay::isActive);
            requireServed(relay);
        }
    }

    @Test
    protected void aStandbyMovesTheWaitingRowsAtItsEnd() throws Exception {
        TestedRelay ending = new Member(Set.of()).relay;
        ending.start();
        OutboxCases.eventually(ending::isActive);
        join();
        pass(STANDBY_MILLIS);
        members.clear();
        OutboxCases.eventually(() -> !ending.isActive());
        commit("jobs");
        ending.close();
        OutboxCases.eventually(() -> size("jobs") == 1);
    }

    @Test
    protected void anIdleRelayTakesNoWriteLockOfSqlite(@TempDir Path directory) throws Exception {
        database = SqliteOutboxTest.sqlite(directory);
        new Schema(database).create();
        join();
        commit("jobs");
        pass(1_000);
        long checkpoints = checkpoints();
        try (Connection writer = database.getConnection()) {
            Sql.run(writer, "BEGIN IMMEDIATE");
            pass(70_000);
            assertThat(checkpoints()).isEqualTo(checkpoints + 1);
        }
        assertThat(log).isEmpty();
    }

    private void assertFault(Relay relay, String part) {
        assertThatThrownBy(() -> requireServed(relay))
                .isInstanceOf(WorkerFaultException.class)
                .hasMessageContaining(part);
    }

    private void requireServed(Relay relay) throws Exception {
        try (Connection connection = database.getConnection()) {
            relay.requireServed(connection, "the remedy");
        }
    }

    private Relay relay(Set<String> missingRights) {
        return new Relay(counted(), node.client(missingRights), this::nanos);
    }

    private long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(nowMillis);
    }

    /** Each statement of a relay takes a connection. */
    private DataSource counted() {
        return (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (source, open, none) -> {
                    statements.incrementAndGet();
                    return database.getConnection();
                });
    }

    private Member join() {
        return join(Set.of());
    }

    private Member join(Set<String> missingRights) {
        Member member = new Member(missingRights);
        members.add(member);
        return member;
    }

    private void pass(long millis) throws InterruptedException {
        long endMillis = nowMillis + millis;
        while (true) {
            Member next = members.stream()
                    .filter(member -> member.dueMillis <= endMillis)
                    .min(Comparator.comparingLong(member -> member.dueMillis))
                    .orElse(null);
            long untilMillis = next == null ? endMillis : next.dueMillis;
            node.advance(untilMillis - nowMillis);
            nowMillis = untilMillis;
            if (next == null) {
                return;
            }
            TestedRelay.Pause pause = next.relay.attempt();
            next.dueMillis = nowMillis + pause.millis();
            next.wakes = pause.endsAtWake();
        }
    }

    private int statementsIn(long millis) throws InterruptedException {
        statements.set(0);
        pass(millis);
        return statements.get();
    }

    private List<Member> active() {
        return members.stream().filter(member -> member.relay.isActive()).toList();
    }

    private long checkpoints() throws SQLException {
        return admin.details(QueueRef.of(Outbox.checkpointQueue(database)))
                .join()
                .summary()
                .pushed();
    }

    private OutboxReport.Entry checkpoint() throws Exception {
        return Checkpoint.state(admin, Outbox.checkpointQueue(database)).orElseThrow();
    }

    private long size(String queue) {
        return admin.size(QueueRef.of(Label.of(queue))).join();
    }

    private void commit(String queue) throws SQLException {
        Sql.run(database, "INSERT INTO ftq_outbox (queue, body) VALUES (?, 'x')", queue);
    }
}
