package org.ftqueue.node;

import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.ordering.OrderingEngine;
import org.ftqueue.wire.Founding;

/** Gives a cluster its level, id, first limits and access control, when this node is the first to lead it. Any thread. */
final class ClusterFounder {
    private final OrderingEngine engine;
    private final NodeView view;
    private final ClusterConfig config;

    /** Knows the versions of the other nodes; null until they were asked. */
    private volatile StartupMembershipCheck startupCheck;

    ClusterFounder(OrderingEngine engine, NodeView view, ClusterConfig config) {
        this.engine = engine;
        this.view = view;
        this.config = config;
    }

    /** Before the engine starts. */
    void asked(StartupMembershipCheck others) {
        startupCheck = others;
    }

    /** Returns the line that says for whom this node waits before the founding; empty if it does not. */
    Optional<String> waitsFor() {
        return Optional.ofNullable(startupCheck).flatMap(StartupMembershipCheck::waitsFor);
    }

    /** Does nothing unless this node leads a cluster without an id. */
    void foundIfFirst() {
        if (!engine.accepting() || view.clusterId().isPresent()) {
            return;
        }
        // First, so that nobody ever finds the cluster at another level than it begins with.
        Level level = startupCheck.common();
        if (level.isAbove(Level.FIRST)) {
            engine.submit(Envelope.raiseLevel(LevelCodec.encode(level)), ignored -> {});
        }
        boolean accessControl = config.isSecured() && level.isAtLeast(Level.NINTH);
        byte[] founding = new Founding(Randomness.system().uuid(), config.limits(), accessControl).encode();
        engine.submit(Envelope.found(founding), ignored -> {});
    }
}
