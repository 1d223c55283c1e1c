package org.ftqueue.it.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Progress;
import org.ftqueue.api.PushOptions;
import org.ftqueue.it.protocol.Json;
import org.ftqueue.it.route.TestRoute.Reply;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The options of {@code ftq work --url}, its request, and the explicit outcomes. */
class RouteCommandIT extends RouteFixture {
    private static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    private static final PushOptions TRACED =
            PushOptions.NONE.withAttribute("traceparent", TRACE).withAttribute("tracestate", "a=b");

    /** Each job is its own answer. */
    private void serveEcho() throws IOException {
        serve(job -> Reply.json(job.field("item")));
    }

    @Test
    void theRequestHasTheJobAndItsTrace() throws IOException {
        serve(job -> TestRoute.DONE);
        ItemId id = push(Item.of("\"Zoë\"\n😀"), TRACED.inGroup(Label.of("ann")));
        push(new byte[] {-1, 0}, PushOptions.NONE.withAttribute("traceparent", "two\nlines"));
        Instant before = Instant.now().minusMillis(1);

        assertThat(work("--until-empty")).isEqualTo(new Ended(0, "", ""));

        TestRoute.Request text = route.jobs().get(0);
        assertThat(Json.object(text.body()))
                .isEqualTo(Map.of(
                        "id",
                        id.toString(),
                        "queue",
                        "jobs",
                        "item",
                        "\"Zoë\"\n😀",
                        "delivery",
                        "1",
                        "idempotencyKey",
                        status(id).idempotencyKey(),
                        "group",
                        "ann",
                        "attributes",
                        TRACED.attributes().values(),
                        "checkpoints",
                        Map.of(),
                        "deadline",
                        text.field("deadline")));
        assertThat(Instant.parse(text.field("deadline")).minus(Duration.ofMinutes(5)))
                .isBetween(before, Instant.now());
        assertThat(text.headers().get("traceparent")).containsExactly(TRACE);
        assertThat(text.headers().get("tracestate")).containsExactly("a=b");
        assertThat(route.jobs().get(1).body())
                .contains("\"itemBase64\":\"/wA=\"")
                .doesNotContain("\"item\"");
        assertThat(route.jobs().get(1).headers().get("traceparent")).isNull();
    }

    @Test
    void aProgramGetsTheTraceToo() {
        push(Item.of("a"), TRACED);

        assertThat(ftq("work jobs --until-empty -- printenv TRACEPARENT TRACESTATE")
                        .out())
                .isEqualTo(TRACE + "\na=b\n");
    }

    @Test
    void doneStoresResultAndPushes() throws IOException {
        serveEcho();
        ItemId id = push(
                Item.of(
                        "{'result':{'n': 12345678901234567890.10},'push':[{'queue':'out','item':'x','delay':'1h'}],'outcome':'done','ok':1}"),
                TRACED);

        assertThat(work("--until-empty").err()).contains("'ok' is ignored");

        assertThat(status(id).result().map(Item::text)).contains("{\"n\":12345678901234567890.10}");
        assertThat(pushed()).singleElement().satisfies(item -> {
            assertThat(item.state()).isEqualTo(ItemState.DELAYED);
            assertThat(item.attributes()).isEqualTo(TRACED.attributes());
        });
    }

    @Test
    void anAnswerMayHaveTheNamesAndZeroValuesOfGo() throws IOException {
        serveEcho();
        String record =
                "{'Queue':'out','Item':'x','ItemBase64':'','Unique':false,'TTL':0,'DueAt':'0001-01-01T00:00:00Z'}";
        push("{'Outcome':'done','Reason':'','After':0,'Push':[" + record + "," + record + "]}");

        assertThat(work("--until-empty --header X-Forwarded-Proto:https")).isEqualTo(new Ended(0, "", ""));

        assertThat(pushed()).hasSize(2);
        assertThat(route.jobs().get(0).headers().get("X-Forwarded-Proto")).containsExactly("https");
    }

    @Test
    void theOptionsForOutputApplyToResultAndPushes() throws IOException {
        serveEcho();
        assertThat(ftq("batch open route-batch --then out last").code()).isZero();
        closedAfter(() -> ftq("batch remove route-batch"));
        push(
                Item.of("{'outcome':'done','result':'b\\nc','push':{'queue':'out','item':'a'}}"),
                PushOptions.NONE.inBatch(Label.of("route-batch")));

        assertThat(work("--until-empty --to out --lines --same-batch").code()).isZero();

        assertThat(pushed())
                .allMatch(item -> item.batch().isPresent())
                .extracting(item -> Item.text(item.body()))
                .containsExactly("a", "b", "c");
    }

