package org.ftqueue.it.check.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.check.work.WorkClaims.assertBroken;
import static org.ftqueue.it.check.work.WorkClaims.assertHolds;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.it.check.Verdict;
import org.junit.jupiter.api.Test;

/** For each claim a history that breaks it and no other, beside one that is allowed. Times are in milliseconds here. */
class WorkChecksTest {
    private static final String PUSHED = """
            c1#1    0..10    push 1 5,6 = 2               @1-0
            """;
    private static final String END = """
            c9#1 9000..9010  take 1,2 9 0 = QUEUE_EMPTY   @99-0
            c9#2 9020..9030  purge 1 = 0                  @99-1
            c9#3 9040..9050  purge 2 = 0                  @99-2
            """;

    @Test
    void workIsTakenReleasedExtendedAndAcknowledged() {
        assertHolds(PUSHED + """
                c2#1   20..30    take 1 1 1000 = [1-0-1:5]    @2-0
                c3#1   20..31    take 1 1 1000 = [1-1-1:6]    @3-0
                c2#2   40..50    release 1-0-1 0 = 0          @4-0
                c3#2   40..51    extend 1-1-1 2000 = 0        @5-0
                c2#3   60..70    take 2,1 9 500 = [1-0-2:5]   @6-0
                c2#4   80..90    all ack 1-0-2 + push 2 7 = 0 @7-0
                c2#5   92..95    ack 1-0-2 = LEASE_LOST       @8-0
                c3#3 1500..1510  ack 1-1-1 = 0                @9-0
                c2#6 1600..1610  take 2 1 0 = [2-0-1:7]       @10-0
                """ + END);
    }

    @Test
    void anItemIsAcknowledgedOnce() {
        assertBroken("No item was acknowledged twice", "acknowledged twice", """
                c1#1    0..10    push 1 5 = 1                 @1-0
                c2#1   20..30    take 1 1 1000 = [1-0-1:5]    @2-0
                c2#2   40..50    ack 1-0-1 = 0                @3-0
                c3#1   60..70    take 1 1 1000 = [1-1-1:5]    @4-0
                c3#2   80..90    ack 1-1-1 = 0                @5-0
                """ + END);
    }

    @Test
    void aLateAckDoesNotStealTheItem() {
        assertBroken(
                "At most one lease of an item was good",
                "was applied, but the item was given to c3#1",
                PUSHED + """
                c2#1   20..30    take 1 2 1000 = [1-0-1:5,1-1-1:6] @2-0
                c2#2   40..50    ack 1-1-1 = 0                @3-0
                c3#1 1100..1110  take 1 1 1000 = [1-0-2:5]    @4-0
                c2#3 1200..1210  ack 1-0-1 = 0                @5-0
                """ + END);
    }

    @Test
    void deliveriesAreCounted() {
        assertBroken("At most one lease of an item was good", "as delivery 1 and 1", """
                c1#1    0..10    push 1 5 = 1                 @1-0
                c2#1   20..30    take 1 1 1000 = [1-0-1:5]    @2-0
                c3#1 1100..1110  take 1 1 1000 = [1-0-1:5]    @3-0
                c3#2 1200..1210  ack 1-0-1 = 0                @4-0
                """ + END);
    }

    @Test
    void aLeaseLastsAsLongAsItWasGiven() {
        assertBroken("No lease and no delay ended early", "at most 910 ms after c2#1", PUSHED + """
                c2#1  200..210   take 1 2 1000 = [1-0-1:5,1-1-1:6] @2-0
                c2#2  240..250   ack 1-1-1 = 0                @3-0
                c3#1 1100..1110  take 1 1 1000 = [1-0-2:5]    @4-0
                c3#2 1120..1130  ack 1-0-2 = 0                @5-0
                """ + END);
    }

    @Test
    void anOutageDoesNotCount() {
        String history = PUSHED + """
                c2#1   20..30    take 1 2 1000 = [1-0-1:5,1-1-1:6] @2-0
                c2#2   40..50    ack 1-1-1 = 0                @3-0
                c3#1 1600..1700  take 1 1 1000 = [1-0-2:5]    @4-0
                c3#2 1720..1730  ack 1-0-2 = 0                @5-0
                """ + END;
        assertHolds(history);
        assertBroken("No lease and no delay ended early", "at most 680 ms after c2#1", history + "outage 500..1500\n");
    }

    @Test
    void anOutageCountsForTheDelayOfAPushButNotForThatOfARetry() {
        String history = """
                c1#1    0..10    push 1 5 delay 1500 = 0      @1-0
                c2#1 1600..1610  take 1 1 1000 = [1-0-1:5]    @2-0
                c2#2 1620..1630  release 1-0-1 1500 = 0       @3-0
                c2#3 3200..3210  take 1 1 1000 = [1-0-2:5]    @4-0
                c2#4 3220..3230  ack 1-0-2 = 0                @5-0
                """ + END + "outage 500..1500\n";
        String claim = "No lease and no delay ended early";
        assertHolds(history);
        assertBroken(claim, "at most 1610 ms after c1#1", history.replace("delay 1500", "delay 1700"));
        assertBroken(claim, "at most 590 ms after c2#2", history + "outage 2000..3000\n");
    }

