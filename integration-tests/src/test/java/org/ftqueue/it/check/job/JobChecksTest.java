package org.ftqueue.it.check.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.work.WorkHistoryText;
import org.junit.jupiter.api.Test;

/** Right histories, each with changes that must break one claim. Their events are 10 ms apart. */
class JobChecksTest {
    private static final String JOBS = "No job was lost";
    private static final String BATCHES = "Each batch";
    private static final String KEYS = "Each unique key";
    private static final String RESULTS = "Each result";
    private static final String LIMITS = "Each tenant stayed";
    private static final String TURNS = "Each tenant got";

    @Test
    void aJobEndsOnce() {
        Example example = new Example(JOBS, """
                push 1 5,6 ids = 2 ids 1-0,1-1
                take 1 1 1 ids = [1-0-1:5:1-0]
                take 1 1 900 ids = [1-0-2:5:1-0]
                ack 1-0-1 = LEASE_LOST
                reject 1-0-2 = 0
                move 2 1 9 = 1
                delete 1 1-1 = found ready
                take 1 9 0 ids = [1-2-1:5:1-0]
                purge 1 = 0
                """);
        example.assertBrokenBy("take 1 1 1 ", "take 1 1 900 ", "leased job 5 was delivered");
        example.assertBrokenBy("LEASE_LOST", "0", "a lost lease was accepted");
        example.assertBrokenBy("1-0-2 = 0", "1-0-2 = LEASE_LOST", "a valid lease was refused");
        example.assertBrokenBy("9 = 1", "9 = 2", "more dead letters");
        example.assertBrokenBy("found ready", "found none", "wrong state");
        example.assertBrokenBy("1-2-1:5", "1-2-1:6", "deleted job 6 was delivered");
        example.assertBrokenBy("1-2-1:5", "1-2-1:7", "never pushed");
        example.assertBrokenBy("1-2-1:5:1-0", "1-2-1:5:1-0:(group=a)", "belongs to the unnamed tenant");
        example.assertBrokenBy("[1-2-1:5:1-0]", "QUEUE_EMPTY", "lost or stuck");
        example.assertBrokenBy("purge 1 = 0", "purge 1 = 1", "items were left");
    }

    @Test
    void aFollowUpComesOnceWithExactCounts() {
        Example example = new Example(BATCHES, """
                open b 2 then 9 = 0
                push 1 5,6 batch b ids = 2 ids 1-0,1-1
                close b = 0
                push 1 4 batch b = BATCH_CLOSED
                take 1 2 900 ids = [1-0-1:5:1-0:(in=b),1-1-1:6:1-1:(in=b)]
                reject 1-0-1 = 0
                all ack 1-1-1 + push 1 7 batch b = 0
                show-batch b = (done=1;failed=1;pending=1;state=closed)
                take 1 1 0 ids = [1-2-1:7:1-2:(in=b)]
                retry 1 1-0 = found dead
                take 2 1 0 ids = [2-0-1:9:2-0:(batch=b;done=2;failed=1)]
                take 2 1 0 ids = QUEUE_EMPTY
                purge 2 = 0
                """);
        example.assertBrokenBy("done=2", "done=3", "wrong counts");
        example.assertBrokenBy("done=2;failed=1", "done=2;failed=0", "wrong counts");
        example.assertBrokenBy("pending=1", "pending=0", "expected closed batch b");
        example.assertBrokenBy("(done=1;failed=1;pending=1;state=closed)", "NO_SUCH_BATCH", "expected closed batch b");
        example.assertBrokenBy("[1-2-1:7:1-2:(in=b)]", "BUSY", "a follow-up of closed batch");
        example.assertBrokenBy("QUEUE_EMPTY", "[2-1-1:9:2-1:(batch=b;done=2;failed=1)]", "a second follow-up");
        example.assertBrokenBy("[2-0-1:9:2-0:(batch=b;done=2;failed=1)]", "QUEUE_EMPTY", "no follow-up");
        example.assertBrokenBy("BATCH_CLOSED", "3", "not open");
        example.assertBrokenBy("close b = 0", "close b = BUSY", "an open batch refused");
        example.assertBrokenBy("1-2:(in=b)", "1-2", "is a member of b");
    }

