package org.ftqueue.lab.spacetime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;

class SpaceTimeTest {
    private static final Event SENT = Event.of("s", "A", 2_000_000_000L, Event.Kind.SEND, "sent");
    private static final Event RECEIVED = Event.of("r", "B", 1_500_000_000L, Event.Kind.RECEIVE, "received");

    private static SpaceTime run(List<Event> events, List<Message> messages) {
        return new SpaceTime("", "", List.of("A", "B"), events, messages, List.of());
    }

    @Test
    void nothingIsReceivedBeforeItWasSent() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(List.of(SENT, RECEIVED), List.of(new Message.Delivered("s", "r", "hello"))))
                .withMessage("backwards in time: event r of B at 1.500000 s receives message 'hello' of"
                        + " event s of A at 2.000000 s");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(List.of(SENT), List.of(new Message.Lost("s", "B", 1, "hello"))))
                .withMessageStartingWith("message 'hello' is lost at 0.000000 s, before it was sent");
    }

    @Test
    void nothingDependsOnWhatComesLater() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(List.of(RECEIVED.dependingOn(List.of("s")), SENT), List.of()))
                .withMessageContaining("event r of B at 1.500000 s depends on event s of A");
        assertThatIllegalArgumentException().isThrownBy(() -> run(List.of(SENT.dependingOn(List.of("s"))), List.of()));
    }

    /** Of one moment the order given counts, so that there is never a circle. */
    @Test
    void whatHappensAtOneMomentIsInTheOrderGiven() {
        Event first = Event.of("1", "A", 5, Event.Kind.SEND, "");
        Event second = Event.of("2", "B", 5, Event.Kind.RECEIVE, "");
        List<Message> message = List.of(new Message.Delivered("1", "2", ""));
        assertThat(run(List.of(first, second), message).events()).containsExactly(first, second);
        assertThatIllegalArgumentException().isThrownBy(() -> run(List.of(second, first), message));
        assertThat(run(List.of(SENT, RECEIVED), List.of()).events()).containsExactly(RECEIVED, SENT);
    }

    @Test
    void everyNameMustBeKnown() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(List.of(Event.of("x", "C", 0, Event.Kind.SEND, "")), List.of()))
                .withMessage("event x is at C, which is not one of the processes A, B");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(List.of(SENT, SENT), List.of()))
                .withMessage("two events have the id s");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(List.of(SENT), List.of(new Message.Delivered("s", "nowhere", "m"))))
                .withMessage("message 'm': there is no event with the id nowhere");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(List.of(SENT), List.of(new Message.UnderWay("s", "A", "m"))))
                .withMessage("message 'm' goes from A to itself");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new SpaceTime("", "", List.of("A", "A"), List.of(), List.of(), List.of()));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new SpaceTime("", "", List.of(), List.of(), List.of(), List.of()));
        assertThatIllegalArgumentException().isThrownBy(() -> Span.of("A", 5, 4, Span.Kind.WAIT, ""));
        assertThatIllegalArgumentException().isThrownBy(() -> Event.of("x", "A", -1, Event.Kind.SEND, ""));
    }
}
