package org.ftqueue.it.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Judges the history of the only client of an SQS queue, which sends one request at a time and empties the queue at the end.
 *
 * <p>Receive counts may have gaps: a paused node can execute an abandoned attempt of a receive long after its retry.
 */
public final class SqsCheck {
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Sent> sent = new LinkedHashMap<>();
    private final Map<String, Deque<String>> awaitedByGroup = new HashMap<>();
    private final Map<String, Integer> receiveCounts = new HashMap<>();
    private final Map<String, Pushed> pushed = new LinkedHashMap<>();
    private final Set<String> deleted = new HashSet<>();
    private final Set<String> postponed = new HashSet<>();

    /** An answer about one message. No two messages have the same body. */
    public sealed interface Step {}

    /** The answer to a send, or to its repetition. {@code group} is empty on a standard queue. */
    public record Sent(String body, String group, String messageId) implements Step {}

    /** The answer to a push of the JSON API, or to its repetition. The first receive tells the {@code MessageId}. */
    public record Pushed(String body, String itemId) implements Step {}

    /** One message in the answer to a receive. */
    public record Received(String body, String messageId, int receiveCount) implements Step {}

    /** A delete that was answered before the visibility timeout could expire. */
    public record Deleted(String body) implements Step {}

    /** The message has got a delay or a visibility timeout that outlasts the history. */
    public record Postponed(String body) implements Step {}

    /** How many messages the queue has, in any state, after the client has deleted all that it could receive. */
    public record Left(int messages) implements Step {}

    private SqsCheck() {}

    /** Returns one line for each violation. */
    public static List<String> violations(List<Step> history) {
        SqsCheck check = new SqsCheck();
        for (Step step : history) {
            if (step instanceof Sent send) {
                check.send(send);
            } else if (step instanceof Pushed push) {
                check.push(push);
            } else if (step instanceof Received receive) {
                check.receive(receive);
            } else if (step instanceof Postponed wait) {
                check.postponed.add(wait.body());
            } else if (step instanceof Left left) {
                check.left(left);
            } else {
                check.deleted.add(((Deleted) step).body());
            }
        }
        check.sent.values().stream()
                .filter(send -> !check.receiveCounts.containsKey(send.body()) && !check.postponed.contains(send.body()))
                .forEach(send -> check.violations.add("lost: " + send));
        check.pushed.values().stream()
                .filter(push -> !check.receiveCounts.containsKey(push.body()))
                .forEach(push -> check.violations.add("lost: " + push));
        return check.violations;
    }

    private void send(Sent send) {
        Sent first = sent.putIfAbsent(send.body(), send);
        if (first == null) {
            awaited(send).add(send.body());
        } else if (!first.equals(send)) {
            violations.add("another id: " + send + " repeats " + first);
        }
    }

    private void left(Left left) {
        if (left.messages() != postponed.size()) {
            violations.add((left.messages() < postponed.size() ? "lost: " : "stored twice: ") + postponed.size()
                    + " messages wait long, and the queue has " + left.messages());
        }
    }

    private void push(Pushed push) {
        Pushed first = pushed.putIfAbsent(push.body(), push);
        if (first != null && !first.equals(push)) {
            violations.add("another id: " + push + " repeats " + first);
        }
    }

    private void receive(Received receive) {
        if (pushed.containsKey(receive.body())) {
            sent.putIfAbsent(receive.body(), new Sent(receive.body(), "", receive.messageId()));
        }
        Sent send = sent.get(receive.body());
        if (send == null) {
            violations.add("never sent: " + receive);
            return;
        }
        Integer earlierCount = receiveCounts.put(receive.body(), receive.receiveCount());
        if (!send.messageId().equals(receive.messageId())) {
            violations.add("another id: " + receive + " after " + send);
        } else if (earlierCount != null && receive.receiveCount() <= earlierCount) {
            violations.add("stored twice: " + receive + " after receive count " + earlierCount);
        } else if (postponed.contains(receive.body())) {
            violations.add("received during its long wait: " + receive);
        } else if (deleted.contains(receive.body())) {
            violations.add("received after its delete: " + receive);
        } else if (earlierCount == null
                && !send.group().isEmpty()
                && !send.body().equals(awaited(send).peek())) {
            violations.add(
                    "out of order: " + receive + " before " + awaited(send).peek());
        }
        awaited(send).remove(send.body());
    }

    private Deque<String> awaited(Sent send) {
        return awaitedByGroup.computeIfAbsent(send.group(), group -> new ArrayDeque<>());
    }
}
