package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.edge.grpc.ChatMessages.SECRET;
import static org.ftqueue.node.ThreeNodes.N1;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.UserName;
import org.ftqueue.edge.grpc.ChatMessages;
import org.ftqueue.edge.grpc.GrpcCall;
import org.ftqueue.grpc.v1.ChatGrpc.ChatBlockingStub;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.CreateAccountRequest;
import org.ftqueue.grpc.v1.LogInRequest;
import org.ftqueue.grpc.v1.LogInResponse;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.Rejected.Reason;
import org.ftqueue.grpc.v1.SendRequest;
import org.ftqueue.grpc.v1.SendResponse;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.PasswordHashing;
import org.ftqueue.internal.wire.ChatCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The chat through the gRPC ports of a real cluster: every operation, every refusal, every retry. */
@Timeout(Waits.TEST_SECONDS)
class GrpcChatTest extends GrpcCluster {
    private final String anna = "Anna" + test;
    private final String bert = "Bert" + test;

    private void create(String name) {
        assertThat(chat(ChatBlockingStub::createAccount, ChatMessages.create(next(), name))
                        .hasApplied())
                .isTrue();
    }

    /** An account whose password somebody hashed quickly, so that a test may log in often. */
    private void createWithQuickPassword(String name, String password) throws Exception {
        PasswordRecipe recipe = new PasswordRecipe(10, new byte[] {1, 2, 3, 4, 5, 6, 7, 8});
        StoredPassword stored = new StoredPassword(recipe, PasswordHashing.hash(recipe, password.toCharArray()));
        Outcome outcome = cluster.client()
                .submit(new ChatCommand.CreateAccount(UserName.parse(name), Optional.of(stored)))
                .get(Waits.SECONDS, TimeUnit.SECONDS)
                .outcome();
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
    }

    private ByteString logIn(String name) {
        return chat(ChatBlockingStub::logIn, ChatMessages.logIn(next(), name))
                .getApplied()
                .getLogin();
    }

    @Test
    void everyOperationThroughEveryNode() {
        talk("""
                CreateAccount name: "Anna~" password: "swordfish" => account: #
                CreateAccount name: "Bert~" => account: #
                CreateAccount name: "Axel~" => account: #
                GetAccount name: "ANNA~" => account { id: # name: "Anna~" } has_password: true
                LogIn name: "Anna~" secret: 7 password: "swordfish" => account: #
                ListAccounts wildcard: "a*~" => accounts { id: # name: "Anna~" logged_in: true } accounts { id: # name: "Axel~" } last_key: "axel~"
                ListAccounts regex: ".*[rl]t?~" => accounts { id: # name: "Axel~" } accounts { id: # name: "Bert~" } last_key: "bert~"
                ListAccounts wildcard: "*~" after_key: "anna~" page_rows: 1 => accounts { id: # name: "Axel~" } last_key: "axel~"
                Send login: {Anna~} recipient: "BERT~" text: "hello" => message_id: 1
                Send login: {Anna~} recipient: "bert~" text: "are you there?" => message_id: 2
                LogIn name: "Bert~" secret: 7 => account: # messages: 2
                ReadInbox login: {Bert~} page_rows: 1 => messages { id: 1 sender_account: # sender: "Anna~" text: "hello" } held: 2 more: true
                Acknowledge login: {Bert~} through: 1 => messages: 1
                Renew login: {Bert~} => messages: 1
                Send login: {Anna~} recipient: "bert~" text: "now?" => message_id: 3 recipient_logged_in: true
                LogOut login: {Anna~} =>
                DeleteAccount login: {Bert~} force: true => messages: 2
                ListAccounts wildcard: "*~" => accounts { id: # name: "Anna~" } accounts { id: # name: "Axel~" } last_key: "axel~"
                """);
    }

    private static Reason reason(Message response) {
        return ((Rejected) GrpcCall.outcome(response)).getReason();
    }

    /** Why everything that a login is for is refused. */
    private List<Reason> refusals(ByteString login) {
        return Stream.of(
                        chat(ChatBlockingStub::renew, ChatMessages.renew(next(), login)),
                        chat(ChatBlockingStub::send, ChatMessages.send(next(), login, bert, "hello")),
                        chat(ChatBlockingStub::readInbox, ChatMessages.inbox(login)),
                        chat(ChatBlockingStub::acknowledge, ChatMessages.acknowledge(next(), login, 1)),
                        chat(ChatBlockingStub::logOut, ChatMessages.logOut(next(), login)),
                        chat(ChatBlockingStub::deleteAccount, ChatMessages.delete(next(), login, false)))
                .map(GrpcChatTest::reason)
                .toList();
    }

