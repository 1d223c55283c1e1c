package org.ftqueue.outbox.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.worker.JobStates;
import org.ftqueue.internal.worker.RelayAccess;
import org.ftqueue.outbox.once.StoredPushes.Call;
import org.ftqueue.outbox.once.StoredPushes.State;
import org.ftqueue.outbox.relay.Sql;
import org.ftqueue.testing.InMemoryFtq;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rows of earlier releases, beyond {@code once-scenarios.txt}. {@code UnsentPushesIT} has those that the releases have written. */
class StoredPushesTest {
    private final InMemoryFtq ftq = new InMemoryFtq();
    private final JobStates cluster = RelayAccess.statesOf(ftq.client());
    private final JdbcDataSource database = new JdbcDataSource();
    private final StoredPushes stored = new StoredPushes(database, ftq.client());
    private final List<String> problems = new ArrayList<>();
    private String ended;

    @BeforeEach
    void prepare() throws SQLException {
        database.setURL("jdbc:h2:mem:stored;DB_CLOSE_DELAY=-1");
        OnceScenario.prepare(database);
        ftq.create("next");
        ftq.push("jobs", "a");
        ended = ftq.items("jobs").get(0).idempotencyKey();
        ftq.client().work("jobs", item -> {});
        ftq.runDueJobs();
    }

    @AfterEach
    void close() {
        ftq.close();
    }

    private static QueueCommand push(String queue, long number) {
        return new QueueCommand.Push(QueueRef.of(Label.of(queue)), List.of(Item.of(Long.toString(number))));
    }

    private void owe(String job, long serial, String queue) throws SQLException {
        WireWriter outcome = new WireWriter().u8(1).text32("null").text8("");
        outcome.flag(false);
        outcome.u16(1).bytes32(QueueOps.encode(push(queue, serial))).u64(serial);
        Sql.run(
                database,
                "INSERT INTO ftq_once (job_key, name, jobs, outcome, keep_ms, check_at_ms) VALUES (?, ?, ?, ?, 604800000, ?)",
                job,
                "ftq.pushes 0000000000000001 00000001 %016x %016x"
                        .formatted(serial, cluster.namedReport().setId()),
                job + " jobs",
                outcome.toByteArray(),
                StoredPushes.UNCONFIRMED);
    }

    private List<Call> unsent() throws SQLException {
        return stored.list(id -> true, 10);
    }

    @Test
    void severalPagesOfOneJobGoInOrder() throws SQLException {
        for (int serial = 1; serial <= 600; serial++) {
            owe(ended, serial, "next");
        }
        stored.sweep(problems::add);
        assertThat(ftq.texts("next"))
                .isEqualTo(IntStream.rangeClosed(1, 600)
                        .mapToObj(Integer::toString)
                        .toList());
    }

    @Test
    void aRefusedRowHoldsTheLaterOnesOfItsJobUntilItIsDropped() throws SQLException {
        owe(ended, 1, "misspelt");
        owe(ended, 2, "next");
        stored.sweep(problems::add);
        assertThat(problems).singleElement().asString().contains("misspelt", "ftq outbox unsent");
        assertThat(unsent()).flatExtracting(Call::targets).containsExactly("misspelt", "next");

        stored.drop(unsent().get(0));
        stored.sweep(problems::add);
        assertThat(ftq.texts("next")).containsExactly("2");
        assertThat(unsent()).isEmpty();
    }

    @Test
    void whatTheClusterMayHaveForgottenWaitsForAnOperator() throws SQLException {
        owe(ended, 1, "next");
        ftq.advance(Duration.ofHours(1));
        ftq.create("other");
        for (long first = 2; first <= 20_002; first += 500) {
            ftq.client()
                    .transaction(LongStream.range(first, first + 500)
                            .boxed()
                            .flatMap(each -> Stream.of(new SendOnce(2 * each, 1, false), push("other", 0)))
                            .toList())
                    .join();
        }
        assertOnlyAnOperatorSends();
    }

    @Test
    void thePushesOfAJobThatARestoreHasDroppedWaitForAnOperator() throws SQLException {
        owe(ended.replace("-0@", "-7@"), 1, "next");
        assertOnlyAnOperatorSends();
    }

    private void assertOnlyAnOperatorSends() throws SQLException {
        stored.sweep(problems::add);
        stored.sweep(problems::add);
        assertThat(ftq.texts("next")).isEmpty();
        assertThat(unsent())
                .singleElement()
                .returns(State.UNDECIDED, Call::state)
                .returns(HexFormat.of().toHexDigits(1L), Call::id);

        stored.send(unsent().get(0));
        assertThat(ftq.texts("next")).containsExactly("1");
        assertThat(Sql.run(database, "SELECT name FROM ftq_once WHERE check_at_ms >= " + StoredPushes.UNCONFIRMED))
                .isEmpty();
    }

    /** The cleanup of 0.9.0 asks for it, and must find it ended. */
    @Test
    void theLineOfAClusterReadsAsAJobThatDoesNotExist() {
        String id = RowJobs.keyOfCluster(cluster.namedReport().setId()).split("@", 2)[0];
        assertThat(cluster.of(Label.of("jobs"), ItemId.parse(id)).join().outcome())
                .isInstanceOfSatisfying(
                        Outcome.Rejected.class,
                        refusal -> assertThat(refusal.reason()).isIn(Reason.NO_SUCH_ITEM, Reason.ITEM_GONE));
    }
}
