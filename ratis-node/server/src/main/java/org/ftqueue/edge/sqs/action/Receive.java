package org.ftqueue.edge.sqs.action;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.internal.queue.SqsReplies.Delivery;
import org.ftqueue.internal.queue.SqsReplies.Received;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.wire.MessageIds;
import org.ftqueue.wire.SqsConsumers;

/** One {@code ReceiveMessage}. */
final class Receive {
    /** Marks an item of another client whose bytes SQS does not allow in a body. It is returned even if it was not asked for. */
    private static final MessageAttribute BASE64 = new MessageAttribute("FTQueue.Encoding", "String", "base64");

    private final Call call;
    private final SqsReceive command;
    private final List<String> attributeNames;
    private final Set<String> systemNames;

    /** @throws SqsException for a wrong parameter */
    Receive(Call call) {
        Parameters given = call.parameters();
        Label queue = call.queue();
        String attempt = QueueNames.isFifo(queue) ? given.id("ReceiveRequestAttemptId") : "";
        this.call = call;
        this.command = new SqsReceive(
                queue,
                attempt.isEmpty() ? call.token() : attempt,
                given.number("MaxNumberOfMessages", 1, SqsCommands.MAX_BATCH).orElse(1),
                given.number("VisibilityTimeout", 0, SqsCommands.MAX_VISIBILITY_SECONDS)
                        .orElse(SqsCommands.OF_QUEUE),
                SqsConsumers.workerAt(call.request().peer()));
        this.attributeNames = given.texts("MessageAttributeNames");
        this.systemNames = new HashSet<>(given.texts("AttributeNames"));
        systemNames.addAll(given.texts("MessageSystemAttributeNames"));
    }

    CompletableFuture<Map<String, Object>> start() {
        OptionalInt seconds = call.parameters().number("WaitTimeSeconds", 0, 20);
        CompletableFuture<Outcome> outcome = poll(seconds.orElse(0));
        return (seconds.isPresent() ? outcome : outcome.thenCompose(this::waitAsQueueSays)).thenApply(this::answer);
    }

    private CompletableFuture<Outcome> poll(int seconds) {
        return seconds == 0
                ? call.backend().submit(command)
                : call.backend()
                        .submitWaiting(
                                command,
                                QueueRef.of(command.queue()),
                                TimeUnit.SECONDS.toMillis(seconds),
                                call.request().abandoned());
    }

    /** The queue's wait time is looked up only when the queue is empty, so a busy queue costs one command. */
    private CompletableFuture<Outcome> waitAsQueueSays(Outcome first) {
        if (!isEmpty(first)) {
            return CompletableFuture.completedFuture(first);
        }
        return call.describe(command.queue()).thenCompose(queue -> {
            int seconds = Integer.parseInt(
                    SqsAttribute.WAIT_TIME_SECONDS.in(queue.definition().attributes()));
            return seconds == 0 ? CompletableFuture.completedFuture(first) : poll(seconds);
        });
    }

    private static boolean isEmpty(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.QUEUE_EMPTY;
    }

    private Map<String, Object> answer(Outcome outcome) {
        if (isEmpty(outcome)) {
            return Map.of();
        } else if (outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.NO_SPACE) {
            // It ends when other consumers have finished, so SDKs should retry.
            throw SqsError.SERVICE_UNAVAILABLE.because(rejected.hint());
        }
        Received received = SqsOps.RECEIVE.decodeReply(Call.reply(outcome));
        List<Change> undo = new ArrayList<>();
        List<Object> messages = new ArrayList<>();
        for (Delivery delivery : received.deliveries()) {
            undo.add(new Change(received.epoch(), delivery.lease(), Change.UNDO));
            messages.add(message(received, delivery));
        }
        // If this fails too, the messages come back after their visibility timeout.
        var unused = call.request()
                .abandoned()
                .thenCompose(closed -> call.backend().submit(new SqsSettle(command.queue(), command.token(), undo)));
        return Map.of("Messages", messages);
    }

    private Map<String, Object> message(Received received, Delivery delivery) {
        QueuedItem item = delivery.item();
        List<MessageAttribute> attributes = new StoredAttributes(item.attributes(), delivery.large()).ofMessage();
        attributes.removeIf(attribute -> attributeNames.stream().noneMatch(attribute::matches));
        byte[] bytes = item.body();
        String body = new String(bytes, UTF_8);
        if (!Parameters.isAllowed(body) || !Arrays.equals(body.getBytes(UTF_8), bytes)) {
            bytes = Base64.getEncoder().encode(bytes);
            body = new String(bytes, UTF_8);
            attributes.removeIf(attribute -> attribute.name().equals(BASE64.name()));
            attributes.add(BASE64);
            attributes.sort(Comparator.comparing(MessageAttribute::name));
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("MessageId", MessageIds.of(received.salt(), item.id()));
        fields.put("ReceiptHandle", Settlements.handle(received.epoch(), delivery));
        fields.put("MD5OfBody", Checksums.hex("MD5", bytes));
        fields.put("Body", body);
        Map<String, String> system = systemNames.isEmpty() ? Map.of() : systemAttributes(delivery);
        if (!system.isEmpty()) {
            fields.put("Attributes", system);
        }
        if (!attributes.isEmpty()) {
            Map<String, Object> byName = new LinkedHashMap<>();
            attributes.forEach(attribute -> byName.put(attribute.name(), attribute.fields()));
            fields.put("MD5OfMessageAttributes", Checksums.of(attributes));
            fields.put("MessageAttributes", byName);
        }
        return fields;
    }

    private Map<String, String> systemAttributes(Delivery delivery) {
        QueuedItem item = delivery.item();
        Map<String, String> stored = item.attributes().values();
        Optional<QueuedItem.Failure> source = item.failure().filter(failure -> delivery.dead());
        Map<String, String> all = new LinkedHashMap<>();
        all.put("SenderId", stored.getOrDefault(SqsCommands.SENDER, QueueNames.ACCOUNT));
        all.put(
                "SentTimestamp",
                item.pushedAt()
                        .map(Instant::toEpochMilli)
                        .orElse(delivery.firstReceivedMillis())
                        .toString());
        all.put("ApproximateFirstReceiveTimestamp", Long.toString(delivery.firstReceivedMillis()));
        all.put(
                "ApproximateReceiveCount",
                Long.toString((long) item.deliveries()
                        + source.map(QueuedItem.Failure::deliveries).orElse(0)));
        all.put("AWSTraceHeader", stored.getOrDefault(MessageAttribute.TRACE, ""));
        all.put(
                "MessageGroupId",
                item.group().map(Label::toString).orElse(stored.getOrDefault(MessageAttribute.TENANT, "")));
        all.put("MessageDeduplicationId", stored.getOrDefault(MessageAttribute.DEDUPLICATION_ID, ""));
        all.put(
                "SequenceNumber",
                QueueNames.isFifo(command.queue())
                        ? Sends.sequenceNumber(delivery.lease().item())
                        : "");
        all.put(
                "DeadLetterQueueSourceArn",
                source.map(failure -> call.arn(failure.queue())).orElse(""));
        all.values().removeIf(value -> value.isEmpty() || !Parameters.isAllowed(value));
        if (!systemNames.contains("All")) {
            all.keySet().retainAll(systemNames);
        }
        return all;
    }
}
