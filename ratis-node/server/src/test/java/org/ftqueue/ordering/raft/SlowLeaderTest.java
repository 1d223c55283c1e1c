package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.api.NodeId;
import org.ftqueue.harness.Waits;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.SlowLeader.Follower;
import org.ftqueue.report.NodeDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When a leader with a slow disk hands over, in simulated time. */
@Timeout(Waits.TEST_SECONDS)
class SlowLeaderTest {
    private static final NodeId N2 = new NodeId("n2");
    private static final NodeId N3 = new NodeId("n3");
    private static final List<Follower> FAST = List.of(new Follower(N2, 2, 7), new Follower(N3, 5, 8));

    private final AtomicLong nanos = new AtomicLong();
    private final SlowLeader rule = new SlowLeader(nanos::get);

    private Optional<Follower> look(long term, long ownMillis, List<Follower> followers) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        return rule.look(term, ownMillis, followers, 3);
    }

    private int secondsUntilHandover(long term) {
        int seconds = 0;
        Optional<Follower> successor = look(term, 1_000, FAST);
        while (successor.isEmpty()) {
            successor = look(term, 1_000, FAST);
            seconds++;
        }
        assertThat(successor.get().id()).as("the one with the longest log").isEqualTo(N3);
        return seconds;
    }

    @Test
    void itHandsOverAfterHalfAMinuteAndWaitsTwiceAsLongEachFurtherTime() {
        assertThat(List.of(secondsUntilHandover(1), secondsUntilHandover(4), secondsUntilHandover(7)))
                .containsExactly(30, 60, 120);
        nanos.addAndGet(TimeUnit.HOURS.toNanos(6));
        assertThat(secondsUntilHandover(9)).isEqualTo(30);
    }

    @Test
    void itStaysWhileAllDisksAreSlowAndVaryTenfold() {
        Random random = new Random(1);
        for (int second = 0; second < 100_000; second++) {
            List<Follower> followers = List.of(
                    new Follower(N2, 200 + random.nextInt(1_800), 7), new Follower(N3, 200 + random.nextInt(1_800), 7));
            assertThat(look(1, 200 + random.nextInt(1_800), followers)).isEmpty();
        }
    }

    @Test
    void itStaysIfTheFastNodesAreNoMajority() {
        for (int second = 0; second < 100; second++) {
            assertThat(look(1, 1_000, List.of(new Follower(N2, 2, 7), new Follower(N3, 900, 7))))
                    .isEmpty();
        }
    }

    @Test
    void aRecoveryOrANewTermStartsTheWaitAgain() {
        for (int second = 0; second < 20; second++) {
            look(1, 1_000, FAST);
        }
        look(1, 1, List.of());
        for (int second = 0; second < 20; second++) {
            assertThat(look(1, 1_000, FAST)).isEmpty();
        }
        assertThat(secondsUntilHandover(2)).isEqualTo(30);
    }

    @Test
    void realFollowersAnswerTheQuestion(@TempDir Path data) throws Exception {
        // A busy machine must not cause an election.
        try (ThreeEngines cluster = new ThreeEngines(data, false, 1_500)) {
            NodeId leader = cluster.leader();
            RaftServer.Division division = cluster.division(leader);
            List<NodeId> successors = new ArrayList<>();
            try (PeerMessages messages =
                    new PeerMessages(division.getId(), TestServer.GROUP, TestServer.parameters(leader), false)) {
                SlowLeaderWatch watch =
                        new SlowLeaderWatch(division, messages, successors::add, nanos::get, new EventLog(leader));
                ThreeEngines.await().until(() -> {
                    nanos.addAndGet(SlowLeader.FIRST_WAIT_NANOS);
                    watch.look(new NodeDisk(TimeUnit.MILLISECONDS.toNanos(2_900), true));
                    return !successors.isEmpty();
                });
            }
            assertThat(successors).hasSize(1).isSubsetOf(cluster.others(leader));
        }
    }
}