    @Test
    void aFailedMemberBlocksItsBatchUntilItIsDoneOrTheBatchIsClosedAlways() {
        Example example = new Example(BATCHES, """
                open b 2 then 9 if all-done = 0
                open c 2 then 8 if all-done = 0
                push 1 5 batch b ids = 1 ids 1-0
                push 1 6 batch c ids = 2 ids 1-1
                close b = 0
                close c = 0
                take 1 2 900 ids = [1-0-1:5:1-0:(in=b),1-1-1:6:1-1:(in=c)]
                reject 1-0-1 = 0
                reject 1-1-1 = 0
                show-batch b = (done=0;failed=1;pending=0;state=blocked)
                take 2 1 0 ids = QUEUE_EMPTY
                retry 1 1-0 = found dead
                take 1 1 0 ids = [1-2-1:5:1-0:(in=b)]
                close-always c = 1
                take 2 2 0 ids = [2-0-1:9:2-0:(batch=b;done=1;failed=0),2-1-1:8:2-1:(batch=c;done=0;failed=1)]
                """);
        example.assertBrokenBy("state=blocked", "state=finished", "expected blocked batch b");
        example.assertBrokenBy(
                "QUEUE_EMPTY", "[2-0-1:9:2-0:(batch=b;done=0;failed=1)]", "a follow-up of blocked batch b");
        example.assertBrokenBy("close-always c", "close c", "a follow-up of blocked batch c");
    }

    @Test
    void aRemovedChildHasNoFollowUpAndHasFailed() {
        Example example = new Example(BATCHES, """
                open parent 2 then 9 = 0
                open child 2 then 8 batch parent = 0
                close parent = 0
                remove child = 0
                take 2 9 0 ids = [2-0-1:9:2-0:(batch=parent;done=0;failed=1)]
                """);
        example.assertBrokenBy("remove child", "close child", "a follow-up of closed batch parent");
        example.assertBrokenBy(":9:", ":8:", "a follow-up of open batch child");
    }

    @Test
    void aKeyUntilDoneIsTakenUntilItsJobLeaves() {
        Example example = new Example(KEYS, """
                push 1 5 unique k until-done ids = 1 ids 1-0
                take 1 1 900 ids = [1-0-1:5:1-0]
                push 1 6 unique k until-done ids = -1 ids 1-0
                ack 1-0-1 = 0
                push 1 7 unique k until-done ids = 1 ids 1-1
                """);
        example.assertBrokenBy("-1 ids 1-0", "1 ids 1-2", "a second job waits");
        example.assertBrokenBy("1 ids 1-1", "-1 ids 1-0", "no job waited");
    }

    @Test
    void aKeyIsTakenUntilTheFirstDelivery() {
        Example example = new Example(KEYS, """
                push 1 5 unique k ids = 1 ids 1-0
                push 1 6 unique k replace ids = -1 ids 1-0
                push 1 7 unique k ids = -1 ids 1-0
                take 1 1 900 ids = [1-0-1:6:1-0]
                release 1-0-1 0 = 0
                push 1 8 unique k ids = 2 ids 1-1
                """);
        example.assertBrokenBy("-1 ids 1-0", "2 ids 1-1", "a second job waits");
        example.assertBrokenBy("-1 ids 1-0", "-1 ids 1-3", "the id is not");
        example.assertBrokenBy(":6:", ":5:", "dropped or replaced");
        example.assertBrokenBy(":6:", ":7:", "dropped or replaced");
        example.assertBrokenBy("2 ids 1-1", "-1 ids 1-0", "no job waited");
    }

    @Test
    void aResultIsThatOfTheAcknowledgedLease() {
        Example example = new Example(RESULTS, """
                keep-done 1 900 = 0
                push 1 5 ids = 1 ids 1-0
                take 1 1 1 ids = [1-0-1:5:1-0]
                take 1 1 1 ids = [1-0-2:5:1-0]
                ack 1-0-1 result 6 = LEASE_LOST
                show-item 1 1-0 = (state=ready;value=5)
                ack 1-0-2 result 7 = 1
                show-item 1 1-0 = (result=7;state=done;value=5)
                show-item 1 1-0 = ITEM_GONE
                show-queue 1 = (acknowledged=1;evicted=1)
                """);
        example.assertBrokenBy("LEASE_LOST", "1", "the result of a lost lease");
        example.assertBrokenBy("result=7", "result=6", "with result 7");
        example.assertBrokenBy("result=7;", "", "with result 7");
        example.assertBrokenBy("7 = 1", "7 = 0", "without a result");
        example.assertBrokenBy("state=ready", "state=done", "expected leased job 5");
        example.assertBrokenBy("(state=ready;value=5)", "ITEM_GONE", "was not found");
        example.assertBrokenBy("evicted=1", "evicted=0", "done jobs are gone");
        example.assertBrokenBy("acknowledged=1", "acknowledged=2", "were acknowledged");
    }

