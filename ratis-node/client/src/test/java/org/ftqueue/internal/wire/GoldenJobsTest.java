package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.AcknowledgeUnkept;
import org.ftqueue.api.QueueCommand.AcknowledgeWith;
import org.ftqueue.api.QueueCommand.CloseBatch;
import org.ftqueue.api.QueueCommand.OpenBatch;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.RemoveBatch;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.BatchCodec;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;

/** The golden bytes of results, unique jobs and batches. {@link GoldenQueueTest} checks the requests. */
class GoldenJobsTest {
    private static final QueueRef QUEUE = QueueRef.of(1);
    private static final Label JOBS = Label.of("jobs");
    private static final Label NAME = Label.of("b");
    private static final Label KEY = Label.of("k");
    private static final Optional<Label> PARENT = Optional.of(Label.of("p"));
    private static final Lease LEASE = new Lease(3, 1042, 1);
    private static final ItemId ID = ItemId.parse("3-1042");
    private static final byte[] OK = Item.of("ok");

    static Map<String, QueueCommand> commands() {
        return Map.of(
                "command-ack-result",
                new AcknowledgeWith(LEASE, OK),
                "command-ack-unkept",
                new AcknowledgeUnkept(LEASE),
                "command-open-batch",
                new OpenBatch(new BatchDefinition(NAME, JOBS, OK, 60_000, PARENT).withAlways()),
                "command-close-batch-always",
                new QueueCommand.CloseBatchAlways(NAME),
                "command-close-batch",
                new CloseBatch(NAME),
                "command-remove-batch",
                new RemoveBatch(NAME),
                "command-push-unique",
                new QueueCommand.Push(
                        QUEUE, List.of(OK), PushOptions.NONE.replacing(KEY).inBatch(NAME)),
                "command-push-until-done",
                new QueueCommand.Push(QUEUE, List.of(OK), PushOptions.NONE.uniqueUntilDone(KEY)),
                "command-keep-done",
                QueueCommand.Configure.keepDone(QUEUE, 60_000),
                "command-schedule-options",
                new QueueCommand.AddSchedule(
                        new ScheduleDefinition(
                                "s", new Timetable.Every(60_000), JOBS, OK, PushOptions.NONE.uniqueBy(KEY)),
                        false));
    }

    static Map<String, Query> queries() {
        return Map.of(
                "query-item-status",
                new Query.Status(QUEUE, ID),
                "query-items-retrying",
                new Query.Items(QUEUE, ItemFilter.ALL.retrying(), Optional.empty(), 10, 0),
                "query-show-batch",
                new Query.ShowBatch(NAME),
                "query-sent-serials",
                new Query.Sent(List.of(1042L)),
                "query-batches",
                new Query.ListBatches(Optional.of(NAME)));
    }

    @Test
    void aDescriptionHasTheRecentJobs() {
        byte[] golden = Golden.bytes("reply-description-jobs");
        RecentJobs.Attempts attempts =
                new RecentJobs.Attempts(3, 1, 0.5, new RecentJobs.Percentiles(4, 20, 30, 40, 50));

        assertThat(QueueReplies.decodeDescription(golden).traffic().jobs())
                .isEqualTo(new RecentJobs(
                        new RecentJobs.Percentiles(7, 1, 2, 3, 4),
                        attempts,
                        0.25,
                        List.of(new RecentJobs.Task("mail", attempts)),
                        List.of(new RecentJobs.Worker("app", "w1", 9, attempts))));
        assertThat(QueueReplies.description(QueueReplies.decodeDescription(golden)))
                .isEqualTo(golden);
    }

    @Test
    void batches() {
        Golden.assertGolden(
                "reply-batch-blocked",
                new BatchInfo(
                        NAME,
                        BatchInfo.State.BLOCKED,
                        0,
                        2,
                        1,
                        JOBS,
                        Optional.empty(),
                        0,
                        false,
                        Optional.empty(),
                        "1 member has failed",
                        "",
                        false),
                BatchCodec::info,
                BatchCodec::decodeInfo);
        Golden.assertGolden(
                "reply-batch",
                new BatchInfo(
                        NAME, BatchInfo.State.FINISHED, 1, 2, 3, JOBS, PARENT, 0, true, Optional.of(ID), "", "", true),
                BatchCodec::info,
                BatchCodec::decodeInfo);
        BatchInfo blocked = new BatchInfo(
                NAME, BatchInfo.State.BLOCKED, 1, 2, 3, JOBS, PARENT, 0, true, Optional.empty(), "full", "", true);
        Golden.assertGolden(
                "reply-batches", new BatchInfo.Page(List.of(blocked), true), BatchCodec::page, BatchCodec::decodePage);
    }

    @Test
    void items() {
        QueuedItem done = ItemCodec.decodeStatus(Golden.bytes("reply-item-done"));
        assertThat(done.state()).isEqualTo(ItemState.DONE);
        assertThat(done.doneAt()).contains(Instant.parse("2027-01-15T08:00:00Z"));
        assertThat(done.result()).contains(OK);
        assertThat(done.body()).isEqualTo(Item.of("x"));
        assertThat(ItemCodec.decodeStatus(Golden.bytes("reply-item-member")).batch())
                .contains(NAME);
    }

    @Test
    void outcomes() {
        byte[] golden = Golden.bytes("reply-description-outcomes");
        QueueDetails queue = QueueReplies.decodeDescription(golden);
        assertThat(queue.outcomes()).isEqualTo(new QueueOutcomes(1, 2, 3, 4, 5, 6, 0));
        assertThat(queue.settings().keepDoneMillis()).isEqualTo(60_000);
        assertThat(QueueReplies.description(queue)).isEqualTo(golden);
    }

    @Test
    void atLevelThreeTheOptionsAreMalformedInTheWordsOfThatRelease() {
        Map.of("command-push-unique", 8, "command-keep-done", 7, "command-schedule-options", 4)
                .forEach(
                        (name, tag) -> assertThatThrownBy(() -> QueueOps.decodeCommand(Golden.bytes(name), Level.THIRD))
                                .hasMessage("tag %d is unknown; 1 to %d are allowed", tag, tag - 1));
        assertThatThrownBy(() -> QueueOps.decodeQuery(Golden.bytes("query-items-retrying"), Level.THIRD))
                .hasMessage("tag 3 is unknown; 1 to 2 are allowed");
        byte[] done =
                QueueOps.encode(new Query.Items(QUEUE, ItemFilter.ALL.in(ItemState.DONE), Optional.empty(), 1, 0));
        assertThatThrownBy(() -> QueueOps.decodeQuery(done, Level.THIRD)).hasMessage("state is 5, 1 to 4 is allowed");
    }
}
