package org.ftqueue.edge.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.AccountInfo;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.InboxPage;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.UserName;
import org.ftqueue.edge.FakeEngine;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.edge.Origin;
import org.ftqueue.internal.env.PasswordHashing;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.ChatReplica;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** What a user's desk asks of the cluster, which the test answers. */
class ChatConnectionTest {
    private static final UserName BERT = UserName.parse("bert");

    private final FakeNode engine = new FakeNode();
    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);

    @AutoClose
    private final PasswordThread passwords = new PasswordThread(new PasswordHashing(Randomness.seeded(1), 1_000));

    private final List<String> told = new ArrayList<>();
    private final ChatConnection desk = new ChatConnections(
                    engine.router(clock, thread), new ChatReplica().replica, passwords, Randomness.seeded(1), clock)
            .open(Origin.UNKNOWN, thread, new Listener());

    private long index = 1_000;
    private int answered;

    private final class Listener implements ChatConnection.Visitor {
        @Override
        public boolean message(InboxPage.Message message) {
            told.add(message.text());
            return true;
        }

        @Override
        public void loggedOut(Reason why) {
            told.add(why.name());
        }
    }

    /** Answers whatever was asked as a cluster would in which only bert exists; what the answers lead to as well. */
    private List<ChatCommand> answerAll() {
        List<ChatCommand> commands = new ArrayList<>();
        while (answered < engine.submitted.size()) {
            FakeEngine.Submitted each = engine.submitted.get(answered++);
            Position at = new Position(++index, 0);
            if (each.envelope().kind() == Envelope.Kind.COMMAND) {
                commands.add(ChatCodec.decodeCommand(each.envelope().command()));
            }
            each.outcome().complete(new Outcome.Applied(at, reply(each.envelope())));
        }
        return commands;
    }

    private static byte[] reply(Envelope envelope) {
        if (envelope.kind() != Envelope.Kind.READ) {
            return QueueReplies.number(0);
        }
        return ChatCodec.decodeQuery(envelope.command()) instanceof ChatCommand.Query.Account
                ? ChatCodec.accountInfo(new AccountInfo(2, "bert", false, Optional.empty()))
                : ChatCodec.inboxPage(new InboxPage(List.of(), 0, false));
    }

    private void logIn() {
        desk.logIn(BERT, Optional.empty(), outcome -> assertThat(outcome).isInstanceOf(Outcome.Applied.class));
        answerAll();
        assertThat(desk.loggedIn()).isTrue();
    }

    @Test
    void whoeverOnlyAsksForMessagesIsRenewedAllTheSame() {
        logIn();
        List<ChatCommand> commands = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            desk.deliver(outcome -> {});
            commands.addAll(answerAll());
            thread.pass(Duration.ofSeconds(1));
        }
        commands.addAll(answerAll());
        assertThat(commands).hasSizeBetween(5, 6).allMatch(ChatCommand.Renew.class::isInstance);
        assertThat(told).isEmpty();
    }

    @Test
    void whoeverSendsNeedsNoRenewal() {
        logIn();
        List<ChatCommand> commands = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            desk.send(BERT, "hello", outcome -> {});
            commands.addAll(answerAll());
            thread.pass(Duration.ofSeconds(1));
        }
        assertThat(commands).hasSize(60).allMatch(ChatCommand.Send.class::isInstance);
    }

    /** A thousand a second must not wait in memory until their time would have been up. */
    @Test
    void readsThatWereAnsweredAndLoginsThatEndedHoldNothing() {
        for (int i = 0; i < 100; i++) {
            logIn();
            desk.deliver(outcome -> {});
            answerAll();
        }
        assertThat(thread.scheduled())
                .as("the renewal of the last login, and the patience of the session")
                .isEqualTo(2);
        desk.close();
        answerAll();
        thread.pass(Duration.ofSeconds(11));
        assertThat(thread.scheduled()).isZero();
    }
}
