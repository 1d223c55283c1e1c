package org.ftqueue.ordering;

import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.report.Leadership;

/**
 * Puts envelopes into one total order and tells what became of each. The interface between the servers for clients and the protocols that
 * order: Raft today, the UDP sequencer beside it.
 */
public interface OrderingEngine {

    /**
     * Orders an envelope.
     *
     * <p>Any thread may call it; it does not wait for the disk or the network. Envelopes that one thread submits one
     * after the other are ordered in that sequence. When the outcome is {@link Outcome.Applied} the envelope is on stable
     * storage at a majority. A {@link Outcome.Rejected} without a position means that it was not executed and did not
     * use its number; {@link Outcome.Unknown} that it may have been.
     *
     * @param answer called once: in log order on a thread of the engine, which must not be kept waiting, or before this
     *     returns if the envelope is turned away
     */
    void submit(Envelope envelope, Consumer<Outcome> answer);

    /** Who leads, as this node knows it. Any thread; does not block. */
    Leadership leadership();

    /** Whether {@link #submit} orders envelopes here and now, rather than turning them away. */
    boolean accepting();

    /** Calls {@code listener} after each change of {@link #leadership} or {@link #accepting}, on any thread. */
    void onLeadershipChange(Runnable listener);

    /** Envelopes that wait to be ordered. */
    int pending();
}
