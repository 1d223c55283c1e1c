package org.ftqueue.edge.chat;

import java.util.function.Consumer;
import org.ftqueue.api.ChatCommand.Query;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.edge.NodeSession;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.ChatCodec;

/** Ordered reads for one connection. They change nothing, so they may be asked again at will. Confined to its thread. */
final class LinearizableReads {
    private static final long RETRY_MILLIS = 100;

    private final RequestRouter router;
    private final EventThread thread;

    LinearizableReads(RequestRouter router, EventThread thread) {
        this.router = router;
        this.thread = thread;
    }

    /** @param answer called once, after {@link NodeSession#PATIENCE_MILLIS} at the latest */
    void read(Query query, Origin origin, Consumer<Outcome> answer) {
        new Reading(Envelope.read(Machine.CHAT, ChatCodec.encode(query)), origin, answer).ask();
    }

    private final class Reading {
        private final Envelope envelope;
        private final Origin origin;
        private final EventThread.Timer patience;
        private Consumer<Outcome> answer;
        private Outcome last = new Outcome.Unknown("no answer in " + NodeSession.PATIENCE_MILLIS / 1000 + " s");

        private Reading(Envelope envelope, Origin origin, Consumer<Outcome> answer) {
            this.envelope = envelope;
            this.origin = origin;
            this.answer = answer;
            this.patience = thread.schedule(NodeSession.PATIENCE_MILLIS, () -> end(last));
        }

        private void ask() {
            if (answer != null) {
                router.route(envelope, origin, outcome -> thread.execute(() -> answered(outcome)));
            }
        }

        private void answered(Outcome outcome) {
            boolean again = outcome instanceof Outcome.Unknown
                    || outcome instanceof Outcome.Rejected rejected
                            && rejected.reason().passing();
            if (again && origin.present().getAsBoolean()) {
                last = outcome;
                thread.schedule(RETRY_MILLIS, this::ask);
            } else {
                end(outcome);
            }
        }

        private void end(Outcome outcome) {
            patience.cancel();
            Consumer<Outcome> waiting = answer;
            answer = null;
            if (waiting != null) {
                waiting.accept(outcome);
            }
        }
    }
}
