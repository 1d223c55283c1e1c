package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.edge.grpc.GrpcTestServer.command;

import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccountInfo;
import org.ftqueue.api.ChatCommand.CreateAccount;
import org.ftqueue.api.ChatCommand.LogIn;
import org.ftqueue.api.ChatCommand.Query;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.UserName;
import org.ftqueue.edge.chat.SlowSalts;
import org.ftqueue.grpc.v1.ChatGrpc;
import org.ftqueue.grpc.v1.CreateAccountRequest;
import org.ftqueue.grpc.v1.CreateAccountResponse;
import org.ftqueue.grpc.v1.LogInResponse;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.PasswordHashing;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of a password at the server, and of a log-in on its way to the right account. */
@Timeout(Waits.TEST_SECONDS)
class ChatPasswordTest {
    private static final PasswordRecipe RECIPE = new PasswordRecipe(1_000, new byte[] {1, 2, 3, 4, 5, 6, 7, 8});

    private final SlowSalts salts = new SlowSalts();
    private final GrpcTestServer server = new GrpcTestServer(salts);

    @AfterEach
    void close() {
        server.close();
        salts.let();
    }

    private static Outcome applied(long value) {
        return new Outcome.Applied(new Position(30, 4), QueueReplies.number(value));
    }

    private Envelope last() {
        return server.node.last().envelope();
    }

    // ---- new accounts

    private Envelope created(CreateAccountRequest request) {
        assertThat(server.chat().createAccount(request).getApplied().getAccount())
                .isEqualTo(5);
        return last();
    }

    @Test
    void whatIsOrderedHoldsAHashAndAFingerprintThatKnowsNothingOfThePassword() {
        salts.let();
        server.node.answersAll(applied(5));
        Envelope one = created(ChatMessages.create(command(1), "Anna", "swordfish"));
        CreateAccount create = (CreateAccount) ChatCodec.decodeCommand(one.command());
        StoredPassword stored = create.password().orElseThrow();
        assertThat(create.name()).isEqualTo(UserName.parse("Anna"));
        assertThat(stored.hash()).isEqualTo(PasswordHashing.hash(stored.recipe(), "swordfish".toCharArray()));
        assertThat(stored.recipe().iterations()).isEqualTo(GrpcTestServer.ITERATIONS);

        Envelope again = created(ChatMessages.create(command(1), "Anna", "another"));
        assertThat(again.command()).isNotEqualTo(one.command());
        assertThat(again.fingerprint()).isEqualTo(one.fingerprint());

        assertThat(created(ChatMessages.create(command(1), "Anna")).fingerprint())
                .isNotEqualTo(one.fingerprint());
        assertThat(created(ChatMessages.create(command(1), "Anne", "swordfish")).fingerprint())
                .isNotEqualTo(one.fingerprint());
    }

    @Test
    void whoComesWhenTooManyWaitIsToldThatTheNodeIsBusyAndWhoWaitsWhenItStopsThatItIsStopping() {
        var calls = crowd(ChatGrpc.newStub(server.channel()));
        Rejected busy = rejections(calls).get(0);
        assertThat(busy.getReason()).isEqualTo(Rejected.Reason.BUSY);
        assertThat(busy.getPassing()).isTrue();
        assertThat(busy.hasPosition()).isFalse();

        server.passwords.close();
        GrpcTestServer.await().until(() -> rejections(calls).size() >= 65);
        assertThat(rejections(calls).stream().filter(each -> each.getReason() == Rejected.Reason.STOPPING))
                .hasSize(64);
        assertThat(server.node.submitted).isEmpty();
    }

    /** One is hashed, 64 wait, one is too many: then it is known that they are all there. */
    private static List<Collected<CreateAccountRequest, CreateAccountResponse>> crowd(ChatGrpc.ChatStub client) {
        List<Collected<CreateAccountRequest, CreateAccountResponse>> calls = new ArrayList<>();
        for (int i = 0; i < 66; i++) {
            calls.add(Collected.eagerly());
            client.createAccount(ChatMessages.create(command(1 + i), "n" + i, "swordfish"), calls.get(i));
        }
        GrpcTestServer.await().until(() -> rejections(calls).size() == 1);
        return calls;
    }

    private static List<Rejected> rejections(List<Collected<CreateAccountRequest, CreateAccountResponse>> calls) {
        return calls.stream()
                .flatMap(call -> call.responses.stream())
                .map(CreateAccountResponse::getRejected)
                .toList();
    }

    // ---- logging in

    /** The node knows one account, and lets everybody in. */
    private void thereIs(AccountInfo account) {
        server.node.answer = envelope -> envelope.kind() == Envelope.Kind.READ
                ? new Outcome.Applied(new Position(20, 0), ChatCodec.accountInfo(account))
                : applied(3);
    }

