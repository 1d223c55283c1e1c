package org.ftqueue.it.check.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.check.work.WorkClaims.assertBroken;
import static org.ftqueue.it.check.work.WorkClaims.assertHolds;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Histories with the operations of level 3: those that break the claims about them, and those in which they excuse exactly what they
 * must in the other claims. Queue 2 is the dead-letter queue of queue 1. Times are in milliseconds.
 */
class ItemChecksTest {
    private static final String DELETED = "No deleted item came again";
    private static final String RETRIED = "Each retried dead letter came once";
    private static final String PAUSED = "No paused queue delivered an item";
    private static final String IDS = "No id was given twice, and each item kept its id";
    private static final String ORDER = "Ready items came in their order";
    private static final String ITEMS = "Every item was acknowledged, popped, deleted or purged in the end";
    private static final String ONCE = "No item was acknowledged twice";
    private static final String EARLY = "No lease and no delay ended early";

    private static final String PUSHED = """
            c1#1    0..10    push 1 5 ids = 1 ids 1-0          @1-0
            """;
    private static final String TAKEN = PUSHED + """
            c2#1   20..30    take 1 1 1000 ids = [1-0-1:5:1-0] @2-0
            """;
    private static final String DEAD = TAKEN + """
            c2#2   40..50    reject 1-0-1 reason = 0           @3-0
            """;
    private static final String RETURNED = DEAD + """
            c3#1   60..70    retry 1 1-0 = found dead          @4-0
            """;
    private static final String END = """
            c9#1 9000..9010  take 1,2 9 0 = QUEUE_EMPTY        @99-0
            c9#2 9020..9030  purge 1 = 0                       @99-1
            c9#3 9040..9050  purge 2 = 0                       @99-2
            """;
    private static final String EVERYTHING = RETURNED + """
            c3#2   72..74    retry 1 1-0,1-9 = found ready,none @5-0
            c1#2   76..78    push 1 6,7 delay 5000 ids = 1 ids 1-2,1-3 @6-0
            c3#3   80..82    list 1 9 = {1-0:5:ready,1-2:6:delayed,1-3:7:delayed} @7-0
            c3#4   84..86    list 1 9 state dead = {}          @8-0
            c3#5   88..90    pause 1 = 1                       @9-0
            c2#3   92..94    take 1 1 1000 = QUEUE_EMPTY       @10-0
            c3#6   96..98    retry 1 1-2 = found delayed       @11-0
            c3#7  100..102   delete 1 1-3 = found delayed      @12-0
            c3#8  104..106   resume 1 = 1                      @13-0
            c2#4  108..110   take 1 9 1000 ids = [1-1-1:5:1-0,1-2-1:6:1-2] @14-0
            c2#5  112..114   release 1-1-1 0 uncounted = 0     @15-0
            c3#9  116..118   delete 1 1-2 = found leased       @16-0
            c2#6  120..122   all ack 1-2-1 + push 2 8 = LEASE_LOST @17-0
            c2#7  124..126   take 1 9 0 = [1-1-2:5]            @18-0
            """ + END;

    @Test
    void itemsAreListedDeletedRetriedAndPaused() {
        assertHolds(EVERYTHING);
        assertThat(WorkChecks.verdicts(WorkHistoryText.read(EVERYTHING))).containsKeys(DELETED, RETRIED, PAUSED, IDS);
    }

    @Test
    void aHistoryComesBackAsItWasWritten() {
        WorkHistory history = WorkHistoryText.read(EVERYTHING);
        assertThat(WorkHistoryText.write(history)).isEqualTo(EVERYTHING.replaceAll(" +", " "));
    }

    @Test
    void nothingIsClaimedOfOperationsThatAHistoryDoesNotHave() {
        assertThat(WorkChecks.verdicts(WorkHistoryText.read("c1#1 0..10 push 1 5 = 1 @1-0\n" + END)))
                .containsKey(ITEMS)
                .doesNotContainKeys(DELETED, RETRIED, PAUSED, IDS);
    }

    // ---- delete

    @Test
    void aDeletedItemIsNotDeliveredListedOrFoundAgain() {
        String deleted = PUSHED + "c3#1 20..30 delete 1 1-0 = found ready @2-0\n";
        assertHolds(deleted + "c3#2 40..50 delete 1 1-0 = found none @3-0\n" + END);
        for (String again : new String[] {
            "take 1 1 0 = [1-0-1:5]",
            "list 1 9 = {1-0:5:ready}",
            "delete 1 1-0 = found ready",
            "retry 1 1-0 = found ready"
        }) {
            assertBroken(DELETED, "deleted and still there: c3#2", deleted + "c3#2 40..50 " + again + " @3-0\n" + END);
        }
    }

    @Test
    void theHolderOfADeletedItemLosesItsLease() {
        String deleted = TAKEN + "c3#1 40..50 delete 1 1-0 = found leased @3-0\n";
        assertHolds(deleted + "c2#2 60..70 ack 1-0-1 = LEASE_LOST @4-0\n" + END);
        assertBroken(DELETED, "deleted and still there: c2#2", deleted + "c2#2 60..70 ack 1-0-1 = 0 @4-0\n" + END);
    }

