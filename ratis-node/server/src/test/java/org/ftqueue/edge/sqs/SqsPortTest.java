package org.ftqueue.edge.sqs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.SqsConfig;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.http.HttpConnections;
import org.ftqueue.edge.http.HttpLimits;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsRequest;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.OutputBudget;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A port without a network and in virtual time. The test completes each action itself. */
class SqsPortTest {
    private static final String POST = "POST / HTTP/1.1\r\nHost: q.example:1\r\n";
    private static final String JSON = POST + "X-Amz-Target: AmazonSQS.ReceiveMessage\r\n";
    private static final int LARGE = 100_000;

    private final VirtualThread thread = new VirtualThread(new VirtualClock());
    private final List<SqsRequest> requests = new ArrayList<>();
    private final List<CompletableFuture<Map<String, Object>>> results = new ArrayList<>();
    private final OutputBudget answers = new OutputBudget(LARGE);
    private HttpConnections connections = port(SqsConfig.DEFAULT);

    private HttpConnections port(SqsConfig config) {
        SqsCallers callers = new GatewayCallers(ClientOptions.of(List.of(NodeAddress.parse("127.0.0.1:1"))));
        SqsPort port = new SqsPort(
                config,
                (request, cluster) -> {
                    requests.add(request);
                    results.add(new CompletableFuture<>());
                    return results.get(results.size() - 1);
                },
                callers,
                new ClientPool(callers, thread),
                new BrowserGuard(true, List.of("own.example")),
                new RequestBudget(3 * LARGE),
                answers,
                Randomness.seeded(1));
        return new HttpConnections(new HttpLimits(10, 2 * LARGE, 120_000, 10_000, 500, LARGE), port::responder);
    }

    private final class Peer extends FakeConnection {
        private final StringBuilder received = new StringBuilder();
        private final Connection.Handler handler = connections.accept();
        private boolean isRead;
        private int unsent;

        Peer(String request) {
            super(SqsPortTest.this.thread);
            handler.opened(this);
            write(request);
        }

        void write(String text) {
            handler.received(new Bytes(text.getBytes(StandardCharsets.UTF_8)));
        }

        @Override
        public void send(byte[] bytes, int offset, int count) {
            received.append(new String(bytes, offset, count, StandardCharsets.UTF_8));
        }

        @Override
        public void read(boolean wanted) {
            isRead = wanted;
        }

        @Override
        public long unsentBytes() {
            return unsent;
        }
    }

    private static String head(int bodyBytes) {
        return JSON + "Content-Length: " + bodyBytes + "\r\n\r\n";
    }

    private static String body(int bytes) {
        return "{\"a\":\"" + "x".repeat(bytes - 8) + "\"}";
    }

    @Test
    void theJsonApiGetsTheRefusalsOfThePortInItsOwnForm() {
        Peer peer = new Peer("POST /v1/queues/a/jobs HTTP/1.1\r\nHost: a\r\nContent-Length: 9000000\r\n\r\n");

        assertThat(peer.received).startsWith("HTTP/1.1 413").contains("{\"reason\":\"TOO_LARGE\",\"hint\":");
    }

    @Test
    void anSdkMayHaveAnEndpointBelowV1() {
        new Peer(head(2).replace("POST / ", "POST /v1/ ")).write("{}");

        assertThat(requests).hasSize(1);
    }

    @Test
    void aChunkedRequestAfterContinueReachesTheActionAndTheConnectionStays() {
        Peer peer = new Peer(
                JSON
                        + "Amz-Sdk-Invocation-Id: i\r\nX-Amzn-Trace-Id: Root=1\r\nExpect: 100-continue\r\nTransfer-Encoding: chunked\r\n\r\n");
        peer.write("3\r\n{\"a\r\n4\r\n\":1}\r\n0\r\n\r\n");
        results.get(0).complete(Map.of());

        assertThat(requests)
                .containsExactly(new SqsRequest(
                        "ReceiveMessage",
                        Map.of("a", "1"),
                        Optional.of("i"),
                        Optional.of("Root=1"),
                        "http://q.example:1",
                        "us-east-1",
                        "127.0.0.1:40000",
                        requests.get(0).abandoned()));
        assertThat(peer.received)
                .startsWith("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK")
                .contains("x-amzn-RequestId")
                .endsWith("{}");
        assertThat(peer.closed).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost:1", "127.0.0.1", "own.example:1"})
    void thePathNamesTheQueueAndTheSettingsNameTheEndpoint(String host) {
        connections = port(new SqsConfig("eu", Optional.of("https://proxy")));
        new Peer("GET /0/jobs?Action=PurgeQueue HTTP/1.1\r\nHost: " + host + "\r\n\r\n");

        assertThat(requests.get(0))
                .extracting("action", "parameters", "endpoint", "region")
                .containsExactly("PurgeQueue", Map.of("QueueUrl", "/0/jobs"), "https://proxy", "eu");
    }

    @Test
    void anErrorHasBothNamesAndABugQuotesNothing() {
        Peer peer = new Peer(head(0) + head(0));
        results.get(0).completeExceptionally(new CompletionException(SqsError.QUEUE_NAME_EXISTS.because("why")));
        results.get(1).completeExceptionally(new IllegalStateException("secret"));

        assertThat(peer.received)
                .containsSubsequence(
                        " 400 ",
                        "QueueAlreadyExists;Sender",
                        "com.amazonaws.sqs#QueueNameExists",
                        " 500 ",
                        "InternalFailure;Receiver")
                .doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "POST,localhost,Origin: null",
        "POST,rebound.example,Origin: http://rebound.example",
        "GET,localhost,Sec-Fetch-Site: cross-site",
        "GET,0.0.0.0,Accept-Language: en",
        "GET,rebound.example,A: b",
        "OPTIONS,localhost,Origin: null",
        "POST,localhost,X-Amz-Security-Token: ftqkey_secret"
    })
    void webPagesAndKeysAtAGatewayAreRefused(String method, String host, String field) {
        Peer peer = new Peer(method + " /?Action=ListQueues HTTP/1.1\r\nHost: " + host + "\r\n" + field + "\r\n\r\n");

        assertThat(peer.received)
                .startsWith("HTTP/1.1 403 ")
                .contains("<Code>AccessDenied</Code>")
                .doesNotContain("secret");
        assertThat(requests).isEmpty();
    }

