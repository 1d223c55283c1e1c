package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.SessionRulesTest.assertApplied;
import static org.ftqueue.statemachine.SessionRulesTest.assertRejected;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.ChatCodec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who may use a chat account without a password. Ben and Cal may chat. */
class ChatOwnerTest {
    private static final Identity ADMIN = Identity.client("admin");
    private static final Identity BEN = Identity.client("ben");
    private static final Identity CAL = Identity.client("cal");
    private static final UserName NAME = UserName.parse("u");
    private static final ChatCommand CREATE = new ChatCommand.CreateAccount(NAME, Optional.empty());
    private static final ChatCommand LOG_IN = new ChatCommand.LogIn(1, 7, Optional.empty());

    /** The chat's part of a snapshot of FTQueue 0.10.0, with the account {@code u} of the client {@code ben}. */
    private static final String STORED = "0000000000000000" + "0000000000000001" + "00000001"
            + "0000000000000001" + "0000000175" + "0000000175"
            + "02" + "01" + "0000000362656e"
            + "00" + "0000000000000000" + "00" + "0000000000000001" + "00000000";

    private Rig rig = new Rig();

    @BeforeEach
    void accessControlAtLevel8() {
        rig.deliver(Rig.founding(), Rig.raiseLevel(Level.EIGHTH));
        change(new AccessCommand.Grant(new AccessGrant("admin", Rights.of(Right.ADMIN), "*")));
        change(new AccessCommand.GrantChat("ben"));
        change(new AccessCommand.GrantChat("cal"));
        change(new AccessCommand.Enable());
    }

    private void change(AccessCommand command) {
        assertApplied(rig.by(ADMIN, Rig.request(rig.open(ADMIN), 1, 0, command)));
    }

    private Outcome send(Identity caller, ChatCommand command) {
        return rig.by(caller, Rig.request(rig.open(caller), 1, 0, command));
    }

    @Test
    void onlyItsCreatorAndAdminsUseIt() throws IOException {
        rig.one(Rig.raiseLevel());
        assertApplied(send(BEN, CREATE));
        rig = Rig.restored(rig.snapshot());
        LoginId login = new LoginId(1, ((Outcome.Applied) send(BEN, LOG_IN)).position(), 7);
        Envelope inbox = Envelope.read(Machine.CHAT, ChatCodec.encode(new ChatCommand.Query.Inbox(login, 0, 1)));

        for (ChatCommand command : List.of(
                LOG_IN,
                new ChatCommand.Send(login, NAME.key(), "hi"),
                new ChatCommand.LogOut(login),
                new ChatCommand.DeleteAccount(login, true))) {
            assertRejected(Reason.ACCESS_DENIED, send(CAL, command));
        }
        assertRejected(Reason.ACCESS_DENIED, rig.by(CAL, inbox));
        assertThat(rig.host.mayUse(login, CAL)).isFalse();

        assertApplied(rig.by(BEN, inbox));
        assertApplied(send(ADMIN, new ChatCommand.DeleteAccount(login, true)));
    }

    @Test
    void everybodyUsesItWhileAccessControlIsOff() {
        rig.one(Rig.raiseLevel());
        assertApplied(send(BEN, CREATE));
        change(new AccessCommand.Disable());

        assertApplied(send(CAL, LOG_IN));
    }

    @Test
    void anAccountWithAPasswordHasNoOwner() {
        rig.one(Rig.raiseLevel());
        byte[] hash = new byte[StoredPassword.HASH_BYTES];
        StoredPassword password = new StoredPassword(new PasswordRecipe(1_000, new byte[16]), hash);
        assertApplied(send(BEN, new ChatCommand.CreateAccount(NAME, Optional.of(password))));

        assertApplied(send(CAL, new ChatCommand.LogIn(1, 7, Optional.of(hash))));
    }

    @Test
    void anAccountFromBelowLevelNineHasNoOwner() {
        assertApplied(send(BEN, CREATE));
        rig.one(Rig.raiseLevel());

        assertApplied(send(CAL, LOG_IN));
    }

    @Test
    void aStoredOwnerIsRead() throws IOException {
        rig.one(Rig.raiseLevel());
        rig.chat.restore(
                new DataInputStream(new ByteArrayInputStream(HexFormat.of().parseHex(STORED))));

        assertRejected(Reason.ACCESS_DENIED, send(CAL, LOG_IN));
        assertApplied(send(BEN, LOG_IN));
    }
}
