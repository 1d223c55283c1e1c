package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.zip.GZIPInputStream;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;

/**
 * Below level 3, this version applies entries exactly as FTQueue 0.2.0 does, so that the replicas of an upgrade stay equal.
 *
 * <p>The file holds logs of {@link Workload} at levels 1 and 2. Each entry is its index, length and bytes, and the start of the
 * SHA-256 of the snapshot that 0.2.0 wrote after it. A snapshot includes the digest of all answers.
 */
class ReleasedReplicaTest {
    @Test
    void everyEntryLeavesTheSnapshotThatTheReleaseHad() throws IOException {
        try (DataInputStream in =
                new DataInputStream(new GZIPInputStream(getClass().getResourceAsStream("/level-2-logs.gz")))) {
            int logs = in.readInt();
            assertThat(logs).isPositive();
            for (int log = 0; log < logs; log++) {
                Rig rig = new Rig();
                for (int left = in.readInt(); left > 0; left--) {
                    long index = in.readLong();
                    LogEntryCodec.LogEntry entry = LogEntryCodec.decode(in.readNBytes(in.readInt()));
                    rig.deliver(new OrderedEntry(index, entry.stampNanos(), entry.envelopes(), entry.crc()));
                    assertThat(DigestChain.sha256().digest(rig.snapshot()))
                            .as("log %s, entry %s", log, index)
                            .startsWith(in.readNBytes(Integer.BYTES));
                }
            }
        }
    }
}
