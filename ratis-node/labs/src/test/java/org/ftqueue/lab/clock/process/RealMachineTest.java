package org.ftqueue.lab.clock.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.Message;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.Step;
import org.ftqueue.lab.clock.log.EventCsv;
import org.ftqueue.lab.clock.log.LogWriter;
import org.ftqueue.lab.clock.plan.RunPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** By a clock that goes on when it is looked at, so no test waits. */
class RealMachineTest {
    private static final RunPlan PLAN = new RunPlan(RunSettings.of(List.of(10, 10), 20), 1, RunPlan.World.REAL);

    private static final Instant BEGAN_AT = Instant.parse("2026-03-01T09:30:00Z");

    private static final long PERIOD_NANOS = RunSettings.SECOND / 10;
    private static final long STALL_MILLIS = 500;
    private static final long STALLED_MILLIS = 1_000;

    @TempDir
    private Path temporary;

    private static Clock jumping(long stepNanos) {
        long[] now = {0};
        return () -> now[0] += stepNanos;
    }

    private List<Event> run(Clock clock, Queue<Message> arrived) throws IOException {
        Path file = temporary.resolve("A.csv");
        try (LogWriter log = new LogWriter(file)) {
            new RealMachine(PLAN, 0, log, send -> {}, arrived, clock).run(0, BEGAN_AT);
        }
        return Files.readAllLines(file).stream().skip(1).map(EventCsv::parse).toList();
    }

    /** A clock that goes on by a millisecond at every look, but for one second in which the computer had no time. */
    private static Clock stalling() {
        long[] millis = {0};
        return () -> {
            millis[0] = millis[0] == STALL_MILLIS ? STALL_MILLIS + STALLED_MILLIS : millis[0] + 1;
            return TimeUnit.MILLISECONDS.toNanos(millis[0]);
        };
    }

    @Test
    void ticksThatAreLateByAPeriodAreLeftOutAndTheOthersComeAtTheirTimes() throws IOException {
        // An interrupted thread does not wait, so it looks at the clock again and again.
        Thread.currentThread().interrupt();
        List<Event> events = run(stalling(), new ArrayDeque<>());
        assertThat(Thread.interrupted()).isTrue();
        long planned = PLAN.settings().durationNanos() / PERIOD_NANOS;
        assertThat(events).as("ten planned in the stall, and one made after it").hasSize((int) planned - 9);
        long phaseNanos = events.get(0).timeNanos();
        List<Long> lateMillis = events.stream()
                .map(event -> TimeUnit.NANOSECONDS.toMillis((event.timeNanos() - phaseNanos) % PERIOD_NANOS))
                .filter(millis -> millis > 5 && millis < 95)
                .toList();
        assertThat(lateMillis).as("the one after the stall").hasSize(1);
        assertThat(events).extracting(Event::number).isSorted().endsWith((long) events.size());
    }

    /** So that a log has the send of every message, whatever is killed. */
    @Test
    void aSendIsInTheLogBeforeItsMessageLeaves() throws IOException {
        Path file = temporary.resolve("A.csv");
        List<String> logged = new ArrayList<>();
        try (LogWriter log = new LogWriter(file)) {
            Consumer<Step.Send> network = send -> logged.addAll(linesOf(file, send));
            new RealMachine(PLAN, 0, log, network, new ConcurrentLinkedQueue<>(), jumping(RunSettings.SECOND / 10))
                    .run(0, BEGAN_AT);
        }
        assertThat(logged).isNotEmpty().allMatch(line -> line.contains(",send,"));
    }

    @Test
    void everyLineHasTheTimeOfDay() throws IOException {
        List<Event> events = run(jumping(RunSettings.SECOND), new ArrayDeque<>());
        List<String> lines = Files.readAllLines(temporary.resolve("A.csv"));
        assertThat(events).isNotEmpty().allSatisfy(event -> {
            Instant timeOfDay = BEGAN_AT.plusNanos(event.timeNanos());
            assertThat(lines.get((int) event.number()))
                    .endsWith("," + timeOfDay.toString().replace("Z", ".000000Z"));
        });
    }

    private static List<String> linesOf(Path file, Step.Send send) {
        try {
            String beginning = "A," + send.message().number() + ",";
            List<String> lines = Files.readAllLines(file).stream()
                    .filter(line -> line.startsWith(beginning))
                    .toList();
            return lines.isEmpty() ? List.of("not there: " + send) : lines;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void whatArrivedIsTakenOneATick() throws IOException {
        Queue<Message> arrived = new ArrayDeque<>(List.of(new Message(1, 1, 50), new Message(1, 2, 40)));
        List<Event> events = run(jumping(RunSettings.SECOND), arrived);
        assertThat(events.get(0).kind()).isEqualTo(Event.Kind.RECEIVE);
        assertThat(events.get(0).clock()).isEqualTo(51);
        assertThat(events.get(0).queueLength()).isEqualTo(1);
        assertThat(events.get(1).clock()).isEqualTo(52);
        assertThat(events.get(1).queueLength()).isZero();
    }

    /** Whoever puts the logs of two machines in the order of time finds the send of all that waits first. */
    @Test
    void whatArrivesWhileTheClockIsReadWaitsForTheNextTick() throws IOException {
        Queue<Message> arrived = new ArrayDeque<>();
        long[] looks = {0};
        List<Event> events = run(
                () -> {
                    arrived.add(new Message(1, ++looks[0], 1));
                    return looks[0] * PERIOD_NANOS;
                },
                arrived);
        assertThat(events).isNotEmpty().allSatisfy(event -> {
            long sentBefore = event.timeNanos() / PERIOD_NANOS - 1;
            assertThat(event.number() + event.queueLength()).isEqualTo(sentBefore);
        });
    }
}
