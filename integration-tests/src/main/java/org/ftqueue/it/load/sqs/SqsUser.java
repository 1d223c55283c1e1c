package org.ftqueue.it.load.sqs;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.check.SqsCheck;
import org.ftqueue.it.load.UserThreads;

/** The only producer and consumer of one SQS queue. It records its answers for {@link SqsCheck}. */
final class SqsUser implements UserThreads.User {
    private static final Duration VISIBILITY = Duration.ofSeconds(4);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(60);
    private static final int GROUPS = 3;

    /** Beyond the bounds of Amazon, and longer than any run. */
    private static final Duration LONG_WAIT = Duration.ofDays(1);

    private static final int MESSAGES_PER_LONG_WAIT = 8;

    /** Leaves the CPU to the other clients of the run. */
    private static final int PAUSE_MILLIS = 50;

    private static final int DELETES_PER_REPETITION = 4;

    private final String queue;
    private final boolean fifo;
    private final RetryingCaller caller;
    private final List<SqsCheck.Step> history = new ArrayList<>();
    private int sent;
    private int deleted;
    private int received;
    private int hidden;

    SqsUser(String queue, List<NodeAddress> nodes) {
        this.queue = queue;
        this.fifo = queue.endsWith(".fifo");
        this.caller = new RetryingCaller(nodes);
    }

    String queue() {
        return queue;
    }

    void createQueue() throws InterruptedException {
        String attributes = fifo ? "\"FifoQueue\":\"true\",\"ContentBasedDeduplication\":\"true\"" : "";
        caller.call(
                "CreateQueue",
                "{\"QueueName\":\"" + queue + "\",\"Attributes\":{" + attributes + "}}",
                UUID.randomUUID());
    }

    @Override
    public void step(SplittableRandom random) throws InterruptedException {
        if (!fifo && random.nextInt(4) == 0) {
            push(random);
        } else if (random.nextInt(fifo ? 3 : 2) > 0) {
            send(fifo ? "g" + random.nextInt(GROUPS) : "", random.nextInt(4) == 0 ? 2 : 1);
        } else {
            receiveAndDelete(1 + random.nextInt(4), 0);
        }
        Thread.sleep(PAUSE_MILLIS);
    }

    private void send(String group, int times) throws InterruptedException {
        String body = "m" + ++sent;
        String fields = "\"MessageBody\":\"" + body + "\"" + (fifo ? ",\"MessageGroupId\":\"" + group + "\"" : "");
        if (!fifo && sent % MESSAGES_PER_LONG_WAIT == 0) {
            fields += ",\"DelaySeconds\":" + LONG_WAIT.toSeconds();
            history.add(new SqsCheck.Postponed(body));
        }
        UUID invocationId = UUID.randomUUID();
        for (int i = 0; i < times; i++) {
            history.add(new SqsCheck.Sent(body, group, text(call("SendMessage", fields, invocationId), "MessageId")));
        }
    }

    /** Pushes one or two jobs through the JSON API, with one key at up to three nodes. */
    private void push(SplittableRandom random) throws InterruptedException {
        List<String> bodies =
                Stream.generate(() -> "j" + ++sent).limit(1 + random.nextInt(2)).toList();
        String json =
                bodies.stream().map(body -> "{\"item\":\"" + body + "\"}").collect(Collectors.joining(",", "[", "]"));
        UUID key = UUID.randomUUID();
        if (random.nextBoolean()) {
            caller.pushAndLoseAnswer(queue, json, key);
        }
        for (int times = 1 + random.nextInt(2); times > 0; times--) {
            Iterator<?> ids = caller.push(queue, json, key).iterator();
            bodies.forEach(body -> history.add(new SqsCheck.Pushed(body, (String) ids.next())));
        }
    }

