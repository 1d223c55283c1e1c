package org.ftqueue.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A time of day is read as it was meant, or refused with the remedy. */
class TimeOfDayTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2027-01-04T09:00+01:00",
                "2027-01-04 09:00+01:00",
                "2027-01-04t08:00z",
                "2027-01-04T08:00:00.000Z",
                "2027-01-04T08:00:00,000000000+00:00",
                "2027-01-04T09:00+0100",
                "2027-01-04T09:00+01",
                "2027-01-04 9:00 +1",
                "2027-01-04T13:30+5:30",
                "2027-01-04T03:00\u221205:00",
                "2027-01-04 09:00:00 +0100 CET",
                "2027-01-04 09:00 GMT+1",
                "2027-01-04 08:00 utc",
                " 2027-01-04\u00a008:00Z\r",
                "20270104T080000Z",
                "2027-01-04T09:00+01:00[Europe/Berlin]",
                "2027-01-04T09:00[europe/berlin]",
                "2027-01-04T08:00Z[UTC]",
                "2027-01-04 09:00 Europe/Berlin",
                "2027-01-04 08:00 GMT"
            })
    void spellingsOfOneInstant(String typed) {
        assertThat(TimeOfDay.parse(typed)).isEqualTo(Instant.parse("2027-01-04T08:00:00Z"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2027-01-04T09:00 | has no time zone; add an offset, Z for UTC, or a zone: 2027-01-04T09:00+01:00",
                "2027-01-04 09:00:30 | has no time zone",
                "2027-01-04 | is not a date with a time and a zone; one looks like 2027-01-04T09:00+01:00",
                "04.01.2027 09:00+01:00 | is not a date with a time and a zone",
                "1799049600 | is not a date with a time and a zone",
                "tomorrow | is not a date with a time and a zone",
                "2027-01-04 9:00 PM +01:00 | is not a date with a time and a zone",
                "2027-01-04 9:00 +01:00 PM | is not a date with a time and a zone",
                "2027-02-29T09:00Z | does not exist",
                "2027-01-04T09:00+19:00 | does not exist",
                "2027-01-04 09:00 CET | is not the name of a time zone; use one like Europe/Berlin",
                "2027-01-04T09:00[Europe/Bonn] | is not the name of a time zone",
                "2027-07-04T09:00+01:00[Europe/Berlin] | there it is 2027-07-04T09:00+02:00",
                "2027-01-04T09:00Z[Europe/Berlin] | there it is 2027-01-04T09:00+01:00",
                "2027-03-28T02:30[Europe/Berlin] | the clocks of Europe/Berlin skip that time",
                "2027-10-31T02:30[Europe/Berlin] | write 2027-10-31T02:30+02:00 or 2027-10-31T02:30+01:00"
            })
    void whatNamesNoSingleInstantIsRefused(String typed, String line) {
        assertThatThrownBy(() -> TimeOfDay.parse(typed))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(line);
    }
}
