package org.ftqueue.shell.command.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueuePage;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.Rate;
import org.junit.jupiter.api.Test;

class JobsCheckTest {
    private static List<Finding> examine(int count, BatchInfo.State state) {
        Label name = Label.of("payroll\033[2J\n");
        BatchInfo batch = new BatchInfo(
                name,
                state,
                0,
                1,
                0,
                name,
                Optional.empty(),
                0,
                false,
                Optional.empty(),
                "queue 'payroll' is full",
                "",
                false);
        return new JobsCheck(
                        () -> new JobsCheck.Jobs(List.of(), Collections.nCopies(count, batch), List.of(), List.of()))
                .examine();
    }

    @Test
    void runningBatchesAreCountedAndTenBlockedOnesAreNamed() {
        assertThat(examine(0, BatchInfo.State.OPEN)).isEmpty();
        assertThat(examine(2, BatchInfo.State.OPEN))
                .containsExactly(new Finding("jobs", "batches", Verdict.OK, "2 unfinished, none blocked", ""));
        assertThat(examine(25, BatchInfo.State.BLOCKED))
                .hasSize(11)
                .map(Finding::finding)
                .endsWith("its follow-up is blocked: queue 'payroll' is full", "15 more cannot push");
    }

    private static QueueDetails queue(int id, String cause, long stillMillis) {
        Diagnosis diagnosis = new Diagnosis(cause, false, stillMillis, "group 'acme' waits", "resume payroll" + id);
        return new QueueDetails(
                new QueuePage.QueueSummary(id, Label.of("payroll" + id), 1, 1, 1, 0),
                0,
                0,
                0,
                0,
                QueueOptions.DEFAULT,
                QueueTraffic.UNKNOWN.withDiagnosis(Optional.of(diagnosis)));
    }

    @Test
    void eachCauseOfStuckQueuesHasItsRowsAndASupportDumpNamesNone() {
        List<QueueDetails> listed = new ArrayList<>(List.of(queue(98, "paused", 60_000), queue(99, "failing", 59_999)));
        IntStream.range(1, 30).forEach(id -> listed.add(queue(id, "noWorker", 70_000 + id)));

        List<Finding> rows = StuckQueues.of(listed, Optional::of);

        assertThat(rows).hasSize(7).allMatch(row -> row.verdict() == Verdict.WARNING);
        assertThat(rows).map(Finding::subject).startsWith("queue payroll29").endsWith("queues", "queue payroll98");
        assertThat(new Report(rows).withoutLabels().toString())
                .contains("paused")
                .doesNotContain("payroll", "acme");
    }

    @Test
    void aBatchThatItsMembersBlockHasTheCommandsThatEndItsWait() {
        Label name = Label.of("payroll");
        BatchInfo batch = new BatchInfo(
                name,
                BatchInfo.State.BLOCKED,
                0,
                1,
                2,
                name,
                Optional.empty(),
                0,
                false,
                Optional.empty(),
                "2 members have failed",
                "",
                false);
        Report report = new Report(
                new JobsCheck(() -> new JobsCheck.Jobs(List.of(), List.of(batch), List.of(), List.of())).examine());

        assertThat(report.toString())
                .contains(
                        "2 members have failed",
                        "queue retry",
                        "'ftq batch close --always payroll'",
                        "'ftq batch remove payroll'");
        assertThat(report.withoutLabels().toString()).doesNotContain("payroll");
    }

    @Test
    void aNameStaysTextInATerminal() {
        assertThat(new Report(examine(1, BatchInfo.State.BLOCKED)).remedies().get(0))
                .contains("batch payroll")
                .doesNotContain("\033", "\n");
    }

    @Test
    void aSupportDumpDoesNotNameAFullGroup() {
        GroupInfo group = new GroupInfo(
                Optional.of(Label.of("acme")), 9, 0, 0, 0, Rate.NONE, GroupOverrides.NONE, Optional.empty(), false);
        var jobs = new JobsCheck.Jobs(
                List.of(), List.of(), List.of(), List.of(new FullGroup(Label.of("payroll"), group, 10)));

        assertThat(new Report(new JobsCheck(() -> jobs).examine())
                        .withoutLabels()
                        .toString())
                .contains("9 of at most 10 items")
                .doesNotContain("acme", "payroll");
    }

    @Test
    void aSupportDumpNamesNeitherBatchNorQueue() {
        assertThat(new Report(examine(1, BatchInfo.State.BLOCKED))
                        .withoutLabels()
                        .toString())
                .contains("its follow-up is blocked")
                .doesNotContain("payroll");
    }
}