    @Test
    void continueStoresAllOrNothing() throws IOException {
        serveEcho();
        String push =
                "{'outcome':'continue','progress':{'done':1,'total':2},'push':{'queue':'out','item':'x'},'checkpoints':";
        ItemId stuck = push(push + "{'a':[1, 2],'b':null}}");
        ItemId large = push(push + "{'a':'" + "a".repeat(40_000) + "','b':'" + "b".repeat(40_000) + "'}}");

        work("--until-empty");

        assertThat(reason(stuck)).startsWith("'continue' changed no checkpoint");
        assertThat(status(stuck).saved().toJson()).isEqualTo("{\"a\":[1,2],\"b\":null}");
        assertThat(status(stuck).saved().progress()).contains(new Progress(1, OptionalLong.of(2), ""));
        assertThat(reason(large)).contains("too large");
        assertThat(status(large).saved().values()).isEmpty();
        assertThat(pushed()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            503 | {'outcome':'retry','reason':'later','after':'2h'}       | DELAYED | later; again in 2h
            200 | {'outcome':'retry','after':600}                         | DELAYED | again in 10m
            200 | {'outcome':'retry','after':'soon'}                      | DELAYED | 'after' is ignored
            200 | {'Outcome':'retry','After':false,'Reason':'later'}      | DELAYED | later; again in
            200 | {'outcome':'retry','after':0}                           | READY   | leave it out for the backoff
            200 | {'outcome':'retry','after':'-1m30s'}                    | READY   | leave it out for the backoff
            200 | {'outcome':'done','push':[],'Push':[{}]}                | DELAYED | without an outcome
            500 | {'outcome':'done'}                                      | DELAYED | HTTP 500 Internal Server Error
            200 | {'outcome':'done'} and more                             | DELAYED | without an outcome
            200 | {'outcome':'done','result':[                            | DELAYED | without an outcome
            422 | {'outcome':'reject','reason':'no address'}              | DEAD    | no address
            200 | {'outcome':'done','push':[{'queue':'out','item':1},{}]} | DEAD    | push 2 of the answer is malformed
            200 | {'outcome':'done','pushes':[]}                          | DEAD    | name it 'push'
            """)
    void anAnswerFailsTheJob(int code, String body, ItemState state, String told) throws IOException {
        allowDeliveries(3);
        serve(job -> new Reply(code, Reply.json(body).body()));
        ItemId id = push("a");

        assertThat(work("--count 1 --backoff 1h").err()).contains(told);

        assertThat(status(id).state()).isEqualTo(state);
        assertThat(status(id).deliveries()).isEqualTo(1);
        assertThat(pushed()).isEmpty();
    }

    @Test
    void aMissingQueueInOneAnswerDoesNotEndTheWorker() throws IOException {
        serveEcho();
        push("{'outcome':'done','push':{'queue':'missing','item':'a'}}");
        List<ItemId> later =
                Stream.generate(() -> push("{'outcome':'done'}")).limit(5).toList();

        assertThat(work("--until-empty --backoff 1h").err())
                .contains("no queue with label 'missing'", "1 of 6 runs failed");

        assertThat(later).allMatch(id -> status(id).state() == ItemState.DONE);
    }

    @Test
    void answersAreBoundedInSize() throws IOException {
        serve(job -> Reply.json("{" + " ".repeat(Integer.parseInt(job.field("item"))) + "'outcome':'done'}"));
        ItemId tooLarge = push("5000000");
        ItemId large = push("4000000");

        work("--until-empty");

        assertThat(reason(tooLarge)).contains("more than 4 MiB");
        assertThat(status(large).state()).isEqualTo(ItemState.DONE);
    }

    @Test
    void theSecretReachesNoLogAndNoFailure() throws IOException {
        serve(job -> Reply.json(job.field("item").replace("$", TestRoute.SECRET.replace("/", "\\/"))));
        List<ItemId> ids = Stream.of(
                        "<p>Bearer $",
                        "{'outcome':'retry','reason':'$','$':1}",
                        "{'outcome':'reject','reason':'$'}",
                        "{'outcome':'done','push':{'$':1}}")
                .map(this::push)
                .toList();
        String piece = TestRoute.SECRET.substring(8, 16);

        assertThat(work("--until-empty -o json").toString()).doesNotContain(piece);

        assertThat(ids)
                .allSatisfy(id -> assertThat(reason(id)).contains("[secret]").doesNotContain(piece));
    }

    @Test
    void aRouteThatNeedsNoSecretIsRefused() throws IOException {
        serveEcho();
        route.intercept(TestRoute.DONE);
        ItemId id = push("a");

        Ended ended = work("--until-empty");

        assertThat(ended.code()).isEqualTo(7);
        assertThat(ended.err()).contains("accepts a probe without the secret");
        assertThat(status(id).state()).isEqualTo(ItemState.READY);
    }

    /** Without a secret, nothing is sent even if another check is missing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --url http://127.0.0.1/                   | FTQ_URL_SECRET is not set
            --url http://shop.invalid/                | add --insecure
            --url http://shop.invalid/ --insecure     | FTQ_URL_SECRET is not set
            --url https://shop.invalid/               | FTQ_URL_SECRET is not set
            --url localhost:3000                      | such as http://
            --url http://ann:hunter2@127.0.0.1/       | no user or password
            --url http://127.0.0.1/ -- true           | not both
            --url http://127.0.0.1/ --reject-on 65    | goes with a program
            --header A:b -- true                      | goes with --url
            --url http://127.0.0.1/ --header hunter2  | a name and a value
            --url http://127.0.0.1/ --header authorization:hunter2 | cannot set authorization
            --insecure -- true                        | goes with --url
            """)
    void aWrongCommandGetsItsRemedy(String options, String remedy) {
        user = user.with("FTQ_URL_SECRET", "");

        Ended ended = ftq("work jobs " + options);

        assertThat(ended.code()).isEqualTo(2);
        assertThat(ended.err()).contains(remedy).doesNotContain("hunter2");
    }
}
