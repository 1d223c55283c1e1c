package org.ftqueue.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.ordering.OrderingEngine;

/**
 * Raises the level of the cluster, at the node that leads: to the newest that every member can do, once every one of them has
 * said so. A member that is away might come back as an old version, so it has to be asked as well. Any thread.
 */
final class LevelChange {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private final NodeView view;
    private final OrderingEngine engine;
    private final Sockets sockets;

    LevelChange(NodeView view, OrderingEngine engine, Sockets sockets) {
        this.view = view;
        this.engine = engine;
        this.sockets = sockets;
    }

    /** Completes with the {@link Level} that the cluster is at then, or refused; never exceptionally. */
    CompletableFuture<Outcome> raise() {
        Membership members = view.membership();
        if (!engine.accepting()) {
            return refused(Reason.NO_LEADER, view.self() + " does not lead");
        }
        Level now = view.levels().cluster();
        if (!Level.NEWEST.isAbove(now)) {
            // Whoever asks again must not depend on members that are away.
            return CompletableFuture.completedFuture(new Outcome.Applied(Position.NONE, LevelCodec.encode(now)));
        }
        if (members.changing()) {
            return refused(Reason.CHANGE_GOING_ON, "a membership change is in progress; ask again when it is done");
        }
        List<CompletableFuture<Newest>> others = members.members().stream()
                .filter(member -> !member.id().equals(view.self()))
                .map(this::ask)
                .toList();
        return CompletableFuture.allOf(others.toArray(CompletableFuture<?>[]::new))
                .thenCompose(all -> raise(
                        members, others.stream().map(CompletableFuture::join).toList()));
    }

    /**
     * What a member can do.
     *
     * @param why it cannot be told; null if it can
     */
    private record Newest(Member member, Level level, String why) {}

    private CompletableFuture<Newest> ask(Member member) {
        return NodeProbe.introduction(
                        sockets,
                        NodeAddress.parse(member.endpoints().binary()).inCluster(view.clusterId()),
                        ANSWER_TIME)
                .handle((who, silent) -> silent == null ? newest(member, who) : new Newest(member, null, "is silent"));
    }

    private Newest newest(Member member, NodeInfo who) {
        return who.node().equals(member.id()) && who.cluster().equals(view.cluster())
                ? new Newest(member, who.levels().node(), null)
                : new Newest(member, null, "is not at its address in the member list");
    }

    private CompletableFuture<Outcome> raise(Membership asked, List<Newest> others) {
        Level now = view.levels().cluster();
        Level common = Level.NEWEST;
        List<String> against = new ArrayList<>();
        for (Newest other : others) {
            if (other.why() != null) {
                against.add(other.member().id() + " " + other.why());
            } else {
                common = common.orLower(other.level());
                if (!other.level().isAbove(now)) {
                    against.add(other.member().id() + " runs FTQueue "
                            + other.level().versions());
                }
            }
        }
        if (!against.isEmpty()) {
            return refused(
                    Reason.NOT_YET,
                    "the cluster stays at level " + now.number() + ": " + String.join(", ", against)
                            + "; every member has to run " + Level.NEWEST.since() + " and to answer");
        }
        if (!view.membership().equals(asked)) {
            return refused(Reason.MEMBERS_DIFFER, "the members were changed meanwhile; ask again");
        }
        CompletableFuture<Outcome> raised = new CompletableFuture<>();
        engine.submit(Envelope.raiseLevel(LevelCodec.encode(common)), raised::complete);
        return raised;
    }

    private static CompletableFuture<Outcome> refused(Reason reason, String hint) {
        return CompletableFuture.completedFuture(Outcome.rejected(reason, hint));
    }
}
