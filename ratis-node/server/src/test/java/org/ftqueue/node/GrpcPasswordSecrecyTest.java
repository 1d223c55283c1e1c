package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.ftqueue.edge.grpc.ChatMessages;
import org.ftqueue.edge.grpc.GrpcCall;
import org.ftqueue.grpc.v1.ChatGrpc.ChatBlockingStub;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.Rejected;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** The text of a password is nowhere on the disks of the nodes, and in nothing that they log or answer. */
@Timeout(Waits.TEST_SECONDS)
class GrpcPasswordSecrecyTest extends GrpcCluster {
    private static final String RIGHT = "correct-horse-battery-staple";
    private static final String WRONG = "incorrect-donkey-battery-staple";
    private static final String COMMON = "-battery-staple";
    private static final String MESSAGE = "this can be found on a disk";

    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private final Logger own = (Logger) LoggerFactory.getLogger("org.ftqueue");
    private final Listener listener = new Listener();
    private long lastOrdered;

    /** gRPC logs through the JDK, also the exceptions that a service throws. */
    private final java.util.logging.Logger library = java.util.logging.Logger.getLogger("io.grpc");

    private final Handler libraryListener = new StreamHandler() {
        @Override
        public synchronized void publish(LogRecord event) {
            listener.hear(new SimpleFormatter().format(event));
        }
    };

    private static final class Listener extends AppenderBase<ILoggingEvent> {
        final AtomicInteger heard = new AtomicInteger();
        final List<String> telling = new CopyOnWriteArrayList<>();

        @Override
        protected void append(ILoggingEvent event) {
            heard.incrementAndGet();
            hear(event.getFormattedMessage()
                    + (event.getThrowableProxy() == null
                            ? ""
                            : ThrowableProxyUtil.asString(event.getThrowableProxy())));
        }

        void hear(String said) {
            if (said.contains(COMMON)) {
                telling.add(said);
            }
        }
    }

    @BeforeEach
    void listen() {
        listener.start();
        root.addAppender(listener);
        library.addHandler(libraryListener);
        own.setLevel(Level.TRACE);
    }

    @AfterEach
    void stopListening() {
        root.detachAppender(listener);
        library.removeHandler(libraryListener);
        own.setLevel(Level.INFO);
    }

    @Test
    void thePasswordIsInNoFileAndInNoLogLine() throws Exception {
        chat(ChatBlockingStub::createAccount, ChatMessages.create(next(), "Anna", RIGHT));
        assertThat(chat(ChatBlockingStub::createAccount, ChatMessages.create(next(), "Anna", RIGHT))
                        .getRejected()
                        .getReason())
                .isEqualTo(Rejected.Reason.ACCOUNT_EXISTS);
        chat(ChatBlockingStub::logIn, ChatMessages.logIn(next(), "Nobody", WRONG));
        chat(ChatBlockingStub::logIn, ChatMessages.logIn(next(), "Anna", WRONG));
        ByteString anna = chat(ChatBlockingStub::logIn, ChatMessages.logIn(next(), "Anna", RIGHT))
                .getApplied()
                .getLogin();
        for (int i = 0; i < 60; i++) {
            chat(ChatBlockingStub::send, ChatMessages.send(next(), anna, "Anna", MESSAGE));
        }
        patiently()
                .until(() -> filesWith("anna".getBytes(StandardCharsets.UTF_8)).stream()
                        .anyMatch(file -> file.toString().contains("/sm/")));
        cluster.stopAll();

        assertThat(filesWith(MESSAGE.getBytes(StandardCharsets.UTF_8)))
                .as("the search finds what is there, on each of three nodes")
                .hasSizeGreaterThanOrEqualTo(3);
        assertThat(filesWith(COMMON.getBytes(StandardCharsets.UTF_8))).isEmpty();
        assertThat(filesWith(COMMON.getBytes(StandardCharsets.UTF_16BE))).isEmpty();
        assertThat(filesWith(COMMON.getBytes(StandardCharsets.UTF_16LE))).isEmpty();
        assertThat(listener.heard.get()).isPositive();
        assertThat(listener.telling).isEmpty();
    }

    /** The text of a message has its password, so no refusal may quote a request. */
    @Test
    void noRefusalRepeatsThePassword() {
        assertThat(ChatMessages.create(Command.getDefaultInstance(), "Berta", RIGHT)
                        .toString())
                .contains(COMMON);
        chat(ChatBlockingStub::createAccount, ChatMessages.create(next(), "Berta", RIGHT));
        chat(ChatBlockingStub::createAccount, ChatMessages.create(next(), "Open"));
        lastOrdered = number;
        Command malformed =
                Command.newBuilder().setSession("no session").setNumber(1).build();
        String tooLong = WRONG.repeat(100);
        String tooLarge = WRONG.repeat(100_000);

        List<String> refusals = new ArrayList<>();
        for (Command command : List.of(Command.getDefaultInstance(), malformed)) {
            refusals.add(refusal(ChatBlockingStub::createAccount, ChatMessages.create(command, "Carl", RIGHT)));
            refusals.add(refusal(ChatBlockingStub::logIn, ChatMessages.logIn(command, "Berta", RIGHT)));
        }
        for (String name : List.of("", "a|b", "Berta")) {
            refusals.add(refusal(ChatBlockingStub::createAccount, ChatMessages.create(next(), name, RIGHT)));
        }
        for (String name : List.of("", "a|b", "Berta", "Open", "Nobody")) {
            refusals.add(refusal(ChatBlockingStub::logIn, ChatMessages.logIn(next(), name, WRONG)));
        }
        for (String password : List.of(tooLong, tooLarge)) {
            refusals.add(refusal(ChatBlockingStub::createAccount, ChatMessages.create(next(), "Carl", password)));
            refusals.add(refusal(ChatBlockingStub::logIn, ChatMessages.logIn(next(), "Berta", password)));
        }
        refusals.add(refusal(
                ChatBlockingStub::logIn,
                ChatMessages.logIn(next(), "Berta", RIGHT).toBuilder()
                        .setSecret(0)
                        .build()));

        assertThat(refusals).noneMatch(text -> text.contains(COMMON));
        assertThat(listener.telling).isEmpty();
    }

    /** Returns all that the client is told of a request that must fail. */
    private <Q> String refusal(BiFunction<ChatBlockingStub, Q, Message> call, Q request) {
        try {
            Message response = chat(call, request);
            lastOrdered = number;
            assertThat(GrpcCall.outcome(response)).isInstanceOf(Rejected.class);
            return response.toString();
        } catch (StatusRuntimeException refused) {
            // The request was not ordered, so the next one takes its number.
            number = Math.min(number, lastOrdered);
            return refused.getStatus() + " " + refused.getTrailers();
        }
    }

    private List<Path> filesWith(byte[] text) throws IOException {
        String wanted = new String(text, StandardCharsets.ISO_8859_1);
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> read(file).contains(wanted))
                    .toList();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            // A node replaces its files while it runs.
            return "";
        }
    }
}
