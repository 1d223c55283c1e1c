package org.ftqueue.shell.command.queue.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An import that 0.6.0 began must be continued by later versions, so its markers and the sizes of its steps never change. */
class StoredStepsTest {
    @TempDir
    private Path directory;

    @Test
    void theMarkersKeepTheirNames() {
        String key = "7:277fe6f195c14c1842987a608275598a";
        String file = key + ":cbf43926e30692830000000000000009";
        Fingerprint records = new Fingerprint();
        records.update(Item.of("123456789"));
        assertThat(new ImportKey(null, Label.of("jobs"), 7, Label.of("move-1"), records, 0).guard(0, 990))
                .filteredOn(Push.class::isInstance)
                .extracting(push -> ((Push) push).options().key().orElseThrow().toString())
                .containsExactly(
                        file + ":0", file + ":0+990", key + "@0/10000:0", key + "@0/100:9", key + "@0/1:989", key);
    }

    @ParameterizedTest
    @CsvSource({"10001, 1, 1, 10000", "1000, 1, 2, 990", "20, 100000, 1, 10", "2, 1048576, 1, 1"})
    void theStepsKeepTheirSizes(int records, int bodyBytes, int groups, int expected) throws IOException {
        try (Spool spool = new Spool(directory)) {
            for (int i = 0; i < records; i++) {
                spool.add(
                        i + 1L,
                        QueueOps.encode(new Push(
                                QueueRef.of(7),
                                List.of(new byte[bodyBytes]),
                                PushOptions.NONE.inGroup(Label.of(i % groups)))));
            }
            spool.rewind();
            assertThat(new Steps(spool, QueueCommand.MAX_BATCH_BYTES).largest()).isEqualTo(expected);
            assertThat(directory).as("what kill -9 would leave behind").isEmptyDirectory();
        }
    }
}
