package org.ftqueue.edge.sqs.action;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.Ignored;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Delays and changes of visibility beyond Amazon's bounds, on one state machine in virtual time. */
class LongWaitsTest implements SqsBackend {
    private static final Duration DAY = ofDays(1);

    private QueueStateMachine machine = new QueueStateMachine(Ignored.CHANGES);
    private Optional<String> invocationId = Optional.empty();
    private long nowNanos = 1_000_000_000;

    @BeforeEach
    void create() {
        machine.setLevel(Level.SEVENTH);
        ask("CreateQueue", Map.of("QueueName", "q"));
    }

    @Override
    public CompletableFuture<Outcome> submit(QueueCommand command) {
        return CompletableFuture.completedFuture(machine.apply(Position.NONE, nowNanos, QueueOps.encode(command)));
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
        SqsRequest request = new SqsRequest(
                action, parameters, invocationId, Optional.empty(), "http://h", "r", "peer", new CompletableFuture<>());
        return new Parameters(SqsActions.answer(request, this).join());
    }

    private void pass(Duration time) {
        nowNanos += time.toNanos();
        machine.timePasses(nowNanos);
    }

    private void restart() throws IOException {
        ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
        machine.freeze().writeTo(new DataOutputStream(snapshot));
        machine = new QueueStateMachine(Ignored.CHANGES);
        machine.setLevel(Level.EIGHTH);
        machine.restore(new DataInputStream(new ByteArrayInputStream(snapshot.toByteArray())));
    }

    private static String seconds(Duration time) {
        return Long.toString(time.toSeconds());
    }

    private void send(Duration delay) {
        ask("SendMessage", Map.of("QueueUrl", "q", "MessageBody", "x", "DelaySeconds", seconds(delay)));
    }

    private void hide(String handle, Duration time) {
        ask(
                "ChangeMessageVisibility",
                Map.of("QueueUrl", "q", "ReceiptHandle", handle, "VisibilityTimeout", seconds(time)));
    }

    private List<String> receive(String field) {
        return ask("ReceiveMessage", Map.of("QueueUrl", "q", "MaxNumberOfMessages", "10")).objects("Messages").stream()
                .map(message -> message.text(field))
                .toList();
    }

    private void setAttribute(String name, Duration time) {
        ask("SetQueueAttributes", Map.of("QueueUrl", "q", "Attributes", Map.of(name, seconds(time))));
    }

    private static void assertInvalid(Runnable action, String text) {
        assertThatThrownBy(action::run).cause().isInstanceOfSatisfying(SqsException.class, e -> {
            assertThat(e.error()).isEqualTo(SqsError.INVALID_PARAMETER);
            assertThat(e.getMessage()).contains(text);
        });
    }

    private static List<String> texts(Parameters answer, String list, String field) {
        return answer.objects(list).stream().map(entry -> entry.text(field)).toList();
    }

    @Test
    void aMessageWithADelayOfADayIsReadyAfterADay() throws IOException {
        machine.setLevel(Level.EIGHTH);
        send(DAY);
        restart();
        pass(DAY.minusMillis(1));
        assertThat(receive("Body")).isEmpty();
        pass(Duration.ofMillis(1));
        assertThat(receive("Body")).containsExactly("x");
    }

    @Test
    void aHandleStaysValidThroughAWaitOfDays() throws IOException {
        machine.setLevel(Level.EIGHTH);
        send(Duration.ZERO);
        String handle = receive("ReceiptHandle").get(0);
        hide(handle, ofDays(7));
        restart();
        pass(ofDays(6));
        hide(handle, ofDays(2));
        pass(ofDays(2).minusMillis(1));
        assertThat(receive("Body")).isEmpty();
        pass(Duration.ofMillis(1));
        String next = receive("ReceiptHandle").get(0);

        hide(next, DAY);
        pass(ofHours(23));
        ask("DeleteMessage", Map.of("QueueUrl", "q", "ReceiptHandle", next));
        assertThat(machine.itemCount()).isZero();
    }

    @Test
    void ourOwnLimitsHoldAndQueuesAndReceivesKeepThoseOfAmazon() {
        machine.setLevel(Level.EIGHTH);
        send(ofDays(366));
        assertInvalid(() -> send(ofDays(366).plusSeconds(1)), "from 0 to 31622400");
        assertInvalid(() -> hide("any", ofDays(7).plusSeconds(1)), "from 0 to 604800");
        assertInvalid(
                () -> ask("ReceiveMessage", Map.of("QueueUrl", "q", "VisibilityTimeout", "43201")), "from 0 to 43200");
        assertThatThrownBy(() -> setAttribute("DelaySeconds", ofSeconds(901))).hasMessageContaining("from 0 to 900");
        assertThatThrownBy(() -> setAttribute("VisibilityTimeout", DAY)).hasMessageContaining("from 0 to 43200");
    }

