package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ChangingCluster.await;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.server.impl.RaftTraffic.Members;
import org.apache.ratis.server.impl.RaftTraffic.Request;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.NodeId;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each change of members is interrupted at each of its steps, in each way. The operator's command must succeed, a remaining majority must
 * serve meanwhile, and no item may be lost. The seed draws the transport, and which node gets the step's entry. CI runs
 * one case of each change.
 */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class InterruptedChangesTest {
    @TempDir
    Path data;

    /** The leader is n1. Step 0 is the catching up of a new node; the others are the configuration entries that are sent. */
    enum Change {
        ADD_SECOND(1, null, "n2", 2),
        ADD_FOURTH(3, null, "n4", 2),
        REMOVE_SECOND(2, "n2", null, 1),
        REMOVE_THIRD(3, "n3", null, 2),
        REMOVE_LEADER(3, "n1", null, 2),
        REPLACE_ONLY(1, "n1", "n2", 3),
        REPLACE_RUNNING(3, "n3", "n4", 4),
        REPLACE_LOST_DISK(3, "n3", "n3", 4);

        final int size;
        final Optional<NodeId> leaving;
        final Optional<NodeId> joining;
        final int lastStep;

        Change(int size, String leaving, String joining, int lastStep) {
            this.size = size;
            this.leaving = Optional.ofNullable(leaving).map(NodeId::new);
            this.joining = Optional.ofNullable(joining).map(NodeId::new);
            this.lastStep = lastStep;
        }
    }

    /** A killed node is cut off and then closed, so that it tells the others nothing more. */
    enum Interruption {
        KILL_LEADER,
        KILL_JOINING_OR_LEAVING,
        KILL_ALL,
        PARTITION,
        ELECTION
    }

    /** Which followers get the entry of the step before the interruption. */
    enum Reach {
        NONE,
        JOINING_AND_LEAVING,
        STAYING
    }

    record Case(Change change, int step, Interruption interruption, Reach reach, boolean grpc, long seed) {
        boolean replaces() {
            return change.leaving.isPresent() && change.joining.isPresent();
        }

        NodeId moving() {
            return change.joining
                    .filter(node -> step <= 2)
                    .or(() -> change.leaving)
                    .orElseThrow();
        }

        boolean reaches(NodeId node) {
            boolean moves = List.of(change.joining, change.leaving).contains(Optional.of(node));
            return reach == (moves ? Reach.JOINING_AND_LEAVING : Reach.STAYING);
        }
    }

    static Stream<Case> cases() {
        return allCases().filter(scene -> !scene.replaces());
    }

    static Stream<Case> allCases() {
        long seed = Tier.seed();
        Random random = new Random(seed);
        return Stream.of(Change.values()).flatMap(change -> {
            List<Case> cases = new ArrayList<>();
            for (int step = change.joining.isPresent() ? 0 : 1; step <= change.lastStep; step++) {
                for (Interruption interruption : Interruption.values()) {
                    Reach reach = Reach.values()[random.nextInt(Reach.values().length)];
                    cases.add(new Case(change, step, interruption, reach, random.nextInt(4) == 0, seed));
                }
            }
            Collections.shuffle(cases, random);
            return cases.stream().limit(Tier.sized(1, cases.size()));
        });
    }

    /** Ratis alone would lead on, and after 30 s blame the new node. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatIsCutOffWhileANodeCatchesUpLeavesTheChangeToItsSuccessor(boolean grpc) throws Exception {
        theChangeEndsAndLosesNothing(new Case(Change.ADD_FOURTH, 0, Interruption.PARTITION, Reach.NONE, grpc, 0));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theChangeEndsAndLosesNothing(Case scene) throws Exception {
        assertEndsAndLosesNothing(scene, data);
    }

    static void assertEndsAndLosesNothing(Case scene, Path data) throws Exception {
        Change change = scene.change();
        try (ChangingCluster cluster = new ChangingCluster(data, scene.grpc())) {
            Membership before = cluster.found(change.size);
            Optional<Member> leaving = change.leaving.flatMap(before::member);
            Optional<Member> joining =
                    change.joining.isPresent() ? Optional.of(cluster.join(change.joining.get())) : Optional.empty();
            StopAtStep stop = new StopAtStep(scene, before);
            cluster.traffic.drop(stop);

            Future<Membership> command = cluster.change(before, leaving, joining);
            await("the step", () -> stop.leader.isDone() || command.isDone());
            if (command.isDone()) {
                command.get();
            }
            interrupt(cluster, scene, stop);

            List<Member> expected = new ArrayList<>(before.members());
            leaving.ifPresent(expected::remove);
            joining.ifPresent(expected::add);
            assertThat(command.get().members()).containsExactlyInAnyOrderElementsOf(expected);
            if (!change.leaving.equals(change.joining)) {
                change.leaving.ifPresent(cluster::awaitRemoved);
            }
            expected.forEach(member -> cluster.pushThrough(member.id()));
            cluster.assertNothingIsLost();
        }
    }

    private static void interrupt(ChangingCluster cluster, Case scene, StopAtStep stop) {
        NodeId leader = stop.leader.join();
        Predicate<Request> isolation =
                request -> request.from().equals(leader) || request.to().equals(leader);
        // The last entries are in flight meanwhile.
        cluster.offerTo(leader);
        List<NodeId> stopped = switch (scene.interruption()) {
            case KILL_LEADER -> List.of(leader);
            case KILL_JOINING_OR_LEAVING -> List.of(scene.moving());
            case KILL_ALL -> cluster.running();
            case PARTITION, ELECTION -> List.of();
        };
        cluster.traffic.drop(
                switch (scene.interruption()) {
                    case KILL_LEADER, PARTITION -> isolation;
                    case KILL_JOINING_OR_LEAVING -> stop;
                    case KILL_ALL -> request -> true;
                    case ELECTION -> request -> !request.vote();
                });
        long term = cluster.status(leader).term();
        int members = cluster.status(leader).peers().size();
        stopped.forEach(cluster::stop);
        if (stopped.isEmpty() && members > 1) {
            await(
                    "the end of the leader's term",
                    () -> !cluster.status(leader).role().equals("leader")
                            || cluster.status(leader).term() > term);
        }
        if (othersServe(scene, stop)) {
            cluster.pushThrough(leader.equals(ThreeNodes.N1) ? ThreeNodes.N2 : ThreeNodes.N1);
        }
        stopped.forEach(cluster::restart);
        cluster.traffic.heal();
    }

    /** Without the leader, two members have no majority. And Ratis elects no node that is leaving, even if it has the longest log. */
    private static boolean othersServe(Case scene, StopAtStep stop) {
        return List.of(Interruption.KILL_LEADER, Interruption.PARTITION).contains(scene.interruption())
                && stop.seen.stream().allMatch(members -> members.current().size() >= 3)
                && !(scene.step() == 3 && scene.reach() == Reach.JOINING_AND_LEAVING);
    }

    /** Lets a change advance to the step of a case, and no further. */
    private static final class StopAtStep implements Predicate<Request> {
        final CompletableFuture<NodeId> leader = new CompletableFuture<>();

        /** The index of a configuration is its step. */
        final CopyOnWriteArrayList<Members> seen = new CopyOnWriteArrayList<>();

        private final Case scene;

        StopAtStep(Case scene, Membership before) {
            this.scene = scene;
            seen.add(new Members(
                    before.members().stream().map(Member::name).sorted().toList(), List.of()));
        }

        @Override
        public boolean test(Request request) {
            seen.addAllAbsent(request.configurations());
            int step = request.configurations().stream()
                    .mapToInt(seen::indexOf)
                    .max()
                    .orElse(-1);
            boolean arrived = scene.step() == 0 ? request.staging() && step >= 0 : step >= scene.step();
            if (arrived) {
                leader.complete(request.from());
            }
            return arrived && (scene.step() == 0 || step > scene.step() || !scene.reaches(request.to()));
        }
    }
}
