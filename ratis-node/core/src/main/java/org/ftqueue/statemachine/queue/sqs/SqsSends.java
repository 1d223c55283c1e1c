package org.ftqueue.statemachine.queue.sqs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Right;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Message;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.internal.queue.SqsReplies.Receipt;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.queue.SqsReplies.Stored;
import org.ftqueue.internal.wire.queue.SqsCodec;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.command.Handler;
import org.ftqueue.statemachine.queue.command.Pushes;
import org.ftqueue.statemachine.queue.command.Result;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.SqsQueue;
import org.ftqueue.statemachine.queue.store.SqsTenants;
import org.jspecify.annotations.Nullable;

/** Handles the sends of SQS programs: each message becomes a push, unless it is a retry or a duplicate. */
public final class SqsSends {
    private final QueueTable queues;
    private final Pushes pushes;
    private final SqsMemory memory;

    public SqsSends(QueueTable queues, Pushes pushes, SqsMemory memory) {
        this.queues = queues;
        this.pushes = pushes;
        this.memory = memory;
    }

    public List<Handler<?>> handlers() {
        Handler.Rule<SqsSend> rule = (access, send) -> access.needs(Right.PUSH, QueueRef.of(send.queue()));
        return List.of(
                new Handler<>(SqsOps.SEND, rule, this::send), new Handler<>(SqsOps.SEND_LARGE, rule, this::send));
    }

    /**
     * An attempt that stores anything leaves one row: the number of its first item, and a bit for each message that it stored. A retry
     * tries the other messages again, and leaves its row under the next key.
     */
    private Result send(Handler.Call call, SqsSend send) {
        Queue queue = queues.write(QueueRef.of(send.queue()));
        if (queue == null) {
            return Result.noSuchQueue(QueueRef.of(send.queue()));
        }
        RecentKeys.Key key = keyOf(call, send);
        List<RecentKeys.Row> attempts = key == null ? List.of() : attempts(key);
        ChosenKey token = tokenOf(send);
        if (!attempts.isEmpty() && !token.hasContentOf(attempts.get(0))) {
            return ChosenKey.reused(queue.ids().of(queue.id(), attempts.get(0).value()));
        }
        List<Receipt> receipts = new ArrayList<>();
        long first = queue.pushed();
        int stored = 0;
        Map<Label, Receipt> blocked = new TreeMap<>();
        int preceding = 0;
        for (Message message : send.messages()) {
            int bit = bitOf(send.messages(), receipts.size());
            long before = queue.pushed();
            Receipt receipt = Optional.ofNullable(earlier(queue, attempts, bit, preceding))
                    .or(() -> message.group().map(blocked::get))
                    .orElseGet(() -> store(call, queue, message, send.halvings()));
            if (receipt.status() == Status.QUEUE_FULL || receipt.status() == Status.TOO_MANY_IDS) {
                // A retry can store this message, so the later ones of its group must not pass it.
                message.group().ifPresent(group -> blocked.put(group, receipt));
            }
            receipts.add(receipt);
            stored |= queue.pushed() > before ? bit : 0;
            preceding |= bit;
        }
        if (key != null && stored != 0) {
            memory.sends().put(key.plus(attempts.size()), first, token.detail(stored), call.stampNanos());
            memory.sends().trim(send.halvings());
        }
        return new Result.Bytes(SqsCodec.stored(new Stored(memory.salt(), receipts)));
    }

    /**
     * Returns the bit of the message at this place. Messages with a long delay get the highest bits: below level 8 a listener of 0.9.0
     * leaves them out, and a retry after the upgrade must find the others under the same bits.
     */
    private static int bitOf(List<Message> messages, int place) {
        boolean waitsLong = messages.get(place).waitsLong();
        int lower = 0;
        for (int other = 0; other < messages.size(); other++) {
            boolean sameKind = messages.get(other).waitsLong() == waitsLong;
            lower += (sameKind ? other < place : waitsLong) ? 1 : 0;
        }
        return 1 << lower;
    }

    /** Returns whether earlier attempts have stored all messages of this send. */
    public boolean isRetry(Handler.Call call, SqsSend send) {
        RecentKeys.Key key = keyOf(call, send);
        int all = (1 << send.messages().size()) - 1;
        return key != null && attempts(key).stream().mapToInt(ChosenKey::own).sum() == all;
    }

