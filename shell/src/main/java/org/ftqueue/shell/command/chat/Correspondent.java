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

/**
 * What somebody who is logged in can do in a conversation. Each call waits for its answer.
 *
 * <p>Every other end is a {@link org.ftqueue.shell.environment.Failure}; one with exit code 5 means that the login is
 * no more.
 */
interface Correspondent {

    /** As others see it; empty while nobody is logged in. */
    String name();

    Sent send(UserName recipient, String text);

    List<AccountSummary> accounts(NamePattern pattern);

    /** Creates an account, without logging in to it. */
    void create(UserName name, Optional<char[]> password);

    /** Changes to this account. If that fails, the previous login stays. */
    void logIn(UserName name, Optional<char[]> password);

    /** Ends the login; the conversation goes on. */
    void logOut();

    /** Deletes the account, if {@code forced} also with unread messages. */
    void delete(boolean forced);

    /** Passes the messages of the current login to the listener, on the executor. */
    void listen(InboxListener listener, Executor executor);

    /** Messages that wait, with ids above this one; possibly not all of them. */
    InboxPage unread(long after);
}
