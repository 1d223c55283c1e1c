package org.ftqueue.it.sqs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Stream;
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
import org.ftqueue.records.SettingWords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The JSON API, at the nodes and at a gateway. */
class JsonApiIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.on(SharedCluster.THREE_NODES);

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final String KEY = "Idempotency-Key";
    private static final String JOB = "{\"item\":\"a\"}";

    private final String queue = SqsTestQueue.newName();
    private final String path = "/v1/queues/" + queue;
    private final String jobs = path + "/jobs";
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
        api.put(jobs, JOB).isError(405, "MALFORMED", "POST, GET");
        api.get(jobs + "?status=dead").isError(400, "MALFORMED", "state, group, match, count, from");
        api.get(jobs + "?state=failed").isError(400, "MALFORMED", "'failed' is not a state");
        api.get(jobs + "?count=-1").isError(400, "MALFORMED", "count is a whole number");
        api.post(path + "/purge", "{\"group\":\"a\"}").isError(400, "MALFORMED", "unknown name 'group'");
        api.post(path + "/purge?group=a", "").isError(400, "MALFORMED", "no query parameters");
        api.put(path, "{\"concurrency\":4}").isError(400, "MALFORMED", "maxLeased");
        api.put(path, "{\"maxLeased\":0}").isError(400, "MALFORMED", "maxLeased: 0 would mean no limit");
        api.put(path, "{\"deadLetters\":\"none\"}").isError(400, "MALFORMED", "to retry forever");
        api.put(path, "[]").isError(400, "MALFORMED", "the body is an object");
        api.put("/v1/batches/b", "{}").isError(400, "MALFORMED", "followUp");
        api.get("/v1/batches/" + queue).isError(404, "NO_SUCH_BATCH", queue);
        api.post(jobs, "{\"item\":\"a\",\"until\":\"done\"}").isError(400, "MALFORMED", "give the key");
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

    private Set<Object> described(String schema) {
        Map<?, ?> components = (Map<?, ?>) api.get("/v1/openapi.json").json(200).get("components");
        Map<?, ?> part = (Map<?, ?>) ((Map<?, ?>) components.get("schemas")).get(schema);
        if (!(part.get("allOf") instanceof List<?> parts)) {
            return new HashSet<>(((Map<?, ?>) part.get("properties")).keySet());
        }
        Set<Object> names = described("Listed" + schema);
        names.addAll(((Map<?, ?>) ((Map<?, ?>) parts.get(1)).get("properties")).keySet());
        return names;
    }

    private Map<?, ?> printed(String... words) {
        return Json.object(ftq.done(
                Stream.concat(Stream.of(words), Stream.of("-o", "json")).toArray(String[]::new)));
    }

    /** Compares the names with those of the OpenAPI file, and the values that do not change between two reads. */
    private void assertSame(Map<?, ?> answer, String schema, Map<?, ?> printed) {
        assertThat(answer.keySet()).isEqualTo(printed.keySet()).isEqualTo(described(schema));
        answer.forEach((name, value) -> {
            if (!name.toString()
                    .matches("position|requestId|diagnosis|(oldestReady|left|drain)Millis|.*PerSecond|waiting")) {
                assertThat(value).as("%s of %s", name, schema).isEqualTo(printed.get(name));
            }
        });
    }

    private static Map<?, ?> first(Map<?, ?> page, String rows) {
        return (Map<?, ?>) ((List<?>) page.get(rows)).get(0);
    }

    @Test
    void aQueueIsSteeredWithTheJsonOfItsCommands() {
        String other = queue + "-new";
        Map<?, ?> created = api.put("/v1/queues/" + other, """
                {"maxLeased": 4, "rate": "5/s", "maxDeliveries": "none", "maxBytes": "1MiB", "visibilityTimeout": "5s", "fair": null}""").json(200);
        assertSame(created, "Queue", printed("queue", "show", other));
        assertThat(Stream.of("maxLeased", "rate", "maxBytes", "visibilityTimeoutMillis")
                        .map(name -> (Object) created.get(name)))
                .containsExactly("4", "5/s", "1048576", "5000");
        assertThat(api.put("/v1/queues/" + other, "").json(200).get("maxLeased"))
                .isEqualTo("4");
        assertThat(described("Settings")).isEqualTo(SettingWords.ROWS.keySet());

        Map<?, ?> page = api.get("/v1/queues?count=1&match=" + queue + "*").json(200);
        assertSame(first(page, "queues"), "ListedQueue", first(printed("queue", "list", queue), "queues"));
        page = api.get("/v1/queues?match=" + queue + "*&from=" + page.get("next"))
                .json(200);
        assertThat(List.of(first(page, "queues").get("label"), page.get("next")))
                .isEqualTo(List.of(other, "null"));

        for (String verb : List.of("pause", "resume")) {
            assertSame(api.post(path + "/" + verb, "{}").json(200), "Pause", printed("queue", verb, other));
        }
        api.post(jobs, many(2));
        ftq.done("queue", "push", other, "a", "b");
        assertSame(api.post(path + "/purge", "").json(200), "Purge", printed("queue", "purge", other, "--yes"));
        assertThat(size()).isZero();
    }

    @Test
    void deadLettersAreListedAndRetried() {
        List<String> ids = api.post(jobs, many(3)).ids();
        FtqClient client = client();
        for (int i = 0; i < 2; i++) {
            client.submit(new QueueCommand.Reject(take(client))).join();
        }

        Map<?, ?> page = api.get(jobs + "?state=dead&count=1").json(200);
        assertThat(page.keySet()).isEqualTo(described("JobPage"));
        assertSame(first(page, "items"), "Job", first(printed("queue", "items", queue, "--state", "dead"), "items"));
        assertThat(first(api.get(jobs + "?state=dead&from=" + page.get("next")).json(200), "items")
                        .get("id"))
                .isEqualTo(ids.get(1));

        Map<?, ?> retried = api.post(jobs + "/" + ids.get(0) + "/retry", "").json(200);
        assertThat(retried.keySet())
                .isEqualTo(printed("queue", "retry", queue, ids.get(1)).keySet())
                .isEqualTo(described("Retry"));
        assertThat(retried.get("items")).isEqualTo(List.of(Map.of("id", ids.get(0), "was", "dead")));
        assertThat(size()).isEqualTo(3);
    }

    @Test
    void aBatchPushesItsFollowUp() {
        String batch = "/v1/batches/" + queue;
        String opening = "{\"followUp\": {\"queue\": \"" + queue + "\", \"item\": \"last\"}, \"within\": \"1h\"}";
        String member = "{\"item\": \"a\", \"batch\": \"" + queue + "\"}";
        api.post(jobs, member).isError(404, "NO_SUCH_BATCH", queue);
        assertThat(api.put(batch, opening).json(200).get("changed")).isEqualTo("true");
        assertSame(
                api.put(batch, opening).json(200),
                "BatchChange",
                printed("batch", "open", queue, "--then", queue, "last", "--within", "1h"));
        api.put(batch, opening.replace("last", "other")).isError(409, "BATCH_CONFLICT", queue);
        assertThat(api.post(jobs, member, KEY, "k").ids())
                .isEqualTo(api.post(jobs, member, KEY, "k").ids());
        api.post(batch + "/close", "").json(200);
        api.post(jobs, member).isError(409, "BATCH_CLOSED", queue);
        var end = api.send("GET", batch + "?wait=60s", new byte[0]);

        FtqClient client = client();
        client.submit(new QueueCommand.Acknowledge(take(client))).join();

        assertSame(end.join().json(200), "Batch", printed("batch", "show", queue));
        assertThat(ftq.done("queue", "pop", queue)).isEqualTo("last\n");
    }

    @Test
    void aRecordReplacesAJobOrKeepsItsKeyUntilDone() {
        String lasting = "{\"item\": \"old\", \"unique\": \"k\", \"until\": \"done\"}";
        List<String> ids = api.post(jobs, lasting).ids();
        assertThat(api.post(jobs, "{\"item\": \"new\", \"unique\": \"k\", \"replace\": true}")
                        .ids())
                .isEqualTo(ids);
        take(client());

        assertThat(api.post(jobs, lasting).ids()).isEqualTo(ids);
        assertThat(printed("queue", "push", queue, "x", "--unique", "k", "--until", "done")
                        .get("ids"))
                .isEqualTo(ids);
        assertThat(api.get(jobs + "/" + ids.get(0)).json(200).get("item")).isEqualTo("new");
    }

    @Test
    void theModuleForNodeSteersAQueueAndLeavesItAloneInATest(@TempDir Path home) throws Exception {
        Path script = Path.of("src/test/route/steer.mjs").toAbsolutePath();
        try (SqsPrograms programs = new SqsPrograms(home, api.endpoint())) {
            programs.set("JEST_WORKER_ID", "1");
            programs.set("FTQ_API", api.endpoint());
            assertThat(programs.start("node", script, queue).finish()).contains("{\"sent\":6}");

            programs.set("FTQ_IN_MEMORY", "false");
            assertThat(programs.start("node", script, queue).finish())
                    .contains("{\"listed\":150,\"size\":151,\"paused\":true,\"pending\":150,", "\"purged\":151");
        }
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
