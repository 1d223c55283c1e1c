package org.ftqueue.edge.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.grpc.v1.GiveBackRequest;
import org.ftqueue.grpc.v1.ListItemsRequest;
import org.ftqueue.harness.Waits;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A message that is no request is refused with the reason, and nothing comes of it. */
@Timeout(Waits.TEST_SECONDS)
class RefusedMessagesTest {
    /** {@code <3 x>} stands for xxx. */
    private static final Pattern REPEATED = Pattern.compile("<([0-9]+) ([^>]+)>");

    @AutoClose
    private static final GrpcTestServer DOOR = new GrpcTestServer();

    static Stream<String> refusals() {
        return """
            Create command {} label: 'a' => command.session is empty; OpenSession returns one
            KeepSessionAlive session: 'x' => 'x' is not a session id; one looks like 1042-3
            Pop command { session: '5-0' number: 0 } queue { id: 1 } => request numbers start at 1, not 0
            Pop command { session: '5-0' number: 1 acknowledged_through: 1 } queue { id: 1 } => request 1 cannot acknowledge answers through 1
            Pop => no queue is named; give its id or its label
            Pop queue { id: 1 } count: 10001 => one pop takes 1 to 10000 items, not 10001
            Push queue { id: 1 } => one push carries 1 to 10000 items and at most 1048576 bytes, not 0 items of 0 bytes
            Create label: '<256 x>' => a label has 1 to 255 bytes of UTF-8, this one has 256
            SetLimits => limits are at least 1: 0 queues, 0 items and 0 bytes per queue
            List glob: '<1025 x>' => a glob has at most 1024 characters, not 1025
            List after_id: -1 => after_id is -1, it cannot be negative
            List page_rows: 1001 => a page has 1 to 1000 rows, not 1001
            AwaitItem queue { id: 1 } ticket: -1 => ticket is -1, it cannot be negative
            Ack lease: 'jobs' => not a lease; one looks like 3-1042-1
            Take => items are taken from 1 to 64 queues at once
            Transact operations {} => an operation of the transaction is empty
            PushItems queue { id: 1 } items: 'a' attributes { key: 'a b' } => the name of an attribute has 1 to 256 characters out of A-Z, a-z, 0-9, '_', '.' and '-'
            PushItems queue { id: 1 } items: 'a' attributes { key: 'a' value: '<16384 x>' } => the names and values of an item's attributes have at most 16384 bytes of UTF-8, not 16385
            PushItems queue { id: 1 } items: 'a' due_at_millis: -1 => the time of a push is between the years 1970 and 9999
            ListItems queue { id: 1 } cursor: 'x' => not a cursor; use the one that came with the previous page
            DeleteItems queue { id: 1 } => one command names 1 to 1000 items, not 0
            RetryItems queue { id: 1 } ids: '3-1042-1' => not an item id; one looks like 3-1042, and 'ftq queue items' lists them
            CreateAccount command {} name: 'Anna' => command.session is empty; OpenSession returns one
            CreateAccount command { session: '5-0' number: 1 acknowledged_through: 1 } name: 'Anna' password: 'a' => request 1 cannot acknowledge answers through 1
            CreateAccount name: '' => a user name has at least one character
            LogIn name: 'a|b' secret: 7 => a user name has no '|'
            LogIn name: 'Anna' => a login needs a secret: a random number other than 0
            CreateAccount name: 'Anna' password: '' => a password has 1 to 1024 bytes of UTF-8, not 0
            CreateAccount name: 'Anna' password: '<1025 x>' => a password has 1 to 1024 bytes of UTF-8, not 1025
            Renew login: 'no' => these 2 bytes are not a login; LogIn returns one
            LogOut login: '<28 \\0>' => these 28 bytes are not a login; LogIn returns one
            ReadInbox => these 0 bytes are not a login; LogIn returns one
            Receive => these 0 bytes are not a login; LogIn returns one
            Receive login: {login} after_id: -1 => after_id is -1, it cannot be negative
            Send login: {login} recipient: 'Bert' => a message has 1 to 65536 bytes of UTF-8, not 0
            Send login: {login} recipient: 'Bert' text: '<65537 x>' => a message has 1 to 65536 bytes of UTF-8, not 65537
            Acknowledge login: {login} through: -1 => message ids start at 1, not -1
            ListAccounts wildcard: '<257 x>' => a pattern has at most 256 characters, not 257
            ReadInbox login: {login} page_rows: 1001 => a page has 1 to 1000 rows, not 1001
            """.lines();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("refusals")
    void itIsRefusedAndOrdersNothing(String line) {
        String[] callAndWhy = line.split(" => ");
        assertRefused(
                REPEATED.matcher(callAndWhy[0])
                        .replaceAll(part ->
                                Matcher.quoteReplacement(part.group(2).repeat(Integer.parseInt(part.group(1))))),
                callAndWhy[1]);
    }

    /** As a newer client may send them; the text format cannot. */
    @Test
    void unknownValuesOfEnumsAreNoDefaults() {
        assertThatThrownBy(() -> ItemRequests.giveBack(
                        GiveBackRequest.newBuilder().setHowValue(7).build()))
                .hasMessage("how is 7; use RELEASE, UNCOUNTED or REJECT");
        assertThatThrownBy(() -> ItemRequests.list(
                        ListItemsRequest.newBuilder().setStateValue(7).build()))
                .hasMessage("state is 7; use READY, LEASED, DELAYED, DEAD, DONE, RETRYING, or NONE for all");
    }

    /** A refusal travels in a header, and clients read headers of a few kilobytes. */
    @Test
    void whatIsTooLongToBeQuotedIsNot() {
        assertRefused(
                "KeepSessionAlive session: '" + "x".repeat(100_000) + "'",
                "a text of 100000 characters is not a session id; one looks like 1042-3");
    }

    private static void assertRefused(String call, String why) {
        assertThatThrownBy(() -> DOOR.call(call))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessage("INVALID_ARGUMENT: " + why);
        assertThat(DOOR.node.submitted).isEmpty();
        assertThat(DOOR.node.waiting).isEmpty();
        assertThat(DOOR.node.watching).isEmpty();
    }
}