    @Test
    void aJobHasTheCheckpointsOfItsValidLeases() {
        String history = """
                push 1 5 ids = 1 ids 1-0
                take 1 1 1 ids = [1-0-1:5:1-0]
                all checkpoint 1-0-1 a 6 + push 2 7 = 0
                checkpoint 1-0-1 progress 3 = 0
                take 1 1 900 ids = [1-0-2:5:1-0:(saved=a:6)]
                all checkpoint 1-0-1 a 8 + push 2 9 = LEASE_LOST
                release 1-0-2 900 = 0
                show-item 1 1-0 = (saved=a:6;state=delayed;value=5)
                restart 1 1-0 = found delayed
                take 1 1 0 ids = [1-0-3:5:1-0]
                take 2 9 0 ids = [2-0-1:7:2-0]
                """;
        Example example = new Example("Each checkpoint", history);
        example.assertBrokenBy("LEASE_LOST", "0", "the checkpoint of a lost lease");
        example.assertBrokenBy(":(saved=a:6)", "", "has saved a:6");
        example.assertBrokenBy("a:6;", "a:8;", "has saved a:6");
        example.assertBrokenBy("3 = 0", "3 = 1", "has saved a:6/progress:3");
        example.assertBrokenBy("restart", "retry", "has saved a:6");
        example.assertBrokenBy("found delayed", "found ready", "has saved a:6");
        example.assertBrokenBy("3:5:1-0", "3:5:1-0:(saved=a:6)", "has saved nothing");
        new Example(JOBS, history).assertBrokenBy("7:2-0", "7:2-0,2-1-1:9:2-1", "never pushed");
    }

    @Test
    void aCallIsSkippedWhileItsJobRemembersIt() {
        Example example = new Example("Each call", """
                push 1 5 ids = 1 ids 1-0
                take 1 1 1 ids = [1-0-1:5:1-0]
                call 1-0-1 a 6 = (id=1-1;remembered=true;skipped=false)
                take 1 1 900 ids = [1-0-2:5:1-0]
                call 1-0-2 a 7 = (id=1-1;remembered=true;skipped=true)
                call 1-0-1 a 8 = (id=1-2;remembered=false;skipped=false)
                checkpoint 1-0-2 row 9 = 1
                call 1-0-2 a 10 = (id=1-3;remembered=true;skipped=false)
                release 1-0-2 0 forgetting = 0
                take 1 1 900 ids = [1-0-3:5:1-0:(saved=row:9)]
                call 1-0-3 a 11 = (id=1-4;remembered=true;skipped=false)
                """);
        example.assertBrokenBy("skipped=true", "skipped=false", "remembers 1-1");
        example.assertBrokenBy("7 = (id=1-1", "7 = (id=1-9", "remembers 1-1");
        example.assertBrokenBy("1-3;remembered=true;skipped=false", "1-1;remembered=true;skipped=true", "no such call");
        example.assertBrokenBy("checkpoint 1-0-2 row", "checkpoint 1-0-2 progress", "remembers 1-1");
        example.assertBrokenBy(" forgetting", "", "remembers 1-3");
        example.assertBrokenBy("remembered=false", "remembered=true", "the call of a lost lease");
        example.assertBrokenBy("(id=1-2;remembered=false;skipped=false)", "LEASE_LOST", "refused for its lease");
        example.assertBrokenBy("1-4;remembered=true", "1-4;remembered=false", "was not remembered");
    }

    @Test
    void aJobThatAsksForItIsKeptWithoutASetting() {
        Example example = new Example(RESULTS, """
                push 1 5,6 ids = 2 ids 1-0,1-1
                take 1 2 900 ids = [1-0-1:5:1-0,1-1-1:6:1-1]
                ack 1-0-1 result 7 keep = 1
                ack 1-1-1 result 8 = 0
                show-item 1 1-0 = (result=7;state=done;value=5)
                show-item 1 1-1 = ITEM_GONE
                show-queue 1 = (acknowledged=2;evicted=0)
                """);
        example.assertBrokenBy("(result=7;state=done;value=5)", "ITEM_GONE", "done jobs are gone");
    }

