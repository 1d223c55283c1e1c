package org.ftqueue.edge.binary;

import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.StateCopies;
import org.ftqueue.internal.cluster.StateCopy;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.StatusCodec;

/**
 * The copy of the node's state that one client reads. It ends with the connection, or when the client has asked nothing
 * about it for {@link #IDLE_MILLIS}. Confined to the connection's thread.
 */
final class StateDownload {
    static final long IDLE_MILLIS = 30_000;

    /** Parts that one client may ask for before it has them; each takes {@link StateCopies#PART_BYTES} of memory. */
    static final int MAX_PARTS = 4;

    private final NodeId node;
    private final StateCopies copies;
    private final EventThread thread;
    private final Consumer<String> audit;
    private StateCopies.Copy copy;
    private EventThread.Timer idle;
    private int parts;

    /** The copy whose parts the client reads. It outlasts {@link #copy}, since the client's fsync can take long. */
    private Optional<StateCopy> reading = Optional.empty();

    StateDownload(NodeId node, StateCopies copies, EventThread thread, Consumer<String> audit) {
        this.audit = audit;
        this.node = node;
        this.copies = copies;
        this.thread = thread;
    }

    /** Begins a copy, or tells how far the one that was begun is. */
    Outcome ask(long index) {
        if (copy == null) {
            Optional<StateCopies.Copy> begun = copies.begin();
            if (begun.isEmpty()) {
                return Outcome.rejected(Reason.BUSY, "another client is backing up node " + node);
            }
            copy = begun.get();
            reading = Optional.empty();
        }
        StateCopy progress = copy.progress();
        Optional<String> failure = copy.failure();
        if (failure.isPresent()) {
            end();
            return Outcome.rejected(Reason.BUSY, failure.get());
        }
        if (progress.index() < index) {
            end();
            return Outcome.rejected(Reason.NO_SUCH_POSITION, "node " + node + " has not reached position " + index);
        }
        used();
        return new Outcome.Applied(new Position(progress.index(), 0), StatusCodec.encode(progress));
    }

    /** Reads a part; {@code answer} is called once, on any thread. Reading the empty part at the end completes a backup. */
    void read(long offset, Consumer<Outcome> answer) {
        if (reading.isPresent() && offset == reading.get().bytes()) {
            long index = reading.get().index();
            reading = Optional.empty();
            copies.backedUp();
            audit.accept("backup at index " + index + " completed, " + offset + " bytes");
            answer.accept(new Outcome.Applied(new Position(index, 0), new byte[0]));
        } else if (copy == null) {
            answer.accept(Outcome.rejected(
                    Reason.NO_SUCH_POSITION,
                    "there is no copy to read; a copy is discarded after " + IDLE_MILLIS / 1000
                            + " s without a request"));
        } else if (parts >= MAX_PARTS) {
            answer.accept(Outcome.rejected(Reason.BUSY, MAX_PARTS + " parts are in flight, which is the limit"));
        } else {
            StateCopy progress = copy.progress();
            if (reading.isEmpty() && progress.complete() && offset < progress.bytes()) {
                reading = Optional.of(progress);
                audit.accept("backup at index " + progress.index() + " started");
            }
            used();
            parts++;
            copy.read(offset, outcome -> {
                thread.execute(() -> parts--);
                answer.accept(outcome);
            });
        }
    }

    private void used() {
        if (idle != null) {
            idle.cancel();
        }
        idle = thread.schedule(IDLE_MILLIS, this::end);
    }

    /** Gives the copy up, if there is one. */
    void end() {
        if (idle != null) {
            idle.cancel();
            idle = null;
        }
        if (copy != null) {
            copy.close();
            copy = null;
        }
    }
}
