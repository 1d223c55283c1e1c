package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.function.ToIntFunction;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.junit.jupiter.api.Test;

/** Codes stand in logs, snapshots and other people's clients: none may change, disappear or be given twice. */
class StableCodesTest {
    @Test
    void everyConstantKeepsItsCode() {
        assertCodes(Reason.values(), Reason::code, """
                NO_SUCH_QUEUE=1 QUEUE_EMPTY=2 NOT_AN_INT=3 QUEUE_NOT_EMPTY=4 LIMIT_EXCEEDED=5 TOO_LARGE=6
                MALFORMED=7 LEASE_LOST=8 OUT_OF_ORDER=20 REQUEST_ID_REUSED=21 SESSION_EXPIRED=22 WINDOW_FULL=23
                ALREADY_FOUNDED=24 BUSY=40 NO_LEADER=41 WRONG_CLUSTER=42 UNSUPPORTED_VERSION=43 STOPPING=44
                NO_SUCH_POSITION=45 NO_SPACE=46 NOT_YET=47 NO_SUCH_ACCOUNT=60 ACCOUNT_EXISTS=61 NOT_LOGGED_IN=62
                FENCED=63 WRONG_PASSWORD=64 TOO_MANY_ATTEMPTS=65 MAILBOX_FULL=66 MAILBOX_NOT_EMPTY=67 BAD_PATTERN=68
                PATTERN_TOO_COMPLEX=69 CHANGE_GOING_ON=80 MEMBERS_DIFFER=81 NOT_JOINING=82 QUORUM_AT_RISK=83
                ACCESS_DENIED=90 NO_ADMIN=91 NO_SUCH_GRANT=92 NO_SUCH_SCHEDULE=100 SCHEDULE_EXISTS=101
                NO_SUCH_ITEM=110 ITEM_GONE=111 NO_SUCH_BATCH=112 BATCH_CONFLICT=113 BATCH_CLOSED=114 UNKNOWN=0
                """);
        assertCodes(
                Envelope.Kind.values(),
                Envelope.Kind::code,
                "OPEN=1 CLOSE=2 COMMAND=3 READ=4 KEEP_ALIVE=5 FOUND=6 DIGEST=7 RAISE_LEVEL=8 BACKLOG=9 SCHEDULE=10 CERTIFICATES=11");
        assertCodes(Machine.values(), Machine::code, "QUEUE=1 CHAT=2 ACCESS=3");
        assertCodes(
                Right.values(), Right::code, "READ=1 PUSH=2 TAKE=4 MANAGE=8 ADMIN=16 DECLARE=32 BACKUP=64 MONITOR=128");
        assertCodes(Identity.Kind.values(), Identity.Kind::code, "UNKNOWN=0 CLIENT=1 NODE=2 OTHER=255");
    }

    private static <E extends Enum<E>> void assertCodes(E[] all, ToIntFunction<E> code, String golden) {
        assertThat(Arrays.stream(all).map(each -> each.name() + "=" + code.applyAsInt(each)))
                .containsExactly(golden.split("\\s+"));
    }

    @Test
    void everyConstantIsFoundByItsCode() {
        assertThat(Reason.values())
                .filteredOn(each -> each != Reason.UNKNOWN)
                .allSatisfy(each -> assertThat(Reason.ofCode(each.code())).contains(each));
        assertThat(Envelope.Kind.values())
                .allSatisfy(
                        each -> assertThat(Envelope.Kind.ofCode(each.code())).contains(each));
        assertThat(Machine.values())
                .allSatisfy(each -> assertThat(Machine.ofCode(each.code())).contains(each));
    }

    @Test
    void codesNobodyHasAreNobody() {
        for (int code : new int[] {Integer.MIN_VALUE, -1, 0, 19, 25, 48, 59, 70, 256, Integer.MAX_VALUE}) {
            assertThat(Reason.ofCode(code)).isEmpty();
            assertThat(Envelope.Kind.ofCode(code)).isEmpty();
            assertThat(Machine.ofCode(code)).isEmpty();
        }
    }

    @Test
    void onlyRefusalsOfTheMomentPass() {
        assertThat(Reason.values())
                .filteredOn(Reason::passing)
                .containsExactlyInAnyOrder(Reason.BUSY, Reason.NO_LEADER, Reason.STOPPING, Reason.WINDOW_FULL);
    }
}
