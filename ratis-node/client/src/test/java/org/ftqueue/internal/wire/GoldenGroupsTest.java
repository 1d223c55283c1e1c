package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupHold;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.Test;

/** The golden bytes of fair queues. {@link GoldenQueueTest} checks the requests. */
class GoldenGroupsTest {
    private static final QueueRef QUEUE = QueueRef.of(1);
    private static final Label ACME = Label.of("acme");
    private static final Rate RATE = Rate.perSecond(10);
    private static final GroupOverrides TWO = GroupOverrides.NONE.withMaxLeased(2);

    static Map<String, QueueCommand> commands() {
        return Map.of(
                "command-configure-fair",
                QueueCommand.Configure.fairness(
                        QUEUE,
                        Fairness.Change.NONE
                                .withFair(true)
                                .withGroupMaxLeased(5)
                                .withGroupRate(RATE)
                                .withGroupMaxItems(1_000)),
                "command-set-group",
                new QueueCommand.SetGroup(QUEUE, ACME, TWO.withRate(RATE).withPriority(1)),
                "command-unset-group",
                new QueueCommand.UnsetGroup(QUEUE, ACME),
                "command-pause-group",
                new PauseGroup(QUEUE, ACME),
                "command-resume-group",
                new ResumeGroup(QUEUE, ACME),
                "command-purge-group",
                new PurgeGroup(QUEUE, ACME, GroupStep.FIRST),
                "command-move-group",
                new MoveGroup(QUEUE, ACME, QueueRef.of(2), 250, 1_000),
                "command-open-batch-all-done",
                new QueueCommand.OpenBatch(new BatchDefinition(Label.of("b"), Label.of("jobs"), Item.of("ok"))
                        .inBatch(Label.of("p"))
                        .inGroup(ACME)
                        .within(Duration.ofMinutes(1))),
                "command-open-batch-in-group",
                new QueueCommand.OpenBatch(new BatchDefinition(Label.of("b"), Label.of("jobs"), Item.of("ok"))
                        .withAlways()
                        .inGroup(ACME)
                        .within(Duration.ofMinutes(1))));
    }

    static Map<String, Query> queries() {
        return Map.of(
                "query-groups",
                new Query.ListGroups(QUEUE, 20, Optional.empty()),
                "query-group-hold",
                new Query.HoldOfGroup(QUEUE, ACME),
                "query-items-of-group",
                new Query.Items(QUEUE, ItemFilter.ALL.inGroup(ACME), Optional.empty(), 10, 0));
    }

    @Test
    void groups() {
        GroupInfo held =
                new GroupInfo(Optional.of(ACME), 7, 2, 1, 2, RATE, TWO, Optional.of(GroupInfo.Limit.MAX_LEASED), false);
        GroupInfo free =
                new GroupInfo(Optional.empty(), 3, 0, 0, 5, RATE, GroupOverrides.NONE, Optional.empty(), false);
        Golden.assertGolden(
                "reply-groups",
                new GroupInfo.Page(List.of(held, free), true),
                GroupCodec::page,
                GroupCodec::decodePage);
    }

    @Test
    void hold() {
        Label jobs = Label.of("jobs");
        Golden.assertGolden(
                "reply-group-hold",
                Optional.of(new GroupHold(jobs, ACME, ItemId.parse("1-7"), jobs)),
                GroupCodec::hold,
                GroupCodec::decodeHold);
    }

    @Test
    void description() {
        byte[] golden = Golden.bytes("reply-description-fair");
        QueueDetails queue = QueueReplies.decodeDescription(golden);
        assertThat(queue.settings().fairness()).isEqualTo(new Fairness(true, 5, RATE, 1_000));
        assertThat(queue.groups()).isEqualTo(2);
        assertThat(QueueReplies.description(queue)).isEqualTo(golden);
    }

    @Test
    void atLevelFourTheSettingsAreMalformedInTheWordsOfThatRelease() {
        assertThatThrownBy(() -> QueueOps.decodeCommand(Golden.bytes("command-configure-fair"), Level.FOURTH))
                .hasMessage("tag 8 is unknown; 1 to 7 are allowed");
    }

    @Test
    void aBadPriorityGetsOneLineAlsoFromTheWire() {
        byte[] command = Golden.bytes("command-set-group");
        command[command.length - 2] = 6;
        assertThatThrownBy(() -> QueueOps.decodeCommand(command))
                .isInstanceOf(WireException.class)
                .hasMessage("a priority is 1 (first) to 5 (last), not 6");
        assertThatThrownBy(() -> TWO.withPriority(0)).hasMessage("a priority is 1 (first) to 5 (last), not 0");
    }

    @Test
    void repliesAboutOneGroup() {
        GroupInfo paused =
                new GroupInfo(Optional.of(ACME), 7, 0, 0, 0, RATE, GroupOverrides.NONE, Optional.empty(), true);
        Golden.assertGolden(
                "reply-groups-paused",
                new GroupInfo.Page(List.of(paused), false),
                GroupCodec::page,
                GroupCodec::decodePage);
        Golden.assertGolden(
                "reply-group-step", new GroupStep(250, 1_000, true), GroupCodec::step, GroupCodec::decodeStep);
    }

    @Test
    void atLevelFiveTheGroupOfAListingIsMalformedInTheWordsOfThatRelease() {
        assertThatThrownBy(() -> QueueOps.decodeQuery(Golden.bytes("query-items-of-group"), Level.FIFTH))
                .hasMessage("tag 4 is unknown; 1 to 3 are allowed");
    }
}
