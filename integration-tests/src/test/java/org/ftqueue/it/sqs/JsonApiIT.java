package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.awaitility.Awaitility;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.SqsConfig;
import org.ftqueue.edge.sqs.GatewayCallers;
import org.ftqueue.edge.sqs.SqsCallers;
import org.ftqueue.edge.sqs.SqsServer;
import org.ftqueue.edge.sqs.action.SqsActions;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.internal.env.Connection;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.it.Scenario;
import org.ftqueue.it.process.SharedCluster;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Push, status and cancel as JSON, at the nodes and at a gateway. */
class JsonApiIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String KEY = "Idempotency-Key";
    private static final String JOB = "{\"item\":\"a\"}";

    private final String queue = SqsTestQueue.newName();
    private final String jobs = "/v1/queues/" + queue + "/jobs";
    private InProcessFtq ftq;
    private JsonCaller api;

    @BeforeEach
    void createQueue(@TempDir Path home) {
        ftq = new InProcessFtq(UserEnvironment.at(home)
                .with("FTQ_CONNECT", NodeAddress.join(SCENARIO.cluster().addresses())));
        ftq.done("queue", "create", queue);
        ftq.done("queue", "set", queue, "--keep-done", "1h");
        api = at(SCENARIO.cluster().followers().get(0));
    }

    private static JsonCaller at(NodeId node) {
        return new JsonCaller(HTTP, SqsSdk.endpoint(SCENARIO.cluster(), node));
    }

    private static FtqClient client() {
        return SCENARIO.opening(
                FtqClient.connect(ClientOptions.of(SCENARIO.cluster().addresses())));
    }

    private Lease take(FtqClient client) {
        return client.call(DeliveryOps.TAKE, new QueueCommand.Take(List.of(QueueRef.of(Label.of(queue))), 1, 600_000))
                .join()
                .get(0)
                .lease();
    }

    private int size() {
        return Integer.parseInt(ftq.done("queue", "size", queue).strip());
    }

    private static String many(int count) {
        return Collections.nCopies(count, JOB).toString();
    }

    @Test
    void theSameKeyAndContentGetTheSameIdsAtAnyNode() throws IOException {
        AnswerLosingProxy proxy = SCENARIO.opening(new AnswerLosingProxy(SCENARIO.cluster()));
        assertThatThrownBy(() -> proxy.losingTheFirstAnswer(
                        () -> new JsonCaller(HTTP, proxy.endpoint()).post(jobs, many(1_000), KEY, "k")))
                .hasCauseInstanceOf(IOException.class);

        List<String> ids = api.post(jobs, many(1_000), KEY, "k").ids();
        assertThat(ids).hasSize(1_000).doesNotHaveDuplicates();
        for (NodeId node : SCENARIO.cluster().nodes()) {
            assertThat(at(node).post(jobs, "\uFEFF " + many(1_000), KEY, "k", "traceparent", "of " + node)
                            .ids())
                    .isEqualTo(ids);
        }
        assertThat(size()).isEqualTo(1_000);
        api.post(jobs, JOB, KEY, "k").isError(422, "REQUEST_ID_REUSED", "has stored job " + ids.get(0));
        api.post(jobs, JOB, KEY, "other");
        api.post(jobs, JOB);
        api.post(jobs, JOB);
        assertThat(size()).isEqualTo(1_003);
    }

    @Test
    void anUnsetOptionIsNoKeyAndTheHeaderHasOtherSpellings() {
        String twenty = Collections.nCopies(20, "{\"item\":\"a\",\"unique\":false,\"ttl\":0}")
                .toString();
        List<String> ids = api.post(jobs, twenty, "X-" + KEY, "k").ids();

        assertThat(api.post(jobs, twenty, "Idempotency_Key", "k").ids()).isEqualTo(ids);
        assertThat(size()).isEqualTo(20);
        assertThat(api.post(jobs, twenty.replace("false", "0")).text()).containsOnlyOnce("duplicates of one");
    }

    @Test
    void aFullQueueStoresNoneAndLeavesTheKeyUnused() {
        ftq.done("queue", "set", queue, "--max-items", "2");
        api.post(jobs, many(3), KEY, "k").isError(429, "LIMIT_EXCEEDED", queue);
        assertThat(size()).isZero();

        ftq.done("queue", "set", queue, "--max-items", "3");
        assertThat(api.post(jobs, many(3), KEY, "k").ids())
                .isEqualTo(api.post(jobs, many(3), KEY, "k").ids());
        assertThat(size()).isEqualTo(3);
    }

    @Test
    void aWrongRecordIsNamedAndNothingIsStored() {
        Map.of(
                        "{}", "the record has no item",
                        "{\"item\":{\"to\":1}}", "'item' is an object or an array; write it as a string",
                        "{\"body\":\"a\"}", "unknown name 'body'; a record has item",
                        "{\"item\":\"a\",\"idempotencyKey\":\"k\"}", "unknown name 'idempotencyKey'",
                        "{\"item\":\"a\",\"queue\":\"other\"}", "unknown name 'queue'",
                        "{\"item\":\"a\",\"delay\":\"soon\"}", "delay: 'soon' is not a duration; one looks like",
                        "{\"item\":\"a\",\"dueAt\":\"2027-01-04T09:00\"}", "dueAt: '2027-01-04T09:00' has no time zone",
                        "{\"item\":\"a\",\"attributes\":[1]}", "'attributes' is an object or an array; write them as",
                        "7", "a record is an object")
                .forEach((record, hint) ->
                        api.post(jobs, "[" + JOB + "," + record + "]").isError(400, "MALFORMED", "record 2: " + hint));
        for (String body : List.of("", "[]", "item=a", "[" + JOB, JOB + JOB)) {
            api.post(jobs, body).isError(400, "MALFORMED", "the body is one record");
        }
        api.send("POST", jobs, "{\"item\":\"größe\"}".getBytes(StandardCharsets.ISO_8859_1))
                .join()
                .isError(400, "MALFORMED", "UTF-8");
        assertThat(size()).isZero();
    }

    @Test
    void aWrongRequestGetsTheRightForm() {
        api.post(jobs, JOB, KEY, "k".repeat(256)).isError(400, "MALFORMED", "1 to 255");
        api.post(jobs + "?delay=5m", JOB).isError(400, "MALFORMED", "belong in its record");
        api.post(jobs, JOB, "Origin", "http://localhost").isError(403, "ACCESS_DENIED", "web browsers");
        api.post("/v1/queues/a%2Fb+%C3%A4/jobs", JOB).isError(404, "NO_SUCH_QUEUE", "'a/b+ä'");
        api.post("/v1/jobs", JOB).isError(404, "MALFORMED", "POST /v1/queues/LABEL/jobs");
        api.get(jobs).isError(405, "MALFORMED", "POST");
        api.get(jobs + "/undefined").isError(400, "MALFORMED", "3-1042");
        api.get(jobs + "/1-1?wait=2m").isError(400, "MALFORMED", "wait: the limit is 60s");
        api.get(jobs + "/99999999-1?wait=60s").isError(404, "NO_SUCH_ITEM", "99999999-1");
        assertThat(size()).isZero();
    }

    @Test
    void theLargestItemFitsAndMoreIsRefused() {
        IntFunction<String> job = bytes -> "{\"item\":\"" + "x".repeat(bytes) + "\"}";
        for (String body : List.of(
                many(1_001),
                job.apply(Item.MAX_BYTES + 1),
                job.apply(2 << 20),
                Collections.nCopies(2, job.apply(600_000)).toString())) {
            api.post(jobs, body).isError(413, "TOO_LARGE", "1");
        }
        String id = api.post(jobs, job.apply(Item.MAX_BYTES), KEY, "k").ids().get(0);
        assertThat((String) api.get(jobs + "/" + id).json(200).get("item")).hasSize(Item.MAX_BYTES);
        assertThat(ftq.done("queue", "purge", queue, "--yes").strip()).isEqualTo("1");
    }

    @Test
    void statusAndCancelHaveTheJsonOfTheirCommandsAndOfTheOpenApiFile() {
        List<String> ids = api.post(jobs, """
                [{"itemBase64": "/w==", "group": "g", "attributes": {"user": 42}},
                 {"item": "größe 😀", "delay": "1d", "ttl": "1h", "unique": "u", "attributes": []},
                 {"item": "", "group": null}]""", "traceparent", "00-a").ids();
        FtqClient client = client();
        Lease lease = take(client);
        client.submit(JobCommand.Checkpoint.of(lease, "page", "[1]")).join();
        client.submit(JobCommand.Checkpoint.of(lease, new Progress(1, OptionalLong.empty(), "t")))
                .join();
        assertStatus(ids.get(0), "leased");
        client.submit(new QueueCommand.Reject(lease)).join();
        assertThat(assertStatus(ids.get(0), "dead").get("attributes"))
                .isEqualTo(Map.of("user", "42", "traceparent", "00-a"));
        assertStatus(ids.get(1), "delayed");

        Map<?, ?> cancelled = api.post(jobs + "/" + ids.get(1) + "/cancel", "").json(200);
        assertThat(cancelled.get("items")).isEqualTo(List.of(Map.of("id", ids.get(1), "was", "delayed")));
        assertThat(cancelled.keySet())
                .isEqualTo(Json.object(ftq.done("queue", "cancel", queue, ids.get(2), "-o", "json"))
                        .keySet())
                .isEqualTo(described("Cancellation"));
        assertStatus(ids.get(1), "cancelled");
        api.post(jobs + "/" + ids.get(1) + "/cancel", "").isError(404, "ITEM_GONE", ids.get(1));
        assertThat(api.post(jobs + "/" + ids.get(0) + "/cancel", "").json(200).get("cancelled"))
                .isEqualTo("0");
    }

    private Map<?, ?> assertStatus(String id, String state) {
        Map<?, ?> job = api.get(jobs + "/" + id + "?wait=10ms").json(200);
        Map<?, ?> printed = Json.object(ftq.done("queue", "status", queue, id, "-o", "json"));
        assertThat(job.keySet()).isEqualTo(described("Job"));
        // Each read computes these from the leader's clocks.
        for (String time : List.of("dueAt", "expiresAt")) {
            assertThat(job.remove(time).equals("null"))
                    .isEqualTo(printed.remove(time).equals("null"));
        }
        printed.keySet().removeAll(Set.of("diagnosis", "waits"));
        assertThat(job).isEqualTo(printed);
        assertThat(job.get("state")).isEqualTo(state);
        return job;
    }

    private Set<?> described(String schema) {
        Map<?, ?> part = api.get("/v1/openapi.json").json(200);
        for (String name : List.of("components", "schemas", schema, "properties")) {
            part = (Map<?, ?>) part.get(name);
        }
        return part.keySet();
    }

    @Test
    void aWaitEndsWithItsJobOrWhenItsGatewayStops() throws Exception {
        AtomicInteger requests = new AtomicInteger();
        GatewayCallers callers =
                new GatewayCallers(ClientOptions.of(SCENARIO.cluster().addresses()));
        SqsCallers counting = new SqsCallers() {
            @Override
            public CompletableFuture<Identity> identify(Connection connection, Optional<String> key) {
                requests.incrementAndGet();
                return callers.identify(connection, key);
            }

            @Override
            public FtqClient connect(Identity caller, EventThread thread) {
                return callers.connect(caller, thread);
            }
        };
        URI endpoint = SqsPrograms.freeEndpoint();
        SqsServer server = SCENARIO.opening(new SqsServer(SqsConfig.DEFAULT, counting, SqsActions::answer, 10));
        server.listen(Optional.empty(), LocalUsers.EVERYBODY, endpoint.getHost(), endpoint.getPort());
        JsonCaller gateway = new JsonCaller(HTTP, endpoint);
        List<String> ids = gateway.post(jobs, many(2), KEY, "k").ids();
        var atNode = api.send("GET", jobs + "/" + ids.get(0) + "?wait=60s", new byte[0]);
        var waits = ids.stream()
                .map(id -> gateway.send("GET", jobs + "/" + id + "?wait=60s", new byte[0]))
                .toList();
        Awaitility.await().until(() -> requests.get() == 3);

        FtqClient client = client();
        client.submit(new QueueCommand.Acknowledge(take(client))).join();
        assertThat(atNode.join().json(200).get("state")).isEqualTo("done");
        assertThat(waits.get(0).join()).isEqualTo(atNode.join());
        assertThat(waits.get(1)).isNotDone();
        server.close();
        assertThat(waits.get(1).join().json(200).get("state")).isEqualTo("ready");
    }

    private String sendBySqs(String body) {
        return (String) sendBySqs(body, body, 200).get("MessageId");
    }

    private Map<?, ?> sendBySqs(String body, String key, int status) {
        return api.post(
                        "/",
                        "{\"QueueUrl\":\"" + queue + "\",\"MessageBody\":\"" + body + "\"}",
                        "X-Amz-Target",
                        "AmazonSQS.SendMessage",
                        KEY,
                        key,
                        "amz-sdk-invocation-id",
                        UUID.randomUUID().toString())
                .json(status);
    }

    @Test
    void anSqsSendTakesAnIdempotencyKey() {
        assertThat(sendBySqs("a")).isEqualTo(sendBySqs("a")).isNotEqualTo(sendBySqs("b"));
        assertThat(sendBySqs("changed", "a", 400).toString()).contains("InvalidParameterValue", "with other content");
        assertThat(size()).isEqualTo(2);

        client().destroy(QueueRef.of(Label.of(queue)), false).join();
        client().create(Label.of(queue)).join();
        sendBySqs("a");
        assertThat(size()).isOne();
    }

    @Test
    void aMessageIdFindsItsJobAndNotOneThatMentionsIt() {
        String messageId = sendBySqs("wanted");
        sendBySqs("mentions " + messageId);
        FtqClient client = client();
        client.submit(new QueueCommand.Reject(take(client))).join();

        assertThat(ftq.done("queue", "items", queue, "--match", messageId)).contains("wanted", "mentions");
        assertThat(ftq.done("queue", "status", queue, messageId)).contains("dead");
        ftq.done("queue", "retry", queue, messageId);
        ftq.done("queue", "cancel", queue, messageId);
        assertThat(ftq.done("queue", "status", queue, messageId, "-o", "json")).contains("wanted", "cancelled");
        assertThat(ftq.run(
                                "queue",
                                "delete",
                                queue,
                                UUID.nameUUIDFromBytes(new byte[0]).toString())
                        .err())
                .contains("no item with the MessageId");
        assertThat(size()).isOne();
    }
}
