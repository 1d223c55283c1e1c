package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.MessageAttributeValue;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageRequest;
import software.amazon.awssdk.services.sqs.model.SendMessageBatchRequestEntry;
import software.amazon.awssdk.services.sqs.model.SendMessageResponse;

/** One SQS queue as one client sees it. All methods block. */
record SqsTestQueue(SqsClient sqs, String url) {
    private static final AtomicInteger NAMES = new AtomicInteger();

    /** Returns a name that no other test in this JVM has, also as a prefix. */
    static String newName() {
        return "sqs-" + NAMES.incrementAndGet() + "-q";
    }

    static SqsTestQueue standard(SqsClient sqs) {
        return create(sqs, newName(), Map.of());
    }

    static SqsTestQueue fifo(SqsClient sqs) {
        return create(sqs, newName() + ".fifo", Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true"));
    }

    /** Creates a queue whose visibility timeout outlasts the test. */
    static SqsTestQueue create(SqsClient sqs, String name, Map<String, String> attributes) {
        Map<String, String> all = new HashMap<>(attributes);
        all.put("VisibilityTimeout", "1800");
        return new SqsTestQueue(
                sqs,
                sqs.createQueue(r -> r.queueName(name).attributesWithStrings(all))
                        .queueUrl());
    }

    SqsTestQueue through(SqsClient other) {
        return new SqsTestQueue(other, url);
    }

    String name() {
        return url.substring(url.lastIndexOf('/') + 1);
    }

    String arn() {
        return "arn:aws:sqs:us-east-1:000000000000:" + name();
    }

    Map<String, String> attributes() {
        return sqs.getQueueAttributes(r -> r.queueUrl(url).attributeNames(QueueAttributeName.ALL))
                .attributesAsStrings();
    }

    void set(String attribute, String value) {
        sqs.setQueueAttributes(r -> r.queueUrl(url).attributesWithStrings(Map.of(attribute, value)));
    }

    /** Returns the numbers of visible, in-flight and delayed messages. */
    List<Integer> counts() {
        Map<String, String> attributes = attributes();
        return Stream.of("", "NotVisible", "Delayed")
                .map(state -> Integer.valueOf(attributes.get("ApproximateNumberOfMessages" + state)))
                .toList();
    }

    void awaitEmpty() {
        SqsAssertions.await()
                .untilAsserted(() -> assertThat(counts()).as(name()).containsOnly(0));
    }

    SendMessageResponse send(String body) {
        return sqs.sendMessage(r -> r.queueUrl(url).messageBody(body));
    }

    SendMessageResponse send(String body, String group) {
        return sqs.sendMessage(r -> r.queueUrl(url).messageBody(body).messageGroupId(group));
    }

    /** Returns up to ten messages that are visible now, with all attributes. */
    List<Message> receive() {
        return receive(r -> {});
    }

    /** As {@link #receive()}, with these changes to the request. */
    List<Message> receive(Consumer<ReceiveMessageRequest.Builder> changes) {
        return sqs.receiveMessage(r -> changes.accept(r.queueUrl(url)
                        .maxNumberOfMessages(10)
                        .messageAttributeNames("All")
                        .messageSystemAttributeNames(MessageSystemAttributeName.ALL)))
                .messages();
    }

    /** Receives one message with one long poll. */
    Message next() {
        List<Message> messages = receive(r -> r.maxNumberOfMessages(1).waitTimeSeconds(20));
        assertThat(messages.size()).as("messages from %s", name()).isOne();
        return messages.get(0);
    }

    void delete(Message message) {
        sqs.deleteMessage(r -> r.queueUrl(url).receiptHandle(message.receiptHandle()));
    }

    void changeVisibility(Message message, int seconds) {
        sqs.changeMessageVisibility(
                r -> r.queueUrl(url).receiptHandle(message.receiptHandle()).visibilityTimeout(seconds));
    }

    static SendMessageBatchRequestEntry batchEntry(String id, String body) {
        return SendMessageBatchRequestEntry.builder().id(id).messageBody(body).build();
    }

    static MessageAttributeValue attribute(String type, String value) {
        return MessageAttributeValue.builder().dataType(type).stringValue(value).build();
    }
}
