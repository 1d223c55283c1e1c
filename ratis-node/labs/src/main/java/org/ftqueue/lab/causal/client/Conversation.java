package org.ftqueue.lab.causal.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.ClientContext;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.wire.FromDataCentre;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/**
 * The operations of one client, one at a time, over as many connections as it takes. Confined to one thread, but for
 * {@link #knowledge()}.
 */
final class Conversation implements HomeLink.Listener {
    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 1_000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NodeAddress address;
    private final ToDataCentre.ClientHello hello;
    private final long patienceMillis;
    private final EventThread thread;
    private final Clock clock = Clock.system();
    private final ClientContext context = new ClientContext();
    private final CompletableFuture<CausalClient.Home> firstWelcome = new CompletableFuture<>();
    private final Deque<ClientOperation> operations = new ArrayDeque<>();
    private final List<Write> board = new ArrayList<>();
    private Optional<HomeLink> link = Optional.empty();
    private boolean welcome;
    /** The first operation was sent on this connection. */
    private boolean sent;
    /** The home has said on this connection that the first operation, a put, waits for others. */
    private boolean waiting;
    /** The first operation, if it is a put that was sent on any connection. */
    private Optional<ToDataCentre.Put> open = Optional.empty();

    private long lastHeardNanos = clock.monotonicNanos();
    private String whyDown = "";
    private long pauseMillis = FIRST_PAUSE_MILLIS;
    private boolean closed;
    private volatile Knowledge knowledge = new Knowledge(0, List.of());

    /** What the client knows between two operations. */
    record Knowledge(long time, List<Dependency> dependencies) {}

    Conversation(NodeAddress address, ToDataCentre.ClientHello hello, Duration patience, EventThread thread) {
        this.address = address;
        this.hello = hello;
        this.patienceMillis = patience.toMillis();
        this.thread = thread;
    }

    CompletableFuture<CausalClient.Home> firstWelcome() {
        return firstWelcome;
    }

    /** Any thread. */
    Knowledge knowledge() {
        return knowledge;
    }

    // ---- connections

    void connect() {
        EventThread.Timer timer = thread.schedule(
                patienceMillis, () -> firstWelcome.completeExceptionally(new UnavailableException(silence())));
        firstWelcome.whenComplete((home, failure) -> timer.cancel());
        reconnect();
    }

    private void reconnect() {
        if (!closed && link.isEmpty()) {
            link = Optional.of(HomeLink.connect(thread, address, hello, this));
        }
    }

    @Override
    public void down(String why, boolean refused) {
        link = Optional.empty();
        welcome = false;
        sent = false;
        waiting = false;
        board.clear();
        whyDown = why;
        if (refused) {
            // Only if it is the first thing that the home says.
            firstWelcome.completeExceptionally(new RefusedException(why));
            pauseMillis = LONGEST_PAUSE_MILLIS;
        }
        thread.schedule(pauseMillis, this::reconnect);
        pauseMillis = Math.min(2 * pauseMillis, LONGEST_PAUSE_MILLIS);
    }

    private String silence() {
        return address + " did not answer in " + patienceMillis + " ms" + (whyDown.isEmpty() ? "" : ": " + whyDown);
    }

    void close() {
        closed = true;
        link.ifPresent(HomeLink::close);
        List.copyOf(operations).forEach(operation -> fail(operation, "the client is closed"));
        operations.clear();
    }

    // ---- operations

    void add(ClientOperation operation) {
        operations.add(operation);
        if (closed) {
            fail(operation, "the client is closed");
        } else {
            watch(operation, clock.monotonicNanos(), patienceMillis);
            next();
        }
    }

    private void watch(ClientOperation operation, long sinceNanos, long millis) {
        EventThread.Timer timer = thread.schedule(millis, () -> look(operation, sinceNanos));
        operation.result().whenComplete((result, failure) -> timer.cancel());
    }

    /** A home that has just said something, or that waits itself, is not silent. */
    private void look(ClientOperation operation, long sinceNanos) {
        if (operation.result().isDone()) {
            return;
        }
        long silentSinceNanos = lastHeardNanos - sinceNanos > 0 ? lastHeardNanos : sinceNanos;
        long silentMillis = (clock.monotonicNanos() - silentSinceNanos) / NANOS_PER_MILLI;
        if (waiting) {
            watch(operation, sinceNanos, patienceMillis);
        } else if (silentMillis < patienceMillis) {
            watch(operation, sinceNanos, patienceMillis - silentMillis);
        } else {
            fail(operation, silence());
        }
    }

