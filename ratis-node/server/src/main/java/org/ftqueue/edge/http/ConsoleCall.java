package org.ftqueue.edge.http;

import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.NodeDirectory;
import org.ftqueue.edge.NodeSession;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.queue.QueueOps;

/** One request of the console, which runs with the rights of its caller. Confined to the thread of its connection. */
final class ConsoleCall {
    private final HttpRequest request;
    private final NodeDirectory node;
    private final RequestRouter router;
    private final Origin origin;
    private final EventThread thread;
    private final NodeSession session;
    private final Consumer<Page> answer;

    /**
     * Creates a call without sending anything.
     *
     * @param answer called once, by {@link #end}
     */
    ConsoleCall(
            HttpRequest request,
            NodeDirectory node,
            RequestRouter router,
            Origin origin,
            EventThread thread,
            Consumer<Page> answer) {
        this.request = request;
        this.node = node;
        this.router = router;
        this.origin = origin;
        this.thread = thread;
        this.session = new NodeSession(router, origin, thread);
        this.answer = answer;
    }

    HttpRequest request() {
        return request;
    }

    NodeDirectory node() {
        return node;
    }

    Identity caller() {
        return origin.identity();
    }

    EventThread thread() {
        return thread;
    }

    /**
     * Returns the queue whose label is in this parameter.
     *
     * @throws IllegalArgumentException if it is missing or no label
     */
    QueueRef queue(String parameter) {
        return QueueRef.of(Label.of(request.parameter(parameter)));
    }

    /** Orders a query; {@code then} runs on the call's thread. */
    void read(QueueCommand.Query query, Consumer<Outcome> then) {
        router.route(
                Envelope.read(Machine.QUEUE, QueueOps.encode(query)),
                origin,
                outcome -> thread.execute(() -> then.accept(outcome)));
    }

    /** Executes a command at most once; {@code then} runs on the call's thread. */
    void submit(QueueCommand command, Consumer<Outcome> then) {
        session.submit(command, then);
    }

    /** Answers the request: with the page for the reply if the outcome has one, and otherwise with the cause. */
    void end(Outcome outcome, Function<byte[], Page> page) {
        end(outcome instanceof Outcome.Applied applied ? page.apply(applied.reply()) : failure(outcome));
    }

    /** Answers the request with this page. */
    void end(Page page) {
        session.close();
        answer.accept(page);
    }

    private static Page failure(Outcome outcome) {
        if (!(outcome instanceof Outcome.Rejected refusal)) {
            return Page.plain(Page.UNAVAILABLE, "It may have happened or not: " + ((Outcome.Unknown) outcome).cause());
        }
        if (refusal.reason() == Reason.BUSY) {
            return Page.plain(Page.UNAVAILABLE, refusal.hint(), Map.of("Retry-After", "1"));
        }
        int status = refusal.reason() == Reason.ACCESS_DENIED
                ? Page.FORBIDDEN
                : refusal.reason().passing() ? Page.UNAVAILABLE : Page.CONFLICT;
        return Page.plain(status, refusal.hint());
    }
}
