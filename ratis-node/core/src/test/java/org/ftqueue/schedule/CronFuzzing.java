package org.ftqueue.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;
import org.ftqueue.api.Timetable;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.statemachine.queue.RandomCommands;

/** A cron expression, and after a line break its zone. An accepted timetable has rising due times, also in its stored spelling. */
public final class CronFuzzing implements FuzzTarget {

    @Override
    public void run(byte[] input) throws IOException {
        String[] lines = new String(input, UTF_8).split("\n", 2);
        Timetable typed;
        DueTimes asTyped;
        try {
            typed = Timetable.cron(lines[0], lines.length > 1 ? lines[1] : "UTC");
            asTyped = DueTimes.of(typed);
        } catch (IllegalArgumentException refusal) {
            assertThat(refusal.getMessage()).isNotBlank();
            return;
        }
        assertRising(asTyped);
        try {
            assertRising(DueTimes.of(DueTimes.portable(typed)));
        } catch (IllegalArgumentException refusal) {
            assertThat(refusal.getMessage()).isNotBlank();
        }
    }

    private static void assertRising(DueTimes times) {
        long first = times.next(RandomCommands.FIRST_DAY_MILLIS);
        assertThat(first).isGreaterThan(RandomCommands.FIRST_DAY_MILLIS).isLessThan(times.next(first));
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return FuzzTarget.bytesOf(FuzzTarget.cellsOf(DueTimesTest.class, "@[a-z]+|[0-9*]\\S*( \\S+){4}").stream()
                .flatMap(cron -> Stream.of(cron, cron + "\nEurope/Berlin")));
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "schedule/DueTimes.java",
                "static Timetable portable(Timetable typed) {",
                "typed.toString().contains(\"41\")");
    }
}