    @Test
    void aRepairChangesOnlyTheDeadLetterThatWasSeen() {
        Example example = new Example("Each repair", """
                push 1 5 ids = 1 ids 1-0
                take 1 1 900 ids = [1-0-1:5:1-0]
                reject 1-0-1 reason = 0
                show-item 1 1-0 = (seen=1-0@10/30;state=dead;value=5)
                repair 1 1-0@10/20 6 = 0
                repair 1 1-0@10/30 7 = 1
                repair 1 1-0@10/30 8 = 0
                take 1 1 0 ids = [1-1-1:7:1-0]
                """);

        example.assertBrokenBy("6 = 0", "6 = 1", "was seen as");
        example.assertBrokenBy("7 = 1", "7 = 0", "was seen as");
        example.assertBrokenBy("8 = 0", "8 = 1", "was repaired");
        example.assertBrokenBy("7:1-0", "5:1-0", "expected ready job 7");
        example.assertBrokenBy("7:1-0", "7:1-1", "with the id 1-0");
    }

    @Test
    void aCancellationOrTheAcknowledgementWins() {
        Example example = new Example("No job was both", """
                push 1 5,6 ids = 2 ids 1-0,1-1
                take 1 2 900 ids = [1-0-1:5:1-0,1-1-1:6:1-1]
                ack 1-1-1 = 0
                cancel 1 1-0,1-1 = found leased,none
                ack 1-0-1 = LEASE_LOST
                show-item 1 1-0 = (state=cancelled;value=5)
                show-queue 1 = (acknowledged=1;cancelled=1;evicted=0)
                """);
        example.assertBrokenBy("LEASE_LOST", "0", "cancelled job 5 was acknowledged");
        example.assertBrokenBy("none", "leased", "acknowledged job 6 was cancelled");
        example.assertBrokenBy("state=cancelled", "state=done", "is shown as done");
        example.assertBrokenBy("cancelled=1", "cancelled=2", "1 jobs were cancelled");
    }

    @Test
    void aTenantKeepsItsLimits() {
        Example example = new Example(LIMITS, """
                fair 1 1 2 = 0
                push 1 5,6 group a = 2
                push 1 7 group a = LIMIT_EXCEEDED
                set-group 1 a 2 100/s 3 = 0
                take 1 1 900 ids = [1-0-1:5:1-0:(group=a)]
                take 1 1 900 ids = [1-1-1:6:1-1:(group=a)]
                unset-group 1 a = 0
                set-group 1 a 4 9/s 1 = 0
                show-group 1 a = (items=2;maxLeased=4;priority=1;rate=9/s)
                """);
        example.assertBrokenBy("LIMIT_EXCEEDED", "3", "2 of at most 2");
        example.assertBrokenBy("fair 1 1 2", "fair 1 1 3", "2 of at most 3");
        example.assertBrokenBy("100/s 3 = 0", "100/s 3 = BUSY", "more than 1 leases");
        example.assertBrokenBy("100/s", "1/s", "faster than 1/s");
        example.assertBrokenBy("items=2", "items=1", "expected");
    }

    @Test
    void tenantsTakeTurns() {
        Example example = new Example(TURNS, """
                fair 1 0 0 = 0
                set-group 1 b 0 none 3 = 0
                push 1 1,2,3 group a = 3
                push 1 4,5,6 group b = 6
                take 1 1 900 ids = [1-0-1:1:1-0:(group=a)]
                take 1 1 0 ids = [1-3-1:4:1-3:(group=b)]
                take 1 1 0 ids = [1-4-1:5:1-4:(group=b)]
                ack 1-0-1 = 0
                take 1 1 0 ids = [1-1-1:2:1-1:(group=a)]
                """);
        example.assertBrokenBy("none 3", "none 2", "an earlier priority");
        example.assertBrokenBy("ack 1-0-1", "extend 1-0-1 900", "fewer leases");
        example.assertBrokenBy("1-1-1:2:1-1:(group=a)", "1-5-1:6:1-5:(group=b)", "a longer wait");
        example.assertBrokenBy("1-1-1:2:1-1", "1-2-1:3:1-2", "overtook");
        example.assertBrokenBy("[1-1-1:2:1-1:(group=a)]", "QUEUE_EMPTY", "had a ready job");
    }