    @Test
    void readyItemsComeInTheOrderOfTheirPushes() {
        assertBroken("Ready items came in their order", "passed over item 5, which was ready", PUSHED + """
                c2#1   20..30    take 1 1 0 = [1-1-1:6]       @2-0
                c2#2   40..50    take 1 1 0 = [1-0-1:5]       @3-0
                """ + END);
        assertBroken("Ready items came in their order", "passed over item 5, which was ready", PUSHED + """
                c2#1   20..30    take 1 1 0 = QUEUE_EMPTY     @2-0
                c2#2   40..50    take 1 2 0 = [1-0-1:5,1-1-1:6] @3-0
                """ + END);
    }

    @Test
    void nothingIsLostOrInvented() {
        String claim = "Every item was acknowledged, popped, deleted or purged in the end";
        assertBroken(claim, "lost: of 1 items", PUSHED + """
                c2#1   20..30    take 1 1 0 = [1-0-1:5]       @2-0
                """ + END);
        assertBroken(claim, "invented: c2#1", PUSHED + """
                c2#1   20..30    take 1 3 0 = [1-0-1:5,1-1-1:6,1-2-1:7] @2-0
                """ + END);
        assertBroken(claim, "stored again under its key", """
                c1#1    0..10    push 1 5 key k = 1           @1-0
                c1#2   12..15    push 1 6 key k = 2           @2-0
                c2#1   20..30    take 1 2 0 = [1-0-1:5,1-1-1:6] @3-0
                """ + END);
        assertHolds(PUSHED + """
                c1#2   12..15    push 1 7 key k = 3           @2-0
                c1#3   16..18    push 1 8 key k = -1          @3-0
                c2#1   20..30    purge 1 = 3                  @4-0
                """ + END);
    }

    @Test
    void aGoodLeaseCanBeUsedAndOnlyOnce() {
        String claim = "Repeated and late settlements changed nothing";
        assertBroken(claim, "a good lease was refused: c2#2", """
                c1#1    0..10    push 1 5 = 1                 @1-0
                c2#1   20..30    take 1 1 1000 = [1-0-1:5]    @2-0
                c2#2   40..50    ack 1-0-1 = LEASE_LOST       @3-0
                c3#1 1100..1110  take 1 1 0 = [1-0-2:5]       @4-0
                """ + END);
        assertBroken(claim, "settled twice: c2#3", """
                c1#1    0..10    push 1 5 = 1                 @1-0
                c2#1   20..30    take 1 1 1000 = [1-0-1:5]    @2-0
                c2#2   40..50    release 1-0-1 0 = 0          @3-0
                c2#3   60..70    extend 1-0-1 10 = 0          @4-0
                c3#1 1100..1110  take 1 1 0 = [1-0-2:5]       @5-0
                """ + END);
    }

    @Test
    void aDeadWorkersItemIsReadyAgainInTime() {
        // Somebody is answered all the time: a leader is there.
        String busy = IntStream.range(1, 39)
                .mapToObj(i -> "c8#%d %d..%d take 2 1 0 = QUEUE_EMPTY @3-%d\n".formatted(i, i * 80, i * 80 + 1, i))
                .collect(Collectors.joining());
        String history = """
                c1#1    0..10    push 1 5 = 1                 @1-0
                c2#1   20..30    take 1 1 1000 = [1-0-1:5]    @2-0
                c3#1 3100..3110  take 1 1 1000 = QUEUE_EMPTY  @4-0
                c3#2 3900..3910  take 1 1 0 = [1-0-2:5]       @5-0
                """ + END;
        assertHolds(history);
        assertBroken("Items of dead workers were ready again in time", "c3#1", history + busy);
    }

    @Test
    void aTransactionIsSeenWholeOrNotAtAll() {
        String claim = "Each transaction was seen whole or not at all";
        String taken = """
                c1#1    0..10    push 1 5 = 1                 @1-0
                c2#1   20..30    take 1 1 1000 = [1-0-1:5]    @2-0
                """;
        String again = """
                c3#1 1100..1110  take 1 1 0 = [1-0-2:5]       @5-0
                """;
        String result = """
                c3#2 1200..1210  take 2 1 0 = [2-0-1:7]       @6-0
                """;
        String unknown = taken + "c2#2 40.. all ack 1-0-1 + push 2 7 = unknown\n";
        assertHolds(unknown + again + END);
        assertHolds(unknown + result + END);
        assertBroken(claim, "only [push 2 7]", unknown + again + result + END);
        assertBroken(claim, "only [ack 1-0-1]", unknown + END);
        assertBroken(
                claim,
                "only [push 2 7]",
                taken + "c2#2 40..50 all push 2 7 + ack 1-0-1 = LEASE_LOST @3-0\n" + again + result + END,
                "Every item was acknowledged, popped, deleted or purged in the end",
                "Repeated and late settlements changed nothing");
    }

    @Test
    void aQueueThatWasNotPurgedSaysNothingOfWhatIsLeft() {
        assertThat(WorkChecks.verdicts(WorkHistoryText.read(PUSHED)))
                .containsEntry(
                        "Every item was acknowledged, popped, deleted or purged in the end",
                        new Verdict.Undecided("queue 1 was not purged at the end"));
    }

    @Test
    void aHistoryComesBackAsItWasWritten() {
        WorkHistory history = WorkHistoryText.read(PUSHED + """
                c1#2   12..20    push 1 7 delay 500 key k = 2 @2-0
                c2#1   21..30    take 1,2 2 1000 = [1-0-1:5,1-1-1:6] @3-0
                c2#2   31..      all reject 1-1-1 + release 1-0-1 9 + push 2 8 = unknown
                outage 60..90
                """ + END);
        assertThat(WorkHistoryText.read(WorkHistoryText.write(history))).isEqualTo(history);
    }
}
