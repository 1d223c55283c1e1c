package org.ftqueue.edge.chat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.queue.QueueReplies;

/**
 * One login on a connection: its messages come by themselves, its lease is renewed, and how far its messages were shown is
 * known. Confined to the thread of the connection.
 */
final class LoginSession {
    /** A third of the lease. */
    private static final long RENEW_MILLIS = 10_000;

    private final LoginId id;
    private final ChatConnections shared;
    private final EventThread thread;
    private final ChatCaller caller;
    private final ChatConnection.Visitor visitor;
    private final DeliveryCursor cursor;

    private InboxPush push;
    private EventThread.Timer renewal;
    private boolean holds = true;
    private long acknowledgedThrough;
    private long lastSignNanos;

    /** While the user does something that may end the login, its end is no news; kept in case it is. */
    private boolean leaving;

    private Optional<Reason> endWhileLeaving = Optional.empty();

    /** @param waiting how many messages waited at log-in */
    LoginSession(
            LoginId id,
            long waiting,
            ChatConnections shared,
            EventThread thread,
            ChatCaller caller,
            ChatConnection.Visitor visitor) {
        this.id = id;
        this.shared = shared;
        this.thread = thread;
        this.caller = caller;
        this.visitor = visitor;
        this.cursor = new DeliveryCursor(waiting);
    }

    LoginId id() {
        return id;
    }

    /** As far as this node knows. */
    boolean holds() {
        return holds;
    }

    DeliveryCursor deliveries() {
        return cursor;
    }

    void start() {
        startPush();
        signOfLife();
        renewLater();
    }

    // ---- the end

    /** The user asks for something that may end it. */
    void leaves() {
        leaving = true;
    }

    /** What he asked for did not end it. */
    void stays() {
        leaving = false;
        endWhileLeaving.ifPresent(this::ended);
    }

    /** It is over, and the user knows. */
    void end() {
        holds = false;
        renewal.cancel();
        push.cancel();
    }

    private void ended(Reason why) {
        if (leaving) {
            endWhileLeaving = Optional.of(why);
        } else {
            end();
            visitor.loggedOut(why);
        }
    }

    // ---- messages

    private void startPush() {
        push = InboxPush.start(caller.local(), id, cursor.keptThrough(), thread, new InboxPush.Receiver() {
            @Override
            public boolean message(InboxPage.Message message) {
                if (cursor.pushed(message.id())) {
                    return visitor.message(message);
                }
                if (message.id() < cursor.keptThrough()) {
                    // Many may wait, and they are to be asked for.
                    push.cancel();
                    startPush();
                }
                return true;
            }

            @Override
            public void ended(Reason why) {
                LoginSession.this.ended(why);
            }
        });
    }

    void callerChanged() {
        push.continueWith(caller.local());
    }

    void pausePush() {
        push.pause();
    }

    void resumePush() {
        push.resume();
    }

    /** Empty if nothing is left to acknowledge. */
    Optional<Delivered> delivered() {
        return holds && cursor.shownThrough() > acknowledgedThrough
                ? Optional.of(new Delivered(id, cursor.shownThrough()))
                : Optional.empty();
    }

    void acknowledge(Delivered delivered, Consumer<Outcome> answer) {
        if (!holds || !delivered.login().equals(id) || delivered.through() <= acknowledgedThrough) {
            answer.accept(new Outcome.Applied(Position.NONE, QueueReplies.number(0)));
            return;
        }
        submit(new ChatCommand.Acknowledge(id, delivered.through()), outcome -> {
            if (outcome instanceof Outcome.Applied) {
                acknowledgedThrough = Math.max(acknowledgedThrough, delivered.through());
            }
            answer.accept(outcome);
        });
    }

    // ---- the lease

    /** Sends a command of this login; each renews the lease, and nothing else does. */
    void submit(ChatCommand command, Consumer<Outcome> answer) {
        signOfLife();
        caller.submit(command, answer);
    }

    private void signOfLife() {
        lastSignNanos = shared.clock().monotonicNanos();
    }

    private void renewLater() {
        renewal = thread.schedule(RENEW_MILLIS, () -> {
            renew();
            renewLater();
        });
    }

    private void renew() {
        long silentNanos = shared.clock().monotonicNanos() - lastSignNanos;
        if (caller.idle() && silentNanos >= TimeUnit.MILLISECONDS.toNanos(RENEW_MILLIS / 2)) {
            // That the login has ended is told by whoever watches it.
            submit(new ChatCommand.Renew(id), outcome -> {});
        }
    }
}
