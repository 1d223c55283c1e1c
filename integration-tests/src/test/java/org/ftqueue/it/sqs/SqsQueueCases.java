package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.sqs.SqsAssertions.LEGACY;
import static org.ftqueue.it.sqs.SqsAssertions.assertError;
import static org.ftqueue.it.sqs.SqsAssertions.assertInvalidParameter;
import static org.ftqueue.it.sqs.SqsAssertions.await;
import static org.ftqueue.it.sqs.SqsTestQueue.batchEntry;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.InvalidAttributeNameException;
import software.amazon.awssdk.services.sqs.model.InvalidAttributeValueException;
import software.amazon.awssdk.services.sqs.model.ListMessageMoveTasksResultEntry;
import software.amazon.awssdk.services.sqs.model.Message;
import software.amazon.awssdk.services.sqs.model.QueueAttributeName;
import software.amazon.awssdk.services.sqs.model.QueueDoesNotExistException;
import software.amazon.awssdk.services.sqs.model.QueueNameExistsException;
import software.amazon.awssdk.services.sqs.model.ResourceNotFoundException;

/** The actions on queues, redrive and move tasks. {@link SqsSdkIT} runs these tests. */
abstract class SqsQueueCases {
    abstract SqsClient sqs();

    @Test
    void aNewQueueHasTheDefaultsOfSqs() {
        String name = SqsTestQueue.newName();
        String url = sqs().createQueue(r -> r.queueName(name)).queueUrl();
        SqsTestQueue queue = new SqsTestQueue(sqs(), url);

        assertThat(url)
                .isEqualTo(
                        sqs().serviceClientConfiguration().endpointOverride().orElseThrow() + "/000000000000/" + name);
        assertThat(sqs().getQueueUrl(r -> r.queueName(name)).queueUrl()).isEqualTo(url);
        assertThat(queue.attributes())
                .containsEntry("QueueArn", queue.arn())
                .containsEntry("VisibilityTimeout", "30")
                .containsEntry("DelaySeconds", "0")
                .containsEntry("ReceiveMessageWaitTimeSeconds", "0")
                .containsEntry("MaximumMessageSize", "1048576")
                .containsKeys("MessageRetentionPeriod", "LastModifiedTimestamp")
                .doesNotContainKeys("FifoQueue", "RedrivePolicy", "Policy")
                .hasEntrySatisfying(
                        "CreatedTimestamp", seconds -> assertThat(seconds).matches("\\d{10}"));
        assertThat(sqs().getQueueAttributes(r -> r.queueUrl(url).attributeNames(QueueAttributeName.QUEUE_ARN))
                        .attributes())
                .containsOnlyKeys(QueueAttributeName.QUEUE_ARN);
    }

    @Test
    void attributesComeBackAsSetAndCreatingAgainComparesThem() {
        Map<String, String> attributes = Map.of(
                "DelaySeconds",
                "5",
                "MessageRetentionPeriod",
                "600",
                "KmsDataKeyReusePeriodSeconds",
                "300",
                "Policy",
                "{\"Id\":\"p\"}");
        SqsTestQueue queue = SqsTestQueue.create(sqs(), SqsTestQueue.newName(), attributes);
        assertThat(queue.attributes()).containsAllEntriesOf(attributes);
        assertThat(SqsTestQueue.create(sqs(), queue.name(), Map.of("DelaySeconds", "5"))
                        .url())
                .isEqualTo(queue.url());

        queue.set("DelaySeconds", "6");
        queue.set("Policy", "");

        assertThat(queue.attributes())
                .containsEntry("DelaySeconds", "6")
                .containsKey("KmsDataKeyReusePeriodSeconds")
                .doesNotContainKey("Policy");
        assertError(
                QueueNameExistsException.class,
                "QueueAlreadyExists",
                () -> SqsTestQueue.create(sqs(), queue.name(), Map.of("DelaySeconds", "5")));
    }

