package org.ftqueue.shell.command.labs.sequencer.multicast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** What goes from process to process as text. */
class MemberWordsTest {
    private static final MulticastPlan PLAN = new MulticastPlan(3, 0.01, 1400, true, 32, 4, 2, 3);

    @Test
    void aPlanIsReadAsItWasWritten() {
        assertThat(MulticastPlan.of(PLAN.words())).isEqualTo(PLAN);
    }

    @Test
    void aPlaceIsReadAsItWasWritten() {
        Place place = new Place(1, List.of(10_000, 10_001, 10_002));
        assertThat(Place.of(place.word())).isEqualTo(place);
        assertThatThrownBy(() -> new Place(3, place.ports())).hasMessage("there is no member 3 of 3");
    }

    @Test
    void figuresAreReadAsTheyWereWritten() {
        Histogram nanos = new Histogram(1_000_000, 3);
        nanos.recordValue(17_000);
        MemberFigures figures = new MemberFigures(1.5e6, 5e5, 12, true, nanos);
        assertThat(MemberFigures.of(figures.line())).isEqualTo(figures);
    }

    @Test
    void whatCannotBeMeasuredIsRefused() {
        assertThatThrownBy(() -> new MulticastPlan(0, 0, 1400, false, 32, 0, 0, 1))
                .hasMessage("--members is 1 to 64, not 0");
        assertThatThrownBy(() -> new MulticastPlan(3, 1, 1400, false, 32, 0, 0, 1))
                .hasMessage("--loss must be a fraction below 1, not 1.0");
        assertThatThrownBy(() -> new MulticastPlan(3, 0, 1400, false, 8, 0, 0, 1))
                .hasMessage("--size is 16 to half a datagram, 700, not 8");
        assertThatThrownBy(() -> new MulticastPlan(3, 0, 1400, false, 32, 0, 0, 0))
                .hasMessage("--seconds is 1 to 3600, not 0");
    }
}
