package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import io.grpc.Channel;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.edge.GuardedNode;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.OpenSessionRequest;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The calls of levels 3 and 4 against a real state machine. Its queue 1, {@code jobs}, has one item from the start. */
@Timeout(Waits.TEST_SECONDS)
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
                .replaceAll(" \\w*(at|since|ready|left)_millis: [0-9]+", "");
    }

    @Test
    void anItemKeepsItsIdAndAttributesFromThePushToItsRetry() {
        assertThat(answer("DeleteItems" + JOBS + "ids: '1-0' ids: '1-9'")).isEqualTo("states: READY states: NONE");
        assertThat(answer("PushItems" + JOBS + "items: 'mail' attributes { key: 'to' value: 'ann' }"))
                .isEqualTo("ids: '1-1'");
        assertThat(answer("TakeItems queues { id: 1 } worker: 'w1'"))
                .isEqualTo(
                        "items { lease: '1-1-1' item { id: '1-1' queue: 'jobs' state: LEASED deliveries: 1"
                                + " holder { worker: 'w1' } attributes { key: 'to' value: 'ann' } length: 4 item: 'mail' idempotency_key: '1-1@0' } }");
        assertThat(answer("GiveBack lease: '1-1-1' how: REJECT reason: 'no address'"))
                .isEqualTo("given_back { dead_letters: 'jobs.dead' }");
        assertThat(answer("ListItems" + JOBS + "state: DEAD match: 'address' body_bytes: 2"))
                .startsWith("items { id: '1-1' queue: 'jobs.dead' state: DEAD")
                .contains("failure { reason: 'no address' worker { worker: 'w1' } queue: 'jobs' deliveries: 1 }")
                .endsWith("length: 4 item: 'ma' idempotency_key: '1-1@0' }");
        assertThat(answer("RetryItems" + JOBS + "ids: '1-1'")).isEqualTo("states: DEAD");
        assertThat(answer("ListItems" + JOBS + "id: '1-1'")).contains("state: READY", "item: 'mail'");
    }

    @Test
    void eachSettingChangesAlone() {
        assertThat(answer("ChangeQueue" + JOBS + "max_deliveries: 3 rate { count: 7 }"))
                .isEmpty();
        assertThat(answer("ChangeQueue" + JOBS + "dead_letters: 'failed'")).isEmpty();
        assertThat(answer("GetQueue" + JOBS)).contains("max_deliveries: 3 dead_letters: 'failed'");
        assertThat(answer("ChangeQueue" + JOBS + "max_deliveries: 4")).isEmpty();
        assertThatThrownBy(() -> answer("ChangeQueue" + JOBS)).hasMessageContaining("no setting is given");
        assertThatThrownBy(() -> answer("ChangeQueue" + JOBS + "rate { period_millis: 60000 }"))
                .hasMessageContaining("no count");
        assertThat(answer("GetQueue" + JOBS)).contains("max_deliveries: 4 dead_letters: 'failed'", "count: 7");
    }

    @Test
    void theGroupsOfAFairQueueAreLimitedOverriddenAndListed() {
        assertThat(answer("ConfigureFairness" + JOBS + "fair: true")).isEmpty();
        assertThat(answer("ConfigureFairness" + JOBS + "fair: false")).contains("QUEUE_NOT_EMPTY");
        answer("DeleteItems" + JOBS + "ids: '1-0'");
        assertThat(answer("ConfigureFairness" + JOBS + "fair: true group_max_leased: 1 group_max_items: 3"))
                .isEmpty();
        assertThat(answer("SetGroup" + JOBS + "group: 'bob' overrides { max_leased: 0 priority: 1 rate { count: 9 } }"))
                .isEmpty();
        answer("PushItems" + JOBS + "items: 'a' items: 'b' items: 'c' group: 'ann'");
        assertThat(answer("PushItems" + JOBS + "items: 'd' group: 'ann'")).contains("LIMIT_EXCEEDED: group 'ann'");
        answer("Take queues { id: 1 } count: 3");

        assertThat(answer("GetQueue" + JOBS))
                .contains("fair: true group_max_leased: 1 group_max_items: 3", "groups: 1");
        assertThat(answer("ListGroups" + JOBS + "count: 1"))
                .isEqualTo(
                        "groups { group: 'ann' ready: 2 leased: 1 priority: 3 held_by: MAX_LEASED max_leased: 1 } more: true");
        assertThat(answer("ListGroups" + JOBS + "group: 'bob'"))
                .isEqualTo("groups { group: 'bob' priority: 1 rate { count: 9 period_millis: 1000 }"
                        + " overrides { max_leased: 0 rate { count: 9 period_millis: 1000 } priority: 1 } }");
        assertThat(answer("UnsetGroup" + JOBS + "group: 'bob'")).isEqualTo("changed: true");
        assertThat(answer("UnsetGroup" + JOBS + "group: 'bob'")).isEmpty();
    }

    @Test
    void aLongJobResumesStartsAgainAndIsCancelled() {
        // Done items need a time of day.
        node.withSchedule();
        assertThat(answer("KeepDone" + JOBS + "keep_done_millis: 3600000")).isEmpty();
        answer("Take queues { id: 1 }");
        assertThat(answer("Checkpoint lease: '1-0-1' name: 'row' value: '[7]'")).isEqualTo("changed: true");
        assertThat(answer("SetProgress lease: '1-0-1' progress { done: 7 total: 9 text: 'rows' }"))
                .isEqualTo("changed: true");
        answer("Release lease: '1-0-1'");
        assertThat(answer("TakeItems queues { id: 1 }"))
                .endsWith("' checkpoints { key: 'row' value: '[7]' } progress { done: 7 total: 9 text: 'rows' } } }");

        String save =
                "Transact operations { checkpoint { lease: 'LEASE' name: 'row' value: '8' } } operations { push_items {"
                        + JOBS + "items: 'x' delay_millis: 3600000 } }";
        assertThat(answer(save.replace("LEASE", "1-0-1"))).contains("LEASE_LOST");
        assertThat(answer(save.replace("LEASE", "1-0-2"))).contains("ids: '1-1'");
        answer("Release lease: '1-0-2' delay_millis: 3600000");
        assertThat(answer("GetItem" + JOBS + "id: '1-0'")).contains("value: '8'");
        assertThat(answer("RetryItemsFromStart" + JOBS + "ids: '1-0'")).isEqualTo("states: DELAYED");
        assertThat(answer("TakeItems queues { id: 1 }")).contains("1-0-3").doesNotContain("checkpoints", "progress");

        assertThat(answer("CancelItems" + JOBS + "ids: '1-0' ids: '1-9'")).isEqualTo("states: LEASED states: NONE");
        assertThat(answer("SetProgress lease: '1-0-3'")).contains("LEASE_LOST", "cancelled");
        assertThat(answer("GetItem" + JOBS + "id: '1-0' wait_millis: 600000"))
                .contains("state: DEAD", "cancelled: true");
        assertThat(answer("GetQueue" + JOBS)).contains("cancelled: 1");
    }

    @Test
    void aWrongCheckpointSaysWhatToDo() {
        answer("Take queues { id: 1 }");
        String save = "Checkpoint lease: '1-0-1' ";
        answer(save + "name: 'a' value: '" + "1".repeat(40_000) + "'");

        assertThat(answer(save + "name: 'b' value: '" + "1".repeat(40_000) + "'"))
                .contains("TOO_LARGE", "reject the item");
        assertThatThrownBy(() -> answer(save + "name: 'b' value: '" + "1".repeat(70_000) + "'"))
                .hasMessageContainingAll("INVALID_ARGUMENT", "reject the item");
        assertThatThrownBy(() -> answer(save + "name: 'b' value: 'text'"))
                .hasMessageContainingAll("INVALID_ARGUMENT", "JSON");
        assertThatThrownBy(() -> answer(save + "name: 'ftq.progress' value: '1'"))
                .hasMessageContainingAll("INVALID_ARGUMENT", "ftq.");
        assertThatThrownBy(() -> answer("SetProgress lease: '1-0-1' progress { done: -1 }"))
                .hasMessageContainingAll("INVALID_ARGUMENT");
    }

    @Test
    void oneGroupIsPausedListedMovedAndPurged() {
        answer("Purge" + JOBS);
        answer("Create label: 'parked'");
        answer("ConfigureFairness" + JOBS + "fair: true");
        answer("PushItems" + JOBS + "items: 'first' items: 'second' items: 'third' group: 't1'");
        answer("PushItems" + JOBS + "items: 'other' group: 't12'");

        assertThat(answer("PauseGroup" + JOBS + "group: 't1'")).isEqualTo("changed: true");
        assertThat(answer("ListGroups" + JOBS + "group: 't1'")).contains("paused: true");
        assertThat(answer("Take queues { id: 1 } count: 9")).contains("other").doesNotContain("first");
        assertThat(answer("ListGroupItems list { queue { id: 1 } } group: 't1'"))
                .contains("first", "third")
                .doesNotContain("other");
        assertThat(answer("MoveGroup source { id: 1 } target { label: 'parked' } group: 't1' count: 1"))
                .isEqualTo("count: 1 end: 5 more: true");
        assertThat(answer("PurgeGroup" + JOBS + "group: 't1'")).isEqualTo("count: 2 end: 5");
        assertThat(answer("ResumeGroup" + JOBS + "group: 't1'")).isEqualTo("changed: true");
        answer("OpenBatchInGroup batch { name: 'b' queue: 'jobs' item: 'report' } group: 't1'");
        answer("CloseBatch name: 'b'");
        assertThat(answer("ListGroupItems list { queue { id: 1 } } group: 't1'"))
                .contains("report");
    }

    @Test
    void aResultIsKeptAndOutcomesAreCounted() {
        node.withSchedule();
        answer("PushItems" + JOBS + "items: 'b' items: 'c'");
        answer("Take queues { id: 1 } count: 3");
        assertThat(answer("AckWith lease: '1-0-1' result: 'lost'")).isEmpty();
        assertThat(answer("KeepDone" + JOBS + "keep_done_millis: 3600000")).isEmpty();
        assertThat(answer("AckWith lease: '1-1-1' result: 'fine'")).isEqualTo("result_kept: true");
        answer("Release lease: '1-2-1' delay_millis: 3600000");
        answer("PushItems" + JOBS + "items: 'later' delay_millis: 3600000");

        assertThat(answer("GetItem" + JOBS + "id: '1-0'")).startsWith("ITEM_GONE");
        assertThat(answer("GetItem" + JOBS + "id: '1-9' wait_millis: 60000")).startsWith("NO_SUCH_ITEM");
        assertThat(answer("GetItem" + JOBS + "id: '1-1'")).contains("state: DONE", "result: 'fine'");
        assertThat(answer("GetItem" + JOBS + "id: '1-2' wait_millis: 5")).contains("state: DELAYED");
        assertThat(answer("ListItems" + JOBS + "state: DONE"))
                .containsOnlyOnce("id:")
                .contains("'1-1'");
        assertThat(answer("ListItems" + JOBS + "state: RETRYING"))
                .containsOnlyOnce("id:")
                .contains("'1-2'");
        assertThat(answer("GetQueue" + JOBS))
                .contains("keep_done_millis: 3600000", "outcomes { acknowledged: 2 failed: 1 done: 1 }");
        assertThatThrownBy(() -> answer("GetItem" + JOBS + "id: '1-2' wait_millis: -1"))
                .hasMessageStartingWith("INVALID_ARGUMENT: wait_millis is -1");
        assertThatThrownBy(() -> answer("KeepDone" + JOBS))
                .hasMessageStartingWith("INVALID_ARGUMENT: keep_done_millis is not set");
    }

    @Test
    void aUniqueJobIsReplaced() {
        assertThat(answer("PushJobs push {" + JOBS + "items: 'old' } unique: 'k'"))
                .isEqualTo("ids: '1-1'");
        assertThat(answer("PushJobs push {" + JOBS + "items: 'new' } unique: 'k' replace: true"))
                .isEqualTo("stored_before: true ids: '1-1'");
        assertThat(answer("GetItem" + JOBS + "id: '1-1'")).contains("item: 'new'");
    }

    /** Starts a call, and returns when the node has read for it. */
    private CompletableFuture<String> waiting(String call) {
        CompletableFuture<Boolean> read = new CompletableFuture<>();
        node.afterTheLog = (envelope, outcome) -> {
            read.complete(true);
            return outcome;
        };
        CompletableFuture<String> answer = CompletableFuture.supplyAsync(() -> answer(call + " wait_millis: 3600000"));
        read.join();
        return answer;
    }

    @Test
    void aFailedMemberBlocksABatchAndEndsTheWaitForIt() {
        node.withSchedule();
        assertThat(answer("OpenBatchWith batch { name: 'b' queue: 'jobs' } group: 'g'"))
                .isEqualTo("changed: true");
        answer("PushJobs push { queue { id: 2 } items: 'a' } batch: 'b'");
        answer("CloseBatch name: 'b'");
        CompletableFuture<String> batch = waiting("GetBatch name: 'b'");

        answer("Purge queue { id: 2 }");
        assertThat(batch.join()).contains("state: BLOCKED", "failure: '1 member has failed'", "only_if_done: true");
        assertThat(answer("CloseBatchAlways name: 'b'")).isEqualTo("changed: true");
        assertThat(answer("GetBatch name: 'b'")).contains("state: FINISHED");

        answer("OpenBatchWith batch { name: 'c' queue: 'jobs' } always: true");
        assertThat(answer("GetBatch name: 'c'")).contains("state: OPEN").doesNotContain("only_if_done");
    }

    @Test
    void aBatchIsAwaitedWhileItsMemberAddsAnother() {
        node.withSchedule();
        answer("KeepDone queue { id: 2 } keep_done_millis: 3600000");
        String member = " push { queue { id: 2 } items: 'a' } batch: 'b' ";
        assertThat(answer("OpenBatch name: 'b' queue: 'jobs' item: 'end'")).isEqualTo("changed: true");
        assertThat(answer("OpenBatch name: 'b' queue: 'jobs' item: 'other'")).startsWith("BATCH_CONFLICT");
        answer("PushJobs" + member);
        assertThat(answer("CloseBatch name: 'b'")).isEqualTo("changed: true");
        assertThat(answer("PushJobs" + member)).startsWith("BATCH_CLOSED");
        CompletableFuture<String> batch = waiting("GetBatch name: 'b'");

        assertThat(answer("TakeItems queues { id: 2 }")).contains("batch: 'b'");
        assertThat(answer("Transact operations { ack_with { lease: '2-0-1' } } operations { push_jobs {" + member
                        + "} }"))
                .isEqualTo("results { result_kept: true } results { ids: '2-1' }");
        assertThat(answer("ListBatches "))
                .isEqualTo("batches { name: 'b' state: CLOSED pending: 1 done: 1 queue: 'jobs' }");
        answer("Purge queue { id: 2 }");
        assertThat(batch.join())
                .isEqualTo("batch { name: 'b' state: FINISHED done: 1 failed: 1 queue: 'jobs' follow_up: '1-1' }");
        assertThat(answer("RemoveBatch name: 'b'")).isEmpty();
        assertThat(answer("GetBatch name: 'b'")).startsWith("NO_SUCH_BATCH");
    }

    @Test
    void aNodeThatStopsEndsItsWaits() {
        CompletableFuture<String> item = waiting("GetItem" + JOBS + "id: '1-0'");
        server.grpc.close();
        assertThat(item.join()).startsWith("STOPPING");
    }

    @Test
    void aScheduleKeepsItsOptions() {
        node.withSchedule();
        String options = "options { ttl_millis: 9000 attributes { key: 'a' value: 'b' } group: 'g' unique: 'u' }";
        assertThat(answer("AddScheduleWith schedule { name: 's' queue: 'jobs' every_millis: 60000 } " + options))
                .isEqualTo("changed: true");
        assertThat(answer("ListSchedules ")).containsOnlyOnce(options);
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
        assertThat(answer("PauseSchedule name: 'report'")).isEqualTo("changed: true");
        assertThat(answer("ListSchedules ")).containsOnlyOnce("paused: true");
        assertThat(answer("ResumeSchedule name: 'report'")).isEqualTo("changed: true");
        assertThat(answer("ListSchedules ")).doesNotContain("paused");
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
                .endsWith("item: 'a' group: 'ann' idempotency_key: '1-1@0' } }")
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

    @Test
    void anExplicitResultIsKeptInAQueueThatKeepsNone() throws Exception {
        node.withSchedule();
        answer("PushItems" + JOBS + "items: 'b'");
        answer("Take queues { id: 1 } count: 2");

        assertThat(answer("AckAndKeep lease: '1-0-1' result: 'first'")).isEqualTo("result_kept: true");
        assertThat(answer("Transact operations { ack_and_keep { lease: '1-1-1' result: 'second' } }"))
                .contains("result_kept: true");

        assertThat(answer("GetItem" + JOBS + "id: '1-1'")).contains("second");
    }
}
