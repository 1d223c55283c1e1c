package org.ftqueue.node;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.ftqueue.api.Membership;
import org.ftqueue.api.NodeId;
import org.ftqueue.env.EventThread;
import org.ftqueue.ordering.raft.RaftEngine;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.tls.CallerRules;
import org.ftqueue.tls.Tls;

/**
 * Tells the TLS ports of a node who is a member and which certificates are revoked, and has their connections reviewed.
 *
 * <p>A restarted node has the state of its last snapshot until a leader commits the log after it. Until then it takes the
 * revoked certificates from its {@code node.json} as well, and its replica judges no key and no rights. Thread-safe.
 */
final class CertificateGuard implements CallerRules, Replica.Restart {
    private static final long REVIEW_MILLIS = 1_000;

    /** As many as one identity may have sessions. */
    private static final int MAX_CONNECTIONS_PER_CLIENT = 20_000;

    private final Tls tls;
    private final RaftEngine engine;
    private final Replica replica;
    private final OwnIdentity identity;
    private final EventThread timer;
    private final Executor background;
    private final BiConsumer<String, Throwable> halt;

    /** Everything that was applied before the restart is at or before this index. */
    private volatile long logEndAtStart = Long.MAX_VALUE;

    private volatile boolean caughtUp;

    /**
     * Creates the guard and applies its rules, before any port is open.
     *
     * @param background writes {@code node.json}
     * @param halt       ends the node if that fails
     */
    static CertificateGuard install(
            Tls tls,
            RaftEngine engine,
            Replica replica,
            OwnIdentity identity,
            EventThread timer,
            Executor background,
            BiConsumer<String, Throwable> halt) {
        CertificateGuard guard = new CertificateGuard(tls, engine, replica, identity, timer, background, halt);
        tls.admission().enforce(guard, connectionsPerClient());
        replica.guard(guard, guard::revocationsChanged);
        return guard;
    }

    private CertificateGuard(
            Tls tls,
            RaftEngine engine,
            Replica replica,
            OwnIdentity identity,
            EventThread timer,
            Executor background,
            BiConsumer<String, Throwable> halt) {
        this.tls = tls;
        this.engine = engine;
        this.replica = replica;
        this.identity = identity;
        this.timer = timer;
        this.background = background;
        this.halt = halt;
    }

    /** A quarter of the file descriptors stays for other clients, other nodes and the log. */
    private static int connectionsPerClient() {
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
        return (int) (files > 0 ? Math.min(MAX_CONNECTIONS_PER_CLIENT, files / 4 * 3) : MAX_CONNECTIONS_PER_CLIENT);
    }

    /** Starts the periodic review. To be called once, when the engine has opened its log. */
    void begin() {
        logEndAtStart = engine.lastLogIndex().orElse(Long.MAX_VALUE);
        timer.execute(this::reviewPeriodically);
    }

    private void reviewPeriodically() {
        timer.schedule(REVIEW_MILLIS, this::reviewPeriodically);
        // Notices the end of the restart also while nobody asks.
        isBehind();
        revocationsChanged();
    }

    /** Also called on the thread that applies entries, so it does not ask the engine. */
    private void revocationsChanged() {
        try {
            timer.execute(tls.admission()::review);
            if (!revoked().equals(identity.get().revoked())) {
                background.execute(this::store);
            }
        } catch (RejectedExecutionException stopping) {
            // The ports are closed, and the log has the revocation.
        }
    }

    private void store() {
        try {
            identity.learn(who -> who.withRevoked(revoked()));
        } catch (IOException e) {
            halt.accept("node.json cannot be written", e);
        }
    }

    private Set<String> revoked() {
        boolean known = caughtUp;
        Set<String> all = new HashSet<>(replica.revokedCertificates());
        if (!known) {
            all.addAll(identity.get().revoked());
        }
        return all;
    }

    /** A new leader may cut off the end of the log, but nothing that was applied. */
    @Override
    public boolean isBehind() {
        if (!caughtUp) {
            long end = Math.min(logEndAtStart, engine.lastLogIndex().orElse(Long.MAX_VALUE));
            if (engine.status().appliedIndex() >= end) {
                caughtUp = true;
            }
        }
        return !caughtUp;
    }

    @Override
    public boolean wasAccessControlled() {
        return identity.get().guarded();
    }

    @Override
    public boolean isRevoked(BigInteger serialNumber) {
        String serial = serialNumber.toString(16);
        return (identity.get().revoked().contains(serial) && isBehind())
                || replica.revokedCertificates().contains(serial);
    }

    @Override
    public boolean isMember(String node) {
        return engine.membership().members().stream()
                .anyMatch(member -> member.id().value().equals(node));
    }

    /**
     * A node that missed a change of members has to hear a leader or candidate that it does not know (Ongaro's dissertation,
     * 4.1), so only a member with a leader refuses. A leader that removes itself leads until that is committed.
     */
    @Override
    public boolean mayCallRaftPort(String node) {
        Optional<NodeId> leader = engine.leadership().leader();
        Membership members = engine.membership();
        return isMember(node)
                || leader.isEmpty()
                || leader.get().value().equals(node)
                || !identity.get().isNamedBy(members);
    }
}
