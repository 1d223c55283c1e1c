package org.ftqueue.shell.command.labs.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.lab.sequencer.MemberEvent;
import org.ftqueue.lab.spacetime.Event;
import org.ftqueue.lab.spacetime.Message;
import org.ftqueue.lab.spacetime.SpaceTime;
import org.ftqueue.lab.spacetime.SpaceTimeHtml;
import org.ftqueue.lab.spacetime.Span;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** One real run over loopback. A slow machine may add probes and repeated packets, so these tests allow for more events. */
class SequencerDiagramTest {
    private static LossExperiment.Run run;

    @BeforeAll
    static void recordOnce() throws InterruptedException {
        run = LossExperiment.run(Waits.TIMEOUT);
    }

    private static List<MemberEvent> eventsOf(int member) {
        List<MemberEvent> events = new ArrayList<>();
        for (Recording.Entry entry : run.entries()) {
            if (entry.step() instanceof Recording.AtMember at && at.member() == member) {
                events.add(at.event());
            }
        }
        return events;
    }

    private static List<Packet.Order> deliveredBy(int member) {
        return eventsOf(member).stream()
                .filter(MemberEvent.Delivered.class::isInstance)
                .map(event -> ((MemberEvent.Delivered) event).order())
                .toList();
    }

    @Test
    void allMembersDeliverTheSameRequestsInTheSameOrder() {
        assertThat(deliveredBy(0)).extracting(Packet.Order::number).containsExactly(7L, 8L, 9L);
        assertThat(deliveredBy(1)).isEqualTo(deliveredBy(0));
        assertThat(deliveredBy(2)).isEqualTo(deliveredBy(0));
    }

    @Test
    void eachNumberIsAssignedAndAnsweredByTheMemberWhoseTurnItIs() {
        for (Packet.Order order : deliveredBy(0)) {
            for (int member = 0; member < LossExperiment.MEMBERS; member++) {
                List<MemberEvent> duties = List.of(
                        new MemberEvent.Multicast(order),
                        new MemberEvent.Replied(order.frames().get(0)));
                if (order.number() % LossExperiment.MEMBERS == member) {
                    assertThat(eventsOf(member)).containsSubsequence(duties);
                } else {
                    assertThat(eventsOf(member))
                            .doesNotContainAnyElementsOf(duties)
                            .doesNotContain(new MemberEvent.Turn(order.number()));
                }
            }
        }
    }

    @Test
    void theLossIsFollowedByGapNackRepairAndDelivery() {
        Packet.Order lost = deliveredBy(1).get(0);
        EventText text = new EventText(frame -> "x");
        // Without the peer: the protocol may ask either of the other members.
        List<String> story = run.entries().stream()
                .map(entry -> entry.step() instanceof Recording.AtMember at
                        ? (at.member() == 0 ? "0 " : "other ")
                                + text.of(at.event())
                                        .replaceFirst(" (to|from) member [12]$", "")
                                        .replaceFirst("(NACK for #7)( to #8)?(, request x)*", "$1")
                        : entry.step().toString())
                .toList();
        assertThat(story)
                .containsSubsequence(
                        "other sends ORDER #7 = x to all members",
                        new Recording.Lost(1, 0, lost).toString(),
                        "0 finds a gap: #7 is missing",
                        "0 sends NACK for #7",
                        "other receives NACK for #7 from member 0",
                        "other resends ORDER #7 = x to member 0",
                        "0 delivers #7 = x",
                        "0 delivers #8 = x",
                        "0 has the turn for #9",
                        "0 sends ORDER #9 = x to all members");
    }

    @Test
    void theDiagramShowsTheStory() {
        SpaceTime diagram = RunPicture.of(run);
        for (String member : List.of("member 0", "member 1", "member 2")) {
            assertThat(diagram.events())
                    .filteredOn(event -> event.process().equals(member))
                    .extracting(Event::label)
                    .containsSubsequence("delivers A", "delivers B", "delivers C", "result: A B C");
            assertThat(diagram.events())
                    .flatExtracting(Event::details)
                    .contains(
                            member + " receives request A from a client", member + " receives request B from a client");
        }
        assertThat(diagram.spans())
                .extracting(span -> span.process() + ", " + span.label())
                .contains("member 1, turn: 7 mod 3 = 1", "member 2, turn: 8 mod 3 = 2", "member 0, turn: 9 mod 3 = 0");
        assertThat(diagram.spans())
                .filteredOn(span -> span.kind() == Span.Kind.STALL)
                .extracting(span -> span.process() + ", " + span.label())
                .contains("member 0, gap: #7 missing");
        assertThat(diagram.messages())
                .filteredOn(Message.Lost.class::isInstance)
                .extracting(lost -> ((Message.Lost) lost).toProcess())
                .containsOnly("member 0");
        assertThat(SpaceTimeHtml.of(diagram, RunPicture.explanation(run)))
                .contains("<li>The ORDER for #7 is lost", "repair: resends #7", "has the turn");
    }

    @Test
    void aFullRecordingTakesNoMoreAndEndsTheRun() {
        Recording recording = new Recording();
        for (int i = 0; i < Recording.MAX_ENTRIES; i++) {
            recording.add(new Recording.Pushed("A"));
        }
        recording.add(new Recording.Answered("A"));
        assertThat(recording.entries()).hasSize(Recording.MAX_ENTRIES);
        assertThatThrownBy(() -> recording.await(Recording.Answered.class::isInstance, Waits.TIMEOUT, "the reply"))
                .hasMessageContaining("limit of 10000 events before the reply");
    }

    @Test
    void aTraceSkipsWhatExceedsItsRateAndSaysSo() {
        List<String> lines = new ArrayList<>();
        AtomicLong nanos = new AtomicLong();
        EventPrinter printer = new EventPrinter(lines::add, nanos::get);
        for (int i = 0; i < 3 * EventPrinter.MAX_EVENTS_PER_SECOND; i++) {
            printer.accept(new MemberEvent.Turn(4));
        }
        nanos.set(Duration.ofSeconds(1).toNanos());
        printer.accept(new MemberEvent.Gap(5, false));
        assertThat(lines)
                .hasSize(EventPrinter.MAX_EVENTS_PER_SECOND + 2)
                .endsWith(
                        "has the turn for #4",
                        "has printed 1000 events in this second, and skips the rest of it",
                        "finds a gap: #5 is missing");
    }
}