    @Test
    void onlyADeleteThatFoundTheItemOrIsUnknownExplainsItsLoss() {
        assertBroken(ITEMS, "lost: of 1 items", PUSHED + "c3#1 20..30 delete 1 1-0 = found none @2-0\n" + END);
        String unknown = PUSHED + "c3#1 20.. delete 1 1-0 = unknown\n";
        assertHolds(unknown + END);
        assertHolds(unknown + "c2#1 40..50 take 1 1 0 = [1-0-1:5] @3-0\n" + END);
    }

    @Test
    void aListingShowsNoAcknowledgedOrInventedItem() {
        String done = TAKEN + "c2#2 40..50 ack 1-0-1 = 0 @3-0\n";
        assertBroken(ONCE, "still there: c3#1", done + "c3#1 60..70 list 1 9 = {1-0:5:leased} @4-0\n" + END);
        assertBroken(ITEMS, "invented: c3#1", done + "c3#1 60..70 list 1 9 = {1-1:6:ready} @4-0\n" + END);
    }

    @Test
    void deletionsShowWhatATransactionDid() {
        String unknown = TAKEN + "c2#2 40.. all ack 1-0-1 + push 2 7 = unknown\n";
        String inputDeleted = "c3#1 60..70 delete 1 1-0 = found leased @4-0\n";
        String resultDeleted = """
                c3#2 80..90   list 2 9 = {2-0:7:ready}   @5-0
                c3#3 92..94   delete 2 2-0 = found ready @6-0
                """;
        assertHolds(unknown + inputDeleted + END);
        assertHolds(unknown + resultDeleted + END);
        assertBroken(
                "Each transaction was seen whole or not at all",
                "only [push 2 7]",
                unknown + inputDeleted + resultDeleted + END);
    }

    // ---- retry

    @Test
    void aRetriedItemIsNoDeadLetterAnyMore() {
        String taken = "c2#3 100..110 take 1 1 0 = [1-1-1:5] @6-0\n" + END;
        for (String again :
                new String[] {"retry 1 1-0 = found dead", "list 1 9 = {1-0:5:dead}", "list 2 9 = {1-0:5:ready}"}) {
            assertBroken(
                    RETRIED, "still a dead letter: c3#2", RETURNED + "c3#2 80..90 " + again + " @5-0\n" + taken, ORDER);
        }
        assertBroken(
                RETRIED, "still a dead letter: c2#3", RETURNED + "c2#3 80..90 take 2 1 0 = [2-0-1:5] @5-0\n" + END);
    }

    @Test
    void aRetriedItemComesOnceForEachRetry() {
        String deadAgain = RETURNED + """
                c2#3   80..90    take 1 1 1000 = [1-1-1:5]     @5-0
                c2#4  100..110   reject 1-1-1 = 0              @6-0
                """;
        String again = "c2#5 140..150 take 1 1 0 = [1-2-1:5] @8-0\n" + END;
        assertHolds(deadAgain + "c3#2 120..130 retry 2 1-0 = found dead @7-0\n" + again);
        assertHolds(deadAgain + "c3#2 120.. retry 2 1-0 = unknown\n" + again);
        assertBroken(RETRIED, "came twice: c2#5", deadAgain + again);
        assertBroken(RETRIED, "never came: item 5", RETURNED + END, ITEMS);
    }

    @Test
    void aRetriedItemBeginsWithNoDeliveries() {
        String second = "c2#3 1200..1210 take 1 1 0 = [1-1-2:5] @6-0\n" + END;
        assertBroken(RETRIED, "deliveries kept: c2#3", RETURNED + second);
        assertHolds(
                RETURNED + "c4#1 80.. take 1 1 1000 = unknown\nc5#1 90..95 take 1 1 0 = QUEUE_EMPTY @5-0\n" + second);
    }

    @Test
    void aRetriedItemIsReadyAtTheEndOfItsQueue() {
        String behind = DEAD + """
                c1#2   52..54    push 1 6 = 1                  @3-1
                c3#1   60..70    retry 1 1-0 = found dead      @4-0
                """;
        assertHolds(behind + "c2#3 80..90 take 1 2 0 = [1-1-1:6,1-2-1:5] @5-0\n" + END);
        assertBroken(ORDER, "behind a later one", behind + "c2#3 80..90 take 1 2 0 = [1-2-1:5,1-1-1:6] @5-0\n" + END);
        assertBroken(ORDER, "passed over item 5", RETURNED + """
                c2#3   80..90    take 1 1 0 = QUEUE_EMPTY      @5-0
                c2#4  100..110   take 1 1 0 = [1-1-1:5]        @6-0
                """ + END);
    }

