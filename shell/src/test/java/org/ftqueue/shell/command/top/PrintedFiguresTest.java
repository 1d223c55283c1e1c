package org.ftqueue.shell.command.top;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.text.Sizes;
import org.junit.jupiter.api.Test;

/** A figure in a table can be typed as the value of an option. */
class PrintedFiguresTest {
    @Test
    void timesAndSizesAreReadAsTheyArePrinted() {
        for (long value = 1; value < 1L << 45; value = value * 3 / 2 + 1) {
            String time = Figures.time(OptionalLong.of(value));
            assertThat(Figures.time(OptionalLong.of(Durations.parse(time).toMillis())))
                    .isEqualTo(time);
            String size = Figures.bytes(value);
            assertThat(Figures.bytes(Sizes.parse(size))).isEqualTo(size);
        }
    }
}
