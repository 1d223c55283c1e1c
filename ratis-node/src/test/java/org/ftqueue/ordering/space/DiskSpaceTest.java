package org.ftqueue.ordering.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.space.DiskSpace.MEBIBYTE;

import java.util.OptionalLong;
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
                100_000 * MEBIBYTE,
                64 * MEBIBYTE,
                () -> free,
                () -> 10 * MEBIBYTE,
                () -> OptionalLong.of(30 * MEBIBYTE));

        assertThat(level(disk, 552)).isEqualTo(Level.ENOUGH);
        assertThat(disk.forChunks(() -> 0).isShort().getAsBoolean()).isFalse();
        assertThat(level(disk, 551)).isEqualTo(Level.LITTLE);
        assertThat(disk.forChunks(() -> 0).isShort().getAsBoolean()).isTrue();
        assertThat(disk.describe()).isEqualTo("551 MiB of free disk space and needs a reserve of 552 MiB");
        assertThat(disk.leftBySnapshot()).isEqualTo(32 * MEBIBYTE);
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
    void aSnapshotLeavesWhatIsKeptOrTheLogsPartOrHalf() {
        assertThat(leftBySnapshot(100)).isEqualTo(64);
        assertThat(leftBySnapshot(63)).isEqualTo(32);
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
