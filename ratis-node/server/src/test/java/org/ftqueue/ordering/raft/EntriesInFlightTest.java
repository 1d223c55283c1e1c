package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** As many entries may be on their way as the configuration allows, however large they are. */
@Timeout(value = Waits.TEST_SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Slow
class EntriesInFlightTest {
    @TempDir
    Path directory;

    /** What the log waits for each time that it forces entries to the disk. */
    private volatile CompletableFuture<Void> disk = CompletableFuture.completedFuture(null);

    @Test
    void theLargestEntriesFitAsOftenAsAllowed() throws Exception {
        int most = RaftConfig.MOST_ENTRIES_IN_FLIGHT;
        RaftConfig config = TestServer.patient(most, false);
        NodeConfig self = TestServer.node("n1");
        try (TestServer server = TestServer.start(
                config, self, List.of(self), directory, TestServer.onDisk(() -> disk), TestServer.SOON_MILLIS)) {
            server.awaitLeading();
            disk = new CompletableFuture<>();
            String largest = "x".repeat(LogEntryCodec.HARD_LIMIT_BYTES);
            List<CompletableFuture<Boolean>> replies = new ArrayList<>();
            for (int i = 0; i < most; i++) {
                replies.add(server.write(largest));
            }

            assertThat(replies).noneMatch(CompletableFuture::isDone);
            disk.complete(null);
            assertThat(replies).allMatch(CompletableFuture::join);
        }
    }
}
