package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.ChatRules.Mode;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Who may chat, before and after the cluster is raised from level 2. Ann is admin; Ben has every right on queues. */
class ChatRightTest {
    private static final Identity ANN = Identity.client("ann");
    private static final Identity BEN = Identity.client("ben");
    private static final Identity CAL = Identity.client("cal");
    private static final Envelope LIST = Envelope.read(
            Machine.CHAT, ChatCodec.encode(new ChatCommand.Query.ListAccounts(NamePattern.ALL, Optional.empty(), 1)));
    private static final Envelope RULES =
            Envelope.read(Machine.ACCESS, AccessCodec.encode(new AccessCommand.Query.Chat()));

    private Rig rig = new Rig();
    private int accounts;

    @BeforeEach
    void aClusterAtLevel2() {
        rig.deliver(Rig.founding(), Rig.raiseLevel(Level.SECOND));
        apply(new AccessCommand.Grant(new AccessGrant("ann", Rights.of(Right.ADMIN), "*")));
        apply(new AccessCommand.Grant(
                new AccessGrant("ben", Rights.BELOW_LEVEL_NINE.minus(Rights.of(Right.ADMIN)), "*")));
    }

    private Outcome change(Identity caller, AccessCommand command) {
        return rig.by(caller, Rig.request(rig.open(caller), 1, 0, command));
    }

    private void apply(AccessCommand command) {
        assertThat(change(ANN, command)).isInstanceOf(Outcome.Applied.class);
    }

    private void enableAtLevel3() {
        rig.one(Rig.raiseLevel());
        apply(new AccessCommand.Enable());
    }

    private static Optional<Reason> reason(Outcome outcome) {
        return outcome instanceof Outcome.Rejected refusal ? Optional.of(refusal.reason()) : Optional.empty();
    }

    /** Creates an account if it may, and checks that reads are judged alike. */
    private boolean chats(Identity caller) {
        ChatCommand create = new ChatCommand.CreateAccount(UserName.parse("u" + ++accounts), Optional.empty());
        Optional<Reason> refusal = reason(rig.by(caller, Rig.request(rig.open(caller), 1, 0, create)));
        assertThat(refusal).isIn(Optional.empty(), Optional.of(Reason.ACCESS_DENIED));
        assertThat(reason(rig.by(caller, LIST))).isEqualTo(refusal);
        return refusal.isEmpty();
    }

    private ChatRules rules(Identity caller) {
        return AccessCodec.decodeChatRules(((Outcome.Applied) rig.by(caller, RULES)).reply());
    }

    @ParameterizedTest
    @CsvSource({
        "ON,   false, true,  true,  true",
        "ON,   true,  true,  true,  false",
        "OPEN, true,  true,  true,  true",
        "OFF,  true,  false, false, false",
        "OFF,  false, false, false, false"
    })
    void theModeAndTheRightDecide(Mode mode, boolean controlled, boolean admin, boolean granted, boolean others) {
        rig.one(Rig.raiseLevel());
        apply(new AccessCommand.SetChatMode(mode));
        apply(new AccessCommand.GrantChat("cal"));
        apply(controlled ? new AccessCommand.Enable() : new AccessCommand.Disable());

        assertThat(List.of(chats(ANN), chats(CAL), chats(BEN), chats(Identity.UNKNOWN)))
                .containsExactly(admin, granted, others, others);
    }

    @Test
    void aClusterThatChatsUnderAccessControlKeepsChatOpenUntilAnAdminClosesIt() throws IOException {
        apply(new AccessCommand.Enable());
        assertThat(chats(CAL)).isTrue();
        rig = Rig.restored(rig.snapshot());

        rig.one(Rig.raiseLevel());

        assertThat(rules(ANN).mode()).isEqualTo(Mode.OPEN);
        assertThat(chats(CAL)).isTrue();
        apply(new AccessCommand.SetChatMode(Mode.ON));
        rig.one(Rig.raiseLevel());
        assertThat(chats(CAL)).as("a repeated upgrade does not open it again").isFalse();
    }

