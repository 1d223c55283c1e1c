package org.ftqueue.edge.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.FreePorts;
import org.ftqueue.Slow;
import org.ftqueue.edge.FakeNode;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.observe.Health;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(Waits.TEST_SECONDS)
@Slow
class HttpServerTest {
    private static final String HOST = "127.0.0.1";

    private static final ConsoleToken TOKEN = ConsoleToken.random(Randomness.seeded(1));

    /** Nobody asks for any. */
    private static final ConsoleAccess NO_ITEMS = new ConsoleAccess(new FakeNode(), null, null, TOKEN);

    private static final Health.Check ROOM = new Health.Check("room", Optional.empty());

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Socket> stalled = new ArrayList<>();
    private final ServerSockets sockets = ServerSockets.portable(1, "test");
    private volatile boolean broken;
    private HttpServer server;
    private int port;

    @BeforeEach
    void listen() throws IOException {
        port = FreePorts.take();
        server = new HttpServer(
                () -> new Health(List.of(new Health.Check("raft", Optional.empty())), List.of(), ROOM),
                figures(),
                NO_ITEMS);
        server.listen(sockets, HOST, port);
    }

    private Figures figures() {
        return new Figures(() -> true, sight -> metrics(), sight -> "{}", (sight, id) -> "{}");
    }

