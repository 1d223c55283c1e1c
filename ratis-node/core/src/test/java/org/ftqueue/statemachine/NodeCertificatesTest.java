package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.wire.CertificateNote.Standing.CANDIDATE;
import static org.ftqueue.wire.CertificateNote.Standing.LEFT;
import static org.ftqueue.wire.CertificateNote.Standing.MEMBER;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.wire.CertificateNote;
import org.ftqueue.wire.CertificateNote.Certificate;
import org.ftqueue.wire.CertificateNote.Standing;
import org.junit.jupiter.api.Test;

/** Which certificates the leader's notes revoke. */
class NodeCertificatesTest {
    private static final long FAR_MILLIS = Long.MAX_VALUE / 2;

    private Rig rig = founded(Level.NINTH);

    private static Rig founded(Level level) {
        Rig rig = new Rig().withTimeOfDay();
        rig.deliver(Rig.founding(), Rig.raiseLevel(level));
        return rig;
    }

    private Outcome note(Standing standing, int node, int incarnation, String... serialNumbers) {
        return note(
                standing,
                node,
                incarnation,
                Stream.of(serialNumbers)
                        .map(each -> new Certificate(each, FAR_MILLIS))
                        .toList());
    }

    private Outcome note(Standing standing, int node, int incarnation, List<Certificate> certificates) {
        CertificateNote note = new CertificateNote(standing, new NodeId("n" + node), incarnation, certificates);
        return rig.one(Envelope.certificates(note.encode()));
    }

    private Set<String> revoked() {
        return rig.host.access().revokedCertificates();
    }

    @Test
    void aMemberThatLeavesLosesAllButTheCertificateOfItsSuccessor() throws IOException {
        note(MEMBER, 2, 1, "2a");
        note(MEMBER, 3, 1, "3a");
        note(MEMBER, 3, 1, "3b");
        note(CANDIDATE, 3, 77, "3b");
        note(MEMBER, 3, 1, "3c");
        assertThat(revoked()).isEmpty();
        rig = Rig.restored(rig.snapshot());

        note(LEFT, 3, 1);

        assertThat(revoked()).containsExactly("3a", "3c");
        assertThat(rig.host.access().revocations().get("3a").note()).isEqualTo("n3 was removed from the cluster");
    }

    @Test
    void theCertificateOfASuccessorThatNeverJoinedEndsWithTheNextOne() {
        note(MEMBER, 3, 1, "3a");
        note(CANDIDATE, 3, 77, "3a");
        note(LEFT, 3, 1);
        note(CANDIDATE, 3, 78, "3a");
        assertThat(revoked()).isEmpty();

        note(CANDIDATE, 3, 79, "3b");

        assertThat(revoked()).containsExactly("3a");
    }

    @Test
    void aLateNoteAboutTheOldMachineLocksNoSuccessorOut() {
        note(MEMBER, 3, 77, "3b");
        note(CANDIDATE, 3, 77, "3c");
        note(MEMBER, 3, 1, "3a");
        note(CANDIDATE, 3, 78, "3d");
        note(LEFT, 3, 1);

        assertThat(revoked()).containsExactly("3a");
    }

    @Test
    void afterARestoreAMachineKeepsItsCertificateUntilAnotherHasItsId() {
        note(MEMBER, 1, 55, "1a");
        note(MEMBER, 2, 1, "2a");
        note(MEMBER, 3, 1, "3a");
        note(MEMBER, 4, 1, "4a");
        rig.host.access().refound();

        note(MEMBER, 1, 1, "1a");
        note(MEMBER, 2, 1, "2b");
        note(CANDIDATE, 3, 77, "3a");

        assertThat(revoked()).containsExactly("2a");
        assertThat(rig.host.access().nodeCertificates())
                .filteredOn(node -> node.standing() == MEMBER)
                .extracting(CertificateNote::name)
                .containsExactly("n1", "n2");
    }

    @Test
    void aRestoreEndsEveryMembership() {
        note(MEMBER, 1, 1, "1a");

        rig.host.refound(new UUID(7, 7));

        assertThat(rig.host.access().nodeCertificates())
                .extracting(CertificateNote::standing)
                .containsExactly(CANDIDATE);
    }

    @Test
    void beyondItsLimitANodeLosesItsExpiredCertificatesAndThenTheOldestIsRevoked() {
        note(MEMBER, 1, 1, "a");
        note(MEMBER, 1, 1, List.of(new Certificate("e", 1)));
        for (int i = 1; i < CertificateNote.MAX_CERTIFICATES; i++) {
            note(MEMBER, 1, 1, "f" + i);
        }
        assertThat(revoked()).isEmpty();

        note(MEMBER, 1, 1, "b");

        assertThat(revoked()).containsExactly("a");
        assertThat(rig.host.access().nodeCertificates().get(0).certificates())
                .hasSize(CertificateNote.MAX_CERTIFICATES);
    }

    @Test
    void beyondTheLimitOfNodesTheOldestCandidateIsRevoked() throws IOException {
        note(MEMBER, 1, 1, "1");
        for (int node = 2; node <= 257; node++) {
            note(CANDIDATE, node, 77, Integer.toString(node));
        }

        assertThat(revoked()).containsExactly("2");
        assertThat(Rig.restored(rig.snapshot()).host.access().nodeCertificates())
                .hasSize(256);
    }

    @Test
    void aFullListOfRevocationsKeepsTheNoteForLater() {
        note(MEMBER, 3, 1, "3a");
        SessionId session = rig.open();
        long number = 0;
        while (number < RevokedCertificate.MAX_COUNT) {
            RevokedCertificate other = new RevokedCertificate("f" + number, "");
            rig.one(Rig.request(session, ++number, number - 1, new AccessCommand.RevokeCertificate(other)));
        }

        assertThat(((Outcome.Rejected) note(LEFT, 3, 1)).reason()).isEqualTo(Reason.LIMIT_EXCEEDED);
        rig.one(Rig.request(session, number + 1, number, new AccessCommand.ReinstateCertificate("f0")));
        note(LEFT, 3, 1);

        assertThat(revoked()).contains("3a");
    }

    @Test
    void levelEightKeepsNoNote() {
        rig = founded(Level.EIGHTH);

        assertThat(note(MEMBER, 1, 1, "1a")).isInstanceOf(Outcome.Rejected.class);
        assertThat(rig.host.access().nodeCertificates()).isEmpty();
    }

    @Test
    void aSnapshotEndsWithTheNotesAndItsChecksum() throws IOException {
        byte[] golden = Golden.bytes("certificate-note");
        rig.one(Envelope.certificates(golden));
        byte[] snapshot = rig.snapshot();

        assertThat(Arrays.copyOf(snapshot, snapshot.length - Long.BYTES))
                .endsWith(new WireWriter().u32(1).u32(golden.length).raw(golden).toByteArray());
    }
}
