package org.ftqueue.it.load.chat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.ToLongFunction;
import org.awaitility.Awaitility;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.client.ChatClient;
import org.ftqueue.client.ChatLogin;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.InboxListener;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.chat.ChatOperation;
import org.ftqueue.it.check.chat.ChatOperation.Login;
import org.ftqueue.it.check.chat.Shown;
import org.ftqueue.it.load.KnownOutcomes;
import org.ftqueue.it.load.UserThreads;

/**
 * A user with one client of the library for all its life: writes down what it sends and what its listener is handed. The
 * library acknowledges by itself, so no acknowledgement of it is in the history.
 */
final class LibraryUser implements UserThreads.User {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ChatAccount account;
    private final Optional<String> password;
    private final List<ChatAccount> recipients;
    private final ChatRecorder recorder;
    private final FtqClient client;
    private final KnownOutcomes outcomes;
    private final ChatClient chat;
    private final int number;
    private final ExecutorService listening = Executors.newSingleThreadExecutor(task -> new Thread(task, "listener"));
    private long operations;
    private ChatLogin login;

    LibraryUser(
            ClientOptions options,
            ChatAccount account,
            Optional<String> password,
            List<ChatAccount> recipients,
            ChatRecorder recorder) {
        this.account = account;
        this.password = password;
        this.recipients = List.copyOf(recipients);
        this.recorder = recorder;
        this.client = FtqClient.connect(options);
        this.outcomes = new KnownOutcomes(client);
        this.chat = new ChatClient(client);
        this.number = recorder.nextClient();
    }

    @Override
    public void step(SplittableRandom random) {
        if (ensureLogin()) {
            send(recipients.get(random.nextInt(recipients.size())), recorder.nextText());
        }
    }

    @Override
    public void drain() {
        Awaitility.await("the inbox of " + account.name() + " to be empty")
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> ensureLogin() && CrashingUser.isZero(count()));
    }

    /** Ends the client without logging out. */
    @Override
    public void close() {
        outcomes.giveUp();
        client.abort();
        listening.shutdownNow();
    }

    /** Logs in and listens, unless its login lasts. False if no node answered until the deadline; the next attempt is another login. */
    private boolean ensureLogin() {
        if (login != null && !login.ended().isDone()) {
            return true;
        }
        try {
            long invoked = recorder.now();
            login = chat.logIn(account.name(), password.map(String::toCharArray))
                    .join();
            Outcome applied = new Outcome.Applied(login.id().at(), new byte[0]);
            record(new ChatOperation.LogIn(account.id()), invoked, applied, reply -> login.waiting());
            login.listen(new Listener(named()), listening).join();
            return true;
        } catch (CompletionException e) {
            boolean full = e.getCause() instanceof RejectedException refused && refused.reason() == Reason.NO_SPACE;
            if (!full && !(e.getCause() instanceof UnavailableException)) {
                throw e;
            }
            login = null;
            return false;
        }
    }

    /** Blocks until the outcome is known, or the client is closed. */
    private void send(ChatAccount recipient, String text) {
        ChatOperation operation = new ChatOperation.Send(named(), recipient.id(), text);
        // Not by ChatLogin.send: the history needs the position of the answer.
        ChatCommand command = new ChatCommand.Send(login.id(), recipient.name().key(), text);
        long invoked = recorder.now();
        Outcome outcome = outcomes.of(command, client.submit(command)).join();
        record(operation, invoked, outcome, reply -> ChatCodec.decodeSent(reply).messageId());
    }

    /** How many messages the inbox holds. */
    private Ending count() {
        ChatOperation operation = new ChatOperation.Count(named());
        long invoked = recorder.now();
        Outcome outcome = client.read(new ChatCommand.Query.Inbox(login.id(), 0, 1))
                .join()
                .outcome();
        return record(
                operation,
                invoked,
                outcome,
                reply -> ChatCodec.decodeInboxPage(reply).held());
    }

    private Ending record(ChatOperation operation, long invoked, Outcome outcome, ToLongFunction<byte[]> of) {
        return recorder.record(number, ++operations, invoked, operation, outcome, of);
    }

    private Login named() {
        return new Login(login.id().accountId(), login.id().at());
    }

    private final class Listener implements InboxListener {
        private final Login of;

        Listener(Login of) {
            this.of = of;
        }

        @Override
        public void message(InboxPage.Message message) {
            recorder.record(new Shown(number, recorder.now(), of, message.id(), message.senderId(), message.text()));
        }

        @Override
        public void ended(Reason why) {
            // the user sees that the login is over before it sends again
        }
    }
}
