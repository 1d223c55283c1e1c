package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.ftqueue.Slow;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.api.Rights;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.junit.jupiter.api.Test;

/** The replicated list of revoked certificates. */
@Slow
class RevokedCertificatesTest {
    private static final Identity ANN = Identity.client("ann");
    private static final Identity BOB = Identity.client("bob");
    private static final Envelope LIST =
            Envelope.read(Machine.ACCESS, AccessCodec.encode(new AccessCommand.Query.RevokedCertificates()));

    private Rig rig = new Rig();
    private SessionId session;
    private long number;

    private void guarded(Level level) {
        rig.one(Rig.founding());
        rig.one(Rig.raiseLevel(level));
        session = rig.open(ANN);
        change(new AccessCommand.Grant(new AccessGrant("ann", Rights.parse("admin"), "*")));
        assertThat(change(new AccessCommand.Enable())).isInstanceOf(Outcome.Applied.class);
    }

    private Outcome change(AccessCommand command) {
        number++;
        return rig.by(ANN, Rig.request(session, number, number - 1, command));
    }

    private static AccessCommand revoke(String serialNumber) {
        return new AccessCommand.RevokeCertificate(new RevokedCertificate(serialNumber, "lost"));
    }

    @Test
    void theListIsInSnapshotsAndOnlyAdminsUseIt() throws IOException {
        guarded(Level.THIRD);
        change(revoke("5f"));
        change(revoke("60"));
        change(new AccessCommand.ReinstateCertificate("60"));
        assertThat(change(new AccessCommand.ReinstateCertificate("60")).toString())
                .contains("is not revoked");
        assertThat(rig.by(BOB, Rig.request(rig.open(BOB), 1, 0, revoke("61"))).toString())
                .startsWith("ACCESS_DENIED");

        rig = Rig.restored(rig.snapshot());

        assertThat(AccessCodec.decodeRevokedCertificates(((Outcome.Applied) rig.by(ANN, LIST)).reply()))
                .containsExactly(new RevokedCertificate("5f", "lost"));
        assertThat(rig.by(BOB, LIST).toString()).startsWith("ACCESS_DENIED");
    }

    @Test
    void theListIsBoundedAndCounted() throws IOException {
        guarded(Level.THIRD);
        long before = rig.host.access().heldBytes();
        for (int i = 0; i < RevokedCertificate.MAX_COUNT; i++) {
            String longest = "-f" + String.format("%063x", i);
            change(new AccessCommand.RevokeCertificate(new RevokedCertificate(longest, "x".repeat(255))));
        }
        assertThat(change(revoke("1")).toString()).startsWith("LIMIT_EXCEEDED");
        assertThat(rig.host.access().heldBytes() - before).isGreaterThan(RevokedCertificate.MAX_COUNT * 320L);
        assertThat(Rig.restored(rig.snapshot()).host.access().revokedCertificates())
                .hasSize(RevokedCertificate.MAX_COUNT);
    }

    /** A leader of 0.2.0 orders them, and its replicas answer so. */
    @Test
    void atLevelTwoTheRequestsAreMalformed() {
        guarded(Level.SECOND);
        assertThat(change(revoke("5f"))).hasToString("MALFORMED: opcode 8 is no access command");
        assertThat(change(new AccessCommand.ReinstateCertificate("5f")))
                .hasToString("MALFORMED: opcode 9 is no access command");
        assertThat(rig.by(BOB, Rig.request(rig.open(BOB), 1, 0, revoke("5f"))).toString())
                .startsWith("ACCESS_DENIED");
        assertThat(rig.by(BOB, LIST)).hasToString("MALFORMED: opcode 68 is no access query");
    }

    @Test
    void serialNumbersAreReadAsOtherProgramsPrintThem() {
        for (String printed : new String[] {"5f3a", "serial=005F3A\n", "00:5F:3A", "5f 3a", "0x5f3a"}) {
            assertThat(RevokedCertificate.parseSerialNumber(printed)).isEqualTo("5f3a");
        }
        assertThatThrownBy(() -> RevokedCertificate.parseSerialNumber("ann")).hasMessageContaining("hexadecimal");
    }
}
