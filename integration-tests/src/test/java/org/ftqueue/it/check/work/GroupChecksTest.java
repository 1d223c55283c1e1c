package org.ftqueue.it.check.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.check.work.WorkClaims.assertBroken;
import static org.ftqueue.it.check.work.WorkClaims.assertHolds;

import org.ftqueue.it.check.Verdict;
import org.junit.jupiter.api.Test;

/**
 * Histories with groups, rates and limits on leased items: those that break the claims about them, and those in which they excuse exactly
 * what they must in the other claims. Queue 2 is the dead-letter queue of queue 1. Times are in milliseconds.
 */
class GroupChecksTest {
    private static final String AT_ONCE = "No two items of a group were leased at once";
    private static final String IN_ORDER = "Each group came in its order, also after a retry";
    private static final String RATE = "No queue delivered more than its rate and one burst";
    private static final String MAX_LEASED = "No queue had more leased items than its limit";
    private static final String READY = "Ready items came in their order";
    private static final String SETTLEMENTS = "Repeated and late settlements changed nothing";

    private static final String PUSHED = """
            c1#1    0..10    push 1 5,6 group ann ids = 2 ids 1-0,1-1 @1-0
            """;
    private static final String TAKEN = PUSHED + """
            c2#1   20..30    take 1 9 1000 = [1-0-1:5]         @2-0
            """;
    private static final String ONE_LEASE = """
            c1#1    0..10    pace 1 none 1 = 0                 @1-0
            c1#2   12..14    push 1 5,6 = 2                    @2-0
            c2#1   20..30    take 1 9 1000 = [1-0-1:5]         @3-0
            """;
    private static final String END = """
            c9#1 29020..29030 purge 1 = 0                      @99-1
            c9#2 29040..29050 purge 2 = 0                      @99-2
            """;

    // ---- groups

    @Test
    void aBlockedGroupIsPassedOverAndARetriedDeadLetterRunsFirst() {
        String history = TAKEN + """
                c1#2   40..42    push 1 7 group bob = 2            @3-0
                c1#3   44..46    push 1 8 = 3                      @4-0
                c3#1   50..60    take 1 9 0 = [1-2-1:7,1-3-1:8]    @5-0
                c2#2   70..80    release 1-0-1 100 = 0             @6-0
                c3#2   90..95    take 1 9 1000 = QUEUE_EMPTY       @7-0
                c3#3  200..210   take 1 9 1000 = [1-0-2:5]         @8-0
                c3#4  220..230   reject 1-0-2 = 0                  @9-0
                c4#1  240..250   retry 1 1-0 = found dead          @10-0
                c3#5  260..270   take 1 9 1000 = [1-4-1:5]         @11-0
                c3#6  280..290   ack 1-4-1 = 0                     @12-0
                c3#7  300..310   take 1 9 0 = [1-1-1:6]            @13-0
                c4#2  320..330   pace 1 5/m 3 = 0                  @14-0
                """ + END;
        assertHolds(history);
        assertThat(WorkChecks.verdicts(WorkHistoryText.read(history)))
                .containsKeys(AT_ONCE, IN_ORDER, RATE, MAX_LEASED);
        assertThat(WorkHistoryText.write(WorkHistoryText.read(history))).isEqualTo(history.replaceAll(" +", " "));
    }

    @Test
    void anItemOvertakesADeadLetter() {
        String overtaken = TAKEN + """
                c2#2   40..50    reject 1-0-1 = 0                  @3-0
                c3#1   60..70    take 1 9 0 = [1-1-1:6]            @4-0
                """;
        String retried = overtaken + """
                c4#1   80..90    retry 1 1-0 = found dead          @5-0
                c3#2  200..210   take 1 9 0 = [1-2-1:5]            @6-0
                """ + END;

        assertBroken(IN_ORDER, "still found the dead letter 5", retried);
        assertBroken(
                IN_ORDER,
                "still found the dead letter 5",
                overtaken + "c4#1 80..90 delete 1 1-0 = found dead @5-0\n" + END);
        assertThat(WorkChecks.verdictsOfUpgrade(WorkHistoryText.read(retried)))
                .containsEntry(IN_ORDER, new Verdict.Passed());
    }

