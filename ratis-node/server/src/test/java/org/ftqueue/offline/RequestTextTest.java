package org.ftqueue.offline;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.PasswordRecipe;
import org.ftqueue.api.Position;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.StoredPassword;
import org.ftqueue.api.UserName;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.junit.jupiter.api.Test;

/** A log is shown to people who may not read what others wrote, and nobody is shown a secret. */
class RequestTextTest {
    private static final RequestId ID = RequestId.parse("7-0.3");
    private static final LoginId LOGIN = new LoginId(4, new Position(9, 1), 123_456_789);
    private static final byte[] HASH = "a hash that is as long as it is!".getBytes(StandardCharsets.UTF_8);

    private static String text(ChatCommand command, boolean payload) {
        return RequestText.of(Envelope.command(Machine.CHAT, ID, 0, ChatCodec.encode(command)), payload)
                .what();
    }

    private static String text(QueueCommand command, boolean payload) {
        return RequestText.of(Envelope.command(Machine.QUEUE, ID, 0, QueueOps.encode(command)), payload)
                .what();
    }

    @Test
    void itemsAndMessagesAreShownOnlyWhenAskedFor() {
        QueueCommand push = new QueueCommand.Push(QueueRef.of(1), List.of("one".getBytes(), "two".getBytes()));
        assertThat(text(push, false)).isEqualTo("push id 1: 2 items");
        assertThat(text(push, true)).isEqualTo("push id 1: one, two");
        ChatCommand send = new ChatCommand.Send(LOGIN, UserName.parse("Bob").key(), "lunch?");
        assertThat(text(send, false)).isEqualTo("chat-send from account 4 to 'bob': 6 characters");
        assertThat(text(send, true)).isEqualTo("chat-send from account 4 to 'bob': lunch?");
    }

    @Test
    void secretsAreNeverShown() {
        StoredPassword password = new StoredPassword(new PasswordRecipe(1, new byte[8]), HASH);
        assertThat(text(new ChatCommand.CreateAccount(UserName.parse("Bob"), Optional.of(password)), true))
                .isEqualTo("chat-create-account 'Bob'");
        assertThat(text(new ChatCommand.LogIn(4, 123_456_789, Optional.of(HASH)), true))
                .isEqualTo("chat-log-in to account 4");
        assertThat(text(new ChatCommand.LogOut(LOGIN), true)).isEqualTo("chat-log-out of account 4");
    }

    @Test
    void whateverIsInTheLogCanBeShown() {
        assertThat(text(new QueueCommand.Create(Label.of("jobs")), false)).isEqualTo("create 'jobs'");
        assertThat(RequestText.of(Envelope.open(), false))
                .isEqualTo(new StoredEntry.Request(Optional.empty(), "open session"));
        assertThat(RequestText.of(Envelope.command(Machine.CHAT, ID, 0, new byte[] {99}), true))
                .isEqualTo(new StoredEntry.Request(Optional.of("7-0.3"), "malformed"));
    }

    @Test
    void workIsToldWithItsLeases() {
        QueueRef jobs = QueueRef.of(Label.of("jobs"));
        Lease lease = new Lease(3, 1042, 1);
        QueueCommand push = new QueueCommand.Push(
                jobs,
                List.of("one".getBytes()),
                PushOptions.NONE.delayedBy(5_000).onceFor(Label.of("order 7"), 60_000));
        assertThat(text(push, false)).isEqualTo("push 'jobs': 1 item, ready after 5000 ms, once in 60000 ms for a key");
        assertThat(text(push, true)).isEqualTo("push 'jobs': one, ready after 5000 ms, once in 60000 ms for 'order 7'");
        assertThat(text(new QueueCommand.Take(List.of(QueueRef.of(1), jobs), 10, 30_000), false))
                .isEqualTo("take id 1 or 'jobs': 10 for 30000 ms");
        assertThat(text(new QueueCommand.Release(lease, 0), false)).isEqualTo("release 3-1042-1 for 0 ms");
        assertThat(text(new QueueCommand.Extend(lease, 1_000), false)).isEqualTo("extend 3-1042-1 by 1000 ms");
        assertThat(text(new QueueCommand.Reject(lease), false)).isEqualTo("reject 3-1042-1");
        QueueCommand done = new QueueCommand.Transaction(List.of(new QueueCommand.Acknowledge(lease), push));
        assertThat(text(done, false)).startsWith("transaction (ack 3-1042-1; push 'jobs': 1 item, ");
        assertThat(text(new QueueCommand.SetOptions(jobs, new QueueOptions(5, Optional.of(Label.of("bad")))), false))
                .isEqualTo("set-options 'jobs': at most 5 deliveries, then to 'bad'");
    }
}