    private void receiveAndDelete(int most, int waitSeconds) throws InterruptedException {
        long begun = System.nanoTime();
        String fields = "\"AttributeNames\":[\"All\"],\"MaxNumberOfMessages\":" + most + ",\"WaitTimeSeconds\":"
                + waitSeconds + ",\"VisibilityTimeout\":" + VISIBILITY.toSeconds();
        if (!(call("ReceiveMessage", fields, UUID.randomUUID()).get("Messages") instanceof List<?> messages)) {
            return;
        }
        for (Object each : messages) {
            Map<?, ?> message = (Map<?, ?>) each;
            String body = text(message, "Body");
            history.add(new SqsCheck.Received(
                    body, text(message, "MessageId"), attribute(message, "ApproximateReceiveCount")));
            if (!fifo && ++received % MESSAGES_PER_LONG_WAIT == 0) {
                hide(body, text(message, "ReceiptHandle"));
            } else if (deleteInTime(text(message, "ReceiptHandle"), begun)) {
                history.add(new SqsCheck.Deleted(body));
                if (!fifo && ++deleted % DELETES_PER_REPETITION == 0) {
                    // The delete of a message that has left its queue is a command of its own.
                    deleteInTime(text(message, "ReceiptHandle"), begun);
                }
            }
        }
    }

    /** The handle may have expired. The message is then received again, as after a late delete. */
    private void hide(String body, String handle) throws InterruptedException {
        Map<?, ?> answer = call(
                "ChangeMessageVisibilityBatch",
                "\"Entries\":[{\"Id\":\"a\",\"ReceiptHandle\":\"" + handle + "\",\"VisibilityTimeout\":"
                        + LONG_WAIT.toSeconds() + "}]",
                UUID.randomUUID());
        Object failed = answer.get("Failed");
        if (failed == null) {
            hidden++;
            history.add(new SqsCheck.Postponed(body));
        } else if (!failed.toString().contains("the receipt handle has expired")) {
            throw new IllegalStateException(queue + " refused a change of visibility: " + failed);
        }
    }

    /** Returns whether the delete was answered within the visibility timeout. After that, a FIFO queue may refuse it. */
    private boolean deleteInTime(String handle, long receivedNanos) throws InterruptedException {
        Map<?, ?> answer = call(
                "DeleteMessageBatch",
                "\"Entries\":[{\"Id\":\"a\",\"ReceiptHandle\":\"" + handle + "\"}]",
                UUID.randomUUID());
        boolean inTime = System.nanoTime() - receivedNanos < VISIBILITY.toNanos();
        if (answer.get("Failed") instanceof List<?> failed && !failed.isEmpty() && (inTime || !fifo)) {
            throw new IllegalStateException(queue + " refused a delete: " + failed);
        }
        return inTime;
    }

    @Override
    public void drain() throws InterruptedException {
        long begun = System.nanoTime();
        while (count("", "NotVisible") > hidden) {
            if (System.nanoTime() - begun > DRAIN_TIMEOUT.toNanos()) {
                throw new IllegalStateException(
                        queue + " has messages that it does not deliver", new TimeoutException());
            }
            receiveAndDelete(10, 1);
        }
        history.add(new SqsCheck.Left(count("", "NotVisible", "Delayed")));
    }

    /** Returns the sum of the queue's attributes {@code ApproximateNumberOfMessages} with these endings. */
    private int count(String... endings) throws InterruptedException {
        Map<?, ?> answer = call("GetQueueAttributes", "\"AttributeNames\":[\"All\"]", UUID.randomUUID());
        return Stream.of(endings)
                .mapToInt(ending -> attribute(answer, "ApproximateNumberOfMessages" + ending))
                .sum();
    }

    private Map<?, ?> call(String action, String fields, UUID invocationId) throws InterruptedException {
        return caller.call(action, "{\"QueueUrl\":\"" + queue + "\"," + fields + "}", invocationId);
    }

    private static String text(Map<?, ?> object, String name) {
        return (String) requireNonNull(object.get(name), name);
    }

    private static int attribute(Map<?, ?> object, String name) {
        return Integer.parseInt(text((Map<?, ?>) requireNonNull(object.get("Attributes")), name));
    }

    /** Returns the answers so far. Call it after {@link #drain}. */
    List<SqsCheck.Step> history() {
        return history;
    }

    int sentMessages() {
        return sent;
    }

    @Override
    public void close() {
        caller.close();
    }
}