    @Test
    void aRetryEndsADelayButNoLease() {
        String delayed = "c1#1 0..10 push 1 5 delay 5000 ids = 0 ids 1-0 @1-0\n";
        String taken = "c2#2 60..70 take 1 1 0 = [1-0-1:5] @4-0\n" + END;
        String retried = delayed + "c3#1 20..30 retry 1 1-0 = found delayed @2-0\n";
        assertHolds(retried + taken);
        assertHolds(delayed + "c3#1 20.. retry 1 1-0 = unknown\n" + taken);
        assertBroken(EARLY, "too early", delayed + "c3#1 20..30 retry 1 1-0 = found none @2-0\n" + taken);
        assertBroken(ORDER, "passed over item 5", retried + "c2#1 40..50 take 1 1 0 = QUEUE_EMPTY @3-0\n" + taken);
        assertBroken(EARLY, "too early", TAKEN + """
                c3#1   40..50    retry 1 1-0 = found dead      @3-0
                c4#1   60..70    take 1 1 0 = [1-1-1:5]        @4-0
                """ + END);
    }

    // ---- pause

    @Test
    void aPausedQueueDeliversNothing() {
        String paused = PUSHED + "c3#1 20..30 pause 1 = 1 @2-0\n";
        String taken = "c2#1 60..70 take 2,1 1 0 = [1-0-1:5] @4-0\n" + END;
        assertBroken(PAUSED, "delivered while paused: c2#1", paused + taken);
        assertHolds(paused + "c3#2 40..50 resume 1 = 1 @3-0\n" + taken);
        assertHolds(paused + "c3#2 40.. resume 1 = unknown\n" + taken);
        assertBroken(PAUSED, "delivered while paused: c2#1", paused + "c3#2 80.. resume 1 = unknown\n" + taken);
    }

    @Test
    void onlyPauseAndResumeChangeWhetherAQueueIsPaused() {
        String paused = "c3#1 20..30 pause 1 = 1 @2-0\n";
        assertHolds(paused + "c3#2 40..50 pause 1 = 0 @3-0\nc3#3 60..70 resume 2 = 0 @4-0\n" + END);
        assertBroken(PAUSED, "pause forgotten: c3#2", paused + "c3#2 40..50 resume 1 = 0 @3-0\n" + END);
        assertBroken(PAUSED, "pause forgotten: c3#2", paused + "c3#2 40..50 pause 1 = 1 @3-0\n" + END);
        assertBroken(PAUSED, "paused without a pause: c3#2", paused + "c3#2 40..50 pause 2 = 0 @3-0\n" + END);
    }

    @Test
    void aPauseExcusesOnlyItsQueueAndOnlyWhileItLasts() {
        String history = PUSHED + """
                c3#1   20..30    pause %1$d = 1                @2-0
                c3#2   %2$s      resume %1$d = 1               @%3$d-0
                c2#1   60..70    take 1 1 0 = QUEUE_EMPTY      @4-0
                c2#2  100..110   take 1 1 0 = [1-0-1:5]        @6-0
                """ + END;
        assertHolds(history.formatted(1, "80..90", 5));
        assertBroken(ORDER, "passed over item 5", history.formatted(2, "80..90", 5));
        assertBroken(ORDER, "passed over item 5", history.formatted(1, "40..50", 3));
    }

    @Test
    void anExpiredLeaseWaitsForTheResume() {
        // Somebody is answered all the time: a leader is there.
        String busy = IntStream.range(1, 39)
                .mapToObj(i -> "c8#%d %d..%d take 3 1 0 = QUEUE_EMPTY @3-%d\n".formatted(i, i * 80, i * 80 + 1, i))
                .collect(Collectors.joining());
        String history = TAKEN + busy + """
                c3#1   40..50    pause %1$d = 1                @3-0
                c4#1 3100..3110  take 1 1 1000 = QUEUE_EMPTY   @4-0
                c3#2 3200..3210  resume %1$d = 1               @5-0
                c4#2 3900..3910  take 1 1 0 = [1-0-2:5]        @6-0
                """ + END;
        assertHolds(history.formatted(1));
        assertBroken("Items of dead workers were ready again in time", "c4#1", history.formatted(2));
    }

    // ---- ids

    @Test
    void anIdIsGivenOnce() {
        assertBroken(IDS, "id given twice: 1-0 is item 5", PUSHED + """
                c2#1   20..30    take 1 1 0 = [1-0-1:5]        @2-0
                c1#2   40..50    push 1 6 = 1                  @3-0
                c2#2   60..70    take 1 1 0 ids = [1-1-1:6:1-0] @4-0
                """ + END);
        assertBroken(IDS, "not one id for each item", """
                c1#1    0..10    push 1 5,6 ids = 2 ids 1-0    @1-0
                c2#1   20..30    purge 1 = 2                   @2-0
                """ + END);
    }

    @Test
    void anItemKeepsItsIdAsADeadLetterAndThroughARetry() {
        String dead = DEAD + "c2#3 80..90 take 2 1 0 ids = [2-0-1:5:%s] @5-0\n" + END;
        String retried = RETURNED + "c2#3 80..90 take 1 1 0 ids = [1-1-1:5:%s] @5-0\n" + END;
        assertHolds(dead.formatted("1-0"));
        assertHolds(retried.formatted("1-0"));
        assertBroken(IDS, "id changed: item 5 is 1-0", dead.formatted("2-0"));
        assertBroken(IDS, "id changed: item 5 is 1-0", retried.formatted("1-1"));
    }
}