    @Test
    void badNamesAndAttributesAreRefused() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        for (String name : List.of("two words", "x".repeat(81), "standard.fifo")) {
            assertInvalidParameter(() -> SqsTestQueue.create(sqs(), name, Map.of()));
        }
        assertInvalidParameter(() -> SqsTestQueue.create(sqs(), "no-suffix", Map.of("FifoQueue", "true")));
        assertError(InvalidAttributeNameException.class, "InvalidAttributeName", () -> queue.set("Colour", "red"));
        assertError(
                InvalidAttributeValueException.class, "InvalidAttributeValue", () -> queue.set("DelaySeconds", "901"));
        assertInvalidParameter(() -> queue.set("RedrivePolicy", redrivePolicy(queue.arn() + "-missing")));
        assertInvalidParameter(() -> queue.set(
                "RedrivePolicy", redrivePolicy(SqsTestQueue.fifo(sqs()).arn())));
    }

    @Test
    void permissionsAreRefusedByName() {
        var type = software.amazon.awssdk.services.sqs.model.UnsupportedOperationException.class;
        String url = SqsTestQueue.standard(sqs()).url();
        assertError(
                type,
                LEGACY + "UnsupportedOperation",
                () -> sqs().addPermission(r -> r.queueUrl(url)
                        .label("all")
                        .awsAccountIds("000000000000")
                        .actions("*")));
        assertError(
                type,
                LEGACY + "UnsupportedOperation",
                () -> sqs().removePermission(r -> r.queueUrl(url).label("all")));
    }

    @Test
    void tagsAreAddedReplacedAndRemoved() {
        String url = sqs().createQueue(
                        r -> r.queueName(SqsTestQueue.newName()).tags(Map.of("a", "1", "b", "2", "c", "3")))
                .queueUrl();
        sqs().tagQueue(r -> r.queueUrl(url).tags(Map.of("b", "zwölf", "d", "")));
        sqs().untagQueue(r -> r.queueUrl(url).tagKeys("a", "absent"));
        assertThat(sqs().listQueueTags(r -> r.queueUrl(url)).tags()).isEqualTo(Map.of("b", "zwölf", "c", "3", "d", ""));
    }

    @Test
    void aQueueIsPurgedAndDeletedWithMessagesInEveryState() {
        SqsTestQueue queue = SqsTestQueue.standard(sqs());
        queue.send("in flight");
        queue.next();
        queue.send("visible");
        sqs().sendMessage(r -> r.queueUrl(queue.url()).messageBody("delayed").delaySeconds(900));
        assertThat(queue.counts()).containsExactly(1, 1, 1);

        sqs().purgeQueue(r -> r.queueUrl(queue.url()));
        assertThat(queue.counts()).containsOnly(0);

        queue.send("last");
        sqs().deleteQueue(r -> r.queueUrl(queue.url()));
        List<ThrowingCallable> calls = List.of(
                () -> sqs().getQueueUrl(r -> r.queueName(queue.name())),
                () -> queue.send("late"),
                () -> sqs().sendMessageBatch(r -> r.queueUrl(queue.url()).entries(batchEntry("a", "late"))),
                queue::receive,
                queue::attributes);
        calls.forEach(call -> assertError(QueueDoesNotExistException.class, LEGACY + "NonExistentQueue", call));
    }

    @Test
    void listsComeInPages() {
        SqsTestQueue dead = SqsTestQueue.standard(sqs());
        String prefix = SqsTestQueue.newName();
        List<String> urls = Stream.of("a", "b", "c")
                .map(end -> sourceOf(dead, prefix + end).url())
                .toList();

        var all = sqs().listQueues(r -> r.queueNamePrefix(prefix));
        var first = sqs().listQueues(r -> r.queueNamePrefix(prefix).maxResults(2));
        var last = sqs().listQueues(r -> r.queueNamePrefix(prefix).maxResults(2).nextToken(first.nextToken()));
        var firstSources =
                sqs().listDeadLetterSourceQueues(r -> r.queueUrl(dead.url()).maxResults(2));
        var lastSources = sqs().listDeadLetterSourceQueues(
                        r -> r.queueUrl(dead.url()).maxResults(2).nextToken(firstSources.nextToken()));

        assertThat(all.queueUrls()).isEqualTo(urls);
        assertThat(first.queueUrls()).isEqualTo(firstSources.queueUrls()).isEqualTo(urls.subList(0, 2));
        assertThat(last.queueUrls()).isEqualTo(lastSources.queueUrls()).isEqualTo(urls.subList(2, 3));
        assertThat(Stream.of(all.nextToken(), last.nextToken(), lastSources.nextToken()))
                .containsOnlyNulls();
    }

    @Test
    void aDeadLetterKeepsItsIdAndNamesItsSource() {
        SqsTestQueue dead = SqsTestQueue.standard(sqs());
        SqsTestQueue source = sourceOf(dead, SqsTestQueue.newName());
        Message failed = failOnce(source);

        Message letter = dead.next();

        assertThat(letter.messageId()).isEqualTo(failed.messageId());
        assertThat(letter.attributesAsStrings())
                .containsEntry("DeadLetterQueueSourceArn", source.arn())
                .containsEntry("SentTimestamp", failed.attributesAsStrings().get("SentTimestamp"));
        assertThat(source.counts()).containsOnly(0);
    }

    @Test
    void aMoveTaskReturnsEachDeadLetterToItsOwnSource() {
        SqsTestQueue dead = SqsTestQueue.standard(sqs());
        List<SqsTestQueue> sources = Stream.generate(() -> sourceOf(dead, SqsTestQueue.newName()))
                .limit(2)
                .toList();
        sources.forEach(SqsQueueCases::failOnce);
        await().until(() -> dead.counts().get(0) == 2);

        sqs().startMessageMoveTask(r -> r.sourceArn(dead.arn()));

        assertThat(awaitTask(dead, "COMPLETED").approximateNumberOfMessagesMoved())
                .isEqualTo(2);
        sources.forEach(
                source -> assertThat(source.receive()).extracting(Message::body).containsExactly(source.name()));
        assertThat(dead.counts()).containsOnly(0);
    }

    @Test
    void aSlowMoveTaskIsCancelled() {
        int messages = 120;
        SqsTestQueue dead = SqsTestQueue.standard(sqs());
        SqsTestQueue target = sourceOf(dead, SqsTestQueue.newName());
        var ten = IntStream.range(0, 10)
                .mapToObj(id -> batchEntry("e" + id, "letter"))
                .toList();
        for (int sent = 0; sent < messages; sent += ten.size()) {
            sqs().sendMessageBatch(r -> r.queueUrl(dead.url()).entries(ten));
        }
        String handle = sqs().startMessageMoveTask(r ->
                        r.sourceArn(dead.arn()).destinationArn(target.arn()).maxNumberOfMessagesPerSecond(1))
                .taskHandle();
        assertThat(awaitTask(dead, "RUNNING").taskHandle()).isEqualTo(handle);
        await().until(() -> target.counts().get(0) > 0);

        sqs().cancelMessageMoveTask(r -> r.taskHandle(handle));

        int moved =
                awaitTask(dead, "CANCELLED").approximateNumberOfMessagesMoved().intValue();
        assertThat(target.counts()).containsExactly(moved, 0, 0);
        assertThat(dead.counts()).containsExactly(messages - moved, 0, 0);
        assertError(
                ResourceNotFoundException.class,
                "ResourceNotFoundException",
                () -> sqs().startMessageMoveTask(r -> r.sourceArn(dead.arn() + "-missing")));
    }

    private ListMessageMoveTasksResultEntry awaitTask(SqsTestQueue source, String status) {
        return await().until(
                        () -> sqs().listMessageMoveTasks(r -> r.sourceArn(source.arn()))
                                .results()
                                .get(0),
                        task -> task.status().equals(status));
    }

    /** Sends the queue's name, receives it and gives it back. As in SQS, the next receive moves it at the latest. */
    private static Message failOnce(SqsTestQueue source) {
        source.send(source.name());
        Message message = source.next();
        source.changeVisibility(message, 0);
        assertThat(source.receive()).isEmpty();
        return message;
    }

    private SqsTestQueue sourceOf(SqsTestQueue dead, String name) {
        return SqsTestQueue.create(sqs(), name, Map.of("RedrivePolicy", redrivePolicy(dead.arn())));
    }

    private static String redrivePolicy(String arn) {
        return "{\"deadLetterTargetArn\":\"" + arn + "\",\"maxReceiveCount\":\"1\"}";
    }
}
