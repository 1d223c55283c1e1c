package org.ftqueue.internal.connection;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.queue.WaitState;
import org.ftqueue.internal.wire.ClientFrame;

/** What the connected node is to say of queues that were empty. Gone with the connection. Confined to the client's thread. */
final class ItemAwaits {
    private final Route route;
    private final LongSupplier correlations;
    private final Map<Long, LongConsumer> waiting = new HashMap<>();
    private final Map<Long, Consumer<WaitState>> checks = new HashMap<>();
    private final Map<Long, Consumer<Outcome>> holds = new HashMap<>();
    private final EventThread thread;
    private boolean flushing;

    ItemAwaits(Route route, EventThread thread, LongSupplier correlations) {
        this.thread = thread;
        this.route = route;
        this.correlations = correlations;
    }

    /**
     * Asks the connected node to say when the queue may hold an item.
     *
     * @param ready gets the ticket, or 0 when the link went down; called once
     * @return the correlation, to cancel with; 0 if there is no link, and then {@code ready} is not called
     */
    long await(QueueRef queue, long afterIndex, long ticket, LongConsumer ready) {
        return start(correlation -> new ClientFrame.Await(correlation, afterIndex, ticket, queue), ready);
    }

    /** As {@link #await}, for the end of the item or batch of this encoded query. */
    long awaitEnd(byte[] query, Runnable ready) {
        return start(correlation -> new ClientFrame.AwaitEnd(correlation, query), ticket -> ready.run());
    }

    private long start(LongFunction<ClientFrame> frame, LongConsumer ready) {
        if (!route.isReady()) {
            return 0;
        }
        long correlation = correlations.getAsLong();
        waiting.put(correlation, ready);
        route.send(frame.apply(correlation));
        flushSoon();
        return correlation;
    }

    /** Asks the node for the state of an await. {@code answered} is called at most once, and never if the node cannot tell. */
    void check(long correlation, Consumer<WaitState> answered) {
        if (route.isReady()) {
            checks.put(correlation, answered);
            route.send(new ClientFrame.CheckAwait(correlation));
            flushSoon();
        }
    }

    /**
     * Leaves a take with the node, which must {@linkplain Route#holdsTakes hold takes}. {@code answered} is called at most once.
     *
     * @return what forgets {@code answered}
     */
    Runnable hold(List<Long> awaits, Envelope take, Consumer<Outcome> answered) {
        long correlation = correlations.getAsLong();
        holds.put(correlation, answered);
        route.send(new ClientFrame.Hold(correlation, awaits, take));
        flushSoon();
        return () -> holds.remove(correlation);
    }

    /** Takes an answer that belongs to no operation. */
    void answered(long correlation, Outcome outcome) {
        Consumer<Outcome> hold = holds.remove(correlation);
        if (hold != null) {
            hold.accept(outcome);
        }
        Consumer<WaitState> check = checks.remove(correlation);
        if (check != null && outcome instanceof Outcome.Applied applied) {
            check.accept(WaitState.of(applied));
        }
    }

    void cancel(long correlation) {
        checks.remove(correlation);
        waiting.remove(correlation);
        if (route.isReady()) {
            route.send(new ClientFrame.CancelAwait(correlation));
            flushSoon();
        }
    }

    /** Sends the frames of one turn together, since each write wakes the node. */
    private void flushSoon() {
        if (!flushing) {
            flushing = true;
            thread.execute(() -> {
                flushing = false;
                route.flush();
            });
        }
    }

    void ready(long correlation, long ticket) {
        LongConsumer ready = waiting.remove(correlation);
        if (ready != null) {
            ready.accept(ticket);
        }
    }

    /** The connection is gone. */
    void lost() {
        List<LongConsumer> told = new ArrayList<>(waiting.values());
        waiting.clear();
        checks.clear();
        told.forEach(ready -> ready.accept(0));
    }
}
