package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.Channel;
import java.nio.file.Path;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.edge.GuardedNode;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.OpenSessionRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The calls of level 3 against a real state machine. Its queue 1, {@code jobs}, has one item from the start. */
@Timeout(60)
class ItemCallsTest {
    private static final String JOBS = " queue { label: 'jobs' } ";

    private GuardedNode node;
    private GrpcTestServer server;
    private Channel channel;
    private String session;
    private long number;

    @BeforeEach
    void connect(@TempDir Path directory) {
        node = new GuardedNode(directory);
        node.change(new AccessCommand.Disable());
        server = new GrpcTestServer(node);
        channel = server.channel();
        session = server.client()
                .openSession(OpenSessionRequest.getDefaultInstance())
                .getApplied()
                .getSession();
    }

    @AfterEach
    void close() {
        server.close();
    }

    /** Returns what the client hears, with single quotes, and without times that depend on the clock. */
    private String answer(String text) {
        String[] nameAndFields = text.split(" ", 2);
        GrpcCall call = GrpcCall.of(nameAndFields[0]);
        Message request = call.request(
                nameAndFields[1],
                () -> Command.newBuilder()
                        .setSession(session)
                        .setNumber(++number)
                        .build());
        return GrpcCall.answer(call.first(channel, request))
                .replace('"', '\'')
                .replaceAll(" \\w*(at|since|ready)_millis: [0-9]+", "");
    }

    @Test
    void anItemKeepsItsIdAndAttributesFromThePushToItsRetry() {
        assertThat(answer("DeleteItems" + JOBS + "ids: '1-0' ids: '1-9'")).isEqualTo("states: READY states: NONE");
        assertThat(answer("PushItems" + JOBS + "items: 'mail' attributes { key: 'to' value: 'ann' }"))
                .isEqualTo("ids: '1-1'");
        assertThat(answer("TakeItems queues { id: 1 } worker: 'w1'"))
                .isEqualTo("items { lease: '1-1-1' item { id: '1-1' queue: 'jobs' state: LEASED deliveries: 1"
                        + " holder { worker: 'w1' } attributes { key: 'to' value: 'ann' } length: 4 item: 'mail' } }");
        assertThat(answer("GiveBack lease: '1-1-1' how: REJECT reason: 'no address'"))
                .isEqualTo("given_back { dead_letters: 'jobs.dead' }");
        assertThat(answer("ListItems" + JOBS + "state: DEAD match: 'address' body_bytes: 2"))
                .startsWith("items { id: '1-1' queue: 'jobs.dead' state: DEAD")
                .contains("failure { reason: 'no address' worker { worker: 'w1' } queue: 'jobs' deliveries: 1 }")
                .endsWith("length: 4 item: 'ma' }");
        assertThat(answer("RetryItems" + JOBS + "ids: '1-1'")).isEqualTo("states: DEAD");
        assertThat(answer("ListItems" + JOBS + "id: '1-1'")).contains("state: READY", "item: 'mail'");
    }

    @Test
    void schedulesAreAddedListedAndRemoved() {
        node.withSchedule();
        String add =
                "AddSchedule schedule { name: 'nine' queue: 'jobs' item: 'x' cron: '0 9 * * *' zone: 'Europe/Berlin' }";
        assertThat(answer(add)).isEqualTo("changed: true");
        assertThat(answer(add.replace("0 9", "0 8"))).startsWith("SCHEDULE_EXISTS");
        assertThat(answer("ListSchedules cursor: ''"))
                .contains("cron: '0 9 * * *' zone: 'Europe/Berlin'", "every_millis: 3600000");
        assertThat(answer("RemoveSchedule name: 'report'")).isEmpty();
        assertThat(answer("RemoveSchedule name: 'report'")).startsWith("NO_SUCH_SCHEDULE");
        assertThat(answer(add.replace("Europe/", ""))).startsWith("MALFORMED").contains("like Europe/Berlin");
    }

