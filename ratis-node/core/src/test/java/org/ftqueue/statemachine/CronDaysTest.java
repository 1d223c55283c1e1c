package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.stream.LongStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.QueueCommand.Query.ListSchedules;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.schedule.DueTimes;
import org.ftqueue.schedule.TimetableCheck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new cron line has one reading, and a stored one keeps its days. */
class CronDaysTest {
    private static final long YEAR_2027 = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
    private static final long YEAR_2028 = Instant.parse("2028-01-01T00:00:00Z").toEpochMilli();

    @ParameterizedTest
    @CsvSource({
        "0 9 1-7 * +TUE, 0 9 1-7 * +TUE, 12",
        "0 9 1-7 * |tue, 0 9 1-7 * |tue, 124",
        "0 9 13 * +FRI-SAT, 0 9 13 * +FRI-SAT, 4",
        "0 9 * * +TUE, 0 9 * * TUE, 52",
        "0 9 ? * FRI-MON, '0 9 * * 5-6,0-1', 209",
        "0 9 15 * ?, 0 9 15 * *, 12"
    })
    void aLineWithOneReadingIsListedAndRunsOnItsDays(String typed, String listed, long runsIn2027) {
        ItemRig cluster = ItemRig.at(Level.NEWEST);
        assertThat(add(cluster, typed, Level.NEWEST)).isInstanceOf(Outcome.Applied.class);

        assertThat(listed(cluster)).isEqualTo(listed);
        assertThat(runs(cluster)).isEqualTo(runsIn2027);
        assertThat(add(cluster, listed, Level.NEWEST)).isInstanceOf(Outcome.Applied.class);
    }

    @ParameterizedTest
    @CsvSource({"0 9 1-7 * 2, 0 9 1-7 * |2, 124, +2", "0 9 ? * 2-6, 0 9 * * 2-6, 261, Quartz"})
    void aLineWithTwoReadingsIsRefusedUnlessItIsStored(String typed, String listed, long runsIn2027, String remedy) {
        assertThat(add(ItemRig.at(Level.NEWEST), typed, Level.NEWEST).toString())
                .contains("two readings", remedy);

        ItemRig older = ItemRig.at(Level.NINTH);
        assertThat(add(older, typed, Level.NINTH)).isInstanceOf(Outcome.Applied.class);
        older.deliver(Rig.raiseLevel(Level.NEWEST));

        assertThat(add(older, typed, Level.NEWEST)).isInstanceOf(Outcome.Applied.class);
        assertThat(add(older, listed, Level.NEWEST)).isInstanceOf(Outcome.Applied.class);
        assertThat(listed(older)).isEqualTo(listed);
        assertThat(runs(older)).isEqualTo(runsIn2027);
    }

    @Test
    void olderNodesGetNoMark() {
        ItemRig older = ItemRig.at(Level.NINTH);
        assertThat(add(older, "0 9 1-7 * +TUE", Level.NINTH).toString()).contains("NOT_YET");
        assertThat(add(older, "0 9 * * |TUE", Level.NINTH).toString()).contains("needs two fields");
        add(older, "0 9 1-7 * |TUE", Level.NINTH);
        assertThat(listed(older)).isEqualTo("0 9 1-7 * TUE");
    }

    private static Outcome add(ItemRig cluster, String line, Level level) {
        ScheduleDefinition schedule =
                new ScheduleDefinition("report", Timetable.cron(line, "UTC"), Label.of("jobs"), new byte[0]);
        Envelope request = Envelope.command(
                Machine.QUEUE,
                new RequestId(new SessionId(new Position(1, 0)), 1),
                0,
                QueueOps.encode(new AddSchedule(schedule, false)));
        return TimetableCheck.refusal(request, level)
                .orElseGet(() -> cluster.ask(QueueOps.decodeCommand(
                        TimetableCheck.portable(request, level).command())));
    }

    private static Timetable.Cron times(ItemRig cluster) {
        return (Timetable.Cron) cluster.query(ScheduleOps.LIST_SCHEDULES, ListSchedules.FIRST)
                .schedules()
                .get(0)
                .definition()
                .timetable();
    }

    private static String listed(ItemRig cluster) {
        return times(cluster).expression();
    }

    private static long runs(ItemRig cluster) {
        DueTimes times = DueTimes.of(times(cluster));
        return LongStream.iterate(times.next(YEAR_2027), due -> due < YEAR_2028, times::next)
                .count();
    }
}
