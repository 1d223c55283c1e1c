package org.ftqueue.ordering.raft.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.ftqueue.ordering.space.MajoritySpace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The leader admits only the pushes and spills that fit the disks of a majority. */
class FollowerReportsTest {
    private static final SpaceReport LOW = new SpaceReport(0, -1, 500);

    private PlayedGroup group;
    private FollowerReports reports;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        group = new PlayedGroup(directory);
        reports = new FollowerReports(group.node("n1"), Runnable::run);
    }

    @AfterEach
    void stop() {
        group.close();
    }

    @Test
    void pushesAreRefusedWhileTheQuorumNeedsAFullDisk() {
        group.node("n2").report = LOW;
        assertThat(refreshed(0, 0).shortage()).isEmpty();

        group.node("n3").report = LOW;
        assertThat(refreshed(0, 0).shortage())
                .contains("no majority of the nodes has free disk space: it is low on n2, n3");

        group.stop("n3");
        assertThat(refreshed(0, 0).shortage()).get().asString().contains("low on n2, and there is no answer from n3");

        group.node("n2").report = new SpaceReport(0, 0, 500);
        assertThat(refreshed(0, 0).shortage()).isEmpty();
    }

    @Test
    void theBetterFollowerCountsWithHalfOfItsSpaceFromTheEntryThatItHasApplied() {
        group.node("n2").report = new SpaceReport(10, 1_000, 1_500);
        group.node("n3").report = new SpaceReport(10, 4_000, 4_500);
        assertThat(refreshed(10, 100)).isEqualTo(new MajoritySpace(Optional.empty(), 2_100, 4_500, 4_000, true));
        assertThat(refreshed(20, 900).mostAddedBytes()).isEqualTo(2_100);

        group.node("n3").report = new SpaceReport(20, 3_000, 3_500);
        assertThat(refreshed(20, 900).mostAddedBytes()).isEqualTo(2_400);

        group.stop("n3");
        assertThat(refreshed(20, 900)).isEqualTo(new MajoritySpace(Optional.empty(), 600, 1_500, 1_000, true));

        group.stop("n2");
        assertThat(refreshed(20, 900))
                .isEqualTo(new MajoritySpace(Optional.empty(), Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, true));
    }

    @Test
    void theSpaceOfAFollowerThatCatchesUpDoesNotCount() {
        group.node("n3").report = new SpaceReport(5, 1_000_000, 1_000_000);
        group.node("n2").report = new SpaceReport(10, 1_000, 1_500);
        for (int i = 0; i < FollowerReports.MOST_MARKS; i++) {
            refreshed(10, 0);
        }
        assertThat(reports.majority()).isEqualTo(new MajoritySpace(Optional.empty(), 500, 1_500, 1_000, true));

        group.node("n2").report = LOW;
        assertThat(refreshed(10, 0).shortage()).get().asString().contains("low on n2, and n3 must catch up first");

        group.node("n3").report = new SpaceReport(10, 1_000, 1_500);
        assertThat(refreshed(10, 0).shortage()).isEmpty();
    }

    /** Log and snapshots fill a disk too. */
    @Test
    void aLeaderWithoutChunksAsksItsFollowersUntilItLeadsNoMore() {
        group.node("n2").report = LOW;
        group.node("n3").report = LOW;
        ChunkExchange leader = group.node("n1").exchange;

        leader.lead(0, 0);
        Awaitility.await().until(() -> leader.majoritySpace().shortage().isPresent());

        leader.follow();
        assertThat(leader.majoritySpace()).isEqualTo(MajoritySpace.UNKNOWN);
    }

    @Test
    void spillsWaitForOneReportOfTwoButNotForAFollowerThatIsDown() {
        List<Runnable> calls = new ArrayList<>();
        reports = new FollowerReports(group.node("n1"), calls::add);
        refreshed(0, 0);
        assertThat(reports.majority().reported()).isFalse();
        calls.get(0).run();
        assertThat(reports.majority().reported()).isTrue();
        calls.get(1).run();

        reports.forget();
        assertThat(reports.majority().reported()).isFalse();
        group.stop("n2");
        group.stop("n3");
        refreshed(0, 0);
        calls.get(2).run();
        assertThat(reports.majority().reported()).isFalse();
        calls.get(3).run();
        assertThat(reports.majority().reported()).isTrue();
    }

    @Test
    void aReportIsThreeNumbers() throws IOException {
        SpaceReport report = new SpaceReport(1, -2, 3);

        assertThat(HexFormat.of().formatHex(report.encode().toByteArray()))
                .isEqualTo("0000000000000001" + "fffffffffffffffe" + "0000000000000003");
        assertThat(SpaceReport.decode(report.encode())).isEqualTo(report);
        assertThatThrownBy(() -> SpaceReport.decode(report.encode().substring(1)))
                .hasMessage("a report of free space has 23 bytes; it must have 24");
    }

    private MajoritySpace refreshed(long appliedIndex, long addedBytes) {
        reports.refresh(List.of(), appliedIndex, addedBytes);
        return reports.majority();
    }
}
