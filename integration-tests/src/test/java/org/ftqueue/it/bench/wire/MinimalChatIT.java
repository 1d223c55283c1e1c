package org.ftqueue.it.bench.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.UserName;
import org.ftqueue.client.ChatClient;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.bench.wire.chat.MinimalChat;
import org.ftqueue.it.bench.wire.chat.MinimalChat.Message;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The small chat clients that the comparison counts and measures, each against a real node. */
@Timeout(Waits.TEST_SECONDS)
@Tag("release")
class MinimalChatIT {
    private static final int PATIENCE_MILLIS = Waits.MILLIS;
    private static final Duration PATIENCE = Duration.ofMillis(PATIENCE_MILLIS);

    /** Ends a line, a field or an escape elsewhere, turns text around, and lies outside 16 bits. */
    private static final String HARD_TEXT = "a\nmessage|7|root|b\\n\\u{41}\t\r\u0000\u202e\ud83d\ude00 ";

    private static MeasuredCluster cluster;
    private static ChatClient accounts;

    @BeforeAll
    static void start() {
        cluster = new MeasuredCluster(Distribution.ofSystemProperty());
        accounts = new ChatClient(cluster.owner());
        cluster.leader();
    }

    @AfterAll
    static void stop() {
        accounts.close();
        cluster.close();
    }

    private static void create(String name) {
        accounts.create(UserName.parse(name), Optional.empty()).join();
    }

    private static MinimalChat connect(Protocol protocol) throws IOException {
        return ChatLoad.connect(protocol, cluster.leader().address(protocol));
    }

    @ParameterizedTest
    @EnumSource
    void itListsAndSendsAndDelivers(Protocol protocol) throws IOException {
        String ann = "Ann " + protocol;
        String zoe = "Zo\u00eb\u00a0" + protocol;
        create(ann);
        create(zoe);
        try (MinimalChat sender = connect(protocol);
                MinimalChat recipient = connect(protocol)) {
            sender.logIn(ann);
            // The same name, typed in another way.
            sender.send("ZOE\u0308 " + protocol, HARD_TEXT);
            recipient.logIn(zoe);
            sender.send(zoe, "second");
            assertThat(recipient.deliver(PATIENCE_MILLIS)).contains(new Message(1, ann, HARD_TEXT));
            assertThat(recipient.deliver(PATIENCE_MILLIS)).contains(new Message(2, ann, "second"));
            assertThat(recipient.deliver(1)).isEmpty();
            sender.send(zoe, "third");
            assertThat(recipient.list("(ann|zo.*)." + protocol)).containsExactly(ann, zoe);
            assertThat(recipient.deliver(PATIENCE_MILLIS)).contains(new Message(3, ann, "third"));
        }
        try (MinimalChat later = connect(protocol)) {
            later.logIn(zoe);
            later.send(zoe, "what was delivered is acknowledged");
            assertThat(later.deliver(PATIENCE_MILLIS)).map(Message::id).contains(4L);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aRefusalSaysWhyAndChangesNothing(Protocol protocol) throws IOException {
        String name = "refused " + protocol;
        create(name);
        try (MinimalChat chat = connect(protocol)) {
            chat.logIn(name);
            assertThatThrownBy(() -> chat.send("nobody", "hello"))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("there is no account with the name");
            chat.send(name, "hello");
            assertThat(chat.deliver(PATIENCE_MILLIS)).map(Message::text).contains("hello");
        }
    }

    @ParameterizedTest
    @EnumSource
    void whoLoggedInElsewhereIsTold(Protocol protocol) throws IOException {
        String name = "twice " + protocol;
        create(name);
        try (MinimalChat first = connect(protocol);
                MinimalChat second = connect(protocol)) {
            first.logIn(name);
            second.logIn(name);
            assertThatThrownBy(() -> first.deliver(PATIENCE_MILLIS)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aListOfMoreThanAPageComesWhole() throws IOException {
        for (int batch = 0; batch < 11; batch++) {
            IntStream.range(100 * batch, 100 * (batch + 1))
                    .mapToObj(number -> accounts.create(UserName.parse("many " + number), Optional.empty()))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        for (Protocol protocol : Protocol.values()) {
            try (MinimalChat chat = connect(protocol)) {
                chat.logIn("many 0");
                assertThat(chat.list("many .*")).hasSize(1_100).doesNotHaveDuplicates();
            }
        }
    }

    @Test
    @Tag("hunt")
    void theComparisonCanDoWhatItMeasures() throws IOException {
        List<Subject> subjects = Stream.concat(Subject.ofQueues().stream(), Subject.ofChat().stream())
                .flatMap(List::stream)
                .toList();
        for (Subject subject : subjects) {
            try (Load load = subject.load().apply(cluster)) {
                load.start(cluster.leader().address(subject.protocol()), 2, 2);
                assertThat(List.of(load.once(0), load.once(1)))
                        .as(subject.toString())
                        .allSatisfy(operation -> assertThat(operation).succeedsWithin(PATIENCE));
            }
        }
        UserName recipient = UserName.parse(ChatAccounts.recipient(1));
        assertThat(accounts.logIn(recipient, Optional.empty()).join().waiting()).isZero();
    }
}
