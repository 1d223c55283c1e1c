package org.ftqueue.shell.command.chat;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.NamePattern;
import org.ftqueue.api.Reason;
import org.ftqueue.api.UserName;
import org.ftqueue.client.InboxListener;
import org.ftqueue.edge.line.LineCommand;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.repl.LineSource;

/**
 * One login and what its user types and sees, until the user leaves or the login ends. {@link #run} belongs to one
 * thread, which is interrupted when the login ends.
 */
final class Conversation implements AutoCloseable {

    /** Where lines come from. */
    @FunctionalInterface
    interface Lines {
        /**
         * Waits for a line; empty when there will be none any more.
         *
         * @throws InterruptedIOException on Ctrl-C, or if the thread is interrupted
         */
        Optional<String> next(String prompt) throws IOException;
    }

    private final Correspondent user;
    private final ChatView view;
    private Incoming incoming;
    /** Set while the user ends the login on purpose, which does not end the conversation. One for each login. */
    private AtomicBoolean leaving;

    private Optional<UserName> recipient = Optional.empty();
    private Optional<Thread> reader = Optional.empty();
    private Optional<RuntimeException> ended = Optional.empty();

    Conversation(Correspondent user, ChatView view) {
        this.user = user;
        this.view = view;
        beginLogin();
    }

    private void beginLogin() {
        AtomicBoolean intended = new AtomicBoolean();
        leaving = intended;
        incoming = new Incoming(
                view,
                why -> {
                    if (!intended.get()) {
                        end(ending(why));
                    }
                },
                this::end);
    }

    /** How a line may begin, to complete from. */
    static List<String> beginnings(Collection<String> names) {
        return Stream.of(
                        names.stream().map(name -> name + ": "),
                        TypedLine.COMMANDS.stream(),
                        names.stream().map(name -> "/to " + name))
                .flatMap(beginnings -> beginnings)
                .toList();
    }

    /** Gets what comes, on {@link #thread()}. */
    InboxListener listener() {
        return incoming;
    }

    /** Where what comes is shown; what is given to it never waits. */
    Executor thread() {
        return incoming;
    }

    /** Shows nothing more. The login stays. */
    @Override
    public void close() {
        incoming.close();
    }

    /**
     * Reads as a person types: what fails is told and ends nothing.
     *
     * @return how the person left
     * @throws Failure when the login has ended
     */
    ExitCode run(Lines lines) throws IOException {
        return whileLoggedIn(() -> {
            view.remark("You are " + Cell.visible(user.name()) + ". /help lists the commands; Ctrl-D leaves.");
            Optional<String> line = lines.next(prompt());
            while (line.isPresent() && obey(line.get())) {
                line = lines.next(prompt());
            }
            return ExitCode.APPLIED;
        });
    }

    /**
     * Reads as from a script: the first failure ends it. At the end of the lines, what waits until then is shown.
     *
     * @throws Failure of the line that failed, or when the login has ended
     */
    ExitCode runAll(Lines lines) throws IOException {
        return whileLoggedIn(() -> {
            boolean more = true;
            Optional<String> line = lines.next(prompt());
            while (line.isPresent() && more) {
                more = obeyOrFail(TypedLine.parse(line.get(), recipient.isPresent()));
                line = more ? lines.next(prompt()) : line;
            }
            showTheRest();
            return ExitCode.APPLIED;
        });
    }

    private interface Reading {
        ExitCode run() throws IOException, InterruptedException;
    }

    private ExitCode whileLoggedIn(Reading reading) throws IOException {
        synchronized (this) {
            reader = Optional.of(Thread.currentThread());
        }
        try {
            throwIfEnded();
            return reading.run();
        } catch (InterruptedIOException | InterruptedException stopped) {
            throwIfEnded();
            return ExitCode.INTERRUPTED;
        } catch (Failure failure) {
            throwIfEnded();
            throw failure;
        } finally {
            leaveThread();
        }
    }

    private synchronized void throwIfEnded() {
        if (ended.isPresent()) {
            throw ended.get();
        }
    }

    /** What comes afterwards, such as logging out, must not be interrupted by an end that nobody waited for. */
    private synchronized void leaveThread() {
        reader = Optional.empty();
        if (ended.isPresent()) {
            Thread.interrupted();
        }
    }

    private synchronized void end(RuntimeException why) {
        ended = Optional.of(why);
        reader.ifPresent(Thread::interrupt);
    }

    private String prompt() {
        String to = recipient.map(name -> " to " + Cell.visible(name.text())).orElse("");
        return Cell.visible(user.name()) + to + "> ";
    }