    @Test
    void everyRefusalOfALoginThatIsNoMore() {
        create(anna);
        create(bert);
        ByteString older = logIn(anna);
        ByteString newer = logIn(anna);
        assertThat(refusals(older)).containsOnly(Reason.FENCED);
        chat(ChatBlockingStub::logOut, ChatMessages.logOut(next(), newer));
        assertThat(refusals(newer)).containsOnly(Reason.NOT_LOGGED_IN);
        ByteString last = logIn(anna);
        ByteString guessed = last.substring(0, 20).concat(ByteString.copyFrom(new byte[8]));
        assertThat(refusals(guessed)).containsOnly(Reason.NOT_LOGGED_IN);
        chat(ChatBlockingStub::deleteAccount, ChatMessages.delete(next(), last, false));
        assertThat(refusals(last)).containsOnly(Reason.NO_SUCH_ACCOUNT);
    }

    @Test
    void everyOtherRefusal() throws Exception {
        createWithQuickPassword(anna, "swordfish");
        talk("""
                CreateAccount name: "Bert~" => account: #
                CreateAccount name: "BERT~" => ACCOUNT_EXISTS
                GetAccount name: "Carl~" => NO_SUCH_ACCOUNT
                LogIn name: "Carl~" secret: 7 password: "swordfish" => NO_SUCH_ACCOUNT: there is no account with the name 'carl~'
                LogIn name: "Bert~" secret: 7 password: "a password" => WRONG_PASSWORD
                LogIn name: "Anna~" secret: 7 => WRONG_PASSWORD
                """ + "LogIn name: \"Anna~\" secret: 7 password: \"a guess\" => WRONG_PASSWORD\n".repeat(5) + """
                LogIn name: "Anna~" secret: 7 password: "swordfish" => TOO_MANY_ATTEMPTS
                LogIn name: "Bert~" secret: 7 => account: #
                Send login: {Bert~} recipient: "Carl~" text: "hello" => NO_SUCH_ACCOUNT
                Send login: {Bert~} recipient: "Bert~" text: "to myself" => message_id: 1 recipient_logged_in: true
                DeleteAccount login: {Bert~} => MAILBOX_NOT_EMPTY
                ListAccounts regex: "(" => BAD_PATTERN
                """);
    }

    // ---- retries

    /** The first answer from every node, whatever happens in between. */
    private <Q, R extends Message> R onceFromEveryNode(BiFunction<ChatBlockingStub, Q, R> call, Q request) {
        R first = chat(call, request);
        for (ChatBlockingStub node : chats) {
            assertThat(ask(node, call, request)).isEqualTo(first);
        }
        return first;
    }

    @Test
    void everyCommandIsExecutedOnceThroughWhicheverNodeItIsRepeated() throws Exception {
        createWithQuickPassword(anna, "swordfish");
        CreateAccountRequest create = ChatMessages.create(next(), "Carl" + test, "each try has another salt");
        assertThat(onceFromEveryNode(ChatBlockingStub::createAccount, create).hasApplied())
                .isTrue();

        LogInRequest logIn = ChatMessages.logIn(next(), anna, "swordfish");
        ByteString login =
                onceFromEveryNode(ChatBlockingStub::logIn, logIn).getApplied().getLogin();
        SendRequest send = ChatMessages.send(next(), login, anna, "a note");
        SendResponse.Applied sent =
                onceFromEveryNode(ChatBlockingStub::send, send).getApplied();
        assertThat(sent.getMessageId()).isEqualTo(1);
        assertThat(positionThroughTheBinaryPort(send))
                .isEqualTo(sent.getPosition().getIndex());
        onceFromEveryNode(ChatBlockingStub::renew, ChatMessages.renew(next(), login));
        assertThat(chat(ChatBlockingStub::readInbox, ChatMessages.inbox(login))
                        .getApplied()
                        .getHeld())
                .isEqualTo(1);
        onceFromEveryNode(ChatBlockingStub::acknowledge, ChatMessages.acknowledge(next(), login, 1));
        onceFromEveryNode(ChatBlockingStub::logOut, ChatMessages.logOut(next(), login));
        assertThat(reason(onceFromEveryNode(ChatBlockingStub::logIn, ChatMessages.logIn(next(), anna, "wrong"))))
                .isEqualTo(Reason.WRONG_PASSWORD);

        LogInRequest again = ChatMessages.logIn(next(), anna, "swordfish");
        ByteString last =
                onceFromEveryNode(ChatBlockingStub::logIn, again).getApplied().getLogin();
        assertThat(onceFromEveryNode(ChatBlockingStub::deleteAccount, ChatMessages.delete(next(), last, false))
                        .hasApplied())
                .isTrue();
    }

