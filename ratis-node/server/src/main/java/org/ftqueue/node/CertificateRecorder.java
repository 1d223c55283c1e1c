package org.ftqueue.node;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.ordering.raft.RaftEngine;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.wire.CertificateNote;
import org.ftqueue.wire.CertificateNote.Certificate;
import org.ftqueue.wire.CertificateNote.Standing;

/**
 * Keeps the log's notes of certificates in step with the members, from level 9 on. Each leader compares the two, so nothing depends on
 * the leader or the command that has changed the members.
 *
 * <p>A certificate names an id, which a waiting successor may share. So when the leader sees a new one, it asks at the member's address
 * who is there, and notes the certificate of that connection. A follower whose own certificate is not noted calls the leader, which
 * then sees it. Thread-safe; futures complete on the timer, and never exceptionally.
 */
final class CertificateRecorder {
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);
    private static final long AGAIN_MILLIS = 250;

    /** A note that the replicas reject takes an entry each time. */
    private static final long AFTER_REJECTION_MILLIS = 10_000;

    private static final CompletableFuture<Optional<Outcome>> DONE =
            CompletableFuture.completedFuture(Optional.empty());

    private final RaftEngine engine;
    private final Replica replica;
    private final OwnIdentity identity;
    private final Sockets sockets;
    private final EventThread timer;
    private final Consumer<String> warnings;

    /** The answer of a node, with the certificate that it has presented for it; empty without TLS. */
    record Introduction(NodeInfo who, Optional<X509Certificate> certificate) {}

    CertificateRecorder(
            RaftEngine engine,
            Replica replica,
            OwnIdentity identity,
            Sockets sockets,
            EventThread timer,
            Consumer<String> warnings) {
        this.engine = engine;
        this.replica = replica;
        this.identity = identity;
        this.sockets = sockets;
        this.timer = timer;
        this.warnings = warnings;
    }

    /** Starts the periodic comparison, if the node has TLS. To be called once. */
    void begin() {
        if (sockets.tls().isPresent()) {
            timer.execute(this::look);
        }
    }

    private void look() {
        CompletableFuture<Optional<Outcome>> done = DONE;
        if (isAtLevel()) {
            done = engine.accepting() ? both(noteMembers(), settle()) : callLeader();
        }
        var unused = done.thenAccept(failure -> {
            long millis = AGAIN_MILLIS;
            if (failure.orElse(null) instanceof Outcome.Rejected refusal
                    && refusal.position().isPresent()) {
                warnings.accept("the former certificates of a node cannot be revoked: " + refusal.hint());
                millis = AFTER_REJECTION_MILLIS;
            }
            timer.schedule(millis, this::look);
        });
    }

    private boolean isAtLevel() {
        return replica.level().filter(level -> level.isAtLeast(Level.NINTH)).isPresent();
    }

    private CompletableFuture<Optional<Outcome>> callLeader() {
        Membership members = engine.membership();
        Optional<Member> leader = engine.leadership()
                .leader()
                .filter(id -> !id.equals(identity.get().id()))
                .flatMap(members::member);
        boolean unnoted = identity.get().isNamedBy(members)
                && members.member(identity.get().id())
                        .filter(this::showsUnnoted)
                        .isPresent();
        return unnoted && leader.isPresent() ? ask(leader.get()).thenCompose(ignored -> DONE) : DONE;
    }

    private CompletableFuture<Optional<Outcome>> noteMembers() {
        // All members have answered for the founding or the upgrade, though one may have died since.
        boolean first = replica.nodeCertificates().isEmpty();
        return engine.membership().members().stream()
                .filter(this::showsUnnoted)
                .map(member -> first ? note(Standing.MEMBER, member, lastShown(member)) : noteCurrent(member))
                .reduce(DONE, CertificateRecorder::both);
    }

    private boolean showsUnnoted(Member member) {
        return lastShown(member)
                .flatMap(CertificateRecorder::revocable)
                .filter(certificate -> !isNoted(member, certificate))
                .isPresent();
    }

    private Optional<X509Certificate> lastShown(Member member) {
        return sockets.tls()
                .flatMap(tls -> isSelf(member)
                        ? Optional.of(tls.identity().certificate())
                        : tls.certificateOf(member.id().value()));
    }

    private boolean isSelf(Member member) {
        return member.id().equals(identity.get().id());
    }

    /** Notes the certificate that a member presents now, if it answers. Completes with the failure of the note, if any. */
    CompletableFuture<Optional<Outcome>> noteCurrent(Member member) {
        if (sockets.tls().isEmpty() || !isAtLevel()) {
            return DONE;
        }
        if (isSelf(member)) {
            return note(Standing.MEMBER, member, lastShown(member));
        }
        return ask(member)
                .thenCompose(answer -> note(
                        Standing.MEMBER,
                        member,
                        answer.filter(there -> there.who().node().equals(member.id())
                                        && there.who().membership().members().contains(member))
                                .flatMap(Introduction::certificate)));
    }

    private CompletableFuture<Optional<Introduction>> ask(Member member) {
        return introduction(NodeAddress.parse(member.endpoints().binary())
                        .inCluster(replica.figures().clusterId()))
                .handleAsync((answer, silent) -> Optional.ofNullable(answer), timer);
    }

    /** Asks who is at this address. Unlike the other futures, it fails as {@link NodeProbe} does, on any thread. */
    CompletableFuture<Introduction> introduction(NodeAddress address) {
        AtomicReference<X509Certificate> presented = new AtomicReference<>();
        return NodeProbe.introduction(sockets, address, ANSWER_TIME, presented::set)
                .thenApply(who -> new Introduction(who, Optional.ofNullable(presented.get())));
    }

    /**
     * Notes the certificate of a node that is to be added, and revokes the others of the earlier nodes with its id that are no members.
     * Completes with the failure, if any; the node must not be added then.
     */
    CompletableFuture<Optional<Outcome>> admit(Member newcomer, Optional<X509Certificate> certificate) {
        return settle().thenCompose(failure -> failure.isPresent() || !isAtLevel()
                ? CompletableFuture.completedFuture(failure)
                : note(Standing.CANDIDATE, newcomer, certificate));
    }

    /** Notes who has joined, and revokes the certificates of who has left. Completes with the failure, if any. */
    CompletableFuture<Optional<Outcome>> settle() {
        // Before the members: a note that is applied in between may name a member that they lack.
        List<CertificateNote> noted = replica.nodeCertificates();
        Membership now = engine.membership();
        if (noted.isEmpty() || now.changing() || now.index() > engine.status().committedIndex()) {
            return DONE;
        }
        List<String> members = now.members().stream().map(Member::name).toList();
        List<CertificateNote> notes = new ArrayList<>();
        for (CertificateNote node : noted) {
            boolean member = members.contains(node.name());
            if (member != (node.standing() == Standing.MEMBER)) {
                notes.add(node.as(member ? Standing.MEMBER : Standing.LEFT));
            }
        }
        return notes.stream().map(this::submit).reduce(DONE, CertificateRecorder::both);
    }

    private CompletableFuture<Optional<Outcome>> note(
            Standing standing, Member node, Optional<X509Certificate> presented) {
        return presented
                .flatMap(CertificateRecorder::revocable)
                .filter(certificate -> !isNoted(node, certificate))
                .map(certificate -> submit(CertificateNote.of(standing, node, List.of(certificate))))
                .orElse(DONE);
    }

    private boolean isNoted(Member node, Certificate certificate) {
        return replica.nodeCertificates().stream()
                .anyMatch(each ->
                        each.name().equals(node.name()) && each.certificates().contains(certificate));
    }

    /** Empty for a serial number that is too long for the list of revocations. */
    private static Optional<Certificate> revocable(X509Certificate certificate) {
        try {
            return Optional.of(new Certificate(
                    certificate.getSerialNumber().toString(16),
                    Math.max(0, IdentityFile.end(List.of(certificate)).toEpochMilli())));
        } catch (IllegalArgumentException beyondTheStandard) {
            return Optional.empty();
        }
    }

    private CompletableFuture<Optional<Outcome>> submit(CertificateNote note) {
        CompletableFuture<Outcome> answer = new CompletableFuture<>();
        engine.submit(Envelope.certificates(note.encode()), answer::complete);
        return answer.thenApplyAsync(
                outcome -> Optional.of(outcome).filter(any -> !(outcome instanceof Outcome.Applied)), timer);
    }

    private static CompletableFuture<Optional<Outcome>> both(
            CompletableFuture<Optional<Outcome>> first, CompletableFuture<Optional<Outcome>> second) {
        return first.thenCombine(second, (one, other) -> one.or(() -> other));
    }
}
