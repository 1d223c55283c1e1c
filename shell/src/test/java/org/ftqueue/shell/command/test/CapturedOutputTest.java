package org.ftqueue.shell.command.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CapturedOutputTest {
    @Test
    void keepsTheEndWhateverTheSizesOfTheWrites() {
        CapturedOutput captured = new CapturedOutput(10);
        StringBuilder all = new StringBuilder();
        for (int size = 0; size < 30; size++) {
            String more = "abcdefghijklmnopqrstuvwxyz0123".substring(0, size);
            captured.stream().print(more);
            all.append(more);

            assertThat(captured.text()).isEqualTo(all.substring(Math.max(0, all.length() - 10)));
            assertThat(captured.isCut()).isEqualTo(all.length() > 10);
        }
    }
}
