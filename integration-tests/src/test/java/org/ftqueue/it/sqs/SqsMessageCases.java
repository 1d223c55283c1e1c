package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.ftqueue.it.sqs.SqsAssertions.LEGACY;
import static org.ftqueue.it.sqs.SqsAssertions.assertError;
import static org.ftqueue.it.sqs.SqsAssertions.assertInvalidParameter;
import static org.ftqueue.it.sqs.SqsTestQueue.attribute;
import static org.ftqueue.it.sqs.SqsTestQueue.batchEntry;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.BatchEntryIdsNotDistinctException;
import software.amazon.awssdk.services.sqs.model.BatchRequestTooLongException;
import software.amazon.awssdk.services.sqs.model.BatchResultErrorEntry;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.ChangeMessageVisibilityBatchResultEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.DeleteMessageBatchResultEntry;
import software.amazon.awssdk.services.sqs.model.EmptyBatchRequestException;
import software.amazon.awssdk.services.sqs.model.InvalidBatchEntryIdException;
import software.amazon.awssdk.services.sqs.model.InvalidMessageContentsException;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeValue;
import software.amazon.awssdk.services.sqs.model.ReceiptHandleIsInvalidException;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchResultEntry;
import software.amazon.awssdk.services.sqs.model.SendMessageResponse;
import software.amazon.awssdk.services.sqs.model.SqsException;
import software.amazon.awssdk.services.sqs.model.TooManyEntriesInBatchRequestException;

/** The actions on messages, in standard and FIFO queues. {@link SqsSdkIT} runs these tests. */
abstract class SqsMessageCases {
    private static final int MEBIBYTE = 1 << 20;
    private static final String TRACE = "Root=1-00000000-000000000000000000000001";

    abstract SqsClient sqs();

    @Test
    void aMessageComesBackWithTheAttributesThatWereAskedFor() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        String body = "<a href=\"x\">&amp; \\ \r\n\t Grüße 😀";
        Map<String, MessageAttributeValue> attributes = Map.of(
                "order.note", attribute("String.html", body),
                "order.price", attribute("Number", "1.50"),
                "Raw",
                        MessageAttributeValue.builder()
                                .dataType("Binary.gz")
                                .binaryValue(SdkBytes.fromByteArray(new byte[] {0, -1, 13}))
                                .build());
        var trace = MessageSystemAttributeValue.builder()
                .dataType("String")
                .stringValue(TRACE)
                .build();
        SendMessageResponse sent = sqs().sendMessage(r -> r.queueUrl(queue.url())
                .messageBody(body)
                .messageAttributes(attributes)
                .messageSystemAttributesWithStrings(Map.of("AWSTraceHeader", trace)));

        Message whole = queue.next();
        assertThat(whole.body()).isEqualTo(body);
        assertThat(UUID.fromString(whole.messageId())).hasToString(sent.messageId());
        assertThat(whole.messageAttributes()).isEqualTo(attributes);
        assertThat(whole.md5OfMessageAttributes()).hasSize(32).isEqualTo(sent.md5OfMessageAttributes());
        assertThat(sent.md5OfMessageSystemAttributes()).hasSize(32);
        assertThat(whole.attributesAsStrings())
                .containsEntry("ApproximateReceiveCount", "1")
                .containsEntry("AWSTraceHeader", TRACE)
                .containsKey("SenderId")
                .extractingByKeys("SentTimestamp", "ApproximateFirstReceiveTimestamp")
                .allMatch(millis -> millis.matches("\\d{13}"));

        queue.changeVisibility(whole, 0);
        Message part = queue.receive(
                        r -> r.waitTimeSeconds(20).visibilityTimeout(0).messageAttributeNames("order.*"))
                .get(0);
        assertThat(part.messageAttributes()).containsOnlyKeys("order.note", "order.price");
        assertThat(part.attributesAsStrings())
                .containsEntry("ApproximateReceiveCount", "2")
                .containsEntry(
                        "ApproximateFirstReceiveTimestamp",
                        whole.attributesAsStrings().get("ApproximateFirstReceiveTimestamp"));

