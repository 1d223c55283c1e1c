package org.ftqueue.edge.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.edge.FakeConnection;
import org.ftqueue.edge.GuardedNode;
import org.ftqueue.edge.KeyCheck;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.RequestRouter;
import org.ftqueue.edge.WorkerConnection;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.env.UserCheck;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.tls.Caller;
import org.ftqueue.report.LocalView;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue {@code jobs} has the item {@code 1}, {@code q2} none. */
class ConsoleAccessTest {
    private static final String OWN = "ftqueue-console: yes\r\n";
    private static final String READY = "\"state\":\"ready\"";
    private static final ConsoleToken TOKEN = ConsoleToken.random(Randomness.seeded(1));
    private static final Outcome NO_SPACE = Outcome.rejected(Reason.NO_SPACE, "the disk is full");

    private final VirtualClock clock = new VirtualClock();
    private final VirtualThread thread = new VirtualThread(clock);
    private final FakeConnection connection = new FakeConnection(thread);

    @TempDir
    private Path directory;

    private GuardedNode node;
    private ConsoleAccess console;

    @BeforeEach
    void start() throws IOException {
        node = new GuardedNode(directory);
        RequestRouter router = node.router(clock, thread);
        console = new ConsoleAccess(node, router, new KeyCheck(node, router), TOKEN);
        connection.caller = Caller.ANONYMOUS;
    }

    private static HttpRequest request(String method, String target, String fields) {
        // The body names the first item as the page would, if the target has its id.
        String body = target.endsWith("&ids=1-0") ? "ready:1-0@0/0" : "";
        HttpCodec codec = new HttpCodec(body.length());
        codec.add((method + " " + target + " HTTP/1.0\r\nContent-Length: " + body.length() + "\r\n" + fields + "\r\n"
                        + body)
                .getBytes(StandardCharsets.US_ASCII));
        return ((HttpCodec.Complete) codec.next()).request();
    }

