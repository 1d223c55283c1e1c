package org.ftqueue.edge.grpc;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;

/** What this server has routed and has no answer to yet, so that a node that stops can say so in each. Thread-safe. */
final class OpenRequests {
    private final RequestRouter router;
    private final Set<Open> open = ConcurrentHashMap.newKeySet();

    /** Equal to itself only. */
    private static final class Open {
        final Consumer<Outcome> answer;

        Open(Consumer<Outcome> answer) {
            this.answer = answer;
        }
    }

    OpenRequests(RequestRouter router) {
        this.router = router;
    }

    /** @param answer called once, on any thread; must not block */
    void route(Envelope envelope, Origin origin, Consumer<Outcome> answer) {
        Open request = new Open(answer);
        open.add(request);
        router.route(envelope, origin, outcome -> answer(request, outcome));
    }

    /** Notes a refusal of what is not ordered, if it is for want of a right. */
    void refusedIfDenied(Origin origin, String operation, Outcome outcome) {
        router.refusedIfDenied(origin, operation, outcome);
    }

    /** See {@link RequestRouter#explained}. */
    Outcome explained(Machine machine, byte[] query, Outcome outcome) {
        return router.explained(machine, query, outcome);
    }

    /** Answers all of them; what the engine says later goes nowhere. */
    void answerAll(Outcome outcome) {
        open.forEach(request -> answer(request, outcome));
    }

    private void answer(Open request, Outcome outcome) {
        if (open.remove(request)) {
            request.answer.accept(outcome);
        }
    }
}