    @Test
    void aLogInIsThatOfTheAccountOfTheNameWithTheHashByItsRecipe() {
        thereIs(new AccountInfo(17, "Anna", false, Optional.of(RECIPE)));
        LogInResponse.Applied applied = server.chat()
                .logIn(ChatMessages.logIn(command(4), "ANNA", "swordfish"))
                .getApplied();
        assertThat(ChatCodec.decodeQuery(server.node.submitted.get(0).envelope().command()))
                .isEqualTo(new Query.Account(UserName.parse("anna").key()));
        LogIn logIn = (LogIn) ChatCodec.decodeCommand(last().command());
        assertThat(logIn.accountId()).isEqualTo(17);
        assertThat(logIn.secret()).isEqualTo(ChatMessages.SECRET);
        assertThat(logIn.hash().orElseThrow()).isEqualTo(PasswordHashing.hash(RECIPE, "swordfish".toCharArray()));
        assertThat(last().number()).isEqualTo(4);

        assertThat(applied.getAccount()).isEqualTo(17);
        assertThat(applied.getMessages()).isEqualTo(3);
        assertThat(ChatCodec.decodeLogin(applied.getLogin().toByteArray()))
                .isEqualTo(new LoginId(17, new Position(30, 4), ChatMessages.SECRET));
    }

    @Test
    void theFingerprintOfALogInIsOfTheNameAndTheSecretAlone() {
        thereIs(new AccountInfo(17, "Anna", false, Optional.of(RECIPE)));
        server.chat().logIn(ChatMessages.logIn(command(1), "Anna", "swordfish"));
        long one = last().fingerprint();
        server.chat().logIn(ChatMessages.logIn(command(1), "anna", "another"));
        assertThat(last().fingerprint()).isEqualTo(one);
        server.chat().logIn(ChatMessages.logIn(command(1), "Anna"));
        assertThat(last().fingerprint()).isNotEqualTo(one);
        server.chat()
                .logIn(ChatMessages.logIn(command(1), "Anna", "swordfish").toBuilder()
                        .setSecret(1)
                        .build());
        assertThat(last().fingerprint()).isNotEqualTo(one);
        thereIs(new AccountInfo(18, "Anna", false, Optional.empty()));
        server.chat().logIn(ChatMessages.logIn(command(1), "Anna", "swordfish"));
        assertThat(last().fingerprint())
                .as("the account was deleted and created again between two tries")
                .isEqualTo(one);
    }

    @Test
    void aPasswordForAnAccountWithoutOneIsLeftToTheStateMachineToRefuse() {
        thereIs(new AccountInfo(17, "Anna", false, Optional.empty()));
        server.chat().logIn(ChatMessages.logIn(command(1), "Anna", "swordfish"));
        assertThat(((LogIn) ChatCodec.decodeCommand(last().command())).hash()).isPresent();
    }

    @Test
    void aLogInToNobodyIsOrderedAsWellSoThatItsNumberIsUsed() {
        server.node.answer = envelope -> envelope.kind() == Envelope.Kind.READ
                ? Outcome.rejected(new Position(8, 0), Reason.NO_SUCH_ACCOUNT, "nobody is called so")
                : Outcome.rejected(new Position(9, 0), Reason.NO_SUCH_ACCOUNT, "no account 922…");
        Rejected rejected =
                server.chat().logIn(ChatMessages.logIn(command(1), "Anna")).getRejected();
        assertThat(rejected.getReason()).isEqualTo(Rejected.Reason.NO_SUCH_ACCOUNT);
        assertThat(rejected.getHint()).isEqualTo("nobody is called so");
        assertThat(rejected.getPosition().getIndex()).isEqualTo(9);
        assertThat(server.node.numbers()).containsExactly(0L, 1L);
    }

    @Test
    void aLogInThatFindsNoLeaderLeavesItsNumberFree() {
        server.node.answersAll(Outcome.rejected(Reason.BUSY, "too much to do"));
        Rejected rejected = server.chat()
                .logIn(ChatMessages.logIn(command(1), "Anna", "swordfish"))
                .getRejected();
        assertThat(rejected.getReason()).isEqualTo(Rejected.Reason.BUSY);
        assertThat(server.node.numbers()).containsExactly(0L);
    }

    @Test
    void whoeverGoesAwayWhileOthersAreHashedMakesRoomAndOrdersNothing() throws Exception {
        server.node.answersAll(applied(5));
        ManagedChannel connection = server.channel();
        ChatGrpc.ChatStub client = ChatGrpc.newStub(connection);
        crowd(client).forEach(Collected::cancel);
        // Answered behind the cancellations, since it comes by the same connection.
        ChatGrpc.newBlockingStub(connection).createAccount(ChatMessages.create(command(98), "Anna"));
        Collected<CreateAccountRequest, CreateAccountResponse> last = Collected.eagerly();
        client.createAccount(ChatMessages.create(command(99), "Bert", "swordfish"), last);
        salts.let();
        assertThat(last.end().isOk()).isTrue();
        assertThat(server.node.numbers()).containsExactly(98L, 99L);
    }

    @Test
    void whoeverGoesAwayWhileItsPasswordIsHashedDisturbsNobody() throws Exception {
        server.node.answersAll(applied(5));
        Collected<CreateAccountRequest, CreateAccountResponse> gone = Collected.eagerly();
        ChatGrpc.newStub(server.channel()).createAccount(ChatMessages.create(command(1), "Anna", "swordfish"), gone);
        gone.cancel();
        assertThat(gone.end().isOk()).isFalse();
        salts.let();
        assertThat(server.chat()
                        .createAccount(ChatMessages.create(command(2), "Bert", "swordfish"))
                        .getApplied()
                        .getAccount())
                .isEqualTo(5);
        GrpcTestServer.await().until(() -> !server.node.submitted.isEmpty());
    }
}