    @Test
    void aListingGoesOnAtItsCursor() {
        answer("PushItems" + JOBS + "items: 'later' delay_millis: 60000");
        String first = answer("ListItems" + JOBS + "count: 1");
        assertThat(first).contains("id: '1-0'").doesNotContain("id: '1-1'");
        assertThat(answer("ListItems" + JOBS + first.replaceFirst(".* next:", "cursor:")))
                .startsWith("items { id: '1-1' queue: 'jobs' state: DELAYED")
                .doesNotContain("next:");
    }

    @Test
    void aQueueShowsItsPauseAndItsSettings() {
        assertThat(answer("Pause" + JOBS)).isEqualTo("changed: true");
        assertThat(answer("Pause" + JOBS)).isEmpty();
        assertThat(answer("TakeItems queues { id: 1 }"))
                .startsWith("QUEUE_EMPTY")
                .contains("paused");
        answer("ConfigureQueue" + JOBS + "max_items: 5 max_bytes: 70 drop_expired: true");
        answer("ConfigureQueue" + JOBS + "max_bytes: 0 options { max_deliveries: 2 }");
        String settings = "settings { paused: true drop_expired: true max_items: 5 }";
        assertThat(answer("GetQueue" + JOBS)).contains("max_deliveries: 2", settings);
        assertThat(answer("ListQueues glob: 'jobs'")).contains(settings);
        assertThat(answer("Resume" + JOBS)).isEqualTo("changed: true");
    }

    @Test
    void aGroupDeliversOneItemAtATime() {
        answer("DeleteItems" + JOBS + "ids: '1-0'");
        answer("PushItems" + JOBS + "items: 'a' items: 'b' group: 'ann'");

        assertThat(answer("TakeItems queues { id: 1 } count: 9"))
                .endsWith("item: 'a' group: 'ann' } }")
                .doesNotContain("item: 'b'");
        assertThat(answer("TakeItems queues { id: 1 }"))
                .startsWith("QUEUE_EMPTY")
                .contains("its group");
        assertThat(answer("Transact operations { push_items {" + JOBS
                        + "items: 'c' group: 'bob' } } operations { take_items { queues { id: 1 } } }"))
                .contains("item: 'c' group: 'bob'");
    }

    @Test
    void aRateAndALimitOnLeasesAreSetAndLifted() {
        answer("ConfigureQueue" + JOBS + "rate { count: 100 } max_leased: 20");
        assertThat(answer("GetQueue" + JOBS))
                .contains("settings { rate { count: 100 period_millis: 1000 } max_leased: 20 }");

        answer("ConfigureQueue" + JOBS + "rate { count: 5 period_millis: 60000 }");
        assertThat(answer("GetQueue" + JOBS))
                .contains("settings { rate { count: 5 period_millis: 60000 } max_leased: 20 }");

        answer("ConfigureQueue" + JOBS + "rate { } max_leased: 0");
        assertThat(answer("GetQueue" + JOBS)).doesNotContain("rate {", "max_leased");
    }

    @Test
    void aForgottenKeyIsStoredAgain() {
        String push = "PushItems" + JOBS + "items: 'a' key: 'k' key_millis: 60000";
        assertThat(answer(push)).isEqualTo("ids: '1-1'");
        assertThat(answer(push)).isEqualTo("stored_before: true");
        assertThat(answer("ForgetKey" + JOBS + "key: 'k'")).isEqualTo("changed: true");
        assertThat(answer(push)).isEqualTo("ids: '1-2'");
    }

    @Test
    void aTransactionAnswersForEachOfTheNewOperations() {
        assertThat(answer("""
                    Transact operations { take_items { queues { id: 1 } } }
                    operations { give_back { lease: '1-0-1' how: UNCOUNTED delay_millis: 500 } }
                    operations { push_items { queue { id: 2 } items: 'a' items: 'b' } }
                    """))
                .startsWith("results { taken_items { lease: '1-0-1' item { id: '1-0'")
                .endsWith("results { given_back { delay_millis: 500 } } results { ids: '2-0' ids: '2-1' }");
        assertThat(answer("ListItems" + JOBS)).contains("state: DELAYED").doesNotContain("deliveries");
    }
}
