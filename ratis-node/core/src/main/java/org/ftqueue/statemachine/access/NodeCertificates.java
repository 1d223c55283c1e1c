package org.ftqueue.statemachine.access;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.machine.TextSize;
import org.ftqueue.wire.CertificateNote;
import org.ftqueue.wire.CertificateNote.Certificate;
import org.ftqueue.wire.CertificateNote.Standing;

/**
 * The certificates that each node has presented. A certificate names only an id, so it would also serve the next member with that id.
 * Pure: see {@link StateMachine}.
 *
 * <p>One rule holds for every note: a certificate that leaves this table is revoked, unless it has expired and only makes room. The
 * certificate that a successor shares stays in the table, since the leader notes a candidate before it removes the member.
 */
final class NodeCertificates {
    /** With more nodes, the oldest that is not a member leaves the table. */
    static final int MAX_NODES = 256;

    private static final int BEFORE_RESTORE = 0;
    private static final int MAX_NOTE_BYTES = 512 + CertificateNote.MAX_CERTIFICATES * 80;

    /** A note, its id and its list, without texts. */
    private static final int NODE_HEAP_BYTES = 80;

    /** A certificate and its place in the list, without its text. */
    private static final int CERTIFICATE_HEAP_BYTES = 28;

    /** Members and candidates, the latest note last. Replaced when something changes, so that it can be frozen and shared. */
    private List<CertificateNote> nodes = List.of();

    private long heapBytes;

    /** Returns the members and candidates. The list never changes. */
    List<CertificateNote> list() {
        return nodes;
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Applies a note. It changes nothing if the list of revocations has no space for what the note revokes. */
    Outcome apply(Position at, long dayMillis, CertificateNote note, RevocationTable revocations) {
        List<CertificateNote> next = new ArrayList<>(nodes);
        List<RevokedCertificate> leaving = new ArrayList<>();
        if (note.standing() == Standing.LEFT) {
            remove(next, each -> each.name().equals(note.name()), note.name() + CertificateNote.REMOVED, leaving);
        } else {
            remove(next, each -> isSuperseded(each, note), note.name() + " has taken its place", leaving);
            add(next, note, dayMillis, leaving);
        }
        if (next.size() > MAX_NODES) {
            CertificateNote oldest = next.stream()
                    .filter(each -> each.standing() == Standing.CANDIDATE)
                    .findFirst()
                    .orElse(next.get(0));
            remove(next, oldest::equals, oldest.node() + " has not joined", leaving);
        }
        leaving.removeIf(each -> isPresented(next, each.serialNumber()));
        Outcome outcome = revocations.revokeAll(at, leaving);
        if (outcome instanceof Outcome.Applied) {
            replace(next);
        }
        return outcome;
    }

    /** A member's note leaves its waiting successor alone. No note but LEFT removes a member, so a late one locks nobody out. */
    private static boolean isSuperseded(CertificateNote earlier, CertificateNote note) {
        return earlier.node().equals(note.node())
                && earlier.incarnation() != note.incarnation()
                && earlier.standing() == Standing.CANDIDATE
                && (note.standing() == Standing.CANDIDATE || earlier.incarnation() == BEFORE_RESTORE);
    }

    private static void remove(
            List<CertificateNote> table,
            Predicate<CertificateNote> which,
            String why,
            List<RevokedCertificate> leaving) {
        table.stream()
                .filter(which)
                .flatMap(node -> node.certificates().stream())
                .forEach(certificate -> leaving.add(new RevokedCertificate(certificate.serialNumber(), why)));
        table.removeIf(which);
    }

    private static void add(
            List<CertificateNote> table, CertificateNote note, long dayMillis, List<RevokedCertificate> leaving) {
        Optional<CertificateNote> before =
                table.stream().filter(each -> each.name().equals(note.name())).findFirst();
        before.ifPresent(table::remove);
        List<Certificate> all =
                new ArrayList<>(before.map(CertificateNote::certificates).orElse(List.of()));
        all.removeAll(note.certificates());
        if (all.size() + note.certificates().size() > CertificateNote.MAX_CERTIFICATES) {
            all.removeIf(each -> each.endMillis() < dayMillis);
        }
        all.addAll(note.certificates());
        while (all.size() > CertificateNote.MAX_CERTIFICATES) {
            leaving.add(new RevokedCertificate(all.remove(0).serialNumber(), note.name() + " has renewed it"));
        }
        Standing standing = before.map(CertificateNote::standing)
                .filter(Standing.MEMBER::equals)
                .orElse(note.standing());
        table.add(new CertificateNote(standing, note.node(), note.incarnation(), all));
    }

    private static boolean isPresented(List<CertificateNote> table, String serialNumber) {
        return table.stream()
                .flatMap(node -> node.certificates().stream())
                .anyMatch(each -> each.serialNumber().equals(serialNumber));
    }

    /** Makes every node a candidate for a new cluster: a machine keeps its certificate until another one appears with its id. */
    void refound() {
        replace(nodes.stream()
                .map(each -> new CertificateNote(Standing.CANDIDATE, each.node(), BEFORE_RESTORE, each.certificates()))
                .toList());
    }

    private void replace(List<CertificateNote> next) {
        nodes = List.copyOf(next);
        heapBytes = 0;
        for (CertificateNote node : nodes) {
            heapBytes += NODE_HEAP_BYTES + TextSize.of(node.node().value());
            for (Certificate certificate : node.certificates()) {
                heapBytes += CERTIFICATE_HEAP_BYTES + TextSize.of(certificate.serialNumber());
            }
        }
    }

    /** Returns the table as it is now, in constant time. */
    StateMachine.Frozen freeze() {
        List<CertificateNote> frozen = nodes;
        return out -> {
            out.writeInt(frozen.size());
            for (CertificateNote node : frozen) {
                SnapshotFormat.writeBytes(out, node.encode());
            }
        };
    }

    /** Replaces the table by what {@link #freeze} wrote. */
    void restore(DataInputStream in) throws IOException {
        List<CertificateNote> next = new ArrayList<>();
        try {
            for (int left = SnapshotFormat.readCount(in, "nodes with certificates", MAX_NODES); left > 0; left--) {
                next.add(CertificateNote.decode(SnapshotFormat.readBytes(in, "certificates", MAX_NOTE_BYTES)));
            }
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
        replace(next);
    }

    void clear() {
        replace(List.of());
    }
}
