package org.ftqueue.ordering.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.space.DiskSpace.MEBIBYTE;

import org.ftqueue.ordering.space.DiskSpace.Level;
import org.junit.jupiter.api.Test;

class DiskSpaceTest {
    private long free;

    private DiskSpace disk(long sizeMebibytes) {
        return new DiskSpace(sizeMebibytes * MEBIBYTE, 64 * MEBIBYTE, () -> free);
    }

    private Level level(DiskSpace disk, long freeMebibytes) {
        free = freeMebibytes * MEBIBYTE;
        return disk.level();
    }

    @Test
    void firstWhatAddsIsRefusedAndThenEverything() {
        DiskSpace disk = disk(100_000);

        assertThat(level(disk, 64)).isEqualTo(Level.ENOUGH);
        assertThat(level(disk, 63)).isEqualTo(Level.LITTLE);
        assertThat(disk.describe()).isEqualTo("63 MiB of free disk space and needs a reserve of 64 MiB");
        assertThat(level(disk, 32)).isEqualTo(Level.LITTLE);
        assertThat(level(disk, 31)).isEqualTo(Level.NONE);
    }

    @Test
    void withChunksPushesLeaveRoomForWhatIsUnwrittenForTheHeapAndForDraining() {
        DiskSpace disk = new DiskSpace(
                100_000 * MEBIBYTE, 64 * MEBIBYTE, () -> free, () -> 10 * MEBIBYTE, () -> 30 * MEBIBYTE, () -> true);

        assertThat(level(disk, 552)).isEqualTo(Level.ENOUGH);
        assertThat(disk.forChunks(() -> 0).isShort().getAsBoolean()).isFalse();
        assertThat(level(disk, 551)).isEqualTo(Level.LITTLE);
        assertThat(disk.forChunks(() -> 0).isShort().getAsBoolean()).isTrue();
        assertThat(disk.describe()).isEqualTo("551 MiB of free disk space and needs a reserve of 552 MiB");
        assertThat(disk.leftBySnapshot()).isEqualTo(16 * MEBIBYTE);
        assertThat(disk.spareBytes()).isEqualTo((551 - 10 - 32 - 16) * MEBIBYTE);
        assertThat(disk.forChunks(() -> 3 * MEBIBYTE).bytesInEmergency().getAsLong())
                .isEqualTo((551 - 10 - 3 - 8) * MEBIBYTE);
        assertThat(level(disk, 32)).isEqualTo(Level.LITTLE);
        assertThat(level(disk, 31)).isEqualTo(Level.NONE);
    }

    @Test
    void aSmallDiskKeepsAnEighthFree() {
        DiskSpace disk = disk(40);

        assertThat(level(disk, 5)).isEqualTo(Level.ENOUGH);
        assertThat(level(disk, 4)).isEqualTo(Level.LITTLE);
        assertThat(level(disk, 2)).isEqualTo(Level.NONE);
    }

    @Test
    void theLogPausesOnlyWhileItCouldTakeTheSpaceOfASnapshot() {
        DiskSpace disk = new DiskSpace(
                100_000 * MEBIBYTE, 64 * MEBIBYTE, () -> free, () -> 0, () -> 100 * MEBIBYTE, () -> false);
        assertThat(level(disk, 163)).isEqualTo(Level.LITTLE);

        disk.snapshotGrew(0);
        disk.snapshotGrew(60 * MEBIBYTE);
        assertThat(level(disk, 104)).isEqualTo(Level.ENOUGH);
        free = 72 * MEBIBYTE;
        assertThat(disk.awaitsSnapshot()).isFalse();
        assertThat(disk.forChunks(() -> 0).fits(1)).isFalse();
        free--;
        assertThat(disk.awaitsSnapshot()).isTrue();

        disk.snapshotEnded();
        assertThat(disk.awaitsSnapshot()).isFalse();
    }

    @Test
    void aSnapshotLeavesHalfOfTheLogsPartOrOfWhatIsFree() {
        assertThat(leftBySnapshot(100)).isEqualTo(16);
        assertThat(leftBySnapshot(30)).isEqualTo(15);
    }

    @Test
    void moreFreeSpaceNeverAllowsOnlyASmallerSnapshot() {
        for (long mebibytes = 2; mebibytes < 200; mebibytes++) {
            assertThat(mebibytes - leftBySnapshot(mebibytes))
                    .as("with %d MiB free", mebibytes)
                    .isGreaterThanOrEqualTo(mebibytes - 1 - leftBySnapshot(mebibytes - 1));
        }
    }

    private long leftBySnapshot(long freeMebibytes) {
        free = freeMebibytes * MEBIBYTE;
        return disk(100_000).leftBySnapshot() / MEBIBYTE;
    }

    /** Two logs between snapshots, an open segment, and as much again for snapshots and what is kept free. */
    @Test
    void theLogFitsTheDisk() {
        for (long size : new long[] {32, 40, 64, 500, 4_000, 1_000_000}) {
            DiskSpace disk = disk(size);
            long log = 2 * disk.logBytesBetweenSnapshots(256) + disk.segmentBytes();
            assertThat(log).as("log on " + size + " MiB").isLessThanOrEqualTo(size * MEBIBYTE / 4);
        }
        assertThat(disk(1_000_000).logBytesBetweenSnapshots(256)).isEqualTo(256 * MEBIBYTE);
        assertThat(disk(1_000_000).segmentBytes()).isEqualTo(8 * MEBIBYTE);
    }
}