    private Page ask(String method, String target, String fields) {
        List<Page> answers = new ArrayList<>();
        console.answer(request(method, target, fields), connection, answers::add);
        thread.pass(Duration.ofSeconds(20));
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    private static String key(Rights rights) {
        return OWN + "Authorization: Bearer " + GuardedNode.key(rights).text() + "\r\n";
    }

    private Page askWith(Rights rights, String method, String target) {
        return ask(method, target, key(rights));
    }

    private String jobs() {
        return askWith(Rights.ALL, "GET", "/items?queue=jobs").text();
    }

    @Test
    void theListOfWorkersHasOnlyTheQueuesThatTheCallerMayRead() {
        WorkerConnection both = node.workers().connect(new Origin(Identity.client("both"), "10.0.0.7:1"));
        both.beginWait(1, QueueRef.of(1));
        both.beginWait(2, QueueRef.of(2));
        node.workers()
                .connect(new Origin(Identity.client("hidden"), "10.0.0.8:1"))
                .beginWait(1, QueueRef.of(1));
        Rights take = Rights.of(Right.TAKE);
        node.change(new AccessCommand.Grant(new AccessGrant(GuardedNode.named(take), Rights.of(Right.READ), "q2")));

        assertThat(askWith(Rights.ALL, "GET", "/workers").text()).contains("[\"jobs\",\"q2\"]", "hidden");
        assertThat(askWith(take, "GET", "/workers").text())
                .contains("both", "[\"q2\"]")
                .doesNotContain("jobs", "hidden");
        LocalView caller = node.local().forCaller(Identity.client(GuardedNode.named(take)));
        byte[] binary = ((Outcome.Applied) node.workers().answer(caller, Optional.empty())).reply();
        assertThat(new String(binary, StandardCharsets.UTF_8))
                .contains("both", "q2")
                .doesNotContain("jobs", "hidden");
    }

    @ParameterizedTest
    @CsvSource({
        "GET,  /queue?queue=jobs,                    READ, READ",
        "GET,  /items?queue=jobs,                    READ, READ",
        "GET,  /failures?queue=jobs&source=retrying, READ, READ",
        "GET,  /failed-items?queue=jobs&source=dead, READ, READ",
        "GET,  /failed-ids?queue=jobs&source=dead&cause=0123456789ab, READ, READ",
        "POST, /cancel-items?queue=jobs&ids=1-0,     MANAGE, MANAGE",
        "POST, /retry-from-start?queue=jobs&ids=1-0, MANAGE, MANAGE",
        "POST, /repair-item?queue=jobs&seen=dead:1-0@5/6, MANAGE, MANAGE",
        "POST, /delete-items?queue=jobs&ids=1-0,     MANAGE, MANAGE",
        "POST, /retry-items?queue=jobs&ids=1-0,      MANAGE, MANAGE",
        "POST, /pause?queue=jobs,                    MANAGE, MANAGE",
        "POST, /resume?queue=jobs,                   MANAGE, MANAGE"
    })
    void eachNeedsTheRightsOfItsCommandAndNoOthers(String method, String target, Right one, Right other)
            throws IOException {
        for (Rights rights : GuardedNode.everyRights()) {
            boolean allowed = rights.has(Right.ADMIN) || rights.has(one) && rights.has(other);
            Page answer = askWith(rights, method, target);

            assertThat(answer.status())
                    .as("%s with %s: %s", target, rights, answer)
                    .isEqualTo(allowed ? 200 : 403);
            if (!allowed) {
                assertThat(jobs()).as("it is still there").contains(READY);
            }
            node.beginAgain();
        }
    }

    @Test
    void theCallerIsNamed() {
        assertThat(askWith(Rights.ALL, "GET", "/caller").text()).contains(GuardedNode.named(Rights.ALL));
    }

    @Test
    void theNamesOfGroupsNeedTheRightToRead() {
        Rights others = Rights.of(Right.PUSH, Right.TAKE, Right.MANAGE);
        assertThat(askWith(others, "GET", "/groups?queue=jobs").status()).isEqualTo(403);
        assertThat(askWith(Rights.of(Right.READ), "GET", "/groups?queue=jobs").text())
                .contains("only a fair queue");
    }

    @Test
    void aSearchForQueuesFindsOnlyThoseThatTheCallerMayRead() {
        assertThat(askWith(Rights.ALL, "GET", "/queues?match=job").text()).contains("\"jobs\"");
        assertThat(askWith(new Rights(0), "GET", "/queues?match=job").text()).doesNotContain("jobs");
    }

    @Test
    void aBusyNodeTellsThePageToAskAgain() {
        node.beforeTheLog = envelope -> Optional.of(Outcome.rejected(Reason.BUSY, "too many listings"));

        assertThat(askWith(Rights.ALL, "GET", "/items?queue=jobs"))
                .isEqualTo(Page.plain(503, "too many listings", Map.of("Retry-After", "1")));
    }

    private static boolean isCommand(Envelope envelope) {
        return envelope.kind() == Envelope.Kind.COMMAND;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRefusalAfterALostAnswerIsNotDefinite(boolean sessionExpires) {
        Outcome refusal =
                sessionExpires ? Outcome.rejected(new Position(99, 0), Reason.SESSION_EXPIRED, "closed") : NO_SPACE;
        node.afterTheLog = (envelope, outcome) -> {
            if (!isCommand(envelope)) {
                return outcome;
            }
            node.beforeTheLog = again -> Optional.of(refusal).filter(any -> isCommand(again));
            return new Outcome.Unknown("the leader is gone");
        };

        Page answer = askWith(Rights.ALL, "POST", "/delete-items?queue=jobs&ids=1-0");

        assertThat(jobs()).as("it was deleted").contains("\"items\":[]");
        assertThat(answer.text()).startsWith("It may have happened or not");
    }

    @Test
    void withoutAKeyOrWithAWrongOneNothingIsShown() {
        assertThat(ask("GET", "/items?queue=jobs", OWN).status()).isEqualTo(401);
        byte[] random = new byte[AccessKey.RANDOM_BYTES];
        random[random.length - 1] = 1;
        AccessKey forged = AccessKey.of(random);
        assertThat(ask("GET", "/items?queue=jobs", OWN + "Authorization: Bearer " + forged.text() + "\r\n")
                        .status())
                .isEqualTo(401);
        connection.caller = Caller.PLAIN;
        assertThat(askWith(Rights.ALL, "GET", "/items?queue=jobs").text())
                .startsWith("access keys are accepted over TLS only");
    }

    /** A browser sends the field for pages of this port only, and a form of another page cannot have it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/delete-items?queue=jobs&ids=1-0",
                "/retry-items?queue=jobs&ids=1-0",
                "/cancel-items?queue=jobs&ids=1-0",
                "/retry-from-start?queue=jobs&ids=1-0",
                "/pause?queue=jobs",
                "/resume?queue=jobs"
            })
    void otherPagesChangeNothing(String target) {
        String key = key(Rights.ALL);
        assertThat(ask("POST", target, key.replace(OWN, "Origin: https://elsewhere.example\r\n"))
                        .status())
                .isEqualTo(403);
        assertThat(ask("GET", target, key).status()).isEqualTo(405);
        assertThat(jobs()).contains(READY);
    }

    private static String bearer(ConsoleToken token) {
        return OWN + "Authorization: Bearer " + token.fragment().replace("#token=", "") + "\r\n";
    }

    /** A reverse proxy on the node's machine connects from loopback, and may send the node's address as Host. */
    @ParameterizedTest
    @CsvSource({
        "GET,  /queue?queue=jobs",
        "GET,  /queues",
        "GET,  /items?queue=jobs",
        "POST, /delete-items?queue=jobs&ids=1-0",
        "POST, /retry-items?queue=jobs&ids=1-0",
        "GET,  /failures?queue=jobs&source=dead",
        "POST, /cancel-items?queue=jobs&ids=1-0",
        "POST, /pause?queue=jobs",
        "POST, /resume?queue=jobs"
    })
    void withoutAccessControlItemsNeedTheTokenAlsoOnLoopback(String method, String target) {
        node.change(new AccessCommand.Disable());
        connection.caller = Caller.PLAIN;
        String otherNodes = bearer(ConsoleToken.random(Randomness.seeded(2)));

        for (String fields : List.of(OWN, OWN + "Authorization: Bearer\r\n", otherNodes)) {
            Page answer = ask(method, target, fields + "Host: 127.0.0.1:7301\r\n");
            assertThat(answer.status()).isEqualTo(401);
            assertThat(answer.fields()).containsKey("WWW-Authenticate");
            assertThat(answer.text()).contains("ftq console").doesNotContain(ConsoleToken.PREFIX);
        }

        connection.peer = "/10.0.0.7:40000";
        assertThat(ask(method, target, bearer(TOKEN) + "Host: queues.example\r\n")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void withAccessControlTheTokenGivesNothing() {
        assertThat(ask("GET", "/items?queue=jobs", bearer(TOKEN)))
                .isEqualTo(Page.unauthorized("Access control is on, so items need an access key."));
    }

    @ParameterizedTest
    @CsvSource({
        "elsewhere.example:7301, true", "localhost.example, true", "1.example, true", "127.0.0.1.example, true",
        "127.0.0.1:7301, false", "LOCALHOST:7301, false", "[::1]:7301, false", "[::1], false"
    })
    void onlyANameThatOthersControlCanBeRebound(String host, boolean foreign) {
        HttpRequest request = request("GET", "/console.json", "Host: " + host + "\r\n");

        assertThat(console.mayBeRebound(request, Caller.PLAIN, UserCheck.NONE)).isEqualTo(foreign);
        assertThat(console.mayBeRebound(request, Caller.ANONYMOUS, UserCheck.NONE))
                .as("over TLS")
                .isFalse();
    }

    /** Returns the scope of the caller's sight, or the status of its refusal. */
    private String sight(String fields, boolean caughtUp) {
        List<String> answers = new ArrayList<>();
        console.sight(
                request("GET", "/metrics", fields),
                connection,
                () -> caughtUp,
                sight -> answers.add(sight.scope().name()),
                page -> answers.add(String.valueOf(page.status())));
        thread.pass(Duration.ofSeconds(20));
        assertThat(answers).hasSize(1);
        return answers.get(0);
    }

    @Test
    void figuresNeedAValidKeyAndItsRightsDecideWhich() {
        assertThat(sight("", true)).isEqualTo("401");
        assertThat(sight(bearer(TOKEN), true)).isEqualTo("401");
        assertThat(sight(key(Rights.of(Right.MONITOR)), true)).isEqualTo("ALL");
        assertThat(sight(key(Rights.of(Right.READ)), true)).as("on every queue").isEqualTo("ALL");
        assertThat(sight(key(Rights.of(Right.BACKUP)), true)).isEqualTo("OWN");

        node.change(new AccessCommand.RevokeKey(
                GuardedNode.key(Rights.of(Right.MONITOR)).id()));
        assertThat(sight(key(Rights.of(Right.MONITOR)), true)).isEqualTo("401");
        node.change(new AccessCommand.Disable());
        assertThat(sight("", true)).isEqualTo("ALL");
    }

    /** It may have been down while access control was turned on. */
    @Test
    void aNodeThatHasNotCaughtUpShowsOnlyItsOwnFiguresAndOnlyForAKey() {
        node.change(new AccessCommand.Disable());

        assertThat(sight("", false)).isEqualTo("401");
        assertThat(sight("Authorization: Bearer ftqkey_1\r\n", false)).isEqualTo("401");
        assertThat(sight(key(Rights.ALL), false)).isEqualTo("NODE");
        node.takesPlainConnections = true;
        assertThat(sight("", false)).isEqualTo("ALL");
    }

    @Test
    void aRequestThatNamesNoQueueIsToldSo() {
        assertThat(askWith(Rights.ALL, "GET", "/items")).isEqualTo(Page.plain(400, "the request names no queue"));
        assertThat(askWith(Rights.ALL, "GET", "/items?queue=").status()).isEqualTo(400);
    }
}