    @Test
    void onlyARequestWithoutAnAnswerIsAbandoned() {
        Peer answered = new Peer(head(0));
        Peer waiting = new Peer(head(0));
        results.get(0).complete(Map.of());
        answered.handler.closed();
        waiting.handler.closed();

        assertThat(waiting.isRead).isTrue();
        assertThat(requests).extracting(request -> request.abandoned().isDone()).containsExactly(false, true);
    }

    @Test
    void anOversizedBodyIsRefusedAtOnceAndDiscardedWhileItArrives() {
        Peer peer = new Peer(head(3 * LARGE));
        assertThat(peer.received).startsWith("HTTP/1.1 413 ").contains("__type");
        for (int i = 0; i < 5; i++) {
            thread.pass(Duration.ofMillis(400));
            peer.write("x");
        }
        assertThat(peer.closed).isFalse();
        thread.pass(Duration.ofSeconds(1));
        assertThat(peer.closed).isTrue();
    }

    @Test
    void aTrickleTimesOutButASteadyUploadDoesNot() {
        Peer trickle = new Peer(head(100));
        Peer steady = new Peer(head(2 * LARGE));
        for (int second = 0; second < 11; second++) {
            trickle.write(" ");
            steady.write(" ".repeat(15_000));
            thread.pass(Duration.ofSeconds(1));
        }
        assertThat(trickle.received).startsWith("HTTP/1.1 408 ").contains("RequestTimeout");
        assertThat(steady.received).isEmpty();
    }

    @Test
    void largeBodiesTakeTurnsAndAStalledOneLosesItsTurn() {
        List<Peer> peers = Stream.generate(() -> new Peer(head(LARGE))).limit(3).toList();
        assertThat(peers).extracting(peer -> peer.isRead).containsExactly(true, false, false);

        peers.get(0).write(body(LARGE));
        results.get(0).complete(Map.of());
        thread.pass(Duration.ZERO);
        assertThat(peers).extracting(peer -> peer.isRead).containsExactly(true, true, false);

        thread.pass(Duration.ofSeconds(1));
        assertThat(peers.get(2).isRead).isTrue();
    }

    @Test
    void requestsInProgressAreBoundedButSmallOnesPass() {
        String large = head(LARGE) + body(LARGE);
        assertThat(new Peer(large).received).isEmpty();
        assertThat(new Peer(large).received).startsWith("HTTP/1.1 503 ");
        assertThat(new Peer(head(0)).received).isEmpty();

        results.get(0).complete(Map.of());
        assertThat(new Peer(large).received).isEmpty();
    }

    @Test
    void withoutMemoryForAnswersALargeOneIsAbandonedAndReceivesWait() {
        Peer peer = new Peer(head(0) + head(0));
        answers.holds(LARGE);
        results.get(0).complete(Map.of("Body", "x".repeat(LARGE)));
        thread.pass(Duration.ofSeconds(1));

        assertThat(peer.received).startsWith("HTTP/1.1 503 ");
        assertThat(requests)
                .singleElement()
                .matches(request -> request.abandoned().isDone());
        answers.left(LARGE);
        thread.pass(Duration.ofSeconds(1));
        assertThat(requests).hasSize(2);
    }

    @Test
    void anUnreadAnswerHoldsBackPipelinedRequestsWhichAreCounted() {
        Peer peer = new Peer(head(0) + head(0));
        peer.unsent = 1;
        results.get(0).complete(Map.of());

        assertThat(requests).hasSize(1);
        assertThat(peer.isRead).isFalse();
        assertThat(peer.unfinishedBytes).isPositive();
        peer.unsent = 0;
        thread.pass(Duration.ofSeconds(1));
        assertThat(requests).hasSize(2);
    }

    @Test
    void drainingWaitsForTheAnswer() {
        Peer peer = new Peer(head(0));
        CompletableFuture<Void> drained = connections.drain();
        assertThat(drained).isNotDone();
        results.get(0).complete(Map.of());

        assertThat(peer.received).startsWith("HTTP/1.1 200 ").contains("Connection: close");
        assertThat(peer.closed).isTrue();
        peer.handler.closed();
        assertThat(drained).isDone();
    }
}
