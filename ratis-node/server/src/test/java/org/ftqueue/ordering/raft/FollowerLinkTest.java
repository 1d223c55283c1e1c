package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A leader and the only follower that it has, which is reached over a narrow link: without it nothing is committed. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class FollowerLinkTest {
    private static final RaftConfig CONFIG = new RaftConfig(1_000, 2_000, 1, 100_000, 256, 3_600, 64, false);

    /** On its way for longer than any election timeout, and than a follower may be silent. */
    private static final int BYTES_PER_SECOND = 400_000;

    private static final int LARGE_BYTES = 2_000_000;

    @TempDir
    Path directory;

    private final AtomicBoolean failing = new AtomicBoolean();
    private NarrowLink link;
    private TestServer leader;
    private TestServer follower;

    @BeforeEach
    void start() throws IOException {
        NodeConfig n1 = TestServer.node("n1");
        NodeConfig n2 = TestServer.node("n2");
        link = new NarrowLink(n2.raftPort(), BYTES_PER_SECOND);
        List<NodeConfig> nodes = List.of(n1, new NodeConfig(n2.id(), "127.0.0.1", link.port(), 1));
        follower = TestServer.start(
                CONFIG, n2, nodes, directory.resolve("n2"), new BaseStateMachine(), TestServer.NEVER_MILLIS);
        leader = TestServer.start(
                CONFIG, n1, nodes, directory.resolve("n1"), new FailingMachine(), TestServer.SOON_MILLIS);
        leader.awaitLeading();
    }

    @AfterEach
    void stop() throws IOException {
        leader.close();
        follower.close();
        link.close();
    }

    @Test
    void aLeaderStaysWhileALargeEntryIsOnItsWay() throws Exception {
        long term = leader.division().getInfo().getCurrentTerm();

        assertThat(leader.write("x".repeat(LARGE_BYTES)).get()).isTrue();

        assertThat(leader.division().getInfo().isLeader()).isTrue();
        assertThat(leader.division().getInfo().getCurrentTerm()).isEqualTo(term);
    }

    /** Ratis would take the follower of a new appender for one that has not caught up, and later stop sending to it. */
    @Test
    void anAppenderOutlivesWhatFailsInIt() throws Exception {
        assertThat(leader.write("before").get()).isTrue();
        Set<Long> before = appenders();
        assertThat(before).hasSize(1);
        failing.set(true);

        // The appender may have asked already before it sends this entry, so it can fail after the commit.
        assertThat(leader.write("during").get()).isTrue();
        Awaitility.await("the failure").untilFalse(failing);

        assertThat(leader.write("after").get()).isTrue();
        assertThat(appenders()).isEqualTo(before);
    }

    private static Set<Long> appenders() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().endsWith("-LogAppenderDaemon"))
                .map(Thread::getId)
                .collect(Collectors.toSet());
    }

    /** Throws once when it is asked what an appender asks before it sends. */
    private final class FailingMachine extends BaseStateMachine {
        @Override
        public SnapshotInfo getLatestSnapshot() {
            if (Thread.currentThread().getName().endsWith("-LogAppenderDaemon") && failing.getAndSet(false)) {
                throw new IllegalStateException("as wished");
            }
            return super.getLatestSnapshot();
        }
    }
}
