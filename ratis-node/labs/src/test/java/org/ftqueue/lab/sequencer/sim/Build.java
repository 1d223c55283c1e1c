package org.ftqueue.lab.sequencer.sim;

import java.util.List;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.sequencer.Action;
import org.ftqueue.lab.sequencer.SequencerCore;
import org.ftqueue.lab.sequencer.SequencerSettings;
import org.ftqueue.lab.sequencer.StartingPoint;

/** What the members are made of: the core as it is shipped, or a mutant of it. */
public interface Build {
    Build SHIPPED = new Build() {};

    default SequencerCore core(SequencerSettings settings, StartingPoint start, Randomness randomness, long nowNanos) {
        return new SequencerCore(settings, start, randomness, nowNanos);
    }

    /** What becomes of the actions that the core of {@code settings.self()} asked for. */
    default List<Action> done(SequencerSettings settings, List<Action> asked) {
        return asked;
    }
}
