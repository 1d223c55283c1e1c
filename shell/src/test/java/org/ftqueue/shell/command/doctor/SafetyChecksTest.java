package org.ftqueue.shell.command.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.environment.Views.dead;
import static org.ftqueue.shell.environment.Views.id;
import static org.ftqueue.shell.environment.Views.member;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.SocketTable.Ends;
import org.ftqueue.env.SocketTable.Row;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.environment.Views.Node;
import org.ftqueue.wire.BackupAges;
import org.junit.jupiter.api.Test;

/** What the checks of access control, backups, the upgrade and a node's own name tell people. */
class SafetyChecksTest {
    private static final NodeLevels OLD = new NodeLevels(Level.EIGHTH, Level.EIGHTH);
    private static final NodeLevels NEW = new NodeLevels(Level.NINTH, Level.NINTH);
    private static final Exposure LOCAL = new Exposure(false, false, Optional.of(false));
    private static final Exposure PLAIN = new Exposure(true, false, Optional.of(false));
    private static final Exposure OPEN_TLS = new Exposure(false, true, Optional.of(false));
    private static final Exposure SAFE = new Exposure(true, true, Optional.of(true));

    private static ClusterView one(NodeLevels levels) {
        return Views.of(member(Node.of(1).leads().levels(levels)));
    }

    private static String told(List<Finding> findings) {
        return String.join("\n", new Report(findings).remedies());
    }

    private static ClusterConfig config(NodeConfig... nodes) {
        return new ClusterConfig("demo", Path.of("data"), List.of(nodes), RaftConfig.DEFAULT, QueueLimits.DEFAULT);
    }

    private static String access(NodeLevels levels, Exposure exposure) {
        return told(new AccessCheck(() -> one(levels), () -> exposure).examine());
    }

    @Test
    void aClusterBeyondLoopbackOrWithTlsNeedsAccessControl() {
        assertThat(access(NEW, LOCAL)).isEmpty();
        assertThat(access(NEW, SAFE)).isEmpty();
        assertThat(access(NEW, PLAIN)).startsWith("warning: access the cluster: it listens beyond loopback");
        assertThat(access(NEW, OPEN_TLS))
                .contains("access control is off", "ftq access enable")
                .doesNotContain("upgrade");
        assertThat(access(OLD, OPEN_TLS)).contains("'ftq cluster upgrade' will refuse");
    }

    @Test
    void aHostOrABindBeyondLoopbackExposesTheCluster() {
        ClusterConfig local = config(new NodeConfig(id(1), "127.0.0.1", 7101, 7201));
        ClusterConfig remote = config(new NodeConfig(id(1), "192.0.2.1", 7101, 7201));
        ClusterChoice choice = ClusterChoice.ofConfig(ClusterChoice.Source.DIR_OPTION, local);

        assertThat(Exposure.of(choice, Optional.of(local), one(NEW), Duration.ZERO))
                .isEqualTo(LOCAL);
        assertThat(Exposure.of(choice, Optional.of(remote), one(NEW), Duration.ZERO))
                .isEqualTo(PLAIN);
        assertThat(Exposure.of(choice, Optional.empty(), withHttp("192.0.2.1", NEW), Duration.ZERO))
                .isEqualTo(PLAIN);
    }

    private static ClusterView withHttp(String host, NodeLevels levels) {
        ClusterView.Member node = one(levels).members().get(0);
        Endpoints ends = new Endpoints(
                host + ":7101", host + ":7201", Optional.empty(), Optional.empty(), Optional.of(host + ":7301"));
        return Views.of(new ClusterView.Member(node.id(), Optional.of(ends), node.address(), node.status()));
    }

    /** A negative age is no backup. */
    private static BackupAges hours(long recorded, long last) {
        long hour = Duration.ofHours(1).toMillis();
        return new BackupAges(recorded * hour, last < 0 ? OptionalLong.empty() : OptionalLong.of(last * hour));
    }