    /** A put that may have happened stays first in the line until that is known; anything else is given up. */
    private void fail(ClientOperation operation, String why) {
        boolean first = operations.peek() == operation;
        if (first && open.isPresent()) {
            operation
                    .result()
                    .completeExceptionally(
                            new OutcomeUnknownException(open.get().id(), why));
            return;
        }
        operations.remove(operation);
        operation.result().completeExceptionally(new UnavailableException(why));
        if (first && sent && !closed) {
            // Its answer, should it still come, must not be taken for that of the next.
            link.ifPresent(HomeLink::close);
            down("the connection was abandoned", false);
        }
    }

    private void next() {
        while (operations.peek() instanceof ClientOperation.Advance advance) {
            operations.remove();
            advance(advance);
        }
        if (welcome && !sent && !operations.isEmpty()) {
            sent = true;
            Optional<String> objection = objection(operations.element());
            if (objection.isPresent()) {
                refused(objection.get());
                return;
            }
            try {
                link.orElseThrow().send(request(operations.element()));
            } catch (WireException tooLong) {
                refused(tooLong.getMessage());
            }
        }
    }

    /** Why the home would not take it. */
    private Optional<String> objection(ClientOperation operation) {
        int known = context.dependencies().size();
        if (operation instanceof ClientOperation.Put put) {
            return Write.objection(put.key(), put.value(), known);
        }
        return context.isLong()
                ? Optional.of("this client has read " + known
                        + " values that are not known to be replicated everywhere; it must write something before it"
                        + " reads more")
                : Optional.empty();
    }

    private void advance(ClientOperation.Advance advance) {
        try {
            context.advance(advance.ticks());
            learnt();
            advance.result().complete(context.time());
        } catch (IllegalArgumentException e) {
            advance.result().completeExceptionally(new RefusedException(e.getMessage()));
        }
    }

    /** A put is sent again as it was. */
    private ToDataCentre request(ClientOperation operation) {
        if (operation instanceof ClientOperation.Put put) {
            if (open.isEmpty()) {
                open = Optional.of(
                        new ToDataCentre.Put(put.id(), put.key(), put.value(), context.time(), context.dependencies()));
            }
            return open.get();
        }
        return operation instanceof ClientOperation.Get get
                ? new ToDataCentre.Get(get.key(), context.dependencies())
                : new ToDataCentre.Board(context.dependencies());
    }

    // ---- what the home says

    @Override
    public void frame(FromDataCentre frame) {
        lastHeardNanos = clock.monotonicNanos();
        if (frame instanceof FromDataCentre.Welcome answer && !welcome) {
            welcome(new CausalClient.Home(answer.run(), answer.dataCentre(), answer.dataCentres()));
        } else if (frame instanceof FromDataCentre.Answered answered && sent) {
            answered(answered.answer());
        } else if (frame instanceof FromDataCentre.BoardPart part
                && sent
                && operations.element() instanceof ClientOperation.Board asked) {
            part.values().forEach(this::read);
            if (part.last()) {
                List<Write> all = List.copyOf(board);
                board.clear();
                done(() -> asked.result().complete(all));
            }
        } else {
            throw unexpected(frame);
        }
    }

    private void welcome(CausalClient.Home home) {
        firstWelcome.complete(home);
        if (!firstWelcome.join().equals(home)) {
            throw new WireException("it is now data centre " + home.dataCentre() + " of run " + home.run());
        }
        welcome = true;
        whyDown = "";
        pauseMillis = FIRST_PAUSE_MILLIS;
        next();
    }

    private void answered(Answer answer) {
        ClientOperation operation = operations.element();
        if (answer instanceof Answer.Refused refused) {
            refused(refused.why());
        } else if (operation instanceof ClientOperation.Put put && answer instanceof Answer.Waiting told) {
            waiting = true;
            put.waiting().accept(told);
        } else if (operation instanceof ClientOperation.Put put && answer instanceof Answer.Written written) {
            context.wrote(written.write());
            done(() -> put.result().complete(written.write()));
        } else if (operation instanceof ClientOperation.Get get && answer instanceof Answer.Value value) {
            context.read(value);
            done(() -> get.result().complete(Optional.of(value.write())));
        } else if (operation instanceof ClientOperation.Get get && answer instanceof Answer.Absent) {
            done(() -> get.result().complete(Optional.empty()));
        } else {
            throw unexpected(answer);
        }
    }

    private void read(Answer.Value value) {
        context.read(value);
        board.add(value.write());
    }

    private void refused(String why) {
        ClientOperation operation = operations.element();
        done(() -> operation.result().completeExceptionally(new RefusedException(why)));
    }

    /** Ends the first operation, tells its caller, and goes on with the next. */
    private void done(Runnable completion) {
        operations.remove();
        sent = false;
        waiting = false;
        open = Optional.empty();
        learnt();
        completion.run();
        next();
    }

    private void learnt() {
        knowledge = new Knowledge(context.time(), context.dependencies());
    }

    private static WireException unexpected(Object answer) {
        return new WireException("unexpected answer " + answer.getClass().getSimpleName());
    }
}
