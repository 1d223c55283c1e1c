package org.ftqueue.edge;

import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.statemachine.ObservedState;

/** A leader that applies at once what it orders, to a state whose digest a test can read. */
public final class ObservedNode extends FakeNode {
    public final ObservedState state;
    private final Level level;

    public ObservedNode(Level level) {
        this.state = new ObservedState(level);
        this.level = level;
    }

    @Override
    public void submit(Envelope envelope, Consumer<Outcome> client) {
        client.accept(state.order(envelope));
    }

    @Override
    public NodeLevels levels() {
        return new NodeLevels(level, Level.NEWEST);
    }
}
