package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.sqs.SqsTestQueue.attribute;
import static org.ftqueue.it.sqs.SqsTestQueue.batchEntry;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** All 23 actions of SQS through the AWS SDK for Java. Its two clients differ only in their HTTP, so each gets a part of the cases. */
class SqsSdkIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    private SqsClient sqs;

    @BeforeEach
    void connect() {
        sqs = connect(SqsSdk.ASYNC, SCENARIO.cluster().awaitLeader());
    }

    private static SqsClient connect(SqsSdk sdk, NodeId node) {
        return SCENARIO.opening(sdk.connect(SqsSdk.endpoint(SCENARIO.cluster(), node)));
    }

    @Nested
    class Queues extends SqsQueueCases {
        @Override
        SqsClient sqs() {
            return sqs;
        }
    }

    @Nested
    class Messages extends SqsMessageCases {
        @BeforeEach
        void useTheOtherClientAtAFollower() {
            sqs = connect(SqsSdk.SYNC, SCENARIO.cluster().followers().get(0));
        }

        @Override
        SqsClient sqs() {
            return sqs;
        }
    }

    @Test
    void theDoctorNamesAQueueWhosePolicyHasNoEffect(@TempDir Path home) {
        String name = "0-" + SqsTestQueue.newName();
        sqs.createQueue(r -> r.queueName(name).attributesWithStrings(Map.of("Policy", "{\"Id\":\"p\"}")));
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home)
                .with("FTQ_CONNECT", NodeAddress.join(SCENARIO.cluster().addresses())));

        // The doctor gives a node a second, and says nothing about queues during an election.
        Awaitility.await()
                .untilAsserted(() ->
                        assertThat(ftq.run("doctor", "-o", "json").out()).contains("queue " + name, "have no effect"));
    }

    @ParameterizedTest
    @EnumSource
    void aRetryThroughAnotherNodeStoresNothingTwiceAndHidesNothing(SqsSdk sdk) throws IOException {
        AnswerLosingProxy proxy = SCENARIO.opening(new AnswerLosingProxy(SCENARIO.cluster()));
        SqsTestQueue queue = SqsTestQueue.standard(sqs).through(SCENARIO.opening(sdk.connect(proxy.endpoint())));

        String id = proxy.losingTheFirstAnswer(() -> queue.send("a")).messageId();
        proxy.losingTheFirstAnswer(() -> queue.sqs()
                .sendMessageBatch(r -> r.queueUrl(queue.url()).entries(batchEntry("1", "b"), batchEntry("2", "b"))));
        List<Message> messages = proxy.losingTheFirstAnswer(queue::receive);

        assertThat(messages).extracting(Message::body).containsExactly("a", "b", "b");
        assertThat(messages).extracting(Message::messageId).startsWith(id).doesNotHaveDuplicates();
        assertThat(messages)
                .extracting(message -> message.attributesAsStrings().get("ApproximateReceiveCount"))
                .containsOnly("1");
        messages.forEach(queue::delete);
        assertThat(queue.counts()).containsOnly(0);
    }

    @Test
    void ftqAndSqsShareTheirQueues(@TempDir Path home) {
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home)
                .with("FTQ_CONNECT", NodeAddress.join(SCENARIO.cluster().addresses())));
        String name = SqsTestQueue.newName();
        ftq.done("queue", "create", name);
        SqsTestQueue queue =
                new SqsTestQueue(sqs, sqs.getQueueUrl(r -> r.queueName(name)).queueUrl());

        sqs.sendMessage(r -> r.queueUrl(queue.url())
                .messageBody("from sqs")
                .messageAttributes(Map.of("tenant", attribute("String", "acme"))));
        assertThat(ftq.done("queue", "items", name, "-o", "json"))
                .contains("from sqs")
                .containsPattern("\"tenant\": ?\"acme\"");
        assertThat(ftq.done("queue", "pop", name)).isEqualTo("from sqs\n");

        ftq.done("queue", "push", name, "from ftq", "--attr", "tenant=acme");
        Message text = queue.next();
        assertThat(text.body()).isEqualTo("from ftq");
        assertThat(UUID.fromString(text.messageId())).hasToString(text.messageId());
        assertThat(text.messageAttributes()).isEqualTo(Map.of("tenant", attribute("String", "acme")));
        queue.delete(text);

        SCENARIO.client()
                .push(QueueRef.of(Label.of(name)), List.of(new byte[] {0, -1}))
                .join();
        Message binary = queue.next();
        assertThat(binary.body()).isEqualTo("AP8=");
        assertThat(binary.messageAttributes().values()).containsExactly(attribute("String", "base64"));
    }
}