    /** Where a client of the binary port is told that the same message was sent, under the same number. */
    private long positionThroughTheBinaryPort(SendRequest send) throws Exception {
        ChatCommand same = new ChatCommand.Send(
                ChatCodec.decodeLogin(send.getLogin().toByteArray()),
                UserName.parse(send.getRecipient()).key(),
                send.getText());
        Outcome outcome = cluster.client()
                .ask(new RequestId(SessionId.parse(session), send.getCommand().getNumber()), same)
                .get(Waits.SECONDS, TimeUnit.SECONDS)
                .outcome();
        return ((Outcome.Applied) outcome).position().index();
    }

    /** A command whose answer is to be kept. */
    private Command unacknowledged() {
        return next().toBuilder().setAcknowledgedThrough(0).build();
    }

    @Test
    void aRetryOfALogInGetsItsFirstAnswerEvenIfTheAccountIsGoneOrAnothersByNow() {
        create(anna);
        LogInRequest logIn = ChatMessages.logIn(unacknowledged(), anna);
        LogInResponse.Applied first = chat(ChatBlockingStub::logIn, logIn).getApplied();
        chat(ChatBlockingStub::deleteAccount, ChatMessages.delete(unacknowledged(), first.getLogin(), false));
        LogInResponse.Applied gone =
                ask(chats.get(1), ChatBlockingStub::logIn, logIn).getApplied();
        assertThat(gone.getPosition()).isEqualTo(first.getPosition());
        chat(ChatBlockingStub::createAccount, ChatMessages.create(unacknowledged(), anna));
        LogInResponse.Applied anothers =
                ask(chats.get(2), ChatBlockingStub::logIn, logIn).getApplied();
        assertThat(anothers.getPosition()).isEqualTo(first.getPosition());
        assertThat(refusals(gone.getLogin())).containsOnly(Reason.NO_SUCH_ACCOUNT);
        assertThat(refusals(anothers.getLogin()))
                .as("an answer of before lets nobody into the account of now")
                .containsOnly(Reason.NOT_LOGGED_IN);
    }

    @Test
    void aRetryIsAnsweredWhenTheNodeThatExecutedItIsGone() {
        create(anna);
        ByteString login = logIn(anna);
        SendRequest send = ChatMessages.send(next(), login, anna, "a note");
        SendResponse first = ask(chats.get(0), ChatBlockingStub::send, send);
        cluster.stop(N1);
        assertThat(ask(chats.get(1), ChatBlockingStub::send, send)).isEqualTo(first);
        assertThat(ask(chats.get(2), ChatBlockingStub::readInbox, ChatMessages.inbox(login))
                        .getApplied()
                        .getHeld())
                .isEqualTo(1);
    }

    @Test
    void otherContentUnderTheSameNumberIsNoRetry() throws Exception {
        CreateAccountRequest create = ChatMessages.create(next(), bert, "swordfish");
        chat(ChatBlockingStub::createAccount, create);
        for (CreateAccountRequest.Builder other : List.of(
                create.toBuilder().setName(bert + "a"), create.toBuilder().clearPassword())) {
            assertThat(reason(chat(ChatBlockingStub::createAccount, other.build())))
                    .isEqualTo(Reason.REQUEST_ID_REUSED);
        }
        createWithQuickPassword(anna, "swordfish");
        LogInRequest logIn = ChatMessages.logIn(next(), anna, "swordfish");
        chat(ChatBlockingStub::logIn, logIn);
        LogInRequest stranger = logIn.toBuilder().setSecret(SECRET + 1).build();
        assertThat(reason(chat(ChatBlockingStub::logIn, stranger)))
                .as("whoever does not know the secret gets nothing out of a retry")
                .isEqualTo(Reason.REQUEST_ID_REUSED);
    }
}
