package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.ordering.raft.guard.ElectionPace;

/**
 * What Ratis is asked to change about the group, in process, at the leader. Any thread; answers come on threads of Ratis
 * and say what went wrong, which is nothing if they are empty.
 */
final class RatisAdmin {
    private final RaftServer server;
    private final RaftGroupId group;
    private final ElectionPace pace;
    private final ClientId ownClient = ClientId.randomId();
    private final AtomicLong lastCallId = new AtomicLong();

    RatisAdmin(RaftServer server, RaftGroupId group, ElectionPace pace) {
        this.pace = pace;
        this.server = server;
        this.group = group;
    }

    private interface Question {
        CompletableFuture<RaftClientReply> ask() throws IOException;
    }

    /** Makes these the members, if those are whom {@code before} names. */
    CompletableFuture<Optional<Throwable>> members(List<String> before, List<Member> after) {
        return ask(() -> {
            List<RaftPeer> known =
                    List.copyOf(server.getDivision(group).getRaftConf().getCurrentPeers());
            // Compared by their ids; who stays is handed over as it is, since an older version may have written it.
            List<RaftPeer> expected = before.stream()
                    .map(name -> RaftPeer.newBuilder().setId(name).build())
                    .toList();
            List<RaftPeer> wanted = new ArrayList<>();
            for (Member member : after) {
                RaftPeer peer = RaftPeers.peer(member);
                wanted.add(known.stream().filter(peer::equals).findFirst().orElse(peer));
            }
            return server.setConfigurationAsync(new SetConfigurationRequest(
                    ownClient,
                    server.getId(),
                    group,
                    lastCallId.incrementAndGet(),
                    SetConfigurationRequest.Arguments.newBuilder()
                            .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                            .setServersInCurrentConf(expected)
                            .setServersInNewConf(wanted)
                            .build()));
        });
    }

    /** Lets the other node be elected, unless that takes longer. Slow disks get more time. */
    CompletableFuture<Optional<Throwable>> handOver(Member successor, long millis) {
        return ask(() -> server.transferLeadershipAsync(new TransferLeadershipRequest(
                ownClient,
                server.getId(),
                group,
                lastCallId.incrementAndGet(),
                RaftPeers.id(successor.id(), successor.incarnation()),
                millis + pace.extraMillis())));
    }

    /** Gives up leadership; whoever is elected next, perhaps this node again, begins with a new entry. */
    CompletableFuture<Optional<Throwable>> stepDown(long millis) {
        return ask(() -> server.transferLeadershipAsync(new TransferLeadershipRequest(
                ownClient, server.getId(), group, lastCallId.incrementAndGet(), null, millis)));
    }

    private static CompletableFuture<Optional<Throwable>> ask(Question question) {
        try {
            return question.ask()
                    .handle((reply, failure) -> Optional.ofNullable(failure == null ? reply.getException() : failure)
                            .map(RatisAdmin::cause));
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.completedFuture(Optional.of(e));
        }
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