    @Test
    void aLongWaitMustEndBeforeRetentionDeletesItsMessage() {
        machine.setLevel(Level.EIGHTH);
        setAttribute("MessageRetentionPeriod", ofDays(2));
        assertInvalid(() -> send(ofDays(2)), "MessageRetentionPeriod");
        send(DAY);
        pass(Duration.ZERO);
        pass(DAY);
        String handle = receive("ReceiptHandle").get(0);

        assertInvalid(() -> hide(handle, DAY), "MessageRetentionPeriod");
        hide(handle, DAY.minusSeconds(1));
        pass(DAY.minusSeconds(1));
        assertThat(receive("Body")).containsExactly("x");
        assertInvalid(() -> hide(handle, DAY), "has expired");
    }

    @Test
    void aDelayMayOutlastRetentionWhichBeginsAtItsEnd() {
        machine.setLevel(Level.NINTH);
        setAttribute("MessageRetentionPeriod", ofDays(2));
        send(ofDays(5));
        for (int hour = 0; hour < 6 * 24; hour++) {
            pass(ofHours(1));
        }
        String handle = receive("ReceiptHandle").get(0);

        assertInvalid(() -> hide(handle, ofHours(27)), "MessageRetentionPeriod");
        hide(handle, ofHours(23));
        pass(ofHours(23));
        assertThat(receive("Body")).containsExactly("x");
    }

    @Test
    void aWaitThatAmazonAcceptsMayOutlastRetention() {
        machine.setLevel(Level.EIGHTH);
        setAttribute("MessageRetentionPeriod", Duration.ofMinutes(1));
        send(Duration.ofMinutes(15));
        send(Duration.ZERO);
        hide(receive("ReceiptHandle").get(0), ofHours(12));
        assertThat(machine.itemCount()).isEqualTo(2);
    }

    @Test
    void aRetriedBatchWithLongDelaysStoresEachMessageOnce() {
        machine.setLevel(Level.EIGHTH);
        invocationId = Optional.of("same");
        Map<String, Object> batch = Map.of(
                "QueueUrl",
                "q",
                "Entries",
                List.of(
                        Map.of("Id", "a", "MessageBody", "a", "DelaySeconds", "901"),
                        Map.of("Id", "b", "MessageBody", "b"),
                        Map.of("Id", "c", "MessageBody", "c", "DelaySeconds", "86400"),
                        Map.of("Id", "d", "MessageBody", "d")));
        List<String> ids = texts(ask("SendMessageBatch", batch), "Successful", "MessageId");
        assertThat(texts(ask("SendMessageBatch", batch), "Successful", "MessageId"))
                .isEqualTo(ids);
        invocationId = Optional.empty();
        pass(DAY);
        assertThat(receive("Body")).containsExactly("a", "b", "c", "d");
    }

    /** The hints are those of FTQueue 0.8.0, whose replicas compare theirs with ours. */
    @ParameterizedTest
    @ValueSource(ints = {-3, 43_201, Integer.MAX_VALUE})
    void belowLevelEightReplicasRejectAsEarlierVersionsDo(int seconds) {
        SqsCommands.Message message =
                new SqsCommands.Message(new byte[1], Attributes.NONE, 1, 0, Optional.empty(), "", false);
        byte[] send = QueueOps.encode(new SqsCommands.SqsSend(Label.of("q"), "", List.of(message)));
        // Group, deduplication id, its flag and the halvings follow the delay, and take a byte each.
        int delayAt = send.length - 4 - Integer.BYTES;
        ByteBuffer.wrap(send).putInt(delayAt, seconds);
        assertMalformed(send, "the delay must be from -1 to 900, not " + seconds);
        ByteBuffer.wrap(send).putInt(delayAt - Integer.BYTES, 0);
        assertMalformed(send, "the size of a message must be from 1 to 1048576, not 0");

        byte[] settle = QueueOps.encode(new SqsCommands.SqsSettle(
                Label.of("q"), "", List.of(new SqsCommands.Change(0, new Lease(1, 0, 1), 0))));
        ByteBuffer.wrap(settle).putInt(settle.length - Integer.BYTES, seconds);
        assertMalformed(settle, "the visibility timeout must be from -2 to 43200, not " + seconds);
    }

    private void assertMalformed(byte[] command, String hint) {
        assertThat(machine.apply(Position.NONE, nowNanos, command))
                .isEqualTo(Outcome.rejected(Position.NONE, Reason.MALFORMED, hint));
    }
}
