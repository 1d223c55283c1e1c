package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.ftqueue.FreePorts;
import org.ftqueue.api.Item;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.env.NameResolver;
import org.ftqueue.internal.worker.RemoteWork.Keeps;
import org.ftqueue.shell.command.work.route.RouteClient.Limits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The test's thread plays the server. In its answers, a tilde ends a line. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConnectionReuseTest {
    private static final String DONE = "{\"outcome\":\"done\"}";
    private static final String ANSWER = "HTTP/1.1 200 OK~Content-Length: 18~~" + DONE;
    private static final String REJECT = "HTTP/1.1 200 OK~Content-Length: 20~~{\"outcome\":\"reject\"}";
    private static final String CONTINUE = "HTTP/1.1 100 Continue~~";
    private static final String EXPECT = "Expect: 100-continue";
    private static final String CLOSE = "Connection: close";
    private static final String JOB = "the job";
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SOON = Duration.ofMillis(20);
    private static final Limits NO_LIMITS = new Limits(NEVER, NEVER, NEVER, NEVER);

    private final List<AutoCloseable> opened = new ArrayList<>();
    private ServerSocket server;
    private RouteClient client;
    private FutureTask<Exchange> request;
    private Thread handler;
    private Runnable check;

    /** The server's end of a connection. */
    private record Peer(Socket socket) {
        String head() throws IOException {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                int next = socket.getInputStream().read();
                if (next < 0) {
                    throw new EOFException();
                }
                head.append((char) next);
            }
            return head.toString();
        }

        void expect(String body) throws IOException {
            assertThat(Item.text(socket.getInputStream().readNBytes(body.length())))
                    .isEqualTo(body);
        }

        void send(String text) throws IOException {
            socket.getOutputStream().write(Item.of(text.replace("~", "\r\n")));
        }

        void confirmJob() throws IOException {
            assertThat(head()).contains(EXPECT);
            send(CONTINUE);
            expect(JOB);
        }

        void expectReset() {
            assertThatThrownBy(() -> socket.getInputStream().read()).hasMessageContaining("reset");
        }

        void expectEnd() throws IOException {
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    private void start(Limits limits) throws IOException {
        start(limits, List.of("connection: Keep-Alive"));
    }

    private void start(Limits limits, List<String> headers) throws IOException {
        server = new ServerSocket(FreePorts.take(), 5, InetAddress.getLoopbackAddress());
        RouteAddress address = RouteAddress.of(
                "http://127.0.0.1:" + server.getLocalPort(), false, headers, Map.of(RouteAddress.VARIABLE, "s"));
        client = new RouteClient(address, NameResolver.system(), limits, due -> check = due, () -> 0);
        opened.addAll(List.of(server, client));
    }

    private void post() {
        request = new FutureTask<>(() -> client.post(Item.of(JOB), Map.of(), () -> {}));
        handler = DaemonThreads.start("handler", request);
    }

    private Peer accept() throws IOException {
        Socket socket = server.accept();
        opened.add(socket);
        return new Peer(socket);
    }

    /** Answers the posted job on a new connection, and returns the headers. */
    private String serveOnNewConnection() throws Exception {
        Peer peer = accept();
        String head = peer.head();
        peer.expect(JOB);
        peer.send(ANSWER);
        assertThat(request.get().isDone()).isTrue();
        assertThat(head).doesNotContain(EXPECT);
        return head;
    }

    private void runTwoJobs() throws Exception {
        for (int i = 0; i < 2; i++) {
            post();
            assertThat(serveOnNewConnection()).contains(CLOSE);
        }
    }

    private void answerTheCheck(String beforeBody, String afterBody) throws Exception {
        runTwoJobs();
        Thread checking = DaemonThreads.start("check", check);
        Peer peer = accept();
        assertThat(peer.head()).contains(EXPECT);
        peer.send(beforeBody);
        peer.expect("{\"probe\":true}");
        peer.send(afterBody);
        checking.join();
    }

    /** Returns a connection whose first job has got this answer. */
    private Peer used(Limits limits, String answer) throws Exception {
        start(limits);
        answerTheCheck(CONTINUE, ANSWER);
        post();
        Peer peer = accept();
        assertThat(peer.head()).doesNotContain(EXPECT, CLOSE);
        peer.expect(JOB);
        peer.send(answer);
        request.get();
        return peer;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ANSWER,
                ANSWER + "~",
                CONTINUE + "HTTP/1.1 103 Early Hints~~" + ANSWER,
                "HTTP/1.1 200~Transfer-Encoding: chunked~~12~" + DONE + "~0~~"
            })
    void jobsShareAConnection(String answer) throws Exception {
        Peer peer = used(NO_LIMITS, answer);
        for (String next : List.of(REJECT, answer, REJECT)) {
            post();
            peer.confirmJob();
            peer.send(next);
            assertThat(request.get().answer().orElseThrow().isFailure()).isEqualTo(next.equals(REJECT));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aJobThatMeetsACloseGetsANewConnection(boolean afterTheHeaders) throws Exception {
        Peer peer = used(NO_LIMITS, ANSWER);
        if (!afterTheHeaders) {
            peer.socket().close();
        }
        post();
        if (afterTheHeaders) {
            peer.head();
            peer.socket().shutdownOutput();
        }

        assertThat(serveOnNewConnection()).doesNotContain(CLOSE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                REJECT,
                REJECT + CONTINUE,
                "HTTP/1.1 103 Early Hints~~" + REJECT,
                "HTTP/1.1 408 Request Timeout~~",
                "HTTP/1.1 417 Expectation Failed~Content-Length: 0~~",
                "stray bytes~"
            })
    void anAnswerBeforeTheConfirmationBelongsToNoJob(String stray) throws Exception {
        Peer peer = used(NO_LIMITS, ANSWER);
        peer.send(stray);
        post();

        serveOnNewConnection();
        peer.head();
        peer.expectReset();
    }

    @Test
    void anAnswerRightAfterTheConfirmationBelongsToTheJob() throws Exception {
        Peer peer = used(NO_LIMITS, ANSWER);
        post();
        peer.head();
        peer.send(CONTINUE + "HTTP/1.1 413~Content-Length: 0~~");

        assertThat(request.get().text()).startsWith("HTTP 413");
        peer.expect(JOB);
        peer.expectReset();
    }

    @Test
    void aJobThatWasSentIsNotRepeatedAndItsFailureEndsTheReuse() throws Exception {
        Peer peer = used(NO_LIMITS, ANSWER);
        post();
        peer.confirmJob();
        peer.socket().close();

        assertThat(request.get().keeps()).isEqualTo(Keeps.LEASE);
        post();
        assertThat(serveOnNewConnection()).contains(CLOSE);
    }

    @Test
    void aServerThatHasStoppedLeavesTheJobUnsent() throws Exception {
        used(NO_LIMITS, ANSWER).socket().close();
        server.close();
        post();

        assertThat(request.get().kind()).isEqualTo(Exchange.Kind.UNSENT);
    }

    @Test
    void aJobWithoutAConfirmationStaysUnsentAndEndsTheReuse() throws Exception {
        Peer peer = used(new Limits(NEVER, NEVER, NEVER, SOON), ANSWER);
        post();
        assertThat(request.get().kind()).isEqualTo(Exchange.Kind.UNSENT);

        post();
        assertThat(serveOnNewConnection()).contains(CLOSE);
        assertThatThrownBy(() -> {
                    peer.head();
                    peer.expect(JOB);
                })
                .hasMessageContaining("reset");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptClosesTheConnection(boolean afterTheJob) throws Exception {
        Peer peer = used(NO_LIMITS, ANSWER);
        post();
        if (afterTheJob) {
            peer.confirmJob();
            handler.interrupt();
            assertThatThrownBy(request::get).hasCauseInstanceOf(InterruptedException.class);
        } else {
            peer.head();
            handler.interrupt();
            assertThat(request.get().kind()).isEqualTo(Exchange.Kind.UNSENT);
        }

        peer.expectReset();
        post();
        serveOnNewConnection();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.0 200 OK~Content-Length: 18~~" + DONE,
                "HTTP/1.1 200 OK~Connection: close~Content-Length: 18~~" + DONE,
                "HTTP/1.1 500~Content-Length: 0~~",
                ANSWER + REJECT,
                ANSWER + CONTINUE
            })
    void theseAnswersEndTheirConnection(String answer) throws Exception {
        used(NO_LIMITS, answer).expectReset();
    }

    @Test
    void anAnswerOverTheLimitEndsItsConnection() throws Exception {
        Peer peer = used(NO_LIMITS, "HTTP/1.1 200~Content-Length: 9999999~~" + " ".repeat(AnswerReader.MAX_BYTES + 1));

        assertThat(request.get().text()).contains("more than 4 MiB");
        peer.expectReset();
    }

    @Test
    void anAnswerThatACloseEndsIsTheLast() throws Exception {
        Peer peer = used(NO_LIMITS, ANSWER);
        post();
        peer.confirmJob();
        peer.send("HTTP/1.1 200 OK~~" + DONE);
        peer.socket().shutdownOutput();
        assertThat(request.get().isDone()).isTrue();

        post();
        serveOnNewConnection();
    }

    @Test
    void anIdleConnectionIsClosed() throws Exception {
        used(new Limits(SOON, NEVER, NEVER, NEVER), ANSWER).expectEnd();
    }

    @Test
    void anOldConnectionIsClosed() throws Exception {
        used(new Limits(NEVER, Duration.ZERO, NEVER, NEVER), ANSWER).expectEnd();
    }

    @Test
    void theEndOfTheWorkerClosesIdleConnections() throws Exception {
        Peer peer = used(NO_LIMITS, ANSWER);
        client.close();

        peer.expectEnd();
    }

    @Test
    void aServerThatConfirmsOnlyAfterTheBodyGetsNoReuse() throws Exception {
        start(new Limits(NEVER, NEVER, SOON, NEVER));
        answerTheCheck("", CONTINUE + ANSWER);

        runTwoJobs();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"HTTP/1.1 500~Content-Length: 0~~", "HTTP/1.1 200~Connection: close~Content-Length: 18~~" + DONE
            })
    void aServerThatFailsTheCheckGetsNoReuse(String answer) throws Exception {
        start(NO_LIMITS);
        answerTheCheck(CONTINUE, answer);

        runTwoJobs();
    }

    @Test
    void reuseNeedsTheUsersHeader() throws Exception {
        start(NO_LIMITS, List.of());
        runTwoJobs();

        assertThat(check).isNull();
        assertThatThrownBy(() -> start(NO_LIMITS, List.of("Connection: upgrade")))
                .hasMessageContaining("except to 'keep-alive'");
        server.close();
    }
}
