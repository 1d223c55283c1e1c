package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whom n1 takes for a member. Its configuration lists n1 to n3, and n3 was removed at index 10. */
class KnownMembersTest {
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final List<NodeConfig> CONFIGURED = List.of(node(1), node(2), node(3));

    @TempDir
    Path directory;

    private Membership log = members(10, 1, 2);
    private NodeIdentity identity = NodeIdentity.founder("test", id(1), CONFIGURED);

    private static NodeId id(int number) {
        return new NodeId("n" + number);
    }

    private static NodeConfig node(int number) {
        return new NodeConfig(id(number), "127.0.0.1", 7100 + number, 7200 + number);
    }

    private static Membership members(long index, int... numbers) {
        List<Member> all = IntStream.of(numbers)
                .mapToObj(number -> new Member(id(number), 1, node(number).endpoints()))
                .toList();
        return new Membership(CLUSTER, index, false, all);
    }

    private static NodeInfo says(int number, Membership members) {
        return new NodeInfo(id(number), "test", Optional.of(CLUSTER), NodeLevels.FIRST, members);
    }

    private KnownMembers known() {
        ClusterConfig config = new ClusterConfig(
                "test", directory, CONFIGURED, Optional.empty(), RaftConfig.DEFAULT, QueueLimits.DEFAULT);
        return new KnownMembers(config, () -> identity, () -> log);
    }

    private static List<Integer> numbers(KnownMembers known) {
        return IntStream.rangeClosed(1, 9)
                .filter(number -> known.contains(id(number)))
                .boxed()
                .toList();
    }

    @Test
    void aRemovedNodeCannotVouchForItselfThoughItIsConfigured() {
        KnownMembers known = known();
        known.report(says(3, members(99, 1, 2, 3)));
        assertThat(numbers(known)).containsExactly(1, 2);
    }

    @Test
    void aMemberThatIsFurtherBehindVouchesForNobody() {
        KnownMembers known = known();
        known.report(says(2, members(5, 1, 2, 3)));
        assertThat(numbers(known)).containsExactly(1, 2);
    }

    @Test
    void aReportedMemberVouchesForLaterOnesUntilTheLogIsFurther() {
        KnownMembers known = known();
        known.report(says(2, members(20, 1, 2, 4)));
        known.report(says(4, members(30, 1, 4, 5)));
        known.report(says(2, members(20, 1, 2, 4)));
        assertThat(numbers(known)).containsExactly(1, 2, 4, 5);

        log = members(40, 1, 5);
        assertThat(numbers(known)).containsExactly(1, 5);
    }

    @Test
    void aNodeThatJoinsBelievesItsConfiguredNodesAndAdmitsWhomTheyName() {
        identity = NodeIdentity.newcomer(id(1), 7, says(2, members(20, 2, 4)));
        log = members(-1, 1);
        KnownMembers known = known();
        known.report(says(9, members(99, 9)));
        assertThat(numbers(known)).containsExactly(1);

        known.report(says(2, members(20, 2, 4)));
        assertThat(numbers(known)).containsExactly(1, 2, 4);
    }

    /** The addition of n5 was never committed, and its index is above all that the log will have for a long time. */
    @Test
    void withALeaderNeitherAFileNorAnOldReportAdmitsANode() throws IOException {
        KnownMembers known = known();
        Files.createDirectories(known.admissionFile(id(4)).getParent());
        Files.createFile(known.admissionFile(id(4)));
        known.report(says(2, members(105, 1, 2, 5)));
        log = members(101, 1, 2);
        assertThat(numbers(known)).containsExactly(1, 2, 4, 5);

        known.keepToTheLog();

        assertThat(numbers(known)).containsExactly(1, 2);
    }
}
