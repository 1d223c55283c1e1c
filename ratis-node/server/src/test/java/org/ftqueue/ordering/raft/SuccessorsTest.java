package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.ordering.raft.Successors.Choice;
import org.ftqueue.ordering.raft.Successors.Standing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(Waits.TEST_SECONDS)
class SuccessorsTest {
    private static final long GOAL = 1_348;
    private static final Duration NO_LIMIT = Duration.ofDays(1);
    private static final Member N1 = member("n1");
    private static final Member N3 = member("n3");

    /** The answer of a node without an entry never comes. */
    private final Map<Member, CompletableFuture<Standing>> answers = new ConcurrentHashMap<>();

    @Test
    void neitherAReplayingNorAHangingNodeDelaysTheChoice() {
        says(N3, true, GOAL);
        assertThat(choose(NO_LIMIT).join()).map(Choice::member).contains(N3);

        says(N1, true, 54);
        assertThat(choose(NO_LIMIT).join()).map(Choice::member).contains(N3);
    }

    @Test
    void theOnlyNodeThatAnswersIsAwaitedUntilItHasCaughtUp() {
        says(N1, false, 54);
        isDown(N3);
        CompletableFuture<Optional<Choice>> choice = choose(NO_LIMIT);
        assertThat(choice).isNotDone();

        says(N1, true, GOAL);

        assertThat(choice.join().filter(Choice::isCaughtUp)).map(Choice::member).contains(N1);
    }

    @Test
    void afterTheLimitTheNodeThatHasAppliedMostIsBest() {
        says(N1, true, 54);
        says(N3, true, 900);

        Choice best = choose(Duration.ZERO).join().orElseThrow();

        assertThat(best.member()).isEqualTo(N3);
        assertThat(best.isCaughtUp()).isFalse();
    }

    @Test
    void aDrainedNodeIsTheLastResort() {
        says(N1, false, GOAL + 1);
        says(N3, true, GOAL);
        assertThat(choose(NO_LIMIT).join()).map(Choice::member).contains(N3);

        isDown(N3);
        assertThat(choose(NO_LIMIT).join()).map(Choice::member).contains(N1);
    }

    @Test
    void withoutAnAnswerNoNodeIsChosen() {
        assertThat(choose(Duration.ZERO).join()).isEmpty();

        isDown(N1);
        isDown(N3);
        assertThat(choose(NO_LIMIT).join()).isEmpty();
    }

    private CompletableFuture<Optional<Choice>> choose(Duration limit) {
        return new Successors(member -> answers.getOrDefault(member, new CompletableFuture<>()))
                .choose(List.of(N1, N3), GOAL, limit);
    }

    private void says(Member member, boolean running, long appliedIndex) {
        answers.put(member, CompletableFuture.completedFuture(new Standing(running, appliedIndex)));
    }

    private void isDown(Member member) {
        answers.put(member, CompletableFuture.failedFuture(new IOException("refused")));
    }

    private static Member member(String name) {
        NodeId id = new NodeId(name);
        return new Member(id, 1, new NodeConfig(id, "127.0.0.1", 1, 2).endpoints());
    }
}