    private static String backups(Exposure exposure, BackupAges leader, BackupAges follower) {
        ClusterView view = Views.of(
                member(Node.of(1).leads().levels(NEW)), member(Node.of(2).levels(NEW)), dead(3));
        return told(new BackupCheck(
                        () -> view,
                        () -> exposure,
                        node -> CompletableFuture.completedFuture(node.port() == 7201 ? leader : follower))
                .examine());
    }

    @Test
    void theNewestBackupOfAnyNodeCountsAndAYoungClusterIsOnlyTold() {
        assertThat(backups(SAFE, hours(99, 50), hours(99, 23))).isEmpty();
        assertThat(backups(SAFE, hours(1, -1), hours(99, 24)))
                .startsWith("warning: backup the cluster: the last backup was 24 hours ago, unless from 1 node");
        assertThat(backups(SAFE, hours(1, -1), hours(24, -1)))
                .startsWith("warning: backup the cluster: no backup was made in the 24 hours");
        assertThat(backups(SAFE, hours(1, -1), hours(23, -1)))
                .startsWith("note: backup the cluster: it has no backup yet")
                .contains("ftq backup create");
        assertThat(backups(LOCAL, hours(99, -1), hours(99, -1))).isEmpty();
    }

    private static Row socket(int local, int remote, long user) {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        return new Row(
                new Ends(new InetSocketAddress(loopback, local), new InetSocketAddress(loopback, remote)), user, 1);
    }

    private static String lockOuts(ClusterView view, Exposure exposure, List<String> allowed, Row... rows)
            throws IOException {
        return told(new LockOutCheck(() -> view, () -> exposure, allowed, () -> List.of(rows)).examine());
    }

    @Test
    void otherUsersAtAnOldNodeWithoutTlsAreNamed() throws IOException {
        Row[] rows = {
            socket(7201, 0, 999),
            socket(40_000, 7201, 999),
            socket(40_001, 7201, 0),
            socket(40_002, 7201, 1001),
            socket(40_003, 7301, 105),
            socket(40_004, 5432, 1002)
        };
        ClusterView old = withHttp("127.0.0.1", OLD);

        assertThat(lockOuts(old, LOCAL, List.of(), rows))
                .startsWith("warning: upgrade n1: from 0.10.0 on, it serves only its own user (id 999) and root")
                .endsWith("FTQ_ALLOW_USERS=105,1001");
        assertThat(lockOuts(old, LOCAL, List.of("105", "1001"), rows)).startsWith("note: upgrade n1");
        assertThat(lockOuts(one(NEW), LOCAL, List.of(), rows)).isEmpty();
        assertThat(lockOuts(withHttp("192.0.2.1", OLD), PLAIN, List.of(), rows)).isEmpty();
    }

    @Test
    void aScrapeWithoutAKeyIsNamedUntilTheRaise() throws IOException {
        assertThat(lockOuts(withHttp("192.0.2.1", OLD), SAFE, List.of())).contains("/metrics", "give Prometheus a key");
        assertThat(lockOuts(withHttp("192.0.2.1", NEW), SAFE, List.of())).isEmpty();
        assertThat(lockOuts(one(OLD), SAFE, List.of())).isEmpty();
    }

    @Test
    void aLoopbackHostIsAFaultOnlyBesideOtherMachines() {
        NodeConfig own = new NodeConfig(id(1), "127.0.1.1", 7101, 7201);

        assertThat(told(new OwnNameCheck(config(own, new NodeConfig(id(2), "192.0.2.2", 7101, 7201)), own).examine()))
                .contains("the host 127.0.1.1 is a loopback address, so n1 listens where n2 cannot reach it");
        assertThat(new OwnNameCheck(config(own, new NodeConfig(id(2), "127.0.0.1", 7101, 7201)), own).examine())
                .isEmpty();
    }
}
