package org.ftqueue.edge.http;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.wire.queue.QueueReplies;

/**
 * Shows, moves or deletes the first item of a queue: all that a cluster can do below level 3, where items have no ids. The caller
 * names the item by its digest. Confined to the thread of its call.
 *
 * <p>Only a lease keeps the first item in place between comparing and removing it, and a take counts as a delivery. So whatever can
 * refuse the request is checked before the take: the item is compared by a query, and a move is tried in a transaction that
 * always fails.
 */
final class FirstItem {
    /** If this node dies in between, the item is ready again after this. */
    private static final long LEASE_MILLIS = 30_000;

    /** Rejected with {@link Reason#LEASE_LOST}, which undoes the earlier steps of its transaction. */
    private static final QueueCommand ROLL_BACK =
            new QueueCommand.Acknowledge(new Lease(Integer.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE));

    private static final Outcome ANOTHER = Outcome.rejected(Reason.LEASE_LOST, "another item is the first one now");
    private static final HexFormat HEX = HexFormat.of();

    private final ConsoleCall call;
    private final QueueRef queue;
    private final String seenDigest;

    /** Empty to delete the item. */
    private final Optional<QueueRef> to;

    private FirstItem(ConsoleCall call, Optional<QueueRef> to) {
        this.call = call;
        this.queue = call.queue("queue");
        this.seenDigest = call.request().parameter("item");
        this.to = to;
    }

    /** Answers a line with digest, size, and {@code text} or {@code hex}; then the item, or its beginning. */
    static void show(ConsoleCall call) {
        call.read(
                new QueueCommand.Query.Top(call.queue("queue"), false),
                outcome -> call.end(outcome, reply -> Page.plain(Page.OK, shown(reply))));
    }

    /** Deletes the first item if it has the digest in the request. */
    static void delete(ConsoleCall call) {
        new FirstItem(call, Optional.empty()).compare();
    }

    /** Moves the first item to another queue if it has the digest in the request. */
    static void move(ConsoleCall call) {
        new FirstItem(call, Optional.of(call.queue("to"))).compare();
    }

    /** Moves as many of the first items as one command can, and answers their number. */
    static void moveMany(ConsoleCall call) {
        call.submit(
                new QueueCommand.Move(call.queue("queue"), call.queue("to"), QueueCommand.MAX_BATCH),
                outcome -> call.end(
                        outcome, reply -> Page.plain(Page.OK, Long.toString(QueueReplies.decodeNumber(reply)))));
    }

    private void compare() {
        call.read(new QueueCommand.Query.Top(queue, false), outcome -> {
            if (outcome instanceof Outcome.Applied applied) {
                byte[] first = QueueReplies.decodeItems(applied.reply()).get(0);
                if (digest(first).equals(seenDigest)) {
                    tryAndTake(first);
                } else {
                    end(ANOTHER);
                }
            } else if (isRejected(outcome, Reason.ACCESS_DENIED)) {
                // Removing needs no right to read. The console has not shown the item to this caller, whose digest is
                // from elsewhere.
                tryAndTake(new byte[0]);
            } else {
                end(outcome);
            }
        });
    }

    private void tryAndTake(byte[] item) {
        QueueCommand take = new QueueCommand.Take(List.of(queue), 1, LEASE_MILLIS);
        if (to.isEmpty()) {
            call.submit(take, this::taken);
            return;
        }
        QueueCommand push = new QueueCommand.Push(to.get(), List.of(item));
        call.submit(new QueueCommand.Transaction(List.of(take, push, ROLL_BACK)), tried -> {
            if (isRejected(tried, Reason.LEASE_LOST)) {
                call.submit(take, this::taken);
            } else {
                end(tried);
            }
        });
    }

    private void taken(Outcome outcome) {
        if (!(outcome instanceof Outcome.Applied applied)) {
            end(outcome);
            return;
        }
        LeasedItem first = QueueReplies.decodeLeasedItems(applied.reply()).get(0);
        if (!digest(first.item()).equals(seenDigest)) {
            giveBack(first, ANOTHER);
            return;
        }
        QueueCommand done = new QueueCommand.Acknowledge(first.lease());
        QueueCommand step = to.isEmpty()
                ? done
                : new QueueCommand.Transaction(List.of(new QueueCommand.Push(to.get(), List.of(first.item())), done));
        call.submit(step, settled -> {
            if (settled instanceof Outcome.Rejected) {
                giveBack(first, settled);
            } else {
                end(settled);
            }
        });
    }

    /** For a queue that changed between the checks and the take. Below level 3 this delivery counts. */
    private void giveBack(LeasedItem item, Outcome why) {
        QueueCommand back = call.hasItemRecords()
                ? new GiveBack(item.lease(), GiveBack.How.UNCOUNTED, 0, "")
                : new QueueCommand.Release(item.lease(), 0);
        call.submit(back, outcome -> end(why));
    }

    private void end(Outcome outcome) {
        call.end(outcome, reply -> Page.plain(Page.OK, "1"));
    }

    private static boolean isRejected(Outcome outcome, Reason reason) {
        return outcome instanceof Outcome.Rejected refusal && refusal.reason() == reason;
    }

    private static String shown(byte[] reply) {
        byte[] item = QueueReplies.decodeItems(reply).get(0);
        byte[] beginning = Arrays.copyOf(item, Math.min(item.length, ItemPages.MOST_BYTES));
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
