package org.ftqueue.edge.grpc;

import com.google.protobuf.ByteString;
import org.ftqueue.api.AccountInfo;
import org.ftqueue.api.AccountPage;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Sent;
import org.ftqueue.grpc.v1.Account;
import org.ftqueue.grpc.v1.AcknowledgeResponse;
import org.ftqueue.grpc.v1.ChatMessage;
import org.ftqueue.grpc.v1.CreateAccountResponse;
import org.ftqueue.grpc.v1.DeleteAccountResponse;
import org.ftqueue.grpc.v1.GetAccountResponse;
import org.ftqueue.grpc.v1.ListAccountsResponse;
import org.ftqueue.grpc.v1.LogInResponse;
import org.ftqueue.grpc.v1.LogOutResponse;
import org.ftqueue.grpc.v1.ReadInboxResponse;
import org.ftqueue.grpc.v1.ReceiveResponse;
import org.ftqueue.grpc.v1.RenewResponse;
import org.ftqueue.grpc.v1.SendResponse;
import org.ftqueue.internal.wire.ChatCodec;

/** What became of a request of the chat, as the response of its call. */
final class ChatResponses {
    private ChatResponses() {}

    // ---- commands

    static CreateAccountResponse created(Outcome outcome) {
        return Responses.of(
                outcome,
                CreateAccountResponse.getDefaultInstance(),
                done -> CreateAccountResponse.Applied.newBuilder().setAccount(Responses.number(done)));
    }

    /** @param accountId whom the request means now; of somebody deleted since, no login holds */
    static LogInResponse loggedIn(Outcome outcome, long accountId, long secret) {
        return Responses.of(
                outcome,
                LogInResponse.getDefaultInstance(),
                done -> LogInResponse.Applied.newBuilder()
                        .setLogin(login(new LoginId(accountId, done.position(), secret)))
                        .setAccount(accountId)
                        .setMessages(Responses.number(done)));
    }

    private static ByteString login(LoginId login) {
        return ByteString.copyFrom(ChatCodec.encodeLogin(login));
    }

    static LogOutResponse loggedOut(Outcome outcome) {
        return Responses.of(outcome, LogOutResponse.getDefaultInstance());
    }

    static DeleteAccountResponse deleted(Outcome outcome) {
        return Responses.of(
                outcome,
                DeleteAccountResponse.getDefaultInstance(),
                done -> DeleteAccountResponse.Applied.newBuilder().setMessages(Responses.number(done)));
    }

    static SendResponse sent(Outcome outcome) {
        return Responses.of(
                outcome, SendResponse.getDefaultInstance(), done -> sent(ChatCodec.decodeSent(done.reply())));
    }

    private static SendResponse.Applied.Builder sent(Sent sent) {
        return SendResponse.Applied.newBuilder()
                .setMessageId(sent.messageId())
                .setRecipientLoggedIn(sent.recipientLoggedIn());
    }

    static AcknowledgeResponse acknowledged(Outcome outcome) {
        return Responses.of(
                outcome,
                AcknowledgeResponse.getDefaultInstance(),
                done -> AcknowledgeResponse.Applied.newBuilder().setMessages(Responses.number(done)));
    }

    static RenewResponse renewed(Outcome outcome) {
        return Responses.of(
                outcome,
                RenewResponse.getDefaultInstance(),
                done -> RenewResponse.Applied.newBuilder().setMessages(Responses.number(done)));
    }

    // ---- reads

    static GetAccountResponse account(Outcome outcome) {
        return Responses.of(
                outcome,
                GetAccountResponse.getDefaultInstance(),
                done -> account(ChatCodec.decodeAccountInfo(done.reply())));
    }

    private static GetAccountResponse.Applied.Builder account(AccountInfo account) {
        return GetAccountResponse.Applied.newBuilder()
                .setAccount(account(account.id(), account.name(), account.loggedIn()))
                .setHasPassword(account.recipe().isPresent());
    }

    private static Account account(long id, String name, boolean loggedIn) {
        return Account.newBuilder()
                .setId(id)
                .setName(name)
                .setLoggedIn(loggedIn)
                .build();
    }

    static ListAccountsResponse accounts(Outcome outcome) {
        return Responses.of(
                outcome,
                ListAccountsResponse.getDefaultInstance(),
                done -> accounts(ChatCodec.decodeAccountPage(done.reply())));
    }

    private static ListAccountsResponse.Applied.Builder accounts(AccountPage page) {
        ListAccountsResponse.Applied.Builder applied = ListAccountsResponse.Applied.newBuilder();
        page.lastKey().ifPresent(key -> applied.setLastKey(ByteString.copyFrom(key.bytes())));
        page.accounts()
                .forEach(account -> applied.addAccounts(account(account.id(), account.name(), account.loggedIn())));
        return applied;
    }

    static ReadInboxResponse inbox(Outcome outcome) {
        return Responses.of(
                outcome,
                ReadInboxResponse.getDefaultInstance(),
                done -> inbox(ChatCodec.decodeInboxPage(done.reply())));
    }

    private static ReadInboxResponse.Applied.Builder inbox(InboxPage page) {
        ReadInboxResponse.Applied.Builder applied =
                ReadInboxResponse.Applied.newBuilder().setHeld(page.held()).setMore(page.more());
        page.messages().forEach(message -> applied.addMessages(message(message)));
        return applied;
    }

    // ---- push

    static ChatMessage message(InboxPage.Message message) {
        return ChatMessage.newBuilder()
                .setId(message.id())
                .setSenderAccount(message.senderId())
                .setSender(message.sender())
                .setSenderDeleted(message.senderDeleted())
                .setAgeSeconds(message.ageSeconds())
                .setText(message.text())
                .build();
    }

    static ReceiveResponse.Ended ended(Reason why) {
        String hint = switch (why) {
            case FENCED -> "the account logged in elsewhere, which closed this login";
            case NO_SUCH_ACCOUNT -> "the account was deleted";
            case ACCESS_DENIED -> "this client may not chat; 'ftq access chat' shows why";
            default -> "this login is no longer valid: it was logged out, or it expired";
        };
        return ReceiveResponse.Ended.newBuilder()
                .setReasonValue(why.code())
                .setHint(hint)
                .build();
    }
}
