package org.ftqueue.lab.spacetime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LayoutTest {
    private static final int SEEDS = 60;

    private static List<Box> written(Layout layout) {
        List<Box> boxes = new ArrayList<>();
        for (Placed.OfEvent event : layout.events()) {
            boxes.add(event.badge());
            boxes.add(event.caption().box());
        }
        layout.spans().forEach(span -> boxes.add(span.caption().box()));
        new Arrows(layout).place().forEach(message -> message.caption().ifPresent(caption -> boxes.add(caption.box())));
        return boxes;
    }

    private static void nothingOverlaps(String what, Layout layout) {
        List<Box> boxes = written(layout);
        for (int i = 0; i < boxes.size(); i++) {
            assertThat(boxes.get(i).right())
                    .as(what)
                    .isLessThanOrEqualTo(layout.sheet().width());
            assertThat(boxes.subList(0, i))
                    .as("%s: under %s", what, boxes.get(i))
                    .noneMatch(boxes.get(i)::overlaps);
        }
    }

    @Test
    void nothingIsWrittenOverAnythingElse() {
        for (Function<SpaceTime, Sheet> sheet : List.<Function<SpaceTime, Sheet>>of(Sheet::wide, Sheet::narrow)) {
            nothingOverlaps("ring", new Layout(Ring.run(), sheet.apply(Ring.run())));
            for (long seed : Tier.seeds(SEEDS)) {
                SpaceTime run = Crowd.run(seed, 2 + (int) (seed % 5), 80);
                nothingOverlaps("seed " + seed, new Layout(run, sheet.apply(run)));
            }
        }
    }

    @Test
    void laterIsNeverAboveEarlierAndArrowsFall() {
        for (long seed : Tier.seeds(SEEDS)) {
            SpaceTime run = Crowd.run(seed, 3, 120);
            Layout layout = new Layout(run, Sheet.wide(run));
            double before = 0;
            for (Placed.OfEvent event : layout.events()) {
                assertThat(event.y()).as("seed %d", seed).isGreaterThanOrEqualTo(before);
                before = event.y();
            }
            assertThat(new Arrows(layout).place())
                    .as("seed %d", seed)
                    .allSatisfy(message -> assertThat(message.line().toY())
                            .isGreaterThan(message.line().fromY()));
        }
    }

    @Test
    void theRingFitsATelephoneAndASlide() {
        Layout narrow = new Layout(Ring.run(), Sheet.narrow(Ring.run()));
        assertThat(narrow.sheet().width()).isLessThanOrEqualTo(390 - 12);
        Layout wide = new Layout(Ring.run(), Sheet.wide(Ring.run()));
        assertThat(wide.sheet().width()).isLessThanOrEqualTo(1280 - 12);
        assertThat(wide.bottom() + Legend.height(wide)).isLessThanOrEqualTo(700);
    }

    /** Captions that say what happens are drawn whenever there are any; those along arrows where there is room. */
    @Test
    void everyMessageOfTheRingIsNamed() {
        Layout layout = new Layout(Ring.run(), Sheet.wide(Ring.run()));
        assertThat(new Arrows(layout).place())
                .isNotEmpty()
                .allSatisfy(message -> assertThat(message.caption()).isPresent());
        assertThat(layout.spans().get(1).caption().lines()).containsExactly("waits for found 6@1");
    }

    @ParameterizedTest
    @ValueSource(longs = {60, 3_600, 1_000_000})
    void longIdlenessIsCutShortAndMarked(long idleSeconds) {
        long end = idleSeconds * 1_000_000_000L + 4_000_000_000L;
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            events.add(Event.of("e" + i, "A", i * 200_000_000L, Event.Kind.INTERNAL, "tick"));
        }
        events.add(Event.of("end", "A", end, Event.Kind.INTERNAL, "again"));
        SpaceTime run = new SpaceTime("", "", List.of("A"), events, List.of(), List.of());
        Layout layout = new Layout(run, Sheet.wide(run));
        assertThat(layout.bottom()).isLessThan(900);
        assertThat(layout.axis().breaks())
                .extracting(Placed.Tick::text)
                .containsExactly(EventText.decimal(idleSeconds + 0.2, 1) + " s");
        assertThat(layout.axis().ticks()).hasSizeLessThan(60);
    }

    @Test
    void timeIsToScaleWhereThereIsRoom() {
        List<Event> events = new ArrayList<>();
        for (int i = 0; i <= 10; i++) {
            events.add(Event.of("e" + i, "A", i * i * 1_000_000L, Event.Kind.INTERNAL, ""));
        }
        SpaceTime run = new SpaceTime("", "", List.of("A"), events, List.of(), List.of());
        Layout layout = new Layout(run, Sheet.wide(run));
        double first = layout.events().get(5).y();
        assertThat(layout.events().get(10).y() - layout.events().get(8).y())
                .isCloseTo((layout.events().get(8).y() - first) * 36 / 39, within(0.01));
        assertThat(layout.axis().breaks()).isEmpty();
    }
}
