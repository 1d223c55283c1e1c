package org.ftqueue.lab.clock.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.VirtualRun;
import org.ftqueue.lab.clock.log.EventCsv;
import org.junit.jupiter.api.Test;

class RunAnalysisTest {
    /** Four seconds of two machines: B sends at 1 and 3, and A, which makes one tick a second, receives once. */
    private static final String LOG = """
            B,1,500000000,internal,7,1,1,0,,0,0
            B,2,1000000000,send,1,2,1,0,A,2,2
            B,3,1500000000,internal,4,3,1,0,,0,0
            A,1,2000000000,receive,0,3,3,0,B,2,2
            B,4,2500000000,internal,9,4,1,0,,0,0
            A,2,2900000000,internal,5,4,1,0,,0,0
            B,5,3000000000,send,2,5,1,0,A,5,5
            """;

    private static RunFigures figures() {
        RunAnalysis analysis = new RunAnalysis(List.of(1, 2), RunSettings.SECOND);
        LOG.lines().map(EventCsv::parse).forEach(analysis);
        return analysis.finish(4 * RunSettings.SECOND);
    }

    @Test
    void eachMachineIsAddedUp() {
        MachineFigures a = figures().machines().get(0);
        assertThat(a.ticks()).isEqualTo(2);
        assertThat(a.received()).isEqualTo(1);
        assertThat(a.sent()).isZero();
        assertThat(a.clock()).isEqualTo(4);
        assertThat(a.jumps().mean()).isEqualTo(2);
        assertThat(a.jumps().max()).isEqualTo(3);
        assertThat(a.queueLengths().count()).isEqualTo(1);
        assertThat(a.gaps()).isEqualTo(1);
        assertThat(a.skipped()).isEqualTo(2);
        assertThat(a.longestGap()).isEqualTo(2);
        assertThat(a.achieved(4 * RunSettings.SECOND)).isEqualTo(0.5);
        MachineFigures b = figures().machines().get(1);
        assertThat(b.sent()).isEqualTo(2);
        assertThat(b.gaps()).isZero();
        assertThat(b.achieved(4 * RunSettings.SECOND)).isEqualTo(0.625);
    }

    /** A moment is before what happens at it: the send at 1 s is seen at 2 s. */
    @Test
    void momentsShowClocksAndQueues() {
        assertThat(figures().moments())
                .containsExactly(
                        new Moment(0, List.of(0L, 0L), List.of(0L, 0L)),
                        new Moment(RunSettings.SECOND, List.of(0L, 1L), List.of(0L, 0L)),
                        new Moment(2 * RunSettings.SECOND, List.of(0L, 3L), List.of(1L, 0L)),
                        new Moment(3 * RunSettings.SECOND, List.of(4L, 4L), List.of(0L, 0L)),
                        new Moment(4 * RunSettings.SECOND, List.of(4L, 5L), List.of(1L, 0L)));
        assertThat(figures().moments()).extracting(Moment::spread).containsExactly(0L, 1L, 3L, 0L, 1L);
        assertThat(figures().moments().get(2).drift(0)).isEqualTo(3);
    }

    /** So that what is queued at the end is all that was sent and not received, however long the run was. */
    @Test
    void theLastMomentIsTheEnd() {
        RunAnalysis analysis = new RunAnalysis(List.of(1, 2), 2 * RunSettings.SECOND);
        LOG.lines().map(EventCsv::parse).forEach(analysis);
        assertThat(analysis.finish(3 * RunSettings.SECOND + 1).end())
                .isEqualTo(new Moment(3 * RunSettings.SECOND + 1, List.of(4L, 5L), List.of(1L, 0L)));
    }

    @Test
    void speedsAreOfTheSecondHalf() {
        RunFigures figures = figures();
        assertThat(figures.middle().timeNanos()).isEqualTo(2 * RunSettings.SECOND);
        assertThat(figures.leadingSpeed()).isEqualTo(1);
        assertThat(figures.clockSpeed(0)).isEqualTo(2);
        assertThat(figures.driftSpeed(0)).isEqualTo(-1);
        assertThat(figures.queueGrowth(0)).isZero();
    }

    @Test
    void aVirtualRunAddsUp() {
        RunSettings settings = RunSettings.of(List.of(1, 3, 6), 60);
        RunFigures figures = RunAnalysis.ofVirtual(settings, 3);
        List<VirtualRun.Ending> endings = VirtualRun.run(settings, 3, event -> {});
        for (int i = 0; i < settings.machines(); i++) {
            assertThat(figures.machines().get(i).ticks())
                    .isEqualTo(endings.get(i).ticks());
            assertThat(figures.machines().get(i).clock())
                    .isEqualTo(endings.get(i).clock());
            assertThat(figures.machines().get(i).jumps().mean() * endings.get(i).ticks())
                    .isEqualTo(endings.get(i).clock(), within(1e-6));
            assertThat(figures.end().queued().get(i)).isEqualTo(endings.get(i).queued());
            assertThat(figures.machines().get(i).achieved(settings.durationNanos()))
                    .isEqualTo(1);
        }
    }

    @Test
    void recordsOutOfOrderAreRefused() {
        RunAnalysis analysis = new RunAnalysis(List.of(1, 2), RunSettings.SECOND);
        List<Event> events = LOG.lines().map(EventCsv::parse).toList();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Stream.of(events.get(1), events.get(0)).forEach(analysis))
                .withMessageContaining("out of order");
    }

    @Test
    void theConditionNoticesALostSendAndAForgedStamp() {
        List<Event> events = LOG.lines().map(EventCsv::parse).toList();
        assertThat(ClockCondition.violations(events)).isEmpty();
        assertThat(ClockCondition.violations(events.subList(3, 4)))
                .singleElement()
                .asString()
                .contains("the message was never sent");
        List<Event> forged =
                LOG.replace("B,2,2\n", "B,2,1\n").lines().map(EventCsv::parse).toList();
        assertThat(ClockCondition.violations(forged)).singleElement().asString().contains("the timestamp differs");
    }
}
