package org.ftqueue.edge.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.NodeSession;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.env.EventThread;
import org.ftqueue.wire.queue.QueueOps;
import org.ftqueue.wire.queue.QueueReplies;

/**
 * Shows the first item of a queue, moves it to another queue, or deletes it, with the rights of the caller. An item is moved or deleted
 * only if it is still the one that the caller has seen: it is leased, compared, and given back if it is another.
 */
final class ItemPages {
    private static final String LOOK = "/item";
    private static final String MOVE = "/move-item";
    private static final String DELETE = "/delete-item";
    private static final String MOVE_ALL = "/move-items";
    private static final Set<String> PATHS = Set.of(LOOK, MOVE, DELETE, MOVE_ALL);

    /** Shown of a long item. */
    static final int MOST_BYTES = 65_536;

    /** If this node dies in between, the item is ready again after this. */
    private static final long LEASE_MILLIS = 30_000;

    private static final HexFormat HEX = HexFormat.of();

    private final RequestRouter router;

    ItemPages(RequestRouter router) {
        this.router = router;
    }

    static boolean has(String path) {
        return PATHS.contains(path);
    }

    /** The only method that a path takes: looking changes nothing, and all else does. */
    static String methodOf(String path) {
        return path.equals(LOOK) ? "GET" : "POST";
    }

    /**
     * @param thread for what takes several steps
     * @param answer called once, on any thread
     * @throws IllegalArgumentException if something that is needed is missing or wrong
     */
    void answer(HttpRequest request, Origin origin, EventThread thread, Consumer<Page> answer) {
        QueueRef queue = queue(request, "queue");
        switch (request.path()) {
            case LOOK ->
                router.route(
                        Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Top(queue, false))),
                        origin,
                        outcome -> answer.accept(page(outcome, ItemPages::shown)));
            case MOVE_ALL -> {
                QueueCommand move = new QueueCommand.Move(queue, queue(request, "to"), QueueCommand.MAX_BATCH);
                NodeSession session = new NodeSession(router, origin, thread);
                session.submit(move, outcome -> {
                    session.close();
                    answer.accept(page(outcome, reply -> Long.toString(QueueReplies.decodeNumber(reply))));
                });
            }
            default -> {
                boolean deleted = request.path().equals(DELETE);
                Settling settling = new Settling(
                        queue,
                        request.parameter("item"),
                        deleted ? null : queue(request, "to"),
                        new NodeSession(router, origin, thread),
                        answer);
                settling.begin();
            }
        }
    }

    private static QueueRef queue(HttpRequest request, String name) {
        return QueueRef.of(Label.of(request.parameter(name)));
    }

    /** The first item of a queue on its way out of it. */
    private static final class Settling {
        private final QueueRef queue;
        private final String seen;
        private final QueueRef to;
        private final NodeSession session;
        private final Consumer<Page> answer;

        /**
         * @param seen digest of the item
         * @param to   null to delete it
         */
        Settling(QueueRef queue, String seen, QueueRef to, NodeSession session, Consumer<Page> answer) {
            this.queue = queue;
            this.seen = seen;
            this.to = to;
            this.session = session;
            this.answer = answer;
        }

        void begin() {
            QueueCommand take = new QueueCommand.Take(List.of(queue), 1, LEASE_MILLIS);
            session.submit(take, this::taken);
        }

        private void taken(Outcome outcome) {
            if (!(outcome instanceof Outcome.Applied applied)) {
                end(outcome);
                return;
            }
            LeasedItem first = QueueReplies.decodeLeasedItems(applied.reply()).get(0);
            if (!digest(first.item()).equals(seen)) {
                giveBack(first, Outcome.rejected(Reason.LEASE_LOST, "another item is the first one now"));
                return;
            }
            QueueCommand done = new QueueCommand.Acknowledge(first.lease());
            QueueCommand step = to == null
                    ? done
                    : new QueueCommand.Transaction(List.of(new QueueCommand.Push(to, List.of(first.item())), done));
            session.submit(step, settled -> {
                if (settled instanceof Outcome.Rejected) {
                    giveBack(first, settled);
                } else {
                    end(settled);
                }
            });
        }

        private void giveBack(LeasedItem item, Outcome why) {
            session.submit(new QueueCommand.Release(item.lease(), 0), outcome -> end(why));
        }

        private void end(Outcome outcome) {
            session.close();
            answer.accept(page(outcome, reply -> "1"));
        }
    }

    // ---- what the page reads

    private interface Text {
        String of(byte[] reply);
    }

    private static Page page(Outcome outcome, Text text) {
        if (outcome instanceof Outcome.Applied applied) {
            return Page.plain(Page.OK, text.of(applied.reply()));
        } else if (outcome instanceof Outcome.Rejected refusal) {
            int status = refusal.reason() == Reason.ACCESS_DENIED
                    ? Page.FORBIDDEN
                    : refusal.reason().passing() ? Page.UNAVAILABLE : Page.CONFLICT;
            return Page.plain(status, refusal.hint());
        }
        return Page.plain(Page.UNAVAILABLE, "It may have happened or not: " + ((Outcome.Unknown) outcome).cause());
    }

    /** A line with digest, size, and {@code text} or {@code hex}; then the item, or its beginning. */
    private static String shown(byte[] reply) {
        byte[] item = QueueReplies.decodeItems(reply).get(0);
        byte[] beginning = Arrays.copyOf(item, Math.min(item.length, MOST_BYTES));
        boolean text = isText(item);
        return digest(item) + " " + item.length + (text ? " text\n" : " hex\n")
                + (text ? new String(beginning, StandardCharsets.UTF_8) : HEX.formatHex(beginning));
    }

    private static boolean isText(byte[] item) {
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(item));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    private static String digest(byte[] item) {
        try {
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(item));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