    private RecentKeys.@Nullable Key keyOf(Handler.Call call, SqsSend send) {
        QueueView queue = isChosen(send) ? queues.read(QueueRef.of(send.queue())) : null;
        return memory.keyOf(
                call, send, queue == null ? send.token() : tokenOf(send).key() + "@" + queue.id());
    }

    private ChosenKey tokenOf(SqsSend send) {
        return isChosen(send) ? ChosenKey.of(send.token()) : new ChosenKey(send.token(), 0);
    }

    private boolean isChosen(SqsSend send) {
        return send.token().startsWith(SqsSend.CHOSEN_KEY) && queues.follows(LevelRule.CHOSEN_KEY_ENDS_WITH_QUEUE);
    }

    private List<RecentKeys.Row> attempts(RecentKeys.Key key) {
        List<RecentKeys.Row> rows = new ArrayList<>();
        for (RecentKeys.Row row = memory.sends().get(key);
                row != null;
                row = memory.sends().get(key.plus(rows.size()))) {
            rows.add(row);
        }
        return rows;
    }

    /** {@code preceding} has the bits of the messages before this one. */
    private static @Nullable Receipt earlier(QueueView queue, List<RecentKeys.Row> attempts, int bit, int preceding) {
        for (RecentKeys.Row attempt : attempts) {
            if ((attempt.detail() & bit) != 0) {
                return done(queue, attempt.value() + Integer.bitCount(attempt.detail() & preceding));
            }
        }
        return null;
    }

    private Receipt store(Handler.Call call, Queue queue, Message message, int halvings) {
        SqsQueue sqs = queue.sqs();
        if (message.size() > sqs.number(SqsAttribute.MAXIMUM_MESSAGE_SIZE)) {
            return failed(Status.TOO_LARGE);
        } else if (message.waitsLong()
                && !queue.follows(LevelRule.RETENTION_FROM_READY)
                && sqs.expiresWithin(queue.pushed(), call.stampNanos(), message.delaySeconds(), false)) {
            return failed(Status.OUTLASTS_RETENTION);
        } else if (message.deduplicationId().isEmpty()) {
            return push(call, queue, message);
        } else if (message.idFromContent()
                && !sqs.text(SqsAttribute.CONTENT_BASED_DEDUPLICATION).equals("true")) {
            return failed(Status.NO_DEDUPLICATION_ID);
        }
        String scope = sqs.text(SqsAttribute.DEDUPLICATION_SCOPE).equals("queue")
                ? ""
                : message.group().map(Label::toString).orElse("");
        RecentKeys.Key key = memory.key(Integer.toString(queue.id()), scope, message.deduplicationId());
        RecentKeys.Row original = memory.deduplicationIds().get(key);
        if (original != null && original.value() >= sqs.purgedBelow()) {
            return done(queue, original.value());
        } else if (!memory.hasSpaceFor(1, halvings)) {
            return failed(Status.TOO_MANY_IDS);
        }
        if (!sqs.isUsed()) {
            // Only then does a purge leave its mark.
            queue.setSqs(sqs.purged(0));
        }
        Receipt receipt = push(call, queue, message);
        receipt.id().ifPresent(id -> memory.deduplicationIds().put(key, id.number(), 0, call.stampNanos()));
        return receipt;
    }

    private Receipt push(Handler.Call call, QueueView queue, Message message) {
        String sender = call.caller().name();
        PushOptions options = new PushOptions(
                queue.sqs().millis(message.delaySeconds(), SqsAttribute.DELAY_SECONDS),
                Optional.empty(),
                0,
                sender.isEmpty() ? message.attributes() : message.attributes().with(SqsCommands.SENDER, sender),
                Optional.empty(),
                0,
                queue.ordersGroups() ? message.group() : message.group().or(() -> groupIdOf(message)),
                Optional.empty(),
                false,
                Optional.empty(),
                false);
        Result result = pushes.pushMessage(call, QueueRef.of(queue.id()), message, options);
        return result instanceof Result.Rejected ? failed(Status.QUEUE_FULL) : done(queue, queue.pushed() - 1);
    }

    /** The listener does not know whether a queue is fair, and sends the group as an attribute. */
    private static Optional<Label> groupIdOf(Message message) {
        return SqsTenants.in(message.attributes());
    }

    private static Receipt done(QueueView queue, long number) {
        return new Receipt(Status.DONE, Optional.of(queue.ids().of(queue.id(), number)));
    }

    private static Receipt failed(Status status) {
        return new Receipt(status, Optional.empty());
    }
}