    @Test
    void aClusterWithoutAccountsNeedsTheRightAfterTheUpgrade() {
        apply(new AccessCommand.Enable());
        rig.one(Rig.raiseLevel());

        assertThat(chats(BEN)).isFalse();
    }

    @Test
    void aClusterWithoutAccessControlChatsUntilThatIsEnabled() {
        assertThat(chats(BEN)).isTrue();
        rig.one(Rig.raiseLevel());
        assertThat(chats(BEN)).isTrue();

        apply(new AccessCommand.Enable());

        assertThat(rig.by(BEN, LIST).toString()).contains("needs the right 'chat'");
    }

    /** A leader of 0.2.0 orders them, and its replicas answer so. */
    @Test
    void atLevel2TheCommandsAreUnknown() {
        assertThat(change(ANN, new AccessCommand.SetChatMode(Mode.OFF)))
                .extracting("reason", "hint")
                .containsExactly(Reason.MALFORMED, "opcode 12 is no access command");
        assertThat(rig.by(ANN, RULES))
                .extracting("reason", "hint")
                .containsExactly(Reason.MALFORMED, "opcode 69 is no access query");
        assertThat(chats(BEN)).isTrue();
    }

    @Test
    void theRightIsRevokedByNameOrWithAllRightsAndNotWithOthers() {
        enableAtLevel3();
        apply(new AccessCommand.GrantChat("ben"));
        apply(new AccessCommand.GrantChat("cal"));

        apply(new AccessCommand.Revoke("ben", Rights.of(Right.PUSH), Optional.empty()));
        apply(new AccessCommand.Revoke("ben", Rights.ALL, Optional.of("*")));
        assertThat(chats(BEN)).isTrue();

        apply(new AccessCommand.RevokeChat("ben"));
        apply(new AccessCommand.Revoke("cal", Rights.ALL, Optional.empty()));
        assertThat(List.of(chats(BEN), chats(CAL))).containsOnly(false);
        assertThat(reason(change(ANN, new AccessCommand.RevokeChat("ben")))).hasValue(Reason.NO_SUCH_GRANT);
    }

    @Test
    void aRefusedRevocationOfAllRightsLeavesTheRightToChat() {
        enableAtLevel3();
        apply(new AccessCommand.GrantChat("ann"));

        assertThat(reason(change(ANN, new AccessCommand.Revoke("ann", Rights.ALL, Optional.empty()))))
                .hasValue(Reason.NO_ADMIN);

        assertThat(rules(ANN).clients()).containsExactly("ann");
    }

    @Test
    void othersThanAdminsSeeOnlyTheirOwnRight() {
        enableAtLevel3();
        apply(new AccessCommand.GrantChat("cal"));
        apply(new AccessCommand.GrantChat("dan"));

        assertThat(List.of(
                        rules(ANN).clients(), rules(BEN).clients(), rules(CAL).clients()))
                .containsExactly(List.of("cal", "dan"), List.of(), List.of("cal"));
    }

    /** Clients of 0.2.0 could not read it. */
    @Test
    void theReleasedListOfGrantsDoesNotChange() {
        enableAtLevel3();
        Envelope show = Envelope.read(Machine.ACCESS, AccessCodec.encode(new AccessCommand.Query.Show()));
        byte[] before = ((Outcome.Applied) rig.by(ANN, show)).reply();

        apply(new AccessCommand.GrantChat("ben"));

        assertThat(((Outcome.Applied) rig.by(ANN, show)).reply()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void theMostClientsWithTheLongestNamesSurviveASnapshot(Mode mode) throws IOException {
        enableAtLevel3();
        apply(new AccessCommand.SetChatMode(mode));
        for (int i = 0; i < ChatRules.MAX_CLIENTS; i++) {
            apply(new AccessCommand.GrantChat(String.format("%0" + Identity.MAX_NAME_BYTES + "d", i)));
        }
        assertThat(reason(change(ANN, new AccessCommand.GrantChat("ben")))).hasValue(Reason.LIMIT_EXCEEDED);
        ChatRules before = rules(ANN);

        rig = Rig.restored(rig.snapshot());

        assertThat(rules(ANN)).isEqualTo(before);
        assertThat(before.clients()).hasSize(ChatRules.MAX_CLIENTS);
    }
}
