package org.ftqueue.statemachine.access;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.machine.TextSize;

/** The revoked certificates. Nodes enforce the list on their connections; apply only keeps it. Pure: see {@link StateMachine}. */
final class RevocationTable {
    private static final byte[] NOTHING = new byte[0];
    private static final int MAX_SNAPSHOT_BYTES = 2 + RevokedCertificate.MAX_COUNT * (67 + Identity.MAX_NAME_BYTES);

    /** A record and its entry in the map, without its two texts. */
    private static final int ENTRY_HEAP_BYTES = 64;

    /** By serial number. Replaced when something changes, so that it can be frozen and shared. */
    private SortedMap<String, RevokedCertificate> revoked = new TreeMap<>();

    private Set<String> serialNumbers = Collections.emptySet();
    private long heapBytes;

    /** Returns the bytes of heap that the list takes. */
    long heapBytes() {
        return heapBytes;
    }

    /** Returns the serial numbers. The set never changes, and may be read on any thread. */
    Set<String> serialNumbers() {
        return serialNumbers;
    }

    /** Returns all, ordered by the text of their serial numbers. */
    List<RevokedCertificate> list() {
        return List.copyOf(revoked.values());
    }

    /** Returns all by serial number. The map never changes, and may be read on any thread. */
    Map<String, RevokedCertificate> bySerialNumber() {
        return Collections.unmodifiableMap(revoked);
    }

    /** Adds all certificates or none. One that is revoked already gets the new note. */
    Outcome revokeAll(Position at, List<RevokedCertificate> certificates) {
        if (certificates.isEmpty()) {
            return new Outcome.Applied(at, NOTHING);
        }
        SortedMap<String, RevokedCertificate> next = new TreeMap<>(revoked);
        certificates.forEach(each -> next.put(each.serialNumber(), each));
        if (next.size() > RevokedCertificate.MAX_COUNT) {
            return Outcome.rejected(
                    at,
                    Reason.LIMIT_EXCEEDED,
                    RevokedCertificate.MAX_COUNT + " certificates are revoked, which is the limit; remove expired ones"
                            + " with 'ftq access reinstate-certificate'");
        }
        replace(next);
        return new Outcome.Applied(at, NOTHING);
    }

    /** Removes a certificate from the list. */
    Outcome reinstate(Position at, String serialNumber) {
        if (!revoked.containsKey(serialNumber)) {
            return Outcome.rejected(
                    at,
                    Reason.NO_SUCH_GRANT,
                    "certificate " + serialNumber
                            + " is not revoked; 'ftq access revoked-certificates' lists those that are");
        }
        SortedMap<String, RevokedCertificate> next = new TreeMap<>(revoked);
        next.remove(serialNumber);
        replace(next);
        return new Outcome.Applied(at, NOTHING);
    }

    private void replace(SortedMap<String, RevokedCertificate> next) {
        revoked = next;
        serialNumbers = Collections.unmodifiableSet(next.keySet());
        heapBytes = next.values().stream()
                .mapToLong(each -> ENTRY_HEAP_BYTES + TextSize.of(each.serialNumber()) + TextSize.of(each.note()))
                .sum();
    }

    /** Returns the list as it is now, in constant time. */
    StateMachine.Frozen freeze() {
        SortedMap<String, RevokedCertificate> frozen = revoked;
        return out -> SnapshotFormat.writeBytes(out, AccessCodec.revokedCertificates(List.copyOf(frozen.values())));
    }

    /** Replaces the list by what {@link #freeze} wrote. */
    void restore(DataInputStream in) throws IOException {
        SortedMap<String, RevokedCertificate> next = new TreeMap<>();
        try {
            AccessCodec.decodeRevokedCertificates(
                            SnapshotFormat.readBytes(in, "revoked certificates", MAX_SNAPSHOT_BYTES))
                    .forEach(each -> next.put(each.serialNumber(), each));
        } catch (WireException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage(), e);
        }
        replace(next);
    }

    /** Empties the list. */
    void clear() {
        replace(new TreeMap<>());
    }
}