    @Test
    void aTenantIsPassedOnlyDuringAStallAndKeepsItsWait() {
        Example example = new Example(TURNS, """
                fair 1 0 0 = 0
                push 1 1 group a = 1
                push 1 4,5,6 group b = 4
                take 1 1 0 ids = [1-1-1:4:1-1:(group=b)]
                take 1 1 0 ids = [1-2-1:5:1-2:(group=b)]
                take 1 1 0 ids = [1-0-1:1:1-0:(group=a)]
                stall 0..55000000
                """);
        example.assertBrokenBy("..55", "..45", "a longer wait");
        example.assertBrokenBy("1-2-1:5:1-2", "1-3-1:6:1-3", "overtook");
        example.assertBrokenBy("1-0-1:1:1-0:(group=a)", "1-3-1:6:1-3:(group=b)", "a longer wait");
    }

    @Test
    void earlierJobsJoinTheTurnsUnseenButInOrder() {
        String history = """
                push 1 1,2 group a = 2
                push 1 3,4 group b = 4
                fair 1 0 0 = 0
                take 1 1 0 ids = QUEUE_EMPTY
                push 1 5,6 group a = 6
                take 1 1 0 ids = [1-4-1:5:1-4:(group=a)]
                take 1 1 0 ids = [1-2-1:3:1-2:(group=b)]
                take 1 1 0 ids = [1-0-1:1:1-0:(group=a)]
                ordered 1 = QUEUE_NOT_EMPTY
                """;
        Example example = new Example("A queue in use", history);
        example.assertBrokenBy("1-2-1:3:1-2", "1-3-1:4:1-3", "overtook");
        example.assertBrokenBy("QUEUE_NOT_EMPTY", "0", "counted as empty");
        new Example(TURNS, history).assertBrokenBy("1-0-1:1:1-0", "1-5-1:6:1-5", "overtook");
    }

    @Test
    void oneTenantIsPausedMovedAndPurged() {
        Example example = new Example("Each pause", """
                fair 1 0 0 = 0
                push 1 1,2 group a = 2
                push 1 3 group b = 3
                pause-group 1 a = 1
                take 1 1 900 ids = [1-2-1:3:1-2:(group=b)]
                reject 1-2-1 = 0
                move-group 2 1 a 9 = 0
                move-group 2 1 b 9 = 1
                purge-group 1 a = 2
                resume-group 1 a = 1
                """);
        example.assertBrokenBy("pause-group 1 a", "pause-group 1 b", "is paused");
        example.assertBrokenBy("a 9 = 0", "a 9 = 1", "expected 0");
        example.assertBrokenBy("b 9 = 1", "b 9 = 0", "expected 1");
        example.assertBrokenBy("1 a = 2", "1 a = 3", "expected 2");
        example.assertBrokenBy("resume-group 1 a = 1", "resume-group 1 a = 0", "expected 1");
    }

    @Test
    void anEmptyHistoryDecidesNothing() {
        assertThat(findings("")).hasSize(12).allMatch(finding -> finding.verdict() instanceof Verdict.Undecided);
    }

    @Test
    void nothingIsJudgedAfterAnUnknownOutcome() {
        assertThat(findings("push 1 5 = unknown\ntake 1 1 0 ids = [1-0-1:5:1-0]"))
                .extracting(JobChecks.Finding::verdict)
                .containsOnly(new Verdict.Undecided("the replay ended at c1#1 push 1 5 = unknown"));
    }

    /** A history that breaks no claim, and the first words of the claim that it is about. */
    private record Example(String claim, String history) {
        Example {
            assertThat(findings(history)).noneMatch(finding -> finding.verdict() instanceof Verdict.Violated);
        }

        void assertBrokenBy(String right, String wrong, String reason) {
            assertThat(findings(history.replace(right, wrong)))
                    .filteredOn(finding -> finding.claim().startsWith(claim))
                    .singleElement()
                    .extracting(JobChecks.Finding::verdict)
                    .isInstanceOf(Verdict.Violated.class)
                    .asString()
                    .contains(reason);
        }
    }

    private static List<JobChecks.Finding> findings(String operations) {
        StringBuilder text = new StringBuilder();
        long number = 0;
        for (String line : operations.lines().toList()) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(10 * ++number);
            text.append(
                    line.startsWith("stall")
                            ? line + "\n"
                            : "c1#" + number + " " + nanos + ".." + nanos + " " + line + " @" + number + "-0\n");
        }
        return JobChecks.findings(WorkHistoryText.read(text.toString()));
    }
}
