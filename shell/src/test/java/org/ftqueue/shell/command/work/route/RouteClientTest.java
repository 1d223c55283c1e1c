package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.ftqueue.FreePorts;
import org.ftqueue.api.Item;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.worker.RemoteWork.Keeps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RouteClientTest {
    private static final String DONE = "{\"outcome\":\"done\"}";
    private static final String ANSWER = "HTTP/1.1 200 OK~Content-Length: 18~~" + DONE;

    private final AnswerReader.Memory memory = new AnswerReader.Memory(20_000, 1);

    private static byte[] bytes(String answer) {
        return Item.of(answer.replace("~", "\r\n"));
    }

    private Exchange read(String answer) throws IOException, InterruptedException {
        InputStream in = new ByteArrayInputStream(bytes(answer));
        try (AnswerReader reader =
                new AnswerReader(AnswerReader.newDecoder(), (bytes, midAnswer) -> in.read(bytes), memory)) {
            return reader.read(System.nanoTime());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ANSWER,
                "HTTP/1.0 200 OK\n\n" + DONE,
                "HTTP/1.1 103 Early Hints~~" + ANSWER,
                "HTTP/1.1 200~Transfer-Encoding: chunked~~12~" + DONE + "~0~~"
            })
    void eachFramingIsRead(String answer) throws Exception {
        assertThat(read(answer).isDone()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "hello~",
                "HTTP/1.1 200 OK~",
                "HTTP/1.1 200 OK~Content-Length: 19~~" + DONE,
                "HTTP/1.1 200 OK~Content-Length: x~~" + DONE,
                "HTTP/1.1 200~Transfer-Encoding: chunked~~12~" + DONE + "~"
            })
    void anIncompleteAnswerIsNone(String answer) {
        assertThatThrownBy(() -> read(answer)).isInstanceOf(IOException.class);
    }

    @Test
    void anAnswerBeyondTheBudgetIsReadAndReturnsItsMemory() throws Exception {
        assertThat(read("HTTP/1.0 200 OK~~" + " ".repeat(100_000) + DONE).isDone())
                .isTrue();

        assertThat(memory.bytes().availablePermits()).isEqualTo(20_000);
        assertThat(memory.turns().availablePermits()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "502,1000,NOTHING",
        "502,1001,LEASE",
        "503,5,NOTHING",
        "503,60000,LEASE",
        "429,5000,NOTHING",
        "500,5000,NOTHING",
        "504,5,LEASE_AND_SLOT"
    })
    void aSlowErrorOfAProxyKeepsTheLease(int status, long millis, Keeps keeps) {
        assertThat(Exchange.of(status, name -> Optional.empty(), new byte[0], Duration.ofMillis(millis))
                        .keeps())
                .isEqualTo(keeps);
    }

    @Test
    void theSecondAddressOfANameIsReachedAndTheConnectionIsReset() throws Exception {
        NameResolver names = new NameResolver(
                host -> new InetAddress[] {InetAddress.getAllByName("::1")[0], InetAddress.getLoopbackAddress()});
        try (ServerSocket server = new ServerSocket(FreePorts.take(), 1, InetAddress.getLoopbackAddress());
                RouteClient client = new RouteClient(
                        RouteAddress.of(
                                "http://localhost:" + server.getLocalPort(),
                                false,
                                List.of(),
                                Map.of(RouteAddress.VARIABLE, "s")),
                        names)) {
            FutureTask<Exchange> request = new FutureTask<>(() -> client.post(Item.of("{}"), Map.of(), () -> {}));
            DaemonThreads.start("request", request);
            try (Socket connection = server.accept()) {
                connection.getOutputStream().write(bytes(ANSWER));
                assertThat(request.get().isDone()).isTrue();
                // A reset leaves no port in TIME_WAIT.
                assertThatThrownBy(connection.getInputStream()::readAllBytes).hasMessageContaining("reset");
            }
        }
    }
}
