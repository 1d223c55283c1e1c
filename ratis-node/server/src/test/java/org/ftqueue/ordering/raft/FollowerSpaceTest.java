package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.space.DiskSpace.MEBIBYTE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.space.DiskSpace;
import org.junit.jupiter.api.Test;

/** The disk has a reserve of 32 MiB, and a floor of 8 MiB. A push may take 1 MiB of the log. */
class FollowerSpaceTest {
    private static final ByteString PUSH = ByteString.copyFrom(new byte[(int) MEBIBYTE / 2 - 100]);
    private static final ByteString SPILL = ByteString.copyFromUtf8("spill");

    private final VirtualClock clock = new VirtualClock();
    private final List<Long> examined = new ArrayList<>();
    private long spillBytes = Backlog.UNBOUNDED_BYTES;
    private long freeMebibytes;
    private long unwrittenMebibytes;
    private final DiskSpace disk = new DiskSpace(
            100_000 * MEBIBYTE,
            64 * MEBIBYTE,
            () -> freeMebibytes * MEBIBYTE,
            () -> unwrittenMebibytes * MEBIBYTE,
            () -> 0,
            () -> false);
    private final NodeId self = new NodeId("n3");
    private final FollowerSpace space = new FollowerSpace(self, disk, this::spills, clock, new EventLog(self));

    private long spills(LogEntryProto entry) {
        examined.add(entry.getIndex());
        return entry.getStateMachineLogEntry().getLogData().equals(SPILL) ? spillBytes : 0;
    }

    private boolean accepts(ByteString data, long index, long leaderCommit) {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data))
                .build();
        return space.refuseEntries(List.of(entry), leaderCommit).isEmpty();
    }

    @Test
    void withEnoughSpaceNoEntryIsDecoded() {
        freeMebibytes = 100;
        space.applied(0, 30 * MEBIBYTE);

        assertThat(accepts(PUSH, 1, 5)).isTrue();
        assertThat(accepts(SPILL, 2, 6)).isTrue();

        assertThat(examined).isEmpty();
    }

    @Test
    void itKeepsItsReserveWhileTheOthersCommitWithoutItAndSaysSo() {
        freeMebibytes = 32;
        for (int commit = 1; commit < 10; commit++) {
            assertThat(accepts(PUSH, 1, commit)).isFalse();
            clock.advance(Duration.ofNanos(FollowerSpace.STANDSTILL_NANOS));
        }
        assertThat(space.shortage())
                .hasValueSatisfying(line -> assertThat(line)
                        .contains("n3", "accepts no entries", "free space on its disk")
                        .doesNotContain("consumed"));

        freeMebibytes = 33;

        assertThat(accepts(PUSH, 1, 10)).isTrue();
        assertThat(space.shortage()).isEmpty();
    }

    @Test
    void whenTheOthersWaitForItItUsesTheReserveButNotTheFloor() {
        freeMebibytes = 9;
        assertThat(accepts(PUSH, 1, 2)).isFalse();
        clock.advance(Duration.ofNanos(FollowerSpace.STANDSTILL_NANOS));

        for (int index = 1; index < 10; index++) {
            assertThat(accepts(PUSH, index, Math.max(2, index - 1))).isTrue();
        }

        freeMebibytes = 8;
        assertThat(accepts(PUSH, 10, 9)).isFalse();
        clock.advance(Duration.ofNanos(FollowerSpace.REPORTED_NANOS + 1));
        assertThat(space.shortage()).isEmpty();
    }

    @Test
    void aSpillCountsWithAllThatItMayWriteUntilItIsApplied() {
        freeMebibytes = 38;
        space.applied(0, 29 * MEBIBYTE);
        assertThat(accepts(PUSH, 1, 0)).isTrue();
        assertThat(accepts(SPILL, 2, 0)).isTrue();

        assertThat(accepts(PUSH, 3, 0)).isFalse();

        space.applied(2, 0);
        unwrittenMebibytes = 30;
        assertThat(accepts(PUSH, 3, 2)).isFalse();
        unwrittenMebibytes = 29;
        assertThat(accepts(PUSH, 3, 2)).isTrue();
    }

    @Test
    void itemsThatDoNotFitTheDiskHoldUpOnlyASpill() {
        freeMebibytes = 20;
        space.applied(0, 100 * MEBIBYTE);

        assertThat(accepts(PUSH, 1, 0)).isTrue();
        assertThat(accepts(SPILL, 2, 1)).isFalse();
    }

    @Test
    void aSpillThatANewLeaderReplacesCountsNoMore() {
        freeMebibytes = 200;
        space.applied(0, 100 * MEBIBYTE);
        assertThat(accepts(SPILL, 1, 0)).isTrue();
        freeMebibytes = 20;

        assertThat(accepts(PUSH, 2, 0)).isFalse();
        assertThat(accepts(PUSH, 1, 0)).isTrue();
    }

    @Test
    void spillsWithALimitCountWithThatAndNotWithTheWholeHeap() {
        freeMebibytes = 39;
        spillBytes = 9 * MEBIBYTE;
        space.applied(0, 32 * MEBIBYTE);

        for (int index = 1; index <= 3; index++) {
            assertThat(accepts(SPILL, index, 0)).isTrue();
        }

        assertThat(accepts(SPILL, 4, 0)).isFalse();
        assertThat(space.promisedBytes()).isEqualTo(27 * MEBIBYTE);
    }

    @Test
    void aSnapshotMayTakeHalfOfTheFloor() {
        freeMebibytes = 5;

        assertThat(space.refuseSnapshot(MEBIBYTE)).isEmpty();
        assertThat(space.refuseSnapshot(MEBIBYTE + 1)).isPresent();
    }
}
