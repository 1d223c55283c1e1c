package org.ftqueue.edge.sqs.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ftqueue.edge.sqs.action.SqsError.BATCH_TOO_LONG;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_MESSAGE_CONTENTS;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.Message;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.internal.queue.SqsReplies.Receipt;
import org.ftqueue.internal.queue.SqsReplies.Status;
import org.ftqueue.internal.queue.SqsReplies.Stored;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.wire.MessageIds;

/** {@code SendMessage} and {@code SendMessageBatch}. */
final class Sends {
    private Sends() {}

    /** A valid message, and the checksums of its answer. */
    private record Outgoing(Message message, Map<String, Object> checksums) {}

    private record Result(long salt, Receipt receipt) {}

    static Entries<?, ?> of(Call call) {
        Label queue = call.queue();
        boolean fifo = QueueNames.isFifo(queue);
        return new Entries<Outgoing, Result>(
                entry -> parse(entry, fifo, call.request()),
                entries -> send(call, queue, entries),
                (entry, result) -> answer(entry, result, fifo));
    }

    private static Outgoing parse(Parameters entry, boolean fifo, SqsRequest request) {
        if (fifo && entry.text("MessageGroupId").isEmpty()) {
            throw SqsError.MISSING_PARAMETER
                    .because("each message to a FIFO queue must have the parameter MessageGroupId")
                    .forWholeBatch();
        }
        String text = entry.required("MessageBody");
        if (!Parameters.isAllowed(text)) {
            throw INVALID_MESSAGE_CONTENTS.because(
                    "the body has a character that XML 1.0 does not allow; encode it, for example as base64");
        }
        byte[] body = text.getBytes(UTF_8);
        List<MessageAttribute> attributes = MessageAttribute.parse(entry.object("MessageAttributes"));
        int size = body.length
                + attributes.stream().mapToInt(MessageAttribute::size).sum();
        if (size > Item.MAX_BYTES) {
            throw (request.action().endsWith("Batch") ? BATCH_TOO_LONG : INVALID_PARAMETER)
                    .because("a message or a batch has at most " + Item.MAX_BYTES + " bytes, not " + size);
        }
        Map<String, String> stored = new HashMap<>();
        request.traceHeader()
                .filter(Parameters::isAllowed)
                .ifPresent(trace -> stored.put(MessageAttribute.TRACE, trace));
        Map<String, Object> checksums = new LinkedHashMap<>();
        checksums.put("MD5OfMessageBody", Checksums.hex("MD5", body));
        if (!attributes.isEmpty()) {
            checksums.put("MD5OfMessageAttributes", Checksums.of(attributes));
        }
        for (MessageAttribute system : MessageAttribute.parse(entry.object("MessageSystemAttributes"))) {
            if (!system.name().equals("AWSTraceHeader") || !system.type().equals("String")) {
                throw INVALID_PARAMETER.because(
                        "the only system attribute of a message is AWSTraceHeader, with the type String");
            }
            stored.put(MessageAttribute.TRACE, system.value());
            checksums.put("MD5OfMessageSystemAttributes", Checksums.of(List.of(system)));
        }
        return new Outgoing(
                Call.bounded(
                        INVALID_PARAMETER,
                        () -> fifo
                                ? ofFifo(entry, body, attributes, stored, size)
                                : ofStandard(entry, body, attributes, stored, size)),
                checksums);
    }

    private static int delay(Parameters entry) {
        return entry.number("DelaySeconds", 0, SqsCommands.MAX_LONG_DELAY_SECONDS)
                .orElse(SqsCommands.OF_QUEUE);
    }

    private static Message ofStandard(
            Parameters entry, byte[] body, List<MessageAttribute> attributes, Map<String, String> stored, int size) {
        if (!entry.text("MessageDeduplicationId").isEmpty()) {
            throw INVALID_PARAMETER.because("only a FIFO queue accepts a MessageDeduplicationId; leave it out");
        }
        String tenant = entry.id("MessageGroupId");
        if (!tenant.isEmpty()) {
            stored.put(MessageAttribute.TENANT, tenant);
        }
        StoredAttributes all = StoredAttributes.split(attributes, stored);
        return new Message(body, all.ofItem(), size, delay(entry), Optional.empty(), "", false, all.large());
    }

    private static Message ofFifo(
            Parameters entry, byte[] body, List<MessageAttribute> attributes, Map<String, String> stored, int size) {

        if (delay(entry) > 0) {
            throw INVALID_PARAMETER.because(
                    "a message to a FIFO queue cannot have DelaySeconds; set that attribute on the queue");
        }
        String given = entry.id("MessageDeduplicationId");
        String id = given.isEmpty() ? Checksums.hex("SHA-256", body) : given;
        stored.put(MessageAttribute.DEDUPLICATION_ID, id);
        StoredAttributes all = StoredAttributes.split(attributes, stored);
        return new Message(
                body,
                all.ofItem(),
                size,
                SqsCommands.OF_QUEUE,
                Optional.of(Label.of(entry.id("MessageGroupId"))),
                id,
                given.isEmpty(),
                all.large());
    }

    private static CompletableFuture<List<Result>> send(Call call, Label queue, List<Outgoing> entries) {
        List<Message> all = entries.stream().map(Outgoing::message).toList();
        SqsSend send = Call.bounded(BATCH_TOO_LONG, () -> new SqsSend(queue, call.token(), all));
        return requireDeduplicationIds(call, queue, all)
                .thenCompose(checked -> call.submit(SqsOps.SEND, send))
                .thenApply(Sends::results);
    }

    private static List<Result> results(Stored stored) {
        if (stored.receipts().stream().allMatch(receipt -> receipt.status() == Status.NO_DEDUPLICATION_ID)) {
            Entries.requireDone(Status.NO_DEDUPLICATION_ID);
        }
        return stored.receipts().stream()
                .map(receipt -> new Result(stored.salt(), receipt))
                .toList();
    }

    /** Fails for a batch of which the cluster would store only the messages with an id. Other batches cost no query. */
    private static CompletableFuture<Void> requireDeduplicationIds(Call call, Label label, List<Message> messages) {
        long lacking = messages.stream().filter(Message::idFromContent).count();
        if (lacking == 0 || lacking == messages.size()) {
            return CompletableFuture.completedFuture(null);
        }
        return call.describe(label).thenAccept(queue -> {
            if (!Boolean.parseBoolean(SqsAttribute.CONTENT_BASED_DEDUPLICATION.in(
                    queue.definition().attributes()))) {
                Entries.requireDone(Status.NO_DEDUPLICATION_ID);
            }
        });
    }

    private static Map<String, Object> answer(Outgoing entry, Result result, boolean fifo) {
        Entries.requireDone(result.receipt().status());
        ItemId id = result.receipt().id().orElseThrow();
        Map<String, Object> fields = entry.checksums();
        fields.put("MessageId", MessageIds.of(result.salt(), id));
        if (fifo) {
            fields.put("SequenceNumber", sequenceNumber(id.number()));
        }
        return fields;
    }

    /** All have the same length, so they sort alike as text and as numbers. */
    static String sequenceNumber(long itemNumber) {
        return Long.toString(1_000_000_000_000_000_000L + itemNumber);
    }
}
