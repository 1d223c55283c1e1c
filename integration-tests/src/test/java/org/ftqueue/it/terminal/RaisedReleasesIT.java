package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The cluster of each earlier release has the same answers at the newest level. */
@Tag("data")
class RaisedReleasesIT extends RecordedAnswers {
    /** The first restart replays the raise from the log; the second loads a snapshot in the newest format. */
    @ParameterizedTest
    @MethodSource("clusters")
    void aClusterIsRaisedToTheNewestLevelAndRestarts(Path release, String cluster) throws IOException {
        unpack(release);
        startCluster(cluster);
        assertSameDigests(release, cluster);
        succeed(cluster, "cluster upgrade");
        long raisedIndex = status(cluster).appliedIndex();
        assertThat(status(cluster).snapshotIndex()).isLessThan(raisedIndex);

        Path config = files.resolve(cluster).resolve("cluster.yaml");
        Files.writeString(
                config,
                Files.readString(config).replaceFirst("snapshotEveryEntries: \\d+", "snapshotEveryEntries: 10"));
        restartNode(cluster);
        Awaitility.await("a snapshot at the newest level").until(() -> {
            // Each read is a log entry.
            succeed(cluster, "queue limits");
            return status(cluster).snapshotIndex() >= raisedIndex;
        });
        restartNode(cluster);

        repeat(release, cluster, cluster);
        assertThat(level(cluster)).isEqualTo(Level.NEWEST.number());
    }
}