    @Test
    void nothingIsClaimedWithoutGroupsAndLimits() {
        assertThat(WorkChecks.verdicts(WorkHistoryText.read("c1#1 0..10 push 1 5 = 1 @1-0\n" + END)))
                .containsKey(READY)
                .doesNotContainKeys(AT_ONCE, IN_ORDER, RATE, MAX_LEASED);
    }

    @Test
    void twoWorkersHoldItemsOfOneGroup() {
        assertBroken(AT_ONCE, "two of group ann at once", TAKEN + """
                c3#1   40..50    take 1 9 1000 = [1-1-1:6]         @3-0
                c2#2   60..70    ack 1-0-1 = 0                     @4-0
                c3#2   80..90    ack 1-1-1 = 0                     @5-0
                """ + END, IN_ORDER);
    }

    @Test
    void oneTakeGetsTwoItemsOfAGroup() {
        assertBroken(AT_ONCE, "two of group ann at once", PUSHED + """
                c2#1   20..5000  take 1 9 1000 = [1-0-1:5,1-1-1:6] @2-0
                c2#2 5010..5020  all ack 1-0-1 + ack 1-1-1 = 0     @3-0
                """ + END, IN_ORDER);
    }

    @Test
    void anAcknowledgementWithAnUnknownOutcomeMayHaveFreedTheGroup() {
        assertHolds(TAKEN + """
                c2#2   40..      ack 1-0-1 = unknown
                c3#1   50..60    take 1 9 0 = [1-1-1:6]            @4-0
                """ + END);
    }

    @Test
    void anItemOvertakesOneThatWaitsForItsRetry() {
        String overtaken = TAKEN + """
                c2#2   40..50    release 1-0-1 100 = 0             @3-0
                c3#1   60..70    take 1 9 0 = [1-1-1:6]            @4-0
                """;
        assertBroken(IN_ORDER, "got the later item 6", overtaken + "c3#2 200..210 take 1 9 0 = [1-0-2:5] @5-0\n" + END);
        assertBroken(IN_ORDER, "got the later item 6", overtaken + "c3#2 200..210 take 1 9 0 = [1-2-1:5] @5-0\n" + END);
    }

    @Test
    void anItemOvertakesOneWhoseLeaseHasExpired() {
        assertBroken(IN_ORDER, "still found item 5", TAKEN + """
                c3#1 1100..1110  take 1 9 0 = [1-1-1:6]            @3-0
                c2#2 1200..1210  ack 1-0-1 = 0                     @4-0
                """ + END);
    }

    @Test
    void aGroupStaysBlocked() {
        assertBroken(IN_ORDER, "never delivered", TAKEN + """
                c2#2   40..50    ack 1-0-1 = 0                     @3-0
                c3#1   60..70    take 1 9 0 = QUEUE_EMPTY          @4-0
                c3#2   80..90    purge 1 = 1                       @5-0
                """);
    }

    @Test
    void aGroupDoesNotHoldBackItsOwnFirstItem() {
        assertBroken(READY, "passed over item 5", TAKEN + """
                c2#2   40..50    release 1-0-1 0 = 0               @3-0
                c3#1   60..70    take 1 9 0 = QUEUE_EMPTY          @4-0
                c3#2   80..90    take 1 9 0 = [1-0-2:5,1-1-1:6]    @5-0
                """ + END);
    }

    // ---- rate

    @Test
    void aBurstAndThenTheRateAreAllowed() {
        assertHolds("""
                c1#1    0..10    pace 1 4/s 0 = 0                  @1-0
                c1#2   12..14    push 1 5,6,7,8 = 4                @2-0
                c2#1   20..30    take 1 9 0 = [1-0-1:5,1-1-1:6]    @3-0
                c2#2   40..50    take 1 9 0 = QUEUE_EMPTY          @4-0
                c2#3   60..270   take 1 9 0 = [1-2-1:7]            @5-0
                c1#3  280..290   pace 1 none 0 = 0                 @6-0
                c2#4  300..310   take 1 9 0 = [1-3-1:8]            @7-0
                """ + END);
    }

