package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.ftqueue.Slow;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * At a released level, this version applies entries exactly as that release does, so that the replicas of an upgrade stay equal.
 * The first release of each level has recorded {@link ReplicaLogs} that go from level 1 to its own.
 */
@Slow
class ReleasedReplicaTest {
    @BeforeAll
    static void recordForARelease() throws IOException {
        if (Boolean.getBoolean("ftq.write")) {
            ReplicaLogs.record(Path.of("src", "test", "resources"));
        }
    }

    static IntStream releasedLevels() {
        return IntStream.rangeClosed(Level.SECOND.number(), Level.NINTH.number());
    }

    @ParameterizedTest
    @MethodSource("releasedLevels")
    void everyEntryLeavesTheSnapshotThatTheReleaseHad(int level) throws IOException {
        try (DataInputStream in = new DataInputStream(
                new GZIPInputStream(getClass().getResourceAsStream("/" + ReplicaLogs.fileName(level))))) {
            int logs = in.readInt();
            assertThat(logs).isPositive();
            for (int log = 0; log < logs; log++) {
                ReplicaLogs replica = new ReplicaLogs();
                for (int left = in.readInt(); left > 0; left--) {
                    long index = in.readLong();
                    assertThat(replica.apply(index, in.readNBytes(in.readInt())))
                            .as("log %s, entry %s", log, index)
                            .isEqualTo(in.readNBytes(Integer.BYTES));
                }
            }
        }
    }
}
