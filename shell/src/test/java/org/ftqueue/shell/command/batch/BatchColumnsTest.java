package org.ftqueue.shell.command.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchColumnsTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0, 0, [                    ]",
        "0, 7, 0, [####################]",
        "5, 4, 1, [########xx..........]",
        "1, 5000000, 1, [##################x.]",
        "5000000, 0, 1, [x...................]",
        "1, 0, 5000000, [xxxxxxxxxxxxxxxxxxx.]"
    })
    void theBarHidesNoFailedOrPendingMember(long pending, long done, long failed, String bar) {
        Label name = Label.of("b");
        BatchInfo batch = new BatchInfo(
                name,
                BatchInfo.State.OPEN,
                pending,
                done,
                failed,
                name,
                Optional.empty(),
                1,
                false,
                Optional.empty(),
                "",
                "",
                false);
        assertThat(BatchColumns.bar(batch)).isEqualTo(bar);
    }
}
