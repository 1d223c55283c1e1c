package org.ftqueue.edge;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.ordering.Recipient;
import org.ftqueue.report.Leadership;

/** An engine that does what a test says: it keeps what is submitted until the test answers it. */
public class FakeEngine implements OrderingEngine {
    /** An envelope that waits for its answer. */
    public record Submitted(Envelope envelope, CompletableFuture<Outcome> outcome, Consumer<Outcome> client) {
        public boolean isAwaited() {
            return Recipient.waits(client);
        }
    }

    public final List<Submitted> submitted = new CopyOnWriteArrayList<>();

    /** Answers on the spot; null leaves it to the test. */
    public volatile Function<Envelope, Outcome> answer = envelope -> null;

    final List<Runnable> listeners = new ArrayList<>();
    private Leadership leadership = Leadership.NONE;
    private boolean accepting;

    /** So many submissions are turned away on the spot, as happens when the leader loses its office. */
    int turnedAwayAtOnce;

    /** Another node, this one or nobody leads from now on. */
    public void leads(NodeId leader, boolean here) {
        leadership = new Leadership(leadership.term() + 1, Optional.ofNullable(leader));
        accepting = here;
        listeners.forEach(Runnable::run);
    }

    public void answersAll(Outcome outcome) {
        answer = envelope -> outcome;
    }

    public Submitted last() {
        return submitted.get(submitted.size() - 1);
    }

    public List<Long> numbers() {
        return submitted.stream().map(each -> each.envelope().number()).toList();
    }

    @Override
    public void submit(Envelope envelope, Consumer<Outcome> client) {
        if (turnedAwayAtOnce > 0) {
            turnedAwayAtOnce--;
            client.accept(Outcome.rejected(Reason.NO_LEADER, "does not lead"));
            return;
        }
        Submitted each = new Submitted(envelope, new CompletableFuture<>(), client);
        submitted.add(each);
        each.outcome().thenAccept(client);
        Optional.ofNullable(answer.apply(envelope)).ifPresent(each.outcome()::complete);
    }

    @Override
    public Leadership leadership() {
        return leadership;
    }

    @Override
    public boolean accepting() {
        return accepting;
    }

    @Override
    public void onLeadershipChange(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public int pending() {
        return submitted.size();
    }
}
