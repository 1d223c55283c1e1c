package org.ftqueue.edge;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.Recipient;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the leader answers none of the requests that this node forwards. Raft does not show that: the leader's heartbeats still
 * arrive if only the other direction, or only its binary port, is blocked. Thread-safe.
 */
public final class LeaderSilence {
    static final Duration LIMIT = Duration.ofSeconds(5);

    private final Clock clock;
    private final Consumer<String> warnings;
    private @Nullable Requests current;

    /** The requests to one leader. Guarded by the enclosing object. */
    private static final class Requests {
        final NodeId leader;
        int inFlight;
        long silentSinceNanos;
        long endedNanos;
        boolean lastFailed;
        boolean warned;

        Requests(NodeId leader) {
            this.leader = leader;
        }

        /** A failure expires, since a node that is not ready may get no request that could clear it. */
        boolean areUnanswered(long now) {
            return inFlight > 0 || (lastFailed && now - endedNanos < LIMIT.toNanos());
        }

        void restart(long now) {
            silentSinceNanos = now;
            warned = false;
        }
    }

    /** {@code warnings} gets one line for each silence, on a thread that calls {@link #failure}. */
    public LeaderSilence(Clock clock, Consumer<String> warnings) {
        this.clock = clock;
        this.warnings = warnings;
    }

    /** Returns a forwarding that does the same as this one, and is watched. */
    public Forwarding watch(Forwarding forwarding) {
        return new Forwarding() {
            @Override
            public void forward(NodeId leader, Envelope envelope, Consumer<Outcome> answer) {
                Requests requests = begin(leader);
                forwarding.forward(leader, envelope, new Recipient() {
                    @Override
                    public boolean waits() {
                        return Recipient.waits(answer);
                    }

                    @Override
                    public void accept(Outcome outcome) {
                        end(requests, outcome);
                        answer.accept(outcome);
                    }
                });
            }

            @Override
            public void abandon(NodeId former) {
                forget(former);
                forwarding.abandon(former);
            }
        };
    }

    private synchronized Requests begin(NodeId leader) {
        if (current == null || !current.leader.equals(leader)) {
            current = new Requests(leader);
        }
        long now = clock.monotonicNanos();
        if (!current.areUnanswered(now)) {
            current.restart(now);
        }
        current.inFlight++;
        return current;
    }

    private synchronized void end(Requests requests, Outcome outcome) {
        requests.inFlight--;
        if (isOwnRefusal(outcome)) {
            return;
        }
        requests.endedNanos = clock.monotonicNanos();
        requests.lastFailed = outcome instanceof Outcome.Unknown
                || (outcome instanceof Outcome.Rejected rejected && rejected.reason() == Reason.NO_LEADER);
        if (!requests.lastFailed) {
            requests.restart(requests.endedNanos);
        }
    }

    /** These say nothing about the leader. An equal refusal by the leader is another object. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isOwnRefusal(Outcome outcome) {
        return outcome == Recipient.DROPPED || outcome == Forwarding.LINK_FULL || outcome == LargeAnswers.NO_MEMORY;
    }

    private synchronized void forget(NodeId former) {
        if (current != null && current.leader.equals(former)) {
            current = null;
        }
    }

    /** Returns one line while requests to this leader have had no answer for {@link #LIMIT}. */
    public Optional<String> failure(NodeId leader) {
        boolean warned;
        synchronized (this) {
            long now = clock.monotonicNanos();
            if (current == null
                    || !current.leader.equals(leader)
                    || !current.areUnanswered(now)
                    || (current.inFlight > 0 ? now : current.endedNanos) - current.silentSinceNanos < LIMIT.toNanos()) {
                return Optional.empty();
            }
            warned = current.warned;
            current.warned = true;
        }
        String line = "the leader " + leader + " has answered no forwarded request for " + LIMIT.toSeconds()
                + " s; check that this node can reach its binary port";
        if (!warned) {
            warnings.accept(line);
        }
        return Optional.of(line);
    }
}
