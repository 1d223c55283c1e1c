package org.ftqueue.shell.command.cluster;

import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.tls.Tls;
import org.ftqueue.wire.CertificateNote;

/** What the operator must know about the certificates of a member that leaves. The leader revokes them. */
final class LeavingCertificates {
    private LeavingCertificates() {}

    /** Refuses a removal that would close the connection of this very command before its answer. */
    static void requireOtherIdentity(Optional<Tls> own, NodeId leaving) {
        boolean same = own.filter(tls -> tls.key().isEmpty())
                .map(tls -> CertificateName.of(tls.identity().certificate()))
                .filter(name ->
                        name.role() == CertificateName.Role.NODE && name.name().equals(leaving.value()))
                .isPresent();
        if (same) {
            throw Failure.configuration("this command uses the certificate of " + leaving + ", which loses its rights"
                    + " by it; run it with the certificate of an admin or of another member");
        }
    }

    /** Says on standard error which certificates are revoked. Blocks. Does not fail, since the member has left. */
    static void report(Member left, Invocation shell) {
        List<String> revoked;
        try {
            byte[] reply = new Operations(shell)
                    .read(new AccessCommand.Query.RevokedCertificates())
                    .applied()
                    .reply();
            revoked = AccessCodec.decodeRevokedCertificates(reply).stream()
                    .filter(each -> each.note().equals(left.name() + CertificateNote.REMOVED))
                    .map(RevokedCertificate::serialNumber)
                    .toList();
        } catch (Failure failure) {
            shell.output().remark("cannot list the revoked certificates: " + failure.getMessage());
            return;
        }
        shell.output()
                .remark(
                        revoked.isEmpty()
                                ? "no certificate of " + left.id()
                                        + " was revoked, as when its successor has the same one, or"
                                        + " below level 9; if the old machine may still have it, give the successor a new one,"
                                        + " and run 'ftq access revoke-certificate' for the old one"
                                : "revoked the certificates of the former " + left.id() + ": "
                                        + String.join(", ", revoked));
    }
}
