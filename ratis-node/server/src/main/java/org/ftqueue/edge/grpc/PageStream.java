package org.ftqueue.edge.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.edge.Origin;
import org.ftqueue.internal.env.EventThread;

/**
 * A listing on its way to one client. A page is read when the client has taken the one before, so a client that reads
 * slowly holds one page and nothing else. Confined to one event thread.
 *
 * @param <Q> asks for a page
 * @param <R> is one
 */
final class PageStream<Q, R> {
    private final Calls calls;
    private final ServerCallStreamObserver<R> call;
    private final Listing<Q, R> listing;
    private final boolean stale;
    private final EventThread thread;
    private final Origin origin = CallOrigin.current();
    private Q next;
    private boolean reading;
    private boolean ended;

    /**
     * What is listed.
     *
     * @param after what asks for the next page, given a query and the reply to it; empty after the last
     */
    record Listing<Q, R>(
            Machine machine,
            Function<Q, byte[]> query,
            Function<Outcome, R> response,
            BiFunction<Q, byte[], Optional<Q>> after) {}

    private PageStream(Calls calls, ServerCallStreamObserver<R> call, Listing<Q, R> listing, boolean stale) {
        this.calls = calls;
        this.call = call;
        this.listing = listing;
        this.stale = stale;
        this.thread = calls.thread();
    }

    /** Answers with one page after the other. On the thread that brings the call. */
    static <Q, R> void list(
            Calls calls, StreamObserver<R> call, Listing<Q, R> listing, boolean stale, Supplier<Q> first) {
        Calls.accept(
                call,
                first,
                query -> new PageStream<>(calls, (ServerCallStreamObserver<R>) call, listing, stale).start(query));
    }

    private void start(Q first) {
        next = first;
        call.setOnCancelHandler(() -> thread.execute(() -> ended = true));
        call.setOnReadyHandler(() -> thread.execute(this::readIfWanted));
        thread.execute(this::readIfWanted);
    }

    private void readIfWanted() {
        if (!reading && !ended && call.isReady()) {
            reading = true;
            calls.read(
                    listing.machine(),
                    stale,
                    listing.query().apply(next),
                    origin,
                    outcome -> thread.execute(() -> page(outcome)));
        }
    }

    private void page(Outcome outcome) {
        reading = false;
        if (ended) {
            return;
        }
        call.onNext(listing.response().apply(outcome));
        Optional<Q> after = outcome instanceof Outcome.Applied applied
                ? listing.after().apply(next, applied.reply())
                : Optional.empty();
        if (after.isPresent()) {
            next = after.get();
            readIfWanted();
        } else {
            ended = true;
            call.onCompleted();
        }
    }
}
