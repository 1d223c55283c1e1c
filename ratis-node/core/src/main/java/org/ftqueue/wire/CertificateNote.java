package org.ftqueue.wire;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * What a leader orders about the certificates of one node, in an envelope of the kind CERTIFICATES. From level 9 on.
 *
 * @param incarnation  as in {@link Member}; 0 for a node of the cluster that a restore or recovery has ended
 * @param certificates oldest first
 */
public record CertificateNote(Standing standing, NodeId node, int incarnation, List<Certificate> certificates) {
    /** How many certificates are kept for one node. */
    public static final int MAX_CERTIFICATES = 16;

    /** How the revocation of a removed member's certificate says so, after the member's name. */
    public static final String REMOVED = " was removed from the cluster";

    /** What the node is to the cluster. */
    public enum Standing {
        /** It is not a member, and may become one. */
        CANDIDATE(0),
        MEMBER(1),
        /** It was a member, and its removal is committed. */
        LEFT(2);

        private final int code;

        Standing(int code) {
            this.code = code;
        }
    }

    /**
     * A certificate that a node has presented.
     *
     * @param serialNumber as in {@link RevokedCertificate}
     * @param endMillis    when it expires, since 1970
     */
    public record Certificate(String serialNumber, long endMillis) {
        public Certificate {
            RevokedCertificate.requireSerialNumber(serialNumber);
        }
    }

    public CertificateNote {
        certificates = List.copyOf(certificates);
        if (incarnation < 0 || certificates.size() > MAX_CERTIFICATES) {
            throw new IllegalArgumentException(
                    "a note has an incarnation from 0, and at most " + MAX_CERTIFICATES + " certificates");
        }
    }

    /** Returns a note about this member. */
    public static CertificateNote of(Standing standing, Member member, List<Certificate> certificates) {
        return new CertificateNote(standing, member.id(), member.incarnation(), certificates);
    }

    /** Returns the same note with another standing. */
    public CertificateNote as(Standing other) {
        return new CertificateNote(other, node, incarnation, certificates);
    }

    /** Returns the node's name, as {@link Member#name} does. */
    public String name() {
        return Member.nameOf(node, incarnation);
    }

    public byte[] encode() {
        WireWriter out = new WireWriter(64);
        out.u8(standing.code).text8(node.value()).u32(incarnation).u8(certificates.size());
        certificates.forEach(each -> out.text8(each.serialNumber()).u64(each.endMillis()));
        return out.toByteArray();
    }

    public static CertificateNote decode(byte[] bytes) {
        return new WireReader(bytes)
                .whole(
                        "note of certificates",
                        in -> new CertificateNote(
                                standing(in.u8("standing")),
                                new NodeId(in.text8("node")),
                                in.i32("incarnation"),
                                in.list(
                                        in.u8("certificates"),
                                        each -> new Certificate(each.text8("serial number"), each.count64("end")))));
    }

    private static Standing standing(int code) {
        return Stream.of(Standing.values())
                .filter(each -> each.code == code)
                .findFirst()
                .orElseThrow(() -> new WireException("a node has no standing " + code));
    }

    /** For the listing of a log. */
    @Override
    public String toString() {
        List<String> serialNumbers =
                certificates.stream().map(Certificate::serialNumber).toList();
        return switch (standing) {
            case CANDIDATE -> name() + " is to join with the certificates " + serialNumbers;
            case MEMBER -> name() + " presents the certificates " + serialNumbers;
            case LEFT -> "revoke the certificates of " + name() + ", which has left";
        };
    }
}
