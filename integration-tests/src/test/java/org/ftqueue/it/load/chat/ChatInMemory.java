package org.ftqueue.it.load.chat;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.UserName;
import org.ftqueue.client.Answer;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.it.check.chat.ChatHistory;
import org.ftqueue.it.check.chat.ChatOperation;
import org.ftqueue.it.check.chat.Shown;
import org.ftqueue.it.load.memory.MemoryCluster;

/** A user whose messages to itself wait through a restart. It reads its inbox, since only a real node pushes messages. */
public final class ChatInMemory {
    private static final UserName NAME = UserName.parse("user");
    private static final int MESSAGES = 3;
    private static final long SECRET = 1;
    private static final int CLIENT = 1;

    private final ChatRecorder recorder;
    private final FtqClient client;
    private long operations;

    private ChatInMemory(MemoryCluster cluster) {
        this.recorder = new ChatRecorder(cluster::nowNanos);
        this.client = cluster.connect();
    }

    /** Runs it on a new cluster, and empties the inbox. */
    public static ChatHistory history(MemoryCluster cluster) {
        ChatInMemory user = new ChatInMemory(cluster);
        LoginId login = user.logIn();
        for (int i = 0; i < MESSAGES; i++) {
            user.send(login);
        }
        cluster.restart();
        user.drain(login);
        return user.recorder.history();
    }

    private LoginId logIn() {
        Outcome.Applied created = applied(client.submit(new ChatCommand.CreateAccount(NAME, Optional.empty())));
        long account = QueueReplies.decodeNumber(created.reply());
        Outcome.Applied login = perform(
                new ChatOperation.LogIn(account),
                () -> client.submit(new ChatCommand.LogIn(account, SECRET, Optional.empty())),
                QueueReplies::decodeNumber);
        return new LoginId(account, login.position(), SECRET);
    }

    private void send(LoginId login) {
        String text = recorder.nextText();
        perform(
                new ChatOperation.Send(named(login), login.accountId(), text),
                () -> client.submit(new ChatCommand.Send(login, NAME.key(), text)),
                reply -> ChatCodec.decodeSent(reply).messageId());
    }

    private void drain(LoginId login) {
        ChatCommand.Query inbox = new ChatCommand.Query.Inbox(login, 0, MESSAGES);
        InboxPage page = ChatCodec.decodeInboxPage(applied(client.read(inbox)).reply());
        for (InboxPage.Message message : page.messages()) {
            recorder.record(
                    new Shown(CLIENT, recorder.now(), named(login), message.id(), message.senderId(), message.text()));
            perform(
                    new ChatOperation.Acknowledge(named(login), message.id()),
                    () -> client.submit(new ChatCommand.Acknowledge(login, message.id())),
                    QueueReplies::decodeNumber);
        }
        perform(
                new ChatOperation.Count(named(login)),
                () -> client.read(inbox),
                reply -> ChatCodec.decodeInboxPage(reply).held());
    }

    private Outcome.Applied perform(
            ChatOperation operation, Supplier<CompletableFuture<Answer>> request, ToLongFunction<byte[]> number) {
        long invoked = recorder.now();
        Outcome.Applied outcome = applied(request.get());
        recorder.record(CLIENT, ++operations, invoked, operation, outcome, number);
        return outcome;
    }

    private static Outcome.Applied applied(CompletableFuture<Answer> answer) {
        if (answer.join().outcome() instanceof Outcome.Applied applied) {
            return applied;
        }
        throw new IllegalStateException("a request of the chat was not applied: " + answer.join());
    }

    private static ChatOperation.Login named(LoginId login) {
        return new ChatOperation.Login(login.accountId(), login.at());
    }
}