        Message bare = sqs().receiveMessage(r -> r.queueUrl(queue.url()).waitTimeSeconds(20))
                .messages()
                .get(0);
        assertThat(bare.messageAttributes()).isEmpty();
        assertThat(bare.attributes()).isEmpty();
        assertThat(bare.md5OfMessageAttributes()).isNull();
    }

    @Test
    void anOlderReceiptHandleDeletesButChangesNoVisibility() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        queue.send("job");
        Message old = queue.next();
        queue.changeVisibility(old, 0);
        Message newest = queue.next();

        assertInvalidParameter(() -> queue.changeVisibility(old, 0));
        assertError(
                ReceiptHandleIsInvalidException.class,
                "ReceiptHandleIsInvalid",
                () -> SqsTestQueue.standard(sqs()).delete(newest));
        assertThat(queue.counts()).containsExactly(0, 1, 0);

        queue.delete(old);
        assertThat(queue.counts()).containsOnly(0);
        queue.delete(newest);
    }

    @Test
    void anOlderReceiptHandleOfAFifoMessageIsRefused() {
        SqsTestQueue queue = SqsTestQueue.fifo(sqs());
        queue.send("job", "g");
        Message old = queue.next();
        queue.changeVisibility(old, 0);
        Message newest = queue.next();
        assertInvalidParameter(() -> queue.delete(old));
        queue.delete(newest);
        queue.delete(newest);
        assertThat(queue.counts()).containsOnly(0);
    }

    @Test
    void oneAttributeCanFillAMessage() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        Map<String, MessageAttributeValue> attributes = Map.of(
                "k",
                MessageAttributeValue.builder()
                        .dataType("Binary")
                        .binaryValue(SdkBytes.fromByteArray(new byte[MEBIBYTE - "xkBinary".length()]))
                        .build());
        sqs().sendMessage(r -> r.queueUrl(queue.url()).messageBody("x").messageAttributes(attributes));
        Message message = queue.next();
        assertThat(message.messageAttributes()).isEqualTo(attributes);
        queue.delete(message);
    }

    @Test
    void badMessagesAreRefused() {
        SqsTestQueue queue = SqsTestQueue.create(sqs(), SqsTestQueue.newName(), Map.of("MaximumMessageSize", "1024"));
        assertError(SqsException.class, "MissingParameter", () -> queue.send(""));
        assertError(InvalidMessageContentsException.class, "InvalidMessageContents", () -> queue.send("\0"));
        assertInvalidParameter(() -> queue.send("ä".repeat(513)));
        assertInvalidParameter(() -> queue.receive(r -> r.maxNumberOfMessages(11)));
        assertInvalidParameter(() -> queue.receive(r -> r.waitTimeSeconds(21)));
        Map.of(
                        "aws.reserved",
                        attribute("String", "v"),
                        "number",
                        attribute("Number", "ten"),
                        "empty",
                        attribute("String", ""),
                        "type",
                        attribute("Text", "v"),
                        "large",
                        attribute("String", "v".repeat(1_020)))
                .forEach((name, value) -> assertInvalidParameter(() -> sqs().sendMessage(
                                r -> r.queueUrl(queue.url()).messageBody("x").messageAttributes(Map.of(name, value)))));
        assertThat(queue.counts()).containsOnly(0);
    }

    @Test
    void entriesOfABatchFailAlone() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        var sent = sqs().sendMessageBatch(r -> r.queueUrl(queue.url())
                .entries(batchEntry("a", "first"), batchEntry("bad", "\0"), batchEntry("c", "second")));
        assertOnlyBadFailed(sent.failed(), "InvalidMessageContents");
        List<Message> messages = queue.receive();
        assertThat(messages).extracting(Message::body).containsExactly("first", "second");
        assertThat(sent.successful())
                .extracting(SendMessageBatchResultEntry::id, SendMessageBatchResultEntry::messageId)
                .containsExactly(
                        tuple("a", messages.get(0).messageId()),
                        tuple("c", messages.get(1).messageId()));

        var delete = DeleteMessageBatchRequestEntry.builder();
        var deleted = sqs().deleteMessageBatch(r -> r.queueUrl(queue.url())
                .entries(
                        delete.id("bad").receiptHandle("nonsense").build(),
                        delete.id("a")
                                .receiptHandle(messages.get(0).receiptHandle())
                                .build()));
        assertOnlyBadFailed(deleted.failed(), "ReceiptHandleIsInvalid");
        assertThat(deleted.successful())
                .extracting(DeleteMessageBatchResultEntry::id)
                .containsExactly("a");

        var change = ChangeMessageVisibilityBatchRequestEntry.builder().visibilityTimeout(0);
        var changed = sqs().changeMessageVisibilityBatch(r -> r.queueUrl(queue.url())
                .entries(
                        change.id("bad").receiptHandle("nonsense").build(),
                        change.id("c")
                                .receiptHandle(messages.get(1).receiptHandle())
                                .build()));
        assertOnlyBadFailed(changed.failed(), "ReceiptHandleIsInvalid");
        assertThat(changed.successful())
                .extracting(ChangeMessageVisibilityBatchResultEntry::id)
                .containsExactly("c");
        assertThat(queue.next().body()).isEqualTo("second");
        assertThat(queue.counts()).containsExactly(0, 1, 0);
    }

    private static void assertOnlyBadFailed(List<BatchResultErrorEntry> failed, String code) {
        assertThat(failed)
                .extracting(BatchResultErrorEntry::id, BatchResultErrorEntry::code, BatchResultErrorEntry::senderFault)
                .containsExactly(tuple("bad", code, true));
    }

    @Test
    void aMalformedBatchFailsAsAWhole() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        assertBatchFails(queue, EmptyBatchRequestException.class, "x");
        assertBatchFails(queue, TooManyEntriesInBatchRequestException.class, "x", "abcdefghijk".split(""));
        assertBatchFails(queue, BatchEntryIdsNotDistinctException.class, "x", "a", "a");
        assertBatchFails(queue, InvalidBatchEntryIdException.class, "x", "a", "b?");
        assertBatchFails(queue, BatchRequestTooLongException.class, "x".repeat(MEBIBYTE / 2 + 1), "a", "b");
        assertThat(queue.counts()).containsOnly(0);
    }

    private void assertBatchFails(SqsTestQueue queue, Class<? extends SqsException> type, String body, String... ids) {
        var entries = Stream.of(ids).map(id -> batchEntry(id, body)).toList();
        assertError(
                type,
                LEGACY + type.getSimpleName().replace("Exception", ""),
                () -> sqs().sendMessageBatch(r -> r.queueUrl(queue.url()).entries(entries)));
    }

    /** The SDK writes an emoji as two escapes of 6 bytes, and a carriage return as 2 bytes. */
    @Test
    void theLargestBodyPassesInAnyEscaping() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        List<String> bodies = List.of("😀".repeat(MEBIBYTE / 4), "\r".repeat(MEBIBYTE));
        bodies.forEach(queue::send);
        assertInvalidParameter(() -> queue.send("x".repeat(MEBIBYTE + 1)));

        List<Message> messages = new ArrayList<>(queue.receive());
        messages.addAll(queue.receive());

        assertThat(messages.stream().map(message -> bodies.indexOf(message.body())))
                .containsExactly(0, 1);
        messages.forEach(queue::delete);
    }

    @Test
    void aLongPollEndsWithAMessageOrEmpty() {
        SqsTestQueue waiting =
                SqsTestQueue.create(sqs(), SqsTestQueue.newName(), Map.of("ReceiveMessageWaitTimeSeconds", "20"));
        SqsTestQueue delaying = SqsTestQueue.create(sqs(), SqsTestQueue.newName(), Map.of("DelaySeconds", "900"));
        SqsTestQueue empty = SqsTestQueue.standard(sqs());
        var wokenBySend = CompletableFuture.supplyAsync(waiting::receive);
        var wokenByTime = CompletableFuture.supplyAsync(delaying::next);
        delaying.send("much later");
        sqs().sendMessage(r -> r.queueUrl(delaying.url()).messageBody("soon").delaySeconds(1));

        assertThat(empty.receive(r -> r.waitTimeSeconds(1))).isEmpty();
        waiting.send("now");

        assertThat(wokenBySend.join()).extracting(Message::body).containsExactly("now");
        assertThat(wokenByTime.join().body()).isEqualTo("soon");
        sqs().sendMessage(r -> r.queueUrl(delaying.url()).messageBody("at once").delaySeconds(0));
        assertThat(delaying.counts()).containsExactly(1, 1, 1);
    }

    @Test
    void aGroupOnAStandardQueueBlocksNothing() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        queue.send("first", "tenant");
        queue.send("second", "tenant");
        assertThat(queue.next().attributesAsStrings()).containsEntry("MessageGroupId", "tenant");
        assertThat(queue.receive()).extracting(Message::body).containsExactly("second");
    }

    @Test
    void aFifoGroupIsBlockedWhileOneOfItsMessagesIsInFlight() {
        SqsTestQueue queue = SqsTestQueue.fifo(sqs());
        assertThat(Stream.of("a1", "a2", "a3")
                        .map(body -> new BigInteger(queue.send(body, "a").sequenceNumber())))
                .isSorted()
                .doesNotHaveDuplicates();
        List<Message> first = queue.receive(r -> r.maxNumberOfMessages(2));
        assertThat(first).extracting(Message::body).containsExactly("a1", "a2");
        queue.send("b1", "b");

        queue.delete(first.get(0));
        assertThat(queue.receive()).extracting(Message::body).containsExactly("b1");

        queue.changeVisibility(first.get(1), 0);
        assertThat(queue.receive(r -> r.waitTimeSeconds(20)))
                .extracting(Message::body)
                .containsExactly("a2", "a3");
    }

    @Test
    void aFifoQueueDeduplicatesAlsoAfterTheDelete() {
        SqsTestQueue queue = SqsTestQueue.fifo(sqs());
        String sha256OfAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
        String number = queue.send("abc", "g").sequenceNumber();
        Message message = queue.next();
        assertThat(message.attributesAsStrings())
                .containsEntry("MessageGroupId", "g")
                .containsEntry("SequenceNumber", number)
                .containsEntry("MessageDeduplicationId", sha256OfAbc);
        queue.delete(message);

        assertThat(queue.send("abc", "other").sequenceNumber()).isEqualTo(number);
        sqs().sendMessage(r ->
                r.queueUrl(queue.url()).messageBody("xyz").messageGroupId("g").messageDeduplicationId(sha256OfAbc));
        assertThat(queue.counts()).containsOnly(0);

        queue.set("DeduplicationScope", "messageGroup");
        Stream.of("g", "h", "g").forEach(group -> queue.send("per group", group));
        assertThat(queue.counts()).containsExactly(2, 0, 0);
    }

    @Test
    void aFifoReceiveIsRepeatedByItsAttemptId() {
        SqsTestQueue queue = SqsTestQueue.fifo(sqs());
        queue.send("job", "g");
        List<Message> first = queue.receive(r -> r.receiveRequestAttemptId("attempt"));
        assertThat(queue.receive(r -> r.receiveRequestAttemptId("attempt")))
                .hasSize(1)
                .isEqualTo(first);
        assertThat(queue.receive(r -> r.receiveRequestAttemptId("another"))).isEmpty();
    }

    @Test
    void oneMessageCanWaitLongerThanAtAmazon() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        sqs().sendMessage(r -> r.queueUrl(queue.url()).messageBody("later").delaySeconds(86_400));
        queue.send("now");
        queue.changeVisibility(queue.next(), 3 * 86_400);
        assertThat(queue.counts()).containsExactly(0, 1, 1);
    }

    @Test
    void aFifoSendNeedsAGroupAndADeduplicationIdAndHasNoDelay() {
        SqsTestQueue queue = SqsTestQueue.fifo(sqs());
        assertError(SqsException.class, "MissingParameter", () -> queue.send("job"));
        assertInvalidParameter(() -> sqs().sendMessage(r ->
                r.queueUrl(queue.url()).messageBody("job").messageGroupId("g").delaySeconds(1)));
        queue.set("ContentBasedDeduplication", "false");
        assertInvalidParameter(() -> queue.send("job", "g"));
    }
}
