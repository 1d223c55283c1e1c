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
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.env.FileErrors;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.Admission;
import org.ftqueue.internal.tls.CallerRules;
import org.ftqueue.ordering.raft.RaftEngine;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.tls.Tls;
import org.ftqueue.wire.CertificateNote;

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
    private final KnownMembers known;
    private final Reinstatements reinstatements;
    private final EventThread timer;
    private final Executor background;
    private final BiConsumer<String, Throwable> halt;

    /** Everything that was applied before the restart is at or before this index. */
    private volatile long logEndAtStart = Long.MAX_VALUE;

    private volatile boolean caughtUp;

    /** Refuses the certificates that {@code node.json} lists as revoked, until {@link #install}. Call it before any node is asked. */
    static void refuseRevoked(Tls tls, NodeIdentity stored) {
        CallerRules rules = new CallerRules() {
            @Override
            public boolean isRevoked(BigInteger serialNumber) {
                return stored.revoked().contains(serialNumber.toString(16));
            }
        };
        tls.admission().enforce(rules, connectionsPerClient());
    }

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
            KnownMembers known,
            Reinstatements reinstatements,
            EventThread timer,
            Executor background,
            BiConsumer<String, Throwable> halt) {
        CertificateGuard guard =
                new CertificateGuard(tls, engine, replica, identity, known, reinstatements, timer, background, halt);
        tls.admission().enforce(guard, connectionsPerClient());
        replica.guard(guard, guard::revocationsChanged);
        return guard;
    }

    private CertificateGuard(
            Tls tls,
            RaftEngine engine,
            Replica replica,
            OwnIdentity identity,
            KnownMembers known,
            Reinstatements reinstatements,
            EventThread timer,
            Executor background,
            BiConsumer<String, Throwable> halt) {
        this.tls = tls;
        this.engine = engine;
        this.replica = replica;
        this.identity = identity;
        this.known = known;
        this.reinstatements = reinstatements;
        this.timer = timer;
        this.background = background;
        this.halt = halt;
    }

    /** A quarter of the file descriptors stays for other clients, other nodes and the log. */
    static int connectionsPerClient() {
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
        Membership members = engine.membership();
        if (identity.get().isNamedBy(members)
                && engine.leadership().leader().flatMap(members::member).isPresent()) {
            keepToTheLog();
        }
    }

    private void keepToTheLog() {
        try {
            background.execute(() -> {
                try {
                    known.keepToTheLog();
                } catch (IOException e) {
                    tls.report("delete this file, which admits a node also after its removal: " + FileErrors.line(e));
                }
            });
        } catch (RejectedExecutionException stopping) {
            // The next start deletes them.
        }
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
        boolean complete = caughtUp;
        Set<String> all = new HashSet<>(replica.revokedCertificates());
        if (!complete) {
            all.addAll(identity.get().revoked());
        }
        return all;
    }

    /** A new leader may cut off the end of the log, but nothing that was applied. */
    @Override
    public boolean isBehind() {
        if (!caughtUp && engine.status().appliedIndex() >= endOfOldLog()) {
            caughtUp = true;
        }
        return !caughtUp;
    }

    private long endOfOldLog() {
        return Math.min(logEndAtStart, engine.lastLogIndex().orElse(Long.MAX_VALUE));
    }

    @Override
    public boolean wasAccessControlled() {
        return identity.get().guarded();
    }

    @Override
    public boolean isRevoked(BigInteger serialNumber) {
        String serial = serialNumber.toString(16);
        boolean listed = (identity.get().revoked().contains(serial) && isBehind())
                || replica.revokedCertificates().contains(serial);
        return listed
                && !reinstatements.isReinstated(
                        serial, Math.max(endOfOldLog(), engine.status().appliedIndex()));
    }

    /** The other notes are an admin's, and not for the holder. */
    @Override
    public Optional<String> removal(BigInteger serialNumber) {
        return replica.revocationOf(serialNumber.toString(16))
                .map(RevokedCertificate::note)
                .filter(note -> note.endsWith(CertificateNote.REMOVED));
    }

    @Override
    public boolean isMember(String node) {
        return engine.membership().members().stream()
                .anyMatch(member -> member.id().value().equals(node));
    }

    /** A leader was admitted before it was followed, and one that removes itself leads until that is committed. */
    @Override
    public Optional<String> refusalAtRaftPort(String node) {
        NodeId id;
        try {
            id = new NodeId(node);
        } catch (IllegalArgumentException noId) {
            return Optional.of(Admission.noMember(node));
        }
        Optional<NodeId> leader = engine.leadership().leader();
        if (known.contains(id) || leader.equals(Optional.of(id)) || engine.isBeingAdded(id)) {
            return Optional.empty();
        }
        if (leader.isPresent()) {
            return Optional.of(Admission.noMember(node));
        }
        NodeId self = identity.get().id();
        return Optional.of(
                Admission.noMember(node) + ", as far as " + self + " and the members that it reaches know; if "
                        + id + " was added while " + self + " was down, and " + self
                        + " still has no leader, run on its machine: touch "
                        + ShellWord.of(known.admissionFile(id).toString()));
    }
}
