package org.ftqueue.lab.clock.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.lab.clock.Message;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LinksTest {
    private static final int MACHINES = 3;
    private static final int SECONDS = 30;
    private static final int MESSAGES = 1_000;

    private final List<Links> links = new ArrayList<>();
    private final List<BlockingQueue<Message>> inboxes = new ArrayList<>();

    private void listen() throws IOException {
        for (int machine = 0; machine < MACHINES; machine++) {
            BlockingQueue<Message> inbox = new LinkedBlockingQueue<>();
            inboxes.add(inbox);
            links.add(Links.listen(machine, MACHINES, 0, inbox::add));
        }
    }

    private void connectAll() throws Exception {
        List<Integer> ports = links.stream().map(Links::port).toList();
        List<CompletableFuture<Void>> connected =
                links.stream().map(link -> link.connect(ports)).toList();
        for (CompletableFuture<Void> each : connected) {
            each.get(SECONDS, TimeUnit.SECONDS);
        }
    }

    @AfterEach
    void close() {
        links.forEach(Links::close);
    }

    @Test
    void everyMessageArrivesInTheOrderOfItsSender() throws Exception {
        listen();
        connectAll();
        for (int number = 1; number <= MESSAGES; number++) {
            for (int from = 0; from < MACHINES; from++) {
                for (int to = 0; to < MACHINES; to++) {
                    if (to != from) {
                        links.get(from).send(to, new Message(from, number, 10L * number));
                    }
                }
            }
        }
        for (int to = 0; to < MACHINES; to++) {
            List<List<Message>> bySender = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            for (int i = 0; i < MESSAGES * (MACHINES - 1); i++) {
                Message message = inboxes.get(to).poll(SECONDS, TimeUnit.SECONDS);
                assertThat(message).isNotNull();
                bySender.get(message.from()).add(message);
            }
            for (int from = 0; from < MACHINES; from++) {
                assertThat(bySender.get(from)).hasSize(from == to ? 0 : MESSAGES);
                for (int i = 0; i < bySender.get(from).size(); i++) {
                    assertThat(bySender.get(from).get(i)).isEqualTo(new Message(from, i + 1L, 10L * (i + 1)));
                }
            }
        }
    }

    @Test
    void nobodyIsConnectedBeforeAllAre() throws Exception {
        listen();
        List<Integer> ports = links.stream().map(Links::port).toList();
        CompletableFuture<Void> first = links.get(0).connect(ports);
        links.get(1).connect(ports);
        assertThat(first).isNotDone();
        links.get(2).connect(ports);
        first.get(SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void aStrangerIsTurnedAway() throws Exception {
        listen();
        try (Socket stranger =
                new Socket(InetAddress.getLoopbackAddress(), links.get(0).port())) {
            stranger.setSoTimeout((int) TimeUnit.SECONDS.toMillis(SECONDS));
            stranger.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(stranger.getInputStream().read()).isEqualTo(-1);
        }
        connectAll();
        assertThat(inboxes.get(0)).isEmpty();
    }

    @Test
    void aPortThatIsTakenIsNamed() throws IOException {
        listen();
        int taken = links.get(0).port();
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> Links.listen(1, MACHINES, taken, message -> {}))
                .withMessageContaining("127.0.0.1:" + taken);
    }
}
