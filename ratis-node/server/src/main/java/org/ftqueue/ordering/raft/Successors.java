package org.ftqueue.ordering.raft;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.cluster.Member;

/**
 * Chooses the node to which a leader hands over. A new leader serves only when it has applied its whole log. Raft's messages do not
 * show that: a restarted node has the log and the commit index long before it has replayed them. So all candidates are asked for
 * their status, as every release answers it, and the first one that has caught up is chosen. Thread-safe; never blocks.
 */
public final class Successors {
    private static final long POLL_MILLIS = 50;

    private static final Comparator<Choice> BEST_LAST =
            Comparator.comparingLong(choice -> choice.standing().appliedIndex());

    private final Probe probe;

    /** Asks another node for its status. */
    @FunctionalInterface
    public interface Probe {
        /** Any thread; must not block. The future fails if the node does not answer. */
        CompletableFuture<Standing> ask(Member member);
    }

    /**
     * What a node says about itself.
     *
     * @param running false while it starts, or is drained, stalled or leaving; it is then chosen only if no other node can serve
     */
    public record Standing(boolean running, long appliedIndex) {}

    /** The best candidate, and the index that it should have applied. */
    record Choice(Member member, Standing standing, long goal) {
        boolean isCaughtUp() {
            return standing.appliedIndex() >= goal;
        }
    }

    Successors(Probe probe) {
        this.probe = probe;
    }

    /**
     * Waits for a candidate that has applied the goal. After the limit, the result is the candidate that has applied most. The
     * future completes on a thread that must not be blocked, and never exceptionally.
     *
     * @return empty if no candidate answers
     */
    CompletableFuture<Optional<Choice>> choose(List<Member> candidates, long goal, Duration limit) {
        if (candidates.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        Search search = new Search(candidates, goal);
        candidates.forEach(search::ask);
        return search.ended
                .completeOnTimeout(Optional.empty(), limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(found -> found.or(search::best));
    }

    private final class Search {
        /** Has a value only if a running candidate has caught up. */
        private final CompletableFuture<Optional<Choice>> ended = new CompletableFuture<>();

        private final long goal;
        private final Map<Member, Choice> answers = new HashMap<>();

        /** The candidates that are neither silent nor caught up. */
        private final Set<Member> awaited;

        Search(List<Member> candidates, long goal) {
            this.goal = goal;
            this.awaited = new HashSet<>(candidates);
        }

        void ask(Member member) {
            if (!ended.isDone()) {
                Future<?> unused = probe.ask(member)
                        .handle((standing, silence) -> Optional.ofNullable(standing))
                        .thenAccept(standing -> heard(member, standing.map(said -> new Choice(member, said, goal))));
            }
        }

        private void heard(Member member, Optional<Choice> answer) {
            boolean behind = answer.filter(choice -> !choice.isCaughtUp()).isPresent();
            boolean last = note(member, answer, behind);
            Optional<Choice> fit =
                    answer.filter(choice -> !behind && choice.standing().running());
            if (behind) {
                CompletableFuture.delayedExecutor(POLL_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(() -> ask(member));
            } else if (fit.isPresent() || last) {
                ended.complete(fit);
            }
        }

        /** Returns whether no candidate is awaited any more. */
        private synchronized boolean note(Member member, Optional<Choice> answer, boolean behind) {
            answer.ifPresentOrElse(choice -> answers.put(member, choice), () -> answers.remove(member));
            if (!behind) {
                awaited.remove(member);
            }
            return awaited.isEmpty();
        }

        synchronized Optional<Choice> best() {
            return answers.values().stream().max(BEST_LAST);
        }
    }
}
