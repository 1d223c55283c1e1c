package org.ftqueue.edge.sqs.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.Ignored;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The actions on one state machine. Real SDKs test their meaning; this tests what an SDK would not send. */
class SqsActionsTest implements SqsBackend {
    private static final long NOW_NANOS = 1_000_000_000;
    private static final String ARN = "arn:aws:sqs:r:0:";

    private final QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES);
    private CompletableFuture<Void> abandoned = new CompletableFuture<>();
    private Optional<String> invocationId = Optional.empty();
    private Level level = Level.NEWEST;
    private Optional<String> traceHeader = Optional.empty();

    @BeforeEach
    void create() {
        machine.setLevel(Level.NEWEST);
        Stream.of("q", "dead").forEach(name -> ask("CreateQueue", Map.of("QueueName", name)));
        ask("CreateQueue", Map.of("QueueName", "q.fifo", "Attributes", Map.of("FifoQueue", "True")));
    }

    @Override
    public CompletableFuture<Outcome> submit(QueueCommand command) {
        if (QueueOps.of(command).level().isAbove(level)) {
            return CompletableFuture.completedFuture(Outcome.rejected(Reason.NOT_YET, "upgrade"));
        }
        return CompletableFuture.completedFuture(machine.apply(Position.NONE, NOW_NANOS, QueueOps.encode(command)));
    }

    @Override
    public CompletableFuture<Outcome> query(QueueCommand.Query query) {
        StateMachine.Reading reading = machine.read(Position.NONE, QueueOps.encode(query));
        return CompletableFuture.completedFuture(
                reading instanceof StateMachine.Reading.Later later
                        ? later.evaluation().get()
                        : ((StateMachine.Reading.Now) reading).outcome());
    }

    @Override
    public CompletableFuture<Outcome> submitWaiting(
            QueueCommand command, QueueRef queue, long waitMillis, CompletableFuture<Void> cancelled) {
        return submit(command);
    }

    private Parameters ask(String action, Map<String, Object> parameters) {
        abandoned = new CompletableFuture<>();
        return new Parameters(SqsActions.answer(
                        new SqsRequest(
                                action, parameters, invocationId, traceHeader, "http://h", "r", "peer", abandoned),
                        this)
                .join());
    }

    private List<Parameters> receive() {
        return ask(
                        "ReceiveMessage",
                        Map.of(
                                "QueueUrl",
                                "q",
                                "MaxNumberOfMessages",
                                "10",
                                "AttributeNames",
                                List.of("All"),
                                "MessageAttributeNames",
                                List.of("All")))
                .objects("Messages");
    }

    @Test
    void oneInvocationIdForDifferentMessagesLosesNone() {
        invocationId = Optional.of("same");
        ask("SendMessage", Map.of("QueueUrl", "http://n1/0/q", "MessageBody", "a"));
        ask("SendMessage", Map.of("QueueUrl", "http://n2/0/q", "MessageBody", "a"));
        ask("SendMessage", Map.of("QueueUrl", "http://n1/0/q", "MessageBody", "b"));
        assertThat(receive()).extracting(message -> message.text("Body")).containsExactly("a", "b");
    }

    @Test
    void theTraceHeaderIsStoredUnlessTheMessageHasOneAndMayDifferInARetry() {
        invocationId = Optional.of("same");
        Map<String, Object> own = Map.of("AWSTraceHeader", Map.of("DataType", "String", "StringValue", "own"));
        List<Object> entries = List.of(
                Map.of("Id", "a", "MessageBody", "a"),
                Map.of("Id", "b", "MessageBody", "b", "MessageSystemAttributes", own));
        for (String header : List.of("first", "retry")) {
            traceHeader = Optional.of(header);
            ask("SendMessageBatch", Map.of("QueueUrl", "q", "Entries", entries));
        }
        assertThat(receive())
                .extracting(message -> message.object("Attributes").text("AWSTraceHeader"))
                .containsExactly("first", "own");
    }

    @Test
    void inAFairQueueMessageGroupIdsTakeTurnsAndALateDeleteWorks() {
        submit(QueueCommand.Configure.fairness(
                        QueueRef.of(Label.of("q")),
                        Fairness.Change.NONE.withFair(true).withGroupMaxItems(3)))
                .join();
        Stream.of("a", "a", "a", "b", "b")
                .forEach(group ->
                        ask("SendMessage", Map.of("QueueUrl", "q", "MessageBody", "x", "MessageGroupId", group)));
        assertFails(
                SqsError.OVER_LIMIT, "SendMessage", Map.of("QueueUrl", "q", "MessageBody", "x", "MessageGroupId", "a"));
        ask("SendMessage", Map.of("QueueUrl", "q", "MessageBody", "x"));

        List<Parameters> first = receive();
        assertThat(first)
                .extracting(message -> message.object("Attributes").text("MessageGroupId"))
                .containsExactly("a", "b", "", "a", "b", "a");
        Map<String, Object> handle =
                Map.of("QueueUrl", "q", "ReceiptHandle", first.get(3).text("ReceiptHandle"), "VisibilityTimeout", "0");
        ask("ChangeMessageVisibility", handle);
        assertThat(receive()).hasSize(1);
        ask("DeleteMessage", handle);
        assertThat(machine.itemCount()).isEqualTo(5);
    }

    @Test
    void theAnswerToABatchHasNoEmptyList() {
        Map<String, Object> batch = Map.of("QueueUrl", "q", "Entries", List.of(Map.of("Id", "a", "MessageBody", "a")));
        assertThat(ask("SendMessageBatch", batch).names()).containsExactly("Successful");
        assertThat(ask("DeleteMessageBatch", batch).names()).containsExactly("Failed");
    }

    @Test
    void aNewFifoQueueNeedsTheSuffixAndAStandardQueueLacksTheAttribute() {
        Map<String, String> fifo = Map.of("FifoQueue", "true");
        assertFails(SqsError.INVALID_PARAMETER, "CreateQueue", Map.of("QueueName", "new", "Attributes", fifo));
        assertFails(SqsError.INVALID_ATTRIBUTE_NAME, "SetQueueAttributes", Map.of("QueueUrl", "q", "Attributes", fifo));
    }

    private void assertFails(SqsError error, String action, Map<String, Object> parameters) {
        assertThatThrownBy(() -> ask(action, parameters))
                .cause()
                .isInstanceOfSatisfying(
                        SqsException.class, e -> assertThat(e.error()).isEqualTo(error));
    }

    @Test
    void aKmsKeyOrAPolicyThatDeniesIsRefusedAndChangesNothing() {
        String allow = "{\"Effect\":\"Allow\",\"Sid\":\"Deny\",\"Condition\":{\"StringEquals\":{\"Effect\":\"Deny\"}}}";
        String deny = "{\"Action\":[\"sqs:*\"],\"Effect\":\"Deny\"}";
        Map<String, String> harmless = Map.of(
                "Policy", "{\"Statement\":[" + allow + "]}",
                "KmsDataKeyReusePeriodSeconds", "300",
                "SqsManagedSseEnabled", "true");
        ask("SetQueueAttributes", Map.of("QueueUrl", "q", "Attributes", harmless));
        ask("CreateQueue", Map.of("QueueName", "plain", "Attributes", Map.of("KmsMasterKeyId", "", "Policy", "")));

        for (Map<String, String> refused : List.of(
                Map.of("KmsMasterKeyId", "alias/aws/sqs"),
                Map.of("Policy", "{\"Statement\":" + deny + "}"),
                Map.of("Policy", "{\"Statement\":[" + allow + "," + deny + "]}"))) {
            assertFails(
                    SqsError.INVALID_ATTRIBUTE_VALUE,
                    "SetQueueAttributes",
                    Map.of("QueueUrl", "q", "Attributes", refused));
            assertFails(
                    SqsError.INVALID_ATTRIBUTE_VALUE, "CreateQueue", Map.of("QueueName", "new", "Attributes", refused));
        }

        assertFails(SqsError.QUEUE_DOES_NOT_EXIST, "GetQueueUrl", Map.of("QueueName", "new"));
        assertThat(ask("GetQueueAttributes", Map.of("QueueUrl", "q", "AttributeNames", List.of("All")))
                        .object("Attributes")
                        .asTexts())
                .containsAllEntriesOf(harmless)
                .doesNotContainKey("KmsMasterKeyId");
    }

    @Test
    void aFifoBatchFailsAsAWholeIfAnEntryLacksItsGroupOrItsDeduplicationId() {
        Map<String, String> good =
                Map.of("Id", "a", "MessageBody", "a", "MessageGroupId", "g", "MessageDeduplicationId", "a");
        Map<String, String> noGroup = Map.of("Id", "b", "MessageBody", "b", "MessageDeduplicationId", "b");
        Map<String, String> noId = Map.of("Id", "b", "MessageBody", "b", "MessageGroupId", "g");
        Map<String, Object> mixed = Map.of("QueueUrl", "q.fifo", "Entries", List.of(good, noId));
        assertFails(
                SqsError.MISSING_PARAMETER,
                "SendMessageBatch",
                Map.of("QueueUrl", "q.fifo", "Entries", List.of(good, noGroup)));
        assertFails(
                SqsError.INVALID_PARAMETER, "SendMessageBatch", Map.of("QueueUrl", "q.fifo", "Entries", List.of(noId)));
        assertFails(SqsError.INVALID_PARAMETER, "SendMessageBatch", mixed);
        assertThat(machine.itemCount()).isZero();

        ask(
                "SetQueueAttributes",
                Map.of("QueueUrl", "q.fifo", "Attributes", Map.of("ContentBasedDeduplication", "true")));
        assertThat(ask("SendMessageBatch", mixed).objects("Successful")).hasSize(2);
    }

    private String receiveAndReturn() {
        String handle = receive().get(0).text("ReceiptHandle");
        ask("ChangeMessageVisibility", Map.of("QueueUrl", "q", "ReceiptHandle", handle, "VisibilityTimeout", "0"));
        machine.timePasses(NOW_NANOS);
        return handle;
    }

    private static String policy(String arn) {
        return "{\"deadLetterTargetArn\":\"" + arn + "\",\"maxReceiveCount\":1}";
    }

    private String setPolicy(String arn) {
        ask("SetQueueAttributes", Map.of("QueueUrl", "q", "Attributes", Map.of("RedrivePolicy", policy(arn))));
        return shownPolicy();
    }

    private String shownPolicy() {
        return ask("GetQueueAttributes", Map.of("QueueUrl", "q", "AttributeNames", List.of("All")))
                .object("Attributes")
                .text("RedrivePolicy");
    }

    @Test
    void aRedrivePolicyKeepsItsArnUntilItsTargetChanges() {
        for (String arn : List.of(ARN + "dead", "arn:aws:sqs:r:000000000000:dead", "arn:aws:sqs:\\\":1:dead")) {
            assertThat(setPolicy(arn)).isEqualTo(policy(arn));
        }
        submit(new QueueCommand.SetOptions(QueueRef.of(1), new QueueOptions(1, Optional.of(Label.of("other")))))
                .join();
        assertThat(shownPolicy()).isEqualTo(policy("arn:aws:sqs:r:000000000000:other"));
    }

    /** Returns the last handle of a message that has become a dead letter twice. */
    private String handleAfterARedrive() {
        setPolicy(ARN + "dead");
        ask("SendMessage", Map.of("QueueUrl", "q", "MessageBody", "a"));
        receiveAndReturn();
        submit(new QueueCommand.Move(QueueRef.of(2), QueueRef.of(1), 1)).join();
        return receiveAndReturn();
    }

    @Test
    void eachEntryOfALateDeleteGetsItsOwnAnswer() {
        String dead = handleAfterARedrive();
        ask("SendMessage", Map.of("QueueUrl", "q", "MessageBody", "b"));
        String held = receive().get(0).text("ReceiptHandle");
        List<Object> entries = List.of(
                Map.of("Id", "never", "ReceiptHandle", held + "9"),
                Map.of("Id", "dead", "ReceiptHandle", dead),
                Map.of("Id", "repeated", "ReceiptHandle", dead));
        assertThat(ask("DeleteMessageBatch", Map.of("QueueUrl", "q", "Entries", entries))
                        .objects("Failed"))
                .extracting(entry -> entry.text("Id") + " " + entry.text("Code"))
                .containsExactly("never InvalidParameterValue");
        assertThat(machine.itemCount()).isEqualTo(1);
    }

    private static Map<String, Object> withAttributes(int length, String... names) {
        Map<String, Object> attributes =
                new TreeMap<>(Map.of("small", Map.of("DataType", "Number", "StringValue", "1")));
        for (String name : names) {
            attributes.put(name, Map.of("DataType", "String", "StringValue", "x".repeat(length)));
        }
        return Map.of("QueueUrl", "q", "MessageBody", "a", "MessageAttributes", attributes);
    }

    @Test
    void attributesOfAnySizeComeBackAsTheyWereSent() {
        for (int length : List.of(4_900, 5_400, 15_000, 65_535, 349_000)) {
            Map<String, Object> send = withAttributes(length, "a", "z", StoredAttributes.OMITTED);
            String checksum = ask("SendMessage", send).text("MD5OfMessageAttributes");
            Parameters message = receive().get(0);
            assertThat(message.object("MessageAttributes").values()).isEqualTo(send.get("MessageAttributes"));
            assertThat(message.text("MD5OfMessageAttributes")).isEqualTo(checksum);
        }
        assertFails(SqsError.INVALID_PARAMETER, "SendMessage", withAttributes(1 << 20, "a"));
    }

    @Test
    void otherClientsAreToldWhichAttributesTheyLack() {
        ask("SendMessage", withAttributes(20_000, "trace"));
        ItemPage page = ItemOps.ITEMS.decodeReply(Call.reply(query(new QueueCommand.Query.Items(
                        QueueRef.of(1), ItemFilter.ALL.matching("small"), Optional.empty(), 1, 10))
                .join()));
        assertThat(page.items().get(0).attributes().values())
                .containsEntry("small", "1")
                .containsEntry(StoredAttributes.OMITTED, "trace");
    }

    @Test
    void whatTheLevelLacksIsAnUnsupportedOperation() {
        level = Level.THIRD;
        machine.setLevel(level);
        ask("SendMessage", Map.of("QueueUrl", "q", "MessageBody", "a"));
        String late = receiveAndReturn();
        receive();
        assertFails(SqsError.UNSUPPORTED_OPERATION, "DeleteMessage", Map.of("QueueUrl", "q", "ReceiptHandle", late));
        assertFails(
                SqsError.UNSUPPORTED_OPERATION,
                "SetQueueAttributes",
                Map.of("QueueUrl", "q", "Attributes", Map.of("RedrivePolicy", policy(ARN + "dead"))));
        ask("SendMessage", withAttributes(15_900, "a"));
        assertFails(SqsError.UNSUPPORTED_OPERATION, "SendMessage", withAttributes(16_000, "a"));
    }

    @Test
    void anAnswerThatWasNotWrittenCostsNoDelivery() {
        ask("SendMessage", Map.of("QueueUrl", "q", "MessageBody", "a"));
        receive();
        abandoned.complete(null);
        assertThat(receive().get(0).object("Attributes").text("ApproximateReceiveCount"))
                .isEqualTo("1");
    }

    @Test
    void anItemThatIsNotTextIsDeliveredAsBase64() {
        PushOptions options = PushOptions.NONE
                .withAttribute("bell", "\7")
                .withAttribute("empty", "")
                .withAttribute("k", "?")
                .withAttribute(MessageAttribute.TYPES, "k=Binary");
        submit(new QueueCommand.Push(QueueRef.of(1), List.of(new byte[] {-1}), options))
                .join();
        Parameters message = receive().get(0);
        assertThat(message.text("Body")).isEqualTo("/w==");
        assertThat(message.object("MessageAttributes").names()).containsExactly("FTQueue.Encoding", "bell", "k");
        assertThat(message.object("MessageAttributes").object("bell").text("BinaryValue"))
                .isEqualTo("Bw==");
    }

    @Test
    void everyLabelHasAUrlThatLeadsBackToIt() {
        Label label = Label.of("größe/a b+%41:\"");
        submit(new QueueCommand.Create(label)).join();
        assertThat(QueueNames.ofUrl(ask("GetQueueUrl", Map.of("QueueName", label.toString()))
                        .text("QueueUrl")))
                .isEqualTo(label);
    }

    @Test
    void wrongParametersGetOneShortLineAndNeverAnInternalError() {
        Map<String, Object> valid = new TreeMap<>(Map.of(
                "Id",
                "a",
                "MessageBody",
                "a",
                "MessageGroupId",
                "g",
                "ReceiptHandle",
                "0".repeat(16) + "-1-0-1",
                "VisibilityTimeout",
                "1",
                "MessageAttributes",
                Map.of("k", new TreeMap<>(Map.of("DataType", "Binary", "BinaryValue", "AA==")))));
        valid.put("Entries", List.of(new TreeMap<>(valid)));
        valid.putAll(Map.of(
                "QueueUrl",
                "q",
                "QueueName",
                "q",
                "SourceArn",
                ARN + "dead",
                "DestinationArn",
                "",
                "TaskHandle",
                "0".repeat(16) + "-q",
                "Tags",
                Map.of("k", "v"),
                "TagKeys",
                List.of("k"),
                "NextToken",
                "",
                "QueueNamePrefix",
                "",
                "AttributeNames",
                List.of("All")));
        valid.put(
                "Attributes",
                new TreeMap<>(Map.of(
                        "Policy",
                        "{}",
                        "DelaySeconds",
                        "0",
                        "KmsMasterKeyId",
                        "",
                        "RedriveAllowPolicy",
                        "",
                        "RedrivePolicy",
                        "{\"deadLetterTargetArn\":\"" + ARN + "dead\"}")));
        List<String> actions = List.of(
                "SendMessage",
                "SendMessageBatch",
                "ReceiveMessage",
                "DeleteMessageBatch",
                "ChangeMessageVisibility",
                "CreateQueue",
                "GetQueueUrl",
                "ListQueues",
                "GetQueueAttributes",
                "SetQueueAttributes",
                "TagQueue",
                "UntagQueue",
                "StartMessageMoveTask",
                "CancelMessageMoveTask",
                "ListMessageMoveTasks");
        Random random = new Random(1);
        Set<SqsError> seen = new TreeSet<>();
        for (int i = 0; i < 6_000; i++) {
            try {
                ask(actions.get(i % actions.size()), damaged(valid, random));
            } catch (CompletionException e) {
                assertThat(e.getCause())
                        .isInstanceOf(SqsException.class)
                        .message()
                        .hasSizeLessThan(400)
                        .doesNotContain("\n");
                seen.add(((SqsException) e.getCause()).error());
            }
        }
        assertThat(seen).hasSizeGreaterThan(8).allMatch(SqsError::isSenderFault);
    }

    private static final List<String> ODD = List.of(
            "",
            "/",
            "%",
            "-1",
            "9".repeat(30),
            "\uD800",
            "\0\n",
            "€".repeat(20_000),
            "a.".repeat(40_000),
            "{\"a\":[",
            "{\"a\":" + "[".repeat(5_000),
            "q.fifo",
            ARN);

    private static Map<String, Object> damaged(Map<?, ?> values, Random random) {
        Map<String, Object> damaged = new TreeMap<>();
        values.forEach((name, value) -> damaged.put(
                random.nextInt(30) == 0 ? ODD.get(random.nextInt(ODD.size())) : name.toString(),
                damagedValue(value, random)));
        return damaged;
    }

    private static Object damagedValue(Object value, Random random) {
        int dice = random.nextInt(40);
        if (dice < 6) {
            return dice == 0 ? List.of(value) : dice == 1 ? Map.of("k", value) : ODD.get(random.nextInt(ODD.size()));
        } else if (value instanceof List<?> list) {
            return List.of(damagedValue(list.get(0), random));
        }
        return value instanceof Map<?, ?> map ? damaged(map, random) : value;
    }
}
