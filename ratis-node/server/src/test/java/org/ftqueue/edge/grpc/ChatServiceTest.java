package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.edge.grpc.GrpcTestServer.LOGIN;
import static org.ftqueue.edge.grpc.GrpcTestServer.command;

import com.google.protobuf.Message;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.AccountPage;
import org.ftqueue.api.AccountPage.AccountSummary;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.ChatCommand.Query;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.UserName;
import org.ftqueue.edge.FakeEngine;
import org.ftqueue.grpc.v1.ListAccountsRequest;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.grpc.v1.Unknown;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.wire.ChatCodec;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the chat's calls become, and what a client hears of outcomes. */
@Timeout(Waits.TEST_SECONDS)
class ChatServiceTest {
    private static final Map<String, ChatCommand> COMMANDS = Map.of(
            "CreateAccount name: 'Anna'", new ChatCommand.CreateAccount(UserName.parse("Anna"), Optional.empty()),
            "LogOut login: {login}", new ChatCommand.LogOut(LOGIN),
            "DeleteAccount login: {login} force: true", new ChatCommand.DeleteAccount(LOGIN, true),
            "Send login: {login} recipient: 'BERT' text: 'hello'",
                    new ChatCommand.Send(LOGIN, UserName.parse("bert").key(), "hello"),
            "Acknowledge login: {login} through: 3", new ChatCommand.Acknowledge(LOGIN, 3),
            "Renew login: {login}", new ChatCommand.Renew(LOGIN));
    private static final List<String> CALLS = Stream.concat(
                    COMMANDS.keySet().stream(),
                    Stream.of(
                            "LogIn name: 'Anna' secret: 7",
                            "GetAccount name: 'Anna'",
                            "ReadInbox login: {login}",
                            "ListAccounts"))
            .toList();
    private static final Outcome FENCED = Outcome.rejected(new Position(9, 1), Reason.FENCED, "elsewhere");

    @AutoClose
    private final GrpcTestServer server = new GrpcTestServer();

    @Test
    void aCommandIsThatOfTheBinaryServer() {
        server.node.answersAll(FENCED);
        RequestId id = new RequestId(SessionId.parse(command(1).getSession()), 1);
        COMMANDS.forEach((call, command) -> {
            server.node.submitted.clear();
            server.call(call);
            assertThat(server.node.submitted)
                    .as(call)
                    .extracting(FakeEngine.Submitted::envelope)
                    .usingRecursiveFieldByFieldElementComparator()
                    .containsExactly(Envelope.command(Machine.CHAT, id, 0, ChatCodec.encode(command)));
        });
    }

    @Test
    void aRejectionIsAResponse() {
        server.node.answersAll(FENCED);
        for (String call : CALLS) {
            Message response = server.call(call);
            assertThat(GrpcCall.answer(response)).as(call).isEqualTo("FENCED: elsewhere");
            assertThat(((Rejected) GrpcCall.outcome(response)).getPosition().getIndex())
                    .as(call)
                    .isEqualTo(9);
        }
    }

    @Test
    void anUnknownOutcomeIsAResponse() {
        server.node.answersAll(new Outcome.Unknown("the link broke"));
        for (String call : CALLS) {
            assertThat(GrpcCall.outcome(server.call(call)))
                    .as(call)
                    .isEqualTo(Unknown.newBuilder().setCause("the link broke").build());
        }
    }

    // ---- listings

    private static Outcome accounts(Envelope envelope) {
        Query.ListAccounts list = (Query.ListAccounts) ChatCodec.decodeQuery(envelope.command());
        assertThat(list.pattern()).isEqualTo(new NamePattern(NamePattern.Syntax.REGULAR_EXPRESSION, "a.*"));
        assertThat(list.rows()).isEqualTo(2);
        boolean first = list.after().isEmpty();
        UserName name = UserName.parse(first ? "Anna" : "Axel");
        AccountPage page = new AccountPage(
                List.of(new AccountSummary(first ? 1 : 2, name.text(), first)), Optional.of(name.key()), first);
        return new Outcome.Applied(new Position(5, 0), ChatCodec.accountPage(page));
    }

    @Test
    void accountsAreListedPageByPage() {
        server.node.answer = ChatServiceTest::accounts;
        ListAccountsRequest request =
                ListAccountsRequest.newBuilder().setRegex("a.*").setPageRows(2).build();
        assertThat(server.chat().listAccounts(request))
                .toIterable()
                .map(GrpcCall::answer)
                .containsExactly(
                        "accounts { id: 1 name: \"Anna\" logged_in: true } last_key: \"anna\"",
                        "accounts { id: 2 name: \"Axel\" } last_key: \"axel\"");
    }
}
