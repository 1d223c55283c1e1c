package org.ftqueue.shell.command.top;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.FullScreen.Line;

/** Gives tests of other packages the lines that {@code top} draws for a cluster without queues. */
public final class TopLines {
    private TopLines() {}

    public static List<Line> of(ClusterView view) {
        Look look = new Look(0, Optional.of("demo"), view);
        Overview overview = Overview.of(Optional.empty(), look, OptionalLong.empty(), List.of(), OptionalLong.empty());
        return new Drawing(overview, Drawing.View.of(Sort.SIZE, Duration.ofSeconds(1)), 120, 40).lines();
    }
}
