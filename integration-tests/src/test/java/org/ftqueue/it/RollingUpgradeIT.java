package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ftqueue.Tier;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Reason;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.load.NumberedItems;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.Replicas;
import org.ftqueue.it.process.StoredChunks;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.it.upgrade.Release;
import org.ftqueue.it.upgrade.Upgrade;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A cluster of the release before this version, upgraded node by node while it works. */
@Alone
class RollingUpgradeIT {
    @TempDir
    private Path directory;

    @Test
    void clientsAreToldTheTruthThroughAnUpgradeAndBack() throws Exception {
        assertUpgradesFrom(Release.PREVIOUS);
    }

    @ParameterizedTest
    @EnumSource(names = {"V0_2_0", "V0_3_0", "V0_4_0", "V0_5_0", "V0_6_0", "V0_7_0"})
    @Tag("full")
    void anUpgradeCanSkipReleases(Release release) throws Exception {
        assertUpgradesFrom(release);
    }

    private static void assertUpgradesFrom(Release release) throws Exception {
        assertThat(Upgrade.run(release, Tier.seed(), System.out::println))
                .allSatisfy(judgement ->
                        assertThat(judgement.verdict()).as(judgement.claim()).isEqualTo(new Verdict.Passed()));
    }

    /** Its items are all in the heap, and stay there as long as the way back is open. */
    @Test
    @Tag("full")
    void aClusterWithFullHeapsIsUpgradedAndThenHoldsMoreThanItsHeap() throws InterruptedException {
        int heapMebibytes = Tier.sized(128, 256);
        long heapBytes = (long) heapMebibytes << 20;
        Distribution release = Release.V0_2_0.distribution(System.out::println);
        Distribution current = Distribution.ofSystemProperty();
        try (TestCluster cluster =
                        TestCluster.start(release, ClusterSpec.ofThree().withSmallHeaps(heapMebibytes));
                FtqClient client =
                        FtqClient.connect(ClientOptions.of(cluster.addresses()).withDeadline(Duration.ofMinutes(1)))) {
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            client.create(Label.of("full")).join();
            NumberedItems items = new NumberedItems(client, "full", 1_024);
            assertThat(items.pushUntilRefused(heapBytes).reason()).isEqualTo(Reason.NO_SPACE);

            for (NodeId node : cluster.nodes()) {
                replace(cluster, List.of(node), current);
                items.drainTo(items.first() + 10);
            }
            assertThat(items.pushUntilRefused(heapBytes).reason()).isEqualTo(Reason.NO_SPACE);
            assertThat(cluster.nodes())
                    .allSatisfy(node ->
                            assertThat(new StoredChunks(cluster, node).files()).isEmpty());

            replace(cluster, cluster.nodes(), release);
            items.drainTo(items.first() + 10);
            replace(cluster, cluster.nodes(), current);
            assertThat(new Operator(cluster).admin().upgrade()).isEqualTo(Level.NEWEST);

            items.pushBytes(heapBytes);
            items.drain();
            assertThat(Replicas.verdict(cluster, client)).isEqualTo(new Verdict.Passed());
            assertThat(cluster.incidents()).isEmpty();
        }
    }

    private static void replace(TestCluster cluster, List<NodeId> nodes, Distribution by) {
        nodes.forEach(cluster::terminate);
        nodes.forEach(node -> cluster.install(node, by));
        nodes.forEach(cluster::restart);
        nodes.forEach(cluster::awaitCaughtUp);
    }

    /** In 0.2.0 chat needed no right, so bob has none. He uses the {@code ftq} of that release to the end. */
    @Test
    @Tag("full")
    void aClientThatChatsUnderAccessControlKeepsChatThroughTheUpgrade() {
        UserEnvironment user = UserEnvironment.at(directory.resolve("home"));
        FtqCommand released = new FtqCommand(Release.V0_2_0.distribution(System.out::println), user, "");
        InProcessFtq current = new InProcessFtq(user);
        String cluster = directory.resolve("office").toString();
        String bob = cluster + "/certs/bob.pem";
        try {
            succeed(released, cluster, """
                    local start --nodes 1 --tls
                    cert client bob --dir '%1$s/certs'
                    access grant admin admin
                    access enable
                    chat create bob --certificate '%2$s'
                    chat send bob at level 2 --as bob --certificate '%2$s'
                    local stop
                    """.formatted(cluster, bob));

            current.done("local", "start", "--dir", cluster);
            current.done("chat", "send", "bob", "before the raise", "--as", "bob", "--certificate", bob);
            assertThat(current.done("cluster", "upgrade")).isEqualTo(Level.NEWEST.number() + "\n");
            current.done("local", "restart", "n1");

            assertThat(current.done("access", "chat")).isEqualTo("open\n");
            assertThat(succeed(released, cluster, """
                            chat send bob after the raise --as bob --certificate '%1$s'
                            chat read --as bob --certificate '%1$s'
                            """.formatted(bob)))
                    .containsSubsequence("at level 2", "before the raise", "after the raise");
            current.done("access", "chat", "on");
            assertThat(current.run("chat", "read", "--as", "bob", "--certificate", bob)
                            .err())
                    .contains("'bob' needs the right 'chat'");
        } finally {
            current.run("local", "stop", "--dir", cluster);
        }
    }

    private static String succeed(FtqCommand ftq, String cluster, String commands) {
        FtqCommand.Ended ended = ftq.reading(commands).run("--dir", cluster, "-f", "-");
        assertThat(ended.code()).as(ended.err()).isZero();
        return ended.out();
    }
}
