package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.it.fault.Fault;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.release.JsonNames;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes come and go under eight clients that push, pop, read, create and destroy. */
@Alone
@Tag("release")
class MembersIT {
    private static final long ANSWERS_BETWEEN = 200;

    @RegisterExtension
    static final Scenario SCENARIO = Scenario.onThreeNodes();

    private List<NodeId> first;
    private Operator operator;

    @BeforeEach
    void look() {
        first = SCENARIO.cluster().nodes();
        operator = new Operator(SCENARIO.cluster());
    }

    /** From three to five and back, until none is left of those that the clients were told. */
    @Test
    @Tag("hunt")
    void allNodesAreReplacedOneAfterTheOther() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();

        addTwoAtOnce();
        assertThat(operator.members().members()).hasSize(5);
        kill(cluster.awaitLeader());
        removeWhileTheLeaderDies(first.get(0));
        NodeId leader = cluster.awaitLeader();
        assertThat(ftq("remove", leader.value(), "--yes")).contains("\"id\":\"" + leader + "\"");
        cluster.forget(leader);
        SCENARIO.recorder().awaitFurtherAnswers(ANSWERS_BETWEEN);
        while (cluster.nodes().stream().anyMatch(first::contains)) {
            NodeId old =
                    cluster.nodes().stream().filter(first::contains).findFirst().orElseThrow();
            operator.replace(old, cluster.startOneMore());
            cluster.forget(old);
        }
        SCENARIO.recorder().awaitFurtherAnswers(ANSWERS_BETWEEN);

        load.finish();
        assertThat(operator.members().members()).hasSize(3);
        SCENARIO.conclude();
    }

    @Test
    @Tag("hunt")
    void aNodeThatLostItsDiskIsReplaced() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        Load load = SCENARIO.load();
        SCENARIO.recorder().awaitFurtherAnswers(ANSWERS_BETWEEN);
        NodeId lost = cluster.followers().get(0);
        Member before = operator.members().member(lost).orElseThrow();

        cluster.startAnew(lost);
        operator.awaitWaiting(lost);
        assertThat(ftq("replace", lost.value(), cluster.address(lost).toString()))
                .contains("\"id\":\"" + lost + "\"");

        Member after = operator.members().member(lost).orElseThrow();
        assertThat(after.incarnation()).isNotEqualTo(before.incarnation());
        SCENARIO.recorder().awaitFurtherAnswers(ANSWERS_BETWEEN);
        load.finish();
        SCENARIO.conclude();
    }

    /** The first step of each order is made here, as by a command that was then interrupted. */
    @Test
    void aHalfDoneReplacementIsFinishedByTheSameCommand() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        NodeId added = cluster.startOneMore();
        NodeId waiting = cluster.startOneMore();

        operator.add(added);
        String replaced =
                ftq("replace", first.get(0).value(), cluster.address(added).toString());
        cluster.forget(first.get(0));
        assertThat(ftq("replace", first.get(0).value(), cluster.address(added).toString()))
                .isEqualTo(replaced);

        assertThatThrownBy(() -> ftq("replace", "n9", cluster.address(waiting).toString()))
                .hasMessageContaining("n9 does not belong to the cluster; add --yes");
        assertThatThrownBy(() -> ftq(
                        "replace", first.get(1).value(), cluster.address(added).toString()))
                .hasMessageContaining("is a member already");

        operator.remove(first.get(1));
        ftq("replace", first.get(1).value(), cluster.address(waiting).toString());

        assertThat(operator.members().members()).extracting(Member::id).containsExactly(first.get(2), added, waiting);
    }

    /** Whoever is drained first can even be killed: nobody needs it. */
    @Test
    @Tag("hunt")
    void noRequestIsRefusedWhileAllNodesAreRestarted() throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        SteadyClient client = SCENARIO.opening(new SteadyClient(SCENARIO.recordingClient()));
        for (NodeId node : cluster.nodes()) {
            client.awaitFurtherAnswers(ANSWERS_BETWEEN);
            operator.drain(node);
            NodeStatus drained = cluster.status(node).orElseThrow();
            assertThat(drained.state() + " " + drained.role()).isEqualTo("drained follower");
            cluster.kill(node);
            cluster.restart(node);
            cluster.awaitCaughtUp(node);
        }
        client.awaitFurtherAnswers(ANSWERS_BETWEEN);
        System.out.println(client.finish() + " while all nodes were restarted");
        SCENARIO.conclude();
    }

    /** Two operators saw the same three members; one of them has to look again. */
    private void addTwoAtOnce() throws Exception {
        Membership seen = operator.members();
        List<NodeId> joining =
                List.of(SCENARIO.cluster().startOneMore(), SCENARIO.cluster().startOneMore());
        List<CompletableFuture<Membership>> changes = joining.stream()
                .map(id -> CompletableFuture.supplyAsync(() -> change(seen, id)))
                .toList();
        List<NodeId> refused = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            try {
                changes.get(i).join();
            } catch (CompletionException e) {
                assertThat(e.getCause())
                        .isInstanceOfSatisfying(
                                RejectedException.class,
                                refusal -> assertThat(refusal.reason())
                                        .isIn(Reason.CHANGE_GOING_ON, Reason.MEMBERS_DIFFER));
                refused.add(joining.get(i));
            }
        }
        assertThat(refused).hasSize(1);
        assertThat(operator.members().members()).hasSize(4);
        NodeId again = refused.get(0);
        assertThat(ftq("add", SCENARIO.cluster().address(again).toString())).contains("\"id\":\"" + again + "\"");
    }

    /** What the command answers. */
    private static String ftq(String command, String... words) throws IOException {
        List<String> line = new ArrayList<>(List.of("cluster", command));
        line.addAll(List.of(words));
        line.addAll(List.of(
                "-o", "json", "--connect", NodeAddress.join(SCENARIO.cluster().addresses())));
        UserEnvironment user = UserEnvironment.at(SCENARIO.cluster().directory().resolve("home"));
        String json = new InProcessFtq(user).done(line);
        JsonNames.check("cluster " + command, json);
        return json;
    }

    private Membership change(Membership seen, NodeId joining) {
        try {
            return operator.change(seen, Optional.empty(), Optional.of(joining));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Whoever leads next makes the change, or it was made already; it is not made twice, nor half. */
    private void removeWhileTheLeaderDies(NodeId leaving) throws Exception {
        TestCluster cluster = SCENARIO.cluster();
        Membership before = operator.members();
        NodeId leader = cluster.awaitLeader();
        CompletableFuture<Membership> change = CompletableFuture.supplyAsync(() -> {
            try {
                return operator.change(before, Optional.of(leaving), Optional.empty());
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        Fault fault = new Fault.KillNode(cluster, leader);
        SCENARIO.faults().inject(fault);
        assertThat(change.join().members()).hasSize(before.members().size() - 1);
        cluster.forget(leaving);
        if (!leader.equals(leaving)) {
            SCENARIO.faults().heal(fault);
        }
    }

    private static void kill(NodeId node) {
        Fault fault = new Fault.KillNode(SCENARIO.cluster(), node);
        SCENARIO.faults().inject(fault);
        SCENARIO.recorder().awaitFurtherAnswers(ANSWERS_BETWEEN);
        SCENARIO.faults().heal(fault);
    }
}
