package org.ftqueue.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.Numbers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Durations, sizes and rates as people type them. */
class TypedValuesTest {
    @Test
    void commasMaySeparateThousandsAndNothingElse() {
        assertThat(Durations.parse("8,760 h")).isEqualTo(Duration.ofDays(365));
        assertThat(Durations.parse("3,600")).isEqualTo(Duration.ofHours(1));
        assertThat(Sizes.parse("1,023.5 KiB")).isEqualTo(1_048_064);
        assertThat(Unit.MEBIBYTES.parse("1,024")).isEqualTo(1_024);
        assertThat(Rate.parse("1,000,000/h")).hasToString("1000000/h");
        for (String other : List.of("1,5", "0,500", "1,0000", "1000,000", "1.000,500", "1,000,5", ",100")) {
            assertThat(Numbers.ungrouped(other)).isEqualTo(other);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "500ms,500",
        "10,10000",
        "1.5,1500",
        "1.5s,1500",
        "0.5ms,1",
        "0,0",
        "5min,300000",
        "30SEC,30000",
        "2 h,7200000",
        "1h30m,5400000",
        "1 hour 30 min,5400000",
        "3 days,259200000",
        "1w,604800000",
        "PT10M,600000",
        "2000 µs,2",
        "999999999d,86399999913600000"
    })
    void durations(String text, long millis) {
        assertThat(Durations.parse(text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource({
        "0,0ms",
        "1500,1500ms",
        "90000,90s",
        "120000,2m",
        "7200000,2h",
        "604800000,7d",
        "31622399999,31622399999ms"
    })
    void aPrintedDurationCanBeTypedBack(long millis, String text) {
        assertThat(Durations.format(Duration.ofMillis(millis))).isEqualTo(text);
        assertThat(Durations.parse(text)).isEqualTo(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "s",
                "-1s",
                "PT-1S",
                "5q",
                "1M",
                "P1M",
                "1m2d",
                "1h30",
                "1 0s",
                "1,5s",
                "1e3",
                "999999999999w"
            })
    void aWrongDurationGetsExamples(String text) {
        assertThatThrownBy(() -> Durations.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("500ms, 10s or 2m");
    }

    @ParameterizedTest
    @CsvSource({
        "BYTES,10MB,10000000",
        "BYTES,10MiB,10485760",
        "BYTES,1G,1073741824",
        "BYTES,2Ki,2048",
        "BYTES,1.5 kib,1536",
        "BYTES,7 B,7",
        "BYTES,-1,-1",
        "MEBIBYTES,3,3",
        "MEBIBYTES,2GiB,2048",
        "MEBIBYTES,1GB,954",
        "MILLISECONDS,500,500",
        "MILLISECONDS,1.5s,1500",
        "MICROSECONDS,0.1ms,100",
        "DAYS,2w,14"
    })
    void aNumberIsConvertedToItsUnit(Unit unit, String text, long number) {
        assertThat(unit.parse(text)).isEqualTo(number);
    }

    @ParameterizedTest
    @CsvSource({
        "BYTES,1.5",
        "BYTES,MB",
        "BYTES,-1MB",
        "BYTES,8192PiB",
        "BYTES,10s",
        "SECONDS,1500ms",
        "SECONDS,1MB",
        "MICROSECONDS,999999999d"
    })
    void aNumberThatDoesNotFitIsRefused(Unit unit, String text) {
        assertThatThrownBy(() -> unit.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + text + "' is ");
    }

    @ParameterizedTest
    @CsvSource({
        "0.5/s,1/2s",
        "2.50/s,5/2s",
        "5 / 30 sec,5/30s",
        "5/M,5/m",
        "120/2m,120/2m",
        "9/1h30m,9/90m",
        "1/1500ms,1/1500ms"
    })
    void rates(String typed, String printed) {
        assertThat(Rate.parse(typed)).hasToString(printed).isEqualTo(Rate.parse(printed));
    }
}