    /** False if it means to leave. */
    private boolean obey(String typed) throws InterruptedException {
        try {
            return obeyOrFail(TypedLine.parse(LineSource.requireText(typed), recipient.isPresent()));
        } catch (Failure failure) {
            boolean otherLogin =
                    failure.isRejected(Reason.WRONG_PASSWORD) || failure.isRejected(Reason.TOO_MANY_ATTEMPTS);
            if (failure.code() == ExitCode.AUTHENTICATION && !otherLogin || failure.code() == ExitCode.INTERRUPTED) {
                throw failure;
            }
            view.warning(failure.getMessage());
            return true;
        }
    }

    private boolean obeyOrFail(TypedLine line) throws InterruptedException {
        if (line instanceof TypedLine.Text text) {
            send(recipient.orElseThrow(), text.text());
        } else if (line instanceof TypedLine.Message message) {
            send(named(message.recipient()), message.text());
        } else if (line instanceof TypedLine.Recipient chosen) {
            recipient = chosen.name().isEmpty() ? Optional.empty() : Optional.of(named(chosen.name()));
        } else if (line instanceof TypedLine.Accounts accounts) {
            list(Invocation.checked(() -> new NamePattern(NamePattern.Syntax.WILDCARD, accounts.pattern())));
        } else if (line instanceof TypedLine.Coded coded) {
            obeyOpCode(coded.command());
        } else if (line instanceof TypedLine.Help) {
            TypedLine.HELP.forEach(view::remark);
        } else if (line instanceof TypedLine.Mistake mistake) {
            throw Failure.usage(mistake.hint());
        }
        return !(line instanceof TypedLine.Quit);
    }

    private void obeyOpCode(LineCommand command) throws InterruptedException {
        if (command instanceof LineCommand.ListAccounts accounts) {
            list(accounts.pattern());
        } else if (command instanceof LineCommand.Create create) {
            user.create(create.name(), create.password());
            view.remark("created the account " + Cell.visible(create.name().text()));
        } else if (command instanceof LineCommand.LogIn login) {
            changeLogin(() -> user.logIn(login.name(), login.password()));
        } else if (command instanceof LineCommand.LogOut) {
            changeLogin(user::logOut);
        } else if (command instanceof LineCommand.Delete delete) {
            changeLogin(() -> user.delete(delete.forced()));
        } else if (command instanceof LineCommand.Send send) {
            send(send.recipient(), send.text());
        } else {
            showTheRest();
            view.remark(user.name().isEmpty() ? whoAmI() : "no further message waits");
        }
    }

    private void changeLogin(Runnable change) throws InterruptedException {
        showTheRest();
        leaving.set(true);
        try {
            change.run();
        } catch (Failure failure) {
            leaving.set(false);
            throw failure;
        }
        incoming.close();
        beginLogin();
        view.remark(whoAmI());
        user.listen(incoming, incoming);
    }

    private String whoAmI() {
        return user.name().isEmpty()
                ? "You are logged out. 2|NAME logs in; quit leaves."
                : "You are " + Cell.visible(user.name()) + ".";
    }

    private void list(NamePattern pattern) {
        ChatLines.accounts(user.accounts(pattern)).forEach(view::remark);
    }

    private void send(UserName to, String text) {
        view.remark(ChatLines.sent(to.text(), Invocation.checked(() -> user.send(to, text))));
    }

    private static UserName named(String name) {
        try {
            return UserName.parse(name);
        } catch (IllegalArgumentException unfit) {
            throw Failure.usage("'" + Cell.visible(name) + "': " + unfit.getMessage());
        }
    }

    private void showTheRest() throws InterruptedException {
        long last = 0;
        InboxPage page;
        do {
            page = user.unread(last);
            List<InboxPage.Message> messages = page.messages();
            last = messages.isEmpty() ? last : messages.get(messages.size() - 1).id();
        } while (page.more());
        incoming.awaitShown(last);
    }

    private Failure ending(Reason why) {
        String name = "'" + Cell.visible(user.name()) + "'";
        String line = switch (why) {
            case FENCED -> name + " logged in elsewhere, which closed this login";
            case NO_SUCH_ACCOUNT -> "the account " + name + " was deleted";
            case ACCESS_DENIED -> "this client may not chat any more; 'ftq access chat' shows why";
            default -> "this login of " + name + " is no longer valid: it was logged out, or it expired";
        };
        return new Failure(ExitCode.of(why), line + " (" + why + ")");
    }
}
