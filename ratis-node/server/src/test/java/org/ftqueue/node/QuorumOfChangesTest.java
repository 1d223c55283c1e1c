package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.node.ChangingCluster.await;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.ftqueue.Slow;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each step of a change needs a majority of the resulting members that stores entries. n1 leads. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class QuorumOfChangesTest {
    @TempDir
    Path data;

    /** As a full or a copying follower does, it answers heartbeats. The leader is not even replaced for its own removal. */
    @Test
    void noMemberIsRemovedBesideOneThatStoresNothingButThatOneIs() throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, false)) {
            Membership before = cluster.found(3);
            cluster.traffic.drop(request -> request.to().equals(N3) && request.entries() > 0);

            Future<Membership> follower = cluster.change(before, before.member(N2), Optional.empty());
            Future<Membership> leader = cluster.change(before, before.member(N1), Optional.empty());

            assertRefusedFor(follower);
            assertRefusedFor(leader);
            assertThat(cluster.change(before, before.member(N3), Optional.empty())
                            .get()
                            .members())
                    .hasSize(2);
            cluster.pushThrough(N1);
        }
    }

    /** It has stored every entry, and the leader has heard it a moment ago. */
    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void noMemberIsRemovedBesideOneThatHasJustDied(boolean grpc) throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, grpc)) {
            Membership before = cluster.found(3);
            // If its own requests arrived, it could be elected, and would then rightly make the change.
            cluster.traffic.drop(
                    request -> request.to().equals(N3) || request.from().equals(N3));

            assertRefusedFor(cluster.change(before, before.member(N2), Optional.empty()));

            cluster.pushThrough(N1);
        }
    }

    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void aNodeThatStopsStoringJustBeforeTheCommitIndexIsNotAdded(boolean grpc) throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, grpc)) {
            Membership before = cluster.found(1);
            Member second = cluster.join(N2);
            AtomicInteger appends = new AtomicInteger();
            cluster.traffic.drop(request -> {
                int append = request.entries() > 0 ? appends.incrementAndGet() : 0;
                if (append == 1) {
                    cluster.pushThrough(N1);
                }
                return append > 1;
            });

            Future<Membership> command = cluster.change(before, Optional.empty(), Optional.of(second));
            await("refused entries", () -> appends.get() > 10);

            cluster.pushThrough(N1);
            assertThat(cluster.admin().members().members()).hasSize(1);
            cluster.traffic.heal();
            assertThat(command.get().members()).hasSize(2);
        }
    }

    /** The new node is always some entries behind. The removal is that of the leader, so it follows an election at once. */
    @ParameterizedTest(name = "through gRPC: {0}")
    @MethodSource("org.ftqueue.Transports#throughGrpc")
    void underLoadADistantNodeIsAddedAndTheLeaderRemoved(boolean grpc) throws Exception {
        try (ChangingCluster cluster = new ChangingCluster(data, grpc)) {
            Membership two = cluster.found(2);
            Member third = cluster.join(N3);
            cluster.traffic.drop(request -> {
                if (request.to().equals(N3) && request.staging() && request.entries() > 0) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(grpc ? 5 : 100));
                }
                return false;
            });
            try (FtqClient client =
                    FtqClient.connect(ClientOptions.of(List.of(cluster.address(N1), cluster.address(N2))))) {
                int queue = client.queue().qCreate(2);

                Membership three = loadDuring(cluster.change(two, Optional.empty(), Optional.of(third)), client, queue);
                Membership last = loadDuring(cluster.change(three, three.member(N1), Optional.empty()), client, queue);

                assertThat(last.members()).extracting(Member::id).containsExactlyInAnyOrder(N2, N3);
            }
        }
    }

    private static Membership loadDuring(Future<Membership> command, FtqClient client, int queue) throws Exception {
        while (!command.isDone()) {
            client.queue().qPush(queue, 1);
        }
        return command.get();
    }

    private static void assertRefusedFor(Future<Membership> command) {
        assertThatThrownBy(command::get)
                .cause()
                .isInstanceOfSatisfying(
                        RejectedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.QUORUM_AT_RISK))
                .hasMessageContaining("left, n3 ");
    }
}
