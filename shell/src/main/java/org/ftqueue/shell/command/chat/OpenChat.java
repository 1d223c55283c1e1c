package org.ftqueue.shell.command.chat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.ftqueue.api.AccountPage.AccountSummary;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Sent;
import org.ftqueue.api.UserName;
import org.ftqueue.client.InboxListener;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;

/** The user of {@code chat open}, who can log out and change accounts. Closing logs out. For the thread that reads the lines. */
final class OpenChat implements Correspondent, AutoCloseable {
    private final Invocation shell;
    private Optional<ChatUser> user;

    /** Takes over a user who is logged out when closed. */
    OpenChat(ChatUser first, Invocation shell) {
        this.shell = shell;
        this.user = Optional.of(first);
    }

    @Override
    public String name() {
        return user.map(ChatUser::name).orElse("");
    }

    @Override
    public Sent send(UserName recipient, String text) {
        return loggedIn().send(recipient, text);
    }

    @Override
    public List<AccountSummary> accounts(NamePattern pattern) {
        return new ChatOperations(shell).accounts(pattern);
    }

    @Override
    public InboxPage unread(long after) {
        return user.map(one -> one.unread(after)).orElseGet(() -> new InboxPage(List.of(), 0, false));
    }

    @Override
    public void create(UserName name, Optional<char[]> password) {
        new ChatOperations(shell).create(name, password);
    }

    @Override
    public void logIn(UserName name, Optional<char[]> password) {
        ChatUser next = ChatUser.withPassword(name, password, shell);
        close();
        user = Optional.of(next);
    }

    @Override
    public void logOut() {
        loggedIn().close();
        user = Optional.empty();
    }

    @Override
    public void delete(boolean forced) {
        loggedIn().delete(forced);
        user = Optional.empty();
    }

    @Override
    public void listen(InboxListener listener, Executor executor) {
        user.ifPresent(one -> one.listen(listener, executor));
    }

    /** Returns how a line may begin, for completion. */
    List<String> beginnings() {
        return user.map(ChatUser::beginnings).orElse(TypedLine.COMMANDS);
    }

    private ChatUser loggedIn() {
        return user.orElseThrow(() -> Failure.usage("nobody is logged in; 2|NAME logs in"));
    }

    @Override
    public void close() {
        user.ifPresent(ChatUser::close);
    }
}
