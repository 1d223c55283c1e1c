package org.ftqueue.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.Tier;
import org.ftqueue.api.Timetable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When cron expressions and intervals are due. */
class DueTimesTest {
    private static final long START = Instant.parse("2027-01-15T08:00:00Z").toEpochMilli();

    /** In 2027 Berlin skips 02:00 to 03:00 on March 28, and repeats that hour on October 31. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 9 * * MON-FRI | Europe/Berlin | 2027-01-15T08:59+01:00 | 01-15T09:00+01:00 01-18T09:00+01:00
            0 9 * * sat,Sun | UTC           | 2027-01-15T00:00Z      | 01-16T09:00Z 01-17T09:00Z 01-23T09:00Z
            0 9 * * 0       | UTC           | 2027-01-15T00:00Z      | 01-17T09:00Z 01-24T09:00Z
            0 9 * * SUN-TUE | UTC           | 2027-01-15T00:00Z      | 01-17T09:00Z 01-18T09:00Z 01-19T09:00Z 01-24T09:00Z
            0 9 * * 0-SUN   | UTC           | 2027-01-15T00:00Z      | 01-15T09:00Z 01-16T09:00Z
            0 9 * * SUN-7   | UTC           | 2027-01-15T00:00Z      | 01-17T09:00Z 01-24T09:00Z
            0 9 * JUL WED   | UTC           | 2027-01-15T00:00Z      | 07-07T09:00Z
            0 0 20 * MON    | UTC           | 2027-01-15T00:00Z      | 01-18T00:00Z 01-20T00:00Z 01-25T00:00Z
            0 0 31 * *      | UTC           | 2027-01-31T00:00Z      | 03-31T00:00Z 05-31T00:00Z
            30 2 * * *      | Europe/Berlin | 2027-03-27T00:00+01:00 | 03-27T02:30+01:00 03-28T03:00+02:00 03-29T02:30+02:00
            30 2,3 * * *    | Europe/Berlin | 2027-03-28T00:00+01:00 | 03-28T03:00+02:00 03-28T03:30+02:00
            30 2 * * *      | Europe/Berlin | 2027-10-30T00:00+02:00 | 10-30T02:30+02:00 10-31T02:30+02:00 11-01T02:30+01:00
            30 2 * * *      | Europe/Berlin | 2027-10-31T02:10+01:00 | 11-01T02:30+01:00
            0 3 * * *       | Europe/Berlin | 2027-10-31T02:10+01:00 | 10-31T03:00+01:00
            30 * * * *      | Europe/Berlin | 2027-03-28T01:00+01:00 | 03-28T01:30+01:00 03-28T03:30+02:00
            0 * * * *       | Europe/Berlin | 2027-10-31T01:30+02:00 | 10-31T02:00+02:00 10-31T02:00+01:00 10-31T03:00+01:00
            0 0 * * *       | America/Havana | 2027-03-13T12:00-05:00 | 03-14T01:00-04:00 03-15T00:00-04:00
            """)
    void theseAreTheNextTimes(String cron, String zone, OffsetDateTime after, String expected) {
        DueTimes times = DueTimes.of(Timetable.cron(cron, zone));
        long at = after.toInstant().toEpochMilli();
        for (String each : expected.split(" ")) {
            at = times.next(at);
            assertThat(Instant.ofEpochMilli(at).atZone(ZoneId.of(zone)).toOffsetDateTime())
                    .hasToString("2027-" + each);
        }
    }

    @Test
    void inEveryZoneADailyTimeComesOnceOnEachDayOfAYear() {
        for (String zone : ZoneId.getAvailableZoneIds()) {
            if (zone.contains("/") && ZoneId.of(zone).getRules().nextTransition(Instant.ofEpochMilli(START)) != null) {
                for (int hour : new int[] {0, 2}) {
                    DueTimes times = DueTimes.of(Timetable.cron("15 " + hour + " * * *", zone));
                    long at = times.next(START);
                    for (int day = 0; day < 365; day++) {
                        long next = times.next(at);
                        assertThat(Instant.ofEpochMilli(next)
                                        .atZone(ZoneId.of(zone))
                                        .toLocalDate()
                                        .minusDays(1))
                                .as(zone)
                                .isEqualTo(Instant.ofEpochMilli(at)
                                        .atZone(ZoneId.of(zone))
                                        .toLocalDate());
                        at = next;
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            17 *\t* * *        | 17 * * * *
            @daily             | 0 0 * * *
            @weekly            | 0 0 * * 0
            */60 */24 * * *    | 0 0 * * *
            0 0 */40 */13 */8  | 0 0 */31 1 */7
            0/15 005 ? * MON   | 0-59/15 05 * * MON
            0 22-6 * NOV-FEB * | 0 22-23,0-6 * 11-12,1-2 *
            0 21-4/2 * * *     | 0 21,23,1,3 * * *
            0 0 * * FRI-MON    | 0 0 * * 5-6,0-1
            0 0 * * 0-SUN      | 0 0 * * 0-0
            0 0 * * SUN-7      | 0 0 * * 0-7
            00  9 * * mon-Sun  | 00  9 * * mon-Sun
            """)
    void whatIsTypedIsStoredInAPortableSpelling(String typed, String stored) {
        Timetable expected = Timetable.cron(stored, "Europe/Berlin");
        assertThat(DueTimes.portable(Timetable.cron(typed, "europe/BERLIN"))).isEqualTo(expected);
        assertThat(DueTimes.portable(expected)).isEqualTo(expected);
    }

    @Test
    void anIntervalIsDueAtItsMultiples() {
        DueTimes times = DueTimes.of(Timetable.every(Duration.ofMinutes(5)));
        assertThat(List.of(times.next(START - 1), times.next(START), times.next(START + 1)))
                .containsExactly(START, START + 300_000, START + 300_000);
    }

    private record Field(String text, Set<Integer> values) {}

    private static Field field(Random random, int least, int most) {
        List<String> parts = new ArrayList<>();
        Set<Integer> values = new TreeSet<>();
        for (int left = random.nextInt(4) == 0 ? 3 : 1; left > 0; left--) {
            int form = random.nextInt(6);
            int from = form < 3 ? least : random.nextInt(least, most + 1);
            int to = form < 3 ? most : form == 3 ? from : random.nextInt(from, most + 1);
            int step = form == 2 || form == 5 ? random.nextInt(1, most) : 1;
            parts.add((form < 3 ? "*" : form == 3 ? "" + from : from + "-" + to) + (step > 1 ? "/" + step : ""));
            IntStream.iterate(from, value -> value <= to, value -> value + step).forEach(values::add);
        }
        return new Field(String.join(",", parts), values);
    }

    @Test
    void randomExpressionsAreDueWhenASearchOfEveryMinuteSaysSo() {
        for (long seed : Tier.seeds(300)) {
            Random random = new Random(new Random(seed).nextLong());
            List<Field> fields = List.of(
                    field(random, 0, 59),
                    field(random, 0, 23),
                    field(random, 1, 28),
                    field(random, 1, 12),
                    field(random, 0, 7));
            if (fields.get(2).text().contains("*")) {
                // The days of a star go on to the 31st.
                fields = List.of(
                        fields.get(0),
                        fields.get(1),
                        new Field("*/10", Set.of(1, 11, 21, 31)),
                        fields.get(3),
                        fields.get(4));
            }
            String cron = fields.stream().map(Field::text).collect(Collectors.joining(" "));
            DueTimes times = DueTimes.of(Timetable.cron(cron, "UTC"));
            long first = times.next(START + random.nextInt(60_000));
            LocalDateTime time = LocalDateTime.ofInstant(Instant.ofEpochMilli(START), ZoneOffset.UTC);
            long due = first;
            for (int i = 0; i < 5; i++) {
                do {
                    time = matchesDay(fields, time)
                            ? time.plusMinutes(1)
                            : time.toLocalDate().plusDays(1).atStartOfDay();
                } while (!matches(fields, time));
                assertThat(Instant.ofEpochMilli(due))
                        .as("seed %s: %s", seed, cron)
                        .isEqualTo(time.toInstant(ZoneOffset.UTC));
                long next = times.next(due);
                assertThat(List.of(times.latest(first, due), times.latest(first, next - 1)))
                        .containsOnly(due);
                due = next;
            }
        }
    }

    private static boolean matches(List<Field> fields, LocalDateTime time) {
        return fields.get(0).values().contains(time.getMinute())
                && fields.get(1).values().contains(time.getHour())
                && matchesDay(fields, time);
    }

    private static boolean matchesDay(List<Field> fields, LocalDateTime time) {
        int weekday = time.getDayOfWeek().getValue();
        boolean ofMonth = fields.get(2).values().contains(time.getDayOfMonth());
        boolean ofWeek = fields.get(4).values().contains(weekday)
                || fields.get(4).values().contains(weekday % 7);
        boolean both =
                fields.get(2).text().startsWith("*") || fields.get(4).text().startsWith("*");
        return fields.get(3).values().contains(time.getMonthValue()) && (both ? ofMonth && ofWeek : ofMonth || ofWeek);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @reboot         | it is none of @hourly
            daily           | it has 1 field
            0 0 9 * * MON   | it has 6 fields
            0 7 * * * America/Los_Angeles | as with --zone
            CRON_TZ=UTC 0 7 * * * | as with --zone
            60 9 * * *      | its minute is '60'
            0 24 * * *      | its hour is '24'
            0 9 0 * *       | its day of month is '0'
            0 9 L * *       | its day of month is 'L'
            0 9 * 13 *      | its month is '13'
            0 9 * * MONDAY  | its day of week is 'MONDAY'
            0 9 * * 8       | its day of week is '8'
            */0 * * * *     | its minute is '*/0'
            0 0 30 2 *      | none of its months has a day 30
            """)
    void aWrongExpressionGetsOneLineWithAnExample(String cron, String why) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DueTimes.of(DueTimes.portable(Timetable.cron(cron, "UTC"))))
                .withMessageContaining(why)
                .withMessageEndingWith("such as '0 9 * * MON-FRI'")
                .withMessageNotContaining("\n");
    }

    @ParameterizedTest
    @CsvSource({"Berlin", "CET", "+01:00"})
    void aWrongZoneGetsOneLineWithAnExample(String zone) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DueTimes.of(Timetable.cron("* * * * *", zone)))
                .withMessage("'" + zone + "' is not the name of a time zone; use one like Europe/Berlin or UTC");
    }

    @Test
    void anyFieldIsRejectedOrHasANextTime() {
        List<String> words = List.of("*", "0", "7", "29", "31", "99", "JUL", "WED", "SUN", "LLL", "WWW", "LWL", "XYZ");
        Random random = new Random(Tier.seedOr(1));
        int accepted = 0;
        for (int i = 0; i < 5_000; i++) {
            StringBuilder field = new StringBuilder(words.get(random.nextInt(words.size())));
            for (int left = random.nextInt(4); left > 0; left--) {
                field.append("-/,".charAt(random.nextInt(3))).append(words.get(random.nextInt(words.size())));
            }
            String[] fields = {"0", "0", "29", "2", "*/7"};
            fields[random.nextInt(fields.length)] = field.toString();
            DueTimes times;
            try {
                times = DueTimes.of(Timetable.cron(String.join(" ", fields), "Europe/Berlin"));
            } catch (IllegalArgumentException rejected) {
                assertThat(rejected).hasMessageContaining("is not a cron expression");
                continue;
            }
            assertThat(times.next(START)).isGreaterThan(START);
            accepted++;
        }
        assertThat(accepted).isGreaterThan(100);
    }
}