    @Test
    void aBurstIsTooLarge() {
        assertBroken(RATE, "faster than 4/s: 3 deliveries in at most 10 ms", """
                c1#1    0..10    pace 1 4/s 0 = 0                  @1-0
                c1#2   12..14    push 1 5,6,7 = 3                  @2-0
                c2#1 9020..9030  take 1 9 0 = [1-0-1:5,1-1-1:6,1-2-1:7] @3-0
                """ + END);
    }

    @Test
    void aNewLeaderStartsTheRateAgain() {
        assertBroken(RATE, "faster than 1/10s: 2 deliveries in at most 3010 ms", """
                c1#1    0..10    pace 1 1/10s 0 = 0                @1-0
                c1#2   12..14    push 1 5,6 = 2                    @2-0
                c2#1   20..30    take 1 9 0 = [1-0-1:5]            @3-0
                outage 1000..3000
                c2#2 3020..3030  take 1 9 0 = [1-1-1:6]            @5-0
                """ + END);
    }

    @Test
    void aLateAnswerHidesNoDeliveryThatCameTooEarly() {
        assertBroken(RATE, "2 deliveries in at most 40 ms", """
                c1#1    0..10    pace 1 1/10s 0 = 0                @1-0
                c1#2   12..14    push 1 5,6 = 2                    @2-0
                c2#1   20..30    take 1 9 0 = [1-0-1:5]            @3-0
                c2#2   40..20000 take 1 9 0 = [1-1-1:6]            @4-0
                c3#1   50..60    take 1 9 0 = QUEUE_EMPTY          @5-0
                """ + END);
    }

    // ---- leased items

    @Test
    void anExpiredLeaseDoesNotCountAndIsNotExtendedAtTheLimit() {
        assertHolds(ONE_LEASE + """
                c3#1   40..50    take 1 9 1000 = QUEUE_EMPTY       @4-0
                c1#3   60..70    pace 1 none 2 = 0                 @5-0
                c3#2   80..90    take 1 9 5000 = [1-1-1:6]         @6-0
                c1#4 1100..1110  pace 1 none 1 = 0                 @7-0
                c2#2 1120..1130  extend 1-0-1 1000 = LEASE_LOST    @8-0
                c3#3 1140..1150  ack 1-1-1 = 0                     @9-0
                c3#4 1160..1170  take 1 9 0 = [1-0-2:5]            @10-0
                """ + END);
    }

    @Test
    void aRunningLeaseIsNotExtendedAtTheLimit() {
        assertBroken(SETTLEMENTS, "a good lease was refused", ONE_LEASE + """
                c2#2   40..50    extend 1-0-1 1000 = LEASE_LOST    @4-0
                c3#1 1160..1170  take 1 9 0 = [1-0-2:5,1-1-1:6]    @5-0
                """ + END);
    }

    @Test
    void aTakeExceedsTheLimit() {
        assertBroken(MAX_LEASED, "more than 1 leased", ONE_LEASE + """
                c3#1   40..50    take 1 9 1000 = [1-1-1:6]         @4-0
                c3#2   60..70    all ack 1-0-1 + ack 1-1-1 = 0     @5-0
                """ + END);
    }

    @Test
    void anExtensionOfAnExpiredLeaseExceedsTheLimit() {
        assertBroken(MAX_LEASED, "leased item 5 beside [6]", ONE_LEASE + """
                c3#1 1100..1110  take 1 9 1000 = [1-1-1:6]         @4-0
                c2#2 1120..1130  extend 1-0-1 1000 = 0             @5-0
                c3#2 1140..1150  all ack 1-0-1 + ack 1-1-1 = 0     @6-0
                """ + END);
    }

    @Test
    void aThrottledQueueMayAnswerNothingButPassesOverNoItem() {
        String expired = ONE_LEASE + """
                c3#1   40..5000  take 1 9 0 = QUEUE_EMPTY          @4-0
                """;
        assertBroken(READY, "passed over item 5", """
                c1#1    0..10    pace 1 none 1 = 0                 @1-0
                c1#2   12..14    push 1 5,6 = 2                    @2-0
                c2#1   20..30    take 1 1 0 = [1-1-1:6]            @3-0
                c2#2   40..50    take 1 1 0 = [1-0-1:5]            @4-0
                """ + END);
        assertHolds(expired + "c3#2 5010..5020 take 1 9 0 = [1-0-2:5,1-1-1:6] @5-0\n" + END);
    }
}
