package org.ftqueue.edge.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP on one connection, without a network. The port answers with the path and the body of each request. */
class HttpConnectionTest {
    private static final int BODY_BYTES = 100_000;
    private static final Duration IDLE = Duration.ofSeconds(20);
    private static final String GET = "GET /a HTTP/1.1\r\nHost: x\r\n";
    private static final String POST = "POST /a HTTP/1.1\r\nHost: x\r\n";
    private static final String CHUNKED = POST + "Transfer-Encoding: chunked\r\n\r\n";

    private final VirtualThread thread = new VirtualThread(new VirtualClock());
    private final List<Consumer<Page>> unanswered = new ArrayList<>();
    private final HttpConnections port =
            new HttpConnections(new HttpLimits(2, BODY_BYTES, IDLE.toMillis()), () -> this::respond);
    private final Client client = new Client();

    private void respond(HttpRequest request, Connection connection, Consumer<HttpResponse> response) {
        Consumer<Page> answer = page -> response.accept(page.response());
        if (request.path().equals("/wait")) {
            unanswered.add(answer);
        } else {
            answer.accept(Page.plain(200, request.path() + "=" + text(request.body())));
        }
    }

    private static String text(HttpBody body) {
        try {
            return new String(body.open().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Client extends FakeConnection {
        private final StringBuilder received = new StringBuilder();
        private final Connection.Handler handler = port.accept();

        Client() {
            super(HttpConnectionTest.this.thread);
            handler.opened(this);
        }

        @Override
        public void send(byte[] bytes, int offset, int count) {
            received.append(new String(bytes, offset, count, StandardCharsets.ISO_8859_1));
        }

        /** Returns what the port sent in reply. */
        String write(String text) {
            received.setLength(0);
            handler.received(new Bytes(text.getBytes(StandardCharsets.ISO_8859_1)));
            HttpConnectionTest.this.thread.pass(Duration.ZERO);
            return received.toString();
        }
    }

    static Stream<Arguments> wrongRequests() {
        String tooLong = "x".repeat(HttpLimits.HEAD_BYTES + 1);
        return Stream.of(
                Arguments.of("no Host", "GET /a HTTP/1.1\r\n\r\n", 400),
                Arguments.of("two Hosts", GET + "Host: x\r\n\r\n", 400),
                Arguments.of("two Hosts in 1.0", "GET /a HTTP/1.0\r\nHost: x\r\nHost: y\r\n\r\n", 400),
                Arguments.of("a Host that is none", "GET /a HTTP/1.1\r\nHost: a/secret\r\n\r\n", 400),
                Arguments.of("blank before the colon", GET + "Authorization : secret\r\n\r\n", 400),
                Arguments.of("no colon", GET + "secret\r\n\r\n", 400),
                Arguments.of("no version", "GET /secret\r\n\r\n", 400),
                Arguments.of("another version", "GET /a HTTP/2.0\r\nHost: x\r\n\r\n", 400),
                Arguments.of("another protocol", "GET /a RTSP/1.0\r\nHost: x\r\n\r\n", 400),
                Arguments.of("bad escape", "GET /%zz?secret HTTP/1.1\r\nHost: x\r\n\r\n", 400),
                Arguments.of("two lengths", POST + "Content-Length: 1\r\nContent-Length: 2\r\n\r\nab", 400),
                Arguments.of("negative length", POST + "Content-Length: -1\r\n\r\n", 400),
                Arguments.of(
                        "length and chunks",
                        POST + "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                        400),
                Arguments.of("unknown coding", POST + "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n", 400),
                Arguments.of("bad chunk size", CHUNKED + "secret\r\n", 400),
                Arguments.of("chunk size ends with LF", CHUNKED + "1\na\r\n0\r\n\r\n", 400),
                Arguments.of("long line", "GET /" + tooLong, 414),
                Arguments.of("long field", GET + "A: " + tooLong, 431),
                Arguments.of("many empty fields", GET + "a:\r\n".repeat(1_000), 431),
                Arguments.of("many empty trailers", CHUNKED + "0\r\n" + "a:\r\n".repeat(1_000), 431),
                Arguments.of("many fields", GET + "A: b\r\n".repeat(HttpLimits.HEAD_BYTES), 431),
                Arguments.of(
                        "long body, announced",
                        POST + "Expect: 100-continue\r\nContent-Length: " + (BODY_BYTES + 1) + "\r\n\r\n",
                        413),
                Arguments.of("long body, in chunks", CHUNKED + "1\r\nx\r\n".repeat(BODY_BYTES + 1), 413));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("wrongRequests")
    void aWrongRequestGetsOneAnswerThatDoesNotRepeatItAndEndsTheConnection(String what, String request, int status) {
        String answer = client.write(request + GET + "\r\n");

        assertThat(answer)
                .as(what)
                .startsWith("HTTP/1.1 " + status + " ")
                .containsOnlyOnce("Content-Type:")
                .contains("Connection: close\r\n")
                .doesNotContainIgnoringCase("secret");
        assertThat(client.closed).isTrue();
        assertThat(client.unfinishedBytes).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ftq_n1:7301", "[fe80::1%25eth0]:7301", "ftqueue-1.ftqueue.default.svc.", "10.0.0.7"})
    void everyValidHostIsAccepted(String host) {
        assertThat(client.write("GET /a HTTP/1.1\r\nHost: " + host + "\r\n\r\n"))
                .startsWith("HTTP/1.1 200 OK\r\n");
    }

    @Test
    void eachRequestMayHave200Fields() {
        String request = GET + "a:\r\n".repeat(199) + "\r\n";

        assertThat(client.write(request)).startsWith("HTTP/1.1 200 ");
        assertThat(client.write(request)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void version10NeedsNoHostAndEndsTheConnection() {
        assertThat(client.write("GET /a HTTP/1.0\n\n")).endsWith("\r\n\r\n/a=");
        assertThat(client.closed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 1_000})
    void pipelinedRequestsWithBodiesAreAnsweredInOrderHoweverTheyAreCut(int pieceBytes) {
        String requests = POST + "Content-Length: 3\r\n\r\none" + CHUNKED + "1\r\nt\r\n2;x=y\r\nwo\r\n0\r\n\r\n"
                + "HEAD /b HTTP/1.1\r\nHost: x\r\n\r\nGET /c HTTP/1.1\r\nHost: x\r\n\r\n";
        StringBuilder answers = new StringBuilder();
        for (int at = 0; at < requests.length(); at += pieceBytes) {
            answers.append(client.write(requests.substring(at, Math.min(requests.length(), at + pieceBytes))));
        }

        assertThat(answers.toString().replaceAll("(?s)HTTP/1.1 200 OK.*?\r\n\r\n", "|"))
                .isEqualTo("|/a=one|/a=two||/c=");
        assertThat(client.closed).isFalse();
        assertThat(client.unfinishedBytes).isZero();
    }

    @Test
    void theLargestBodyIsReadAfterContinueAndCountsAsMemoryMeanwhile() {
        String half = "x".repeat(BODY_BYTES / 2);

        assertThat(client.write(POST + "Expect: 100-continue\r\nContent-Length: " + BODY_BYTES + "\r\n\r\n"))
                .isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
        assertThat(client.write(half)).isEmpty();
        assertThat(client.unfinishedBytes).isGreaterThan(half.length());
        assertThat(client.write(half)).endsWith("\r\n\r\n/a=" + half + half);
        assertThat(client.unfinishedBytes).isZero();
    }

    @Test
    void anIdleConnectionIsClosedWithoutAnAnswer() {
        thread.pass(IDLE.minusSeconds(1));
        client.write(GET + "\r\n");
        thread.pass(IDLE.minusSeconds(1));
        assertThat(client.closed).isFalse();

        thread.pass(Duration.ofSeconds(1));

        assertThat(client.closed).isTrue();
        assertThat(client.received).endsWith("/a=");
    }

    @Test
    void emptyLinesAfterARequestNeitherBeginAnotherNorKeepTheConnectionOpen() {
        assertThat(client.write(GET + "\r\n\r\n")).endsWith("/a=");
        thread.pass(IDLE.minusSeconds(1));
        client.write("\r\n");

        thread.pass(Duration.ofSeconds(1));

        assertThat(client.received).isEmpty();
        assertThat(client.closed).isTrue();
    }

    @Test
    void aRequestThatTricklesInTimesOut() {
        client.write(GET);
        thread.pass(IDLE.minusSeconds(1));
        client.write("A: b\r\n");

        thread.pass(Duration.ofSeconds(1));

        assertThat(client.received).startsWith("HTTP/1.1 408 ").endsWith("a request must be complete within 20 s\n");
        assertThat(client.closed).isTrue();
    }

    @Test
    void aClientThatWaitsForItsAnswerIsNeitherTimedOutNorEvictedFirst() {
        client.write("GET /wait HTTP/1.1\r\nHost: x\r\n\r\n");
        thread.pass(IDLE.multipliedBy(2));
        Client silent = new Client();
        Client third = new Client();

        unanswered.get(0).accept(Page.plain(200, "late"));
        thread.pass(Duration.ZERO);

        assertThat(client.received).endsWith("late");
        assertThat(List.of(client.closed, silent.closed, third.closed)).containsExactly(false, true, false);
        assertThat(port.count()).isEqualTo(2);
    }
}
