package org.ftqueue.internal.connection;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Extend;
import org.ftqueue.api.Reason;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.OpIndex;
import org.jspecify.annotations.Nullable;

/**
 * Sends the extensions of a client's workers, so that none waits behind bulk data. A node stops reading a connection while a large request
 * waits for its turn, and a session executes its commands in order. So from a worker's first large request, or the first extension that
 * would have to wait, extensions have a second connection and session. Questions about earlier requests use that connection too, since an
 * answer can hold a new lease. Python's {@code _heartbeats.py} is the same. Confined to the client's thread.
 */
public final class Heartbeats {
    /** A node lets no smaller request wait for a turn. */
    public static final int BULK_BYTES = 32 << 10;

    private final Dispatcher main;
    private final Supplier<Optional<Dispatcher>> connect;
    private @Nullable Dispatcher second;

    /** The {@link Session#cluster} of the main connection, to which the second one belongs. */
    private int secondCluster;

    /** @param connect opens another connection to the same cluster; empty if the route has no turns */
    Heartbeats(Dispatcher main, Supplier<Optional<Dispatcher>> connect) {
        this.main = main;
        this.connect = connect;
    }

    /** Extends a lease of this {@link Session#cluster}. {@code answered} gets up to two answers, each in a task of the client's thread. */
    public void send(Extend extension, int cluster, Consumer<Answer> answered) {
        Dispatcher beside = secondFor(cluster, false);
        // The cluster may have no space for another connection or session.
        boolean onMain = beside == null || !beside.isServed();
        if (onMain) {
            submit(main, extension, cluster, answered);
        }
        if (beside != null) {
            submit(beside, extension, 0, answer -> {
                if (!(answer.outcome() instanceof Outcome.Rejected refusal) || refusal.reason() == Reason.LEASE_LOST) {
                    answered.accept(answer);
                } else if (!onMain && !refusal.reason().passing()) {
                    submit(main, extension, cluster, answered);
                }
            });
        }
    }

    /** Opens the second connection for a large request that follows. Returns whether extensions go over it alone already. */
    public boolean expectBulk(int cluster) {
        Dispatcher beside = secondFor(cluster, true);
        return beside != null && beside.isServed();
    }

    /** Returns the connection on which to ask for the outcome of this command. A small one passes bulk data. */
    Requests toAsk(QueueCommand command) {
        boolean passes = main.hasBacklog(BULK_BYTES) && OpIndex.encode(command).length < BULK_BYTES;
        Dispatcher beside = passes ? secondFor(main.session().cluster(), true) : null;
        return new Requests(beside != null && beside.route().isReady() ? beside : main);
    }

    private static void submit(Dispatcher over, Extend extension, int cluster, Consumer<Answer> answered) {
        var unused = new Requests(over).submit(extension, cluster).thenAcceptAsync(answered, over.thread());
    }

    private @Nullable Dispatcher secondFor(int cluster, boolean isNeeded) {
        if (main.isClosed() || cluster != main.session().cluster()) {
            return null;
        }
        if (secondCluster != cluster) {
            var unused = close();
            secondCluster = cluster;
        }
        if (second == null && (isNeeded || main.hasBacklog(BULK_BYTES))) {
            second = connect.get().orElse(null);
        }
        return second;
    }

    /** Closes the second session and its connection, if there is one. A later extension can open another. */
    public CompletableFuture<Void> close() {
        Dispatcher closing = second;
        second = null;
        if (closing == null) {
            return CompletableFuture.completedFuture(null);
        }
        var id = closing.session().id().filter(open -> closing.isServed());
        if (id.isEmpty()) {
            closing.close();
            return CompletableFuture.completedFuture(null);
        }
        Operation farewell = new Operation(
                correlation -> new ClientFrame.Submit(correlation, Envelope.close(id.get())), closing.deadlineNanos());
        closing.unnumbered(farewell);
        return farewell.future().thenRun(closing::close);
    }
}
