package org.ftqueue.edge.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.GuardedNode;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.edge.chat.ChatConnections;
import org.ftqueue.edge.chat.PasswordThread;
import org.ftqueue.internal.env.PasswordHashing;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.tls.Caller;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The line protocol under access control. The client "ann" and the holder of {@link #KEY} may chat. */
class LineAccessTest {
    private static final Rights HOLDER = Rights.of(Right.READ);
    private static final String KEY = "key|" + GuardedNode.key(HOLDER).text();

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread events = new VirtualThread(clock);

    @AutoClose
    private final PasswordThread passwords = new PasswordThread(new PasswordHashing(Randomness.seeded(1), 1_000));

    private GuardedNode node;
    private RequestRouter router;

    @BeforeEach
    void start(@TempDir Path directory) {
        node = new GuardedNode(directory);
        router = node.router(clock, events);
        node.change(new AccessCommand.GrantChat("ann"));
        node.change(new AccessCommand.GrantChat(GuardedNode.named(HOLDER)));
    }

    private final class Client extends FakeConnection {
        private final StringBuilder received = new StringBuilder();
        private final LineConnection connection = new LineConnection(
                node,
                new ChatConnections(router, node.local(), passwords, Randomness.seeded(1), clock),
                new KeyCheck(node, router),
                new HashSet<>());

        Client(Caller who) {
            super(events);
            caller = who;
            connection.opened(this);
        }

        @Override
        public void send(byte[] bytes, int offset, int count) {
            received.append(new String(bytes, offset, count, StandardCharsets.UTF_8));
        }

        /** Sends the lines, and returns all that has come since the last call. */
        String type(String... lines) {
            for (String line : lines) {
                connection.received(new Bytes((line + "\n").getBytes(StandardCharsets.UTF_8)));
            }
            events.pass(Duration.ofSeconds(1));
            String text = received.toString();
            received.setLength(0);
            return text;
        }
    }

    @Test
    void aClientWithoutTheRightNeitherReadsNorChanges() {
        assertThat(new Client(Caller.client("ben")).type("0|", "1|ben", "2|ben").lines())
                .hasSize(3)
                .allMatch(line -> line.startsWith("error|ACCESS_DENIED|") && line.endsWith("needs the right 'chat'"));
    }

    @Test
    void aCertificateOrAKeyBringsTheRight() {
        Client ann = new Client(Caller.client("ann"));
        assertThat(ann.type("1|ann", "2|ann")).isEqualTo("ok|1\nok|0\n");

        assertThat(new Client(Caller.ANONYMOUS).type(KEY, "1|bob", "2|bob", "5|ann|hello"))
                .endsWith("ok|2\nok|0\nok|1|online\n");

        assertThat(ann.type()).isEqualTo("message|1|bob|hello\n");
    }

    @Test
    void aLoginGoesOnWithTheRightsOfAKeyThatIsShownLater() {
        Client client = new Client(Caller.client("ann"));
        client.type("1|ann", "2|ann", "key|" + GuardedNode.key(Rights.ALL).text());

        node.change(new AccessCommand.RevokeChat("ann"));

        assertThat(client.type("5|ann|hello").lines()).containsExactlyInAnyOrder("ok|1|online", "message|1|ann|hello");
    }

    @Test
    void anAccountWithoutAPasswordServesOnlyItsCreator() {
        new Client(Caller.client("ann")).type("1|ann");

        assertThat(new Client(Caller.ANONYMOUS).type(KEY, "2|ann"))
                .contains("error|ACCESS_DENIED|'ann' has no password");
    }

    @Test
    void aLoginEndsAtOnceWithTheRightOrWithChat() {
        Client ann = new Client(Caller.client("ann"));
        Client bob = new Client(Caller.ANONYMOUS);
        ann.type("1|ann", "2|ann");
        bob.type(KEY, "1|bob", "2|bob");

        node.change(new AccessCommand.RevokeChat("ann"));
        assertThat(ann.type()).startsWith("ended|ACCESS_DENIED|");
        assertThat(bob.type("5|ann|hello")).startsWith("ok|1|");
        assertThat(ann.type()).isEmpty();

        node.change(new AccessCommand.SetChatMode(ChatRules.Mode.OFF));
        assertThat(bob.type()).startsWith("ended|ACCESS_DENIED|");
        assertThat(bob.type("0|")).startsWith("error|ACCESS_DENIED|chat is switched off");
    }
}