    private String metrics() {
        if (broken) {
            throw new IllegalStateException("no metrics today");
        }
        return "x".repeat(1 << 20);
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : stalled) {
            socket.close();
        }
        server.close();
        sockets.close();
    }

    private HttpResponse<String> ask(String method, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void answersOneRequestAfterTheOther() throws Exception {
        for (int i = 0; i < 20; i++) {
            assertThat(ask("GET", "/livez").body()).isEqualTo("ok\n");
        }
        HttpResponse<String> metrics = ask("GET", "/metrics");
        assertThat(metrics.body()).hasSize(1 << 20);
        assertThat(metrics.headers().firstValue("content-type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        assertThat(ask("GET", "/nothing").statusCode()).isEqualTo(404);
        HttpResponse<String> console = ask("GET", "/");
        assertThat(console.headers().firstValue("content-type")).hasValue("text/html; charset=utf-8");
        assertThat(console.headers().firstValue("content-security-policy").orElseThrow())
                .startsWith("default-src 'none'; script-src 'self'; style-src 'self';");
    }

    @Test
    void aHeadHasTheStatusAndNoBody() throws Exception {
        HttpResponse<String> answer = ask("HEAD", "/metrics");
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).isEmpty();
        assertThat(ask("GET", "/livez").body()).isEqualTo("ok\n");
    }

    @Test
    void aWrongMethodIsToldTheRightOne() throws Exception {
        HttpResponse<String> answer = ask("POST", "/metrics");
        assertThat(answer.statusCode()).isEqualTo(405);
        assertThat(answer.headers().firstValue("allow")).hasValue("GET, HEAD");
    }

    @Test
    void aMistakeBehindThePageIsAnAnswerAndEndsNothing() throws Exception {
        broken = true;
        HttpResponse<String> answer = ask("GET", "/metrics");
        assertThat(answer.statusCode()).isEqualTo(500);
        assertThat(answer.body())
                .isEqualTo("this page cannot be made: java.lang.IllegalStateException: no metrics today\n");
        assertThat(ask("GET", "/livez").body()).isEqualTo("ok\n");
    }

    /** More of them than there may be connections, with requests that never end and answers that nobody takes. */
    @Test
    void thoseWhoStallKeepNobodyWaiting() throws Exception {
        for (int i = 0; i < 2 * HttpServer.LIMITS.connections(); i++) {
            stall("GET /liv");
            stall("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n".repeat(20));
            if (i % 16 == 0) {
                assertThat(ask("GET", "/livez").body()).isEqualTo("ok\n");
            }
        }
        assertThat(read(stalled.get(0)))
                .startsWith("HTTP/1.1 503 Service Unavailable\r\n")
                .endsWith("\r\nthere are 64 newer connections\n");
    }

    private static String read(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }

    @Test
    void requestsThatAreNoneAreToldWhatIsWrong() throws Exception {
        Map.of(
                        "hello\r\n\r\n",
                        "400 Bad Request",
                        "GET /livez HTTP/2.0\r\n\r\n",
                        "400 Bad Request",
                        "GET /%zz HTTP/1.1\r\n\r\n",
                        "400 Bad Request",
                        "GET /" + "x".repeat(HttpLimits.HEAD_BYTES),
                        "414 Request-URI Too Long",
                        "POST /livez HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nhello",
                        "405 Method Not Allowed")
                .forEach((request, status) -> assertThat(answer(request)).startsWith("HTTP/1.1 " + status + "\r\n"));
    }

    /** As a person with {@code nc} asks, who ends the input and waits. */
    @Test
    void aClientMayEndItsInputAndStillRead() {
        assertThat(answer("GET /livez HTTP/1.0\n\n")).endsWith("\r\n\r\nok\n");
        assertThat(answer("GET /metrics HTTP/1.1\r\nHost: x\r\n\r\n".repeat(3))).hasSizeGreaterThan(3 << 20);
    }

    @ParameterizedTest
    @CsvSource({
        "/console.json,  stranger.example, program, 401, This is not",
        "/console.json,  stranger.example, browser, 401, This is not",
        "/console%2Ejson, stranger.example, program, 401, This is not",
        "http://stranger.example/console.json, localhost, program, 401, This is not",
        "/console.json,  stranger.example, token,   200, {}",
        "/console.json,  localhost:7301,   browser, 200, {}",
        "/metrics,       stranger.example, program, 200, xxx",
        "/metrics,       stranger.example, browser, 401, This is not",
        "/metrics,       127.0.0.1:7301,   browser, 200, xxx",
        "/livez?verbose, stranger.example, program, 200, [+]raft",
        "/history.json,  stranger.example, program, 401, This is not",
        "/history.json,  stranger.example, token,   200, {}",
        "/livez?verbose, stranger.example, browser, 200, ok",
        "/,              stranger.example, browser, 200, <!doctype"
    })
    void aForeignHostNameGivesABrowserNothingAndProbesAll(
            String target, String host, String who, int status, String begins) {
        String fields = (who.equals("program") ? "" : "Accept-Language:\r\n")
                + (who.equals("token")
                        ? "Authorization: Bearer " + TOKEN.fragment().replace("#token=", "") + "\r\n"
                        : "");

        String answer = answer("GET " + target + " HTTP/1.1\r\nHost: " + host + "\r\n" + fields + "\r\n");

        assertThat(answer).startsWith("HTTP/1.1 " + status).contains("\r\n\r\n" + begins);
        assertThat(answer.contains("\r\nWWW-Authenticate: Bearer realm=")).isEqualTo(status == 401);
    }

    /** All that comes until the server hangs up. */
    private String answer(String request) {
        try (Socket socket = new Socket(HOST, port)) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            return read(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void stall(String request) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(new java.net.InetSocketAddress(HOST, port));
        stalled.add(socket);
        OutputStream out = socket.getOutputStream();
        out.write(request.getBytes(StandardCharsets.US_ASCII));
        out.flush();
    }

    @Test
    void aTakenPortIsNamed() throws IOException {
        try (HttpServer second = new HttpServer(() -> new Health(List.of(), List.of(), ROOM), figures(), NO_ITEMS)) {
            assertThatThrownBy(() -> second.listen(sockets, HOST, port))
                    .isInstanceOf(IOException.class)
                    .hasMessage("cannot listen on 127.0.0.1:" + port + ": Address already in use");
        }
    }

    @Test
    void aClosedPortIsFreeAgain() throws IOException {
        server.close();
        server.close();
        server.listen(sockets, HOST, port);
    }
}
