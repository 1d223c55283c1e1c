package org.ftqueue.lab.clock.report;

import java.util.List;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.log.RunSpaceTime;
import org.ftqueue.lab.page.Block;
import org.ftqueue.lab.page.Figure;
import org.ftqueue.lab.spacetime.SpaceTimeSvg;

/** The beginning of a run as a space-time diagram: as much as can be read. */
final class FirstSeconds {
    private static final int MOST_EVENTS = 40;

    private FirstSeconds() {}

    /** Nothing for a run without events. */
    static List<Block> of(Measured run) {
        List<Event> events = run.events().stream().limit(MOST_EVENTS).toList();
        if (events.isEmpty()) {
            return List.of();
        }
        double seconds = events.get(events.size() - 1).timeNanos() / (double) RunSettings.SECOND;
        return List.of(new Block.Drawing(
                "The first %s s. Time runs downwards; an arrow goes from a send to its receive"
                        .formatted(Figure.of(seconds)),
                SpaceTimeSvg.of(RunSpaceTime.of(
                        "The first events",
                        Words.rates(run.settings()),
                        run.settings().machines(),
                        run.recorded().beganAt(),
                        events))));
    }
}
