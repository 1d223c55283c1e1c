package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.Objects;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Rate;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.queue.delivery.GroupSearch;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.delivery.ReadyItems;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.view.QueueListing;
import org.ftqueue.wire.SqsConsumers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each thing that the cursor can find at the front of a queue has a cause. {@code DiagnosisTest} has the workers and the time. */
class ObstacleDiagnosisTest extends FairScenario {
    private record Row(String cause, String words, Runnable setup) {}

    /** Has no default, so a new obstacle does not compile without its row. */
    private Row row(Next obstacle) {
        return switch (obstacle) {
            case EMPTY -> new Row("idle", "no job is due", () -> {});
            case ITEM -> new Row("noWorker", "2 jobs are ready, and no worker", () -> push("a", 2));
            case NEEDS_LOAD -> new Row("noWorker", "start a worker", this::fillDisk);
            case STALLED -> new Row("missingChunk", "'ftq queue skip-lost jobs'", this::loseChunk);
            case PAUSED ->
                new Row("paused", "'ftq queue resume jobs'", () -> queue.apply(new QueueCommand.Pause(JOBS)));
            case MAX_LEASED ->
                new Row(
                        "maxLeased",
                        "limit of 1 leased",
                        () -> takeOneAfter(QueueCommand.Configure.pace(JOBS, Rate.NONE, 1)));
            case RATE ->
                new Row(
                        "rate",
                        "rate of 1/h",
                        () -> takeOneAfter(QueueCommand.Configure.pace(JOBS, Rate.parse("1/h"), 0)));
            case GROUP_MAX_LEASED ->
                new Row(
                        "maxLeased",
                        "'ftq group list jobs'",
                        () -> takeOneAfter(configuring(FAIR.withGroupMaxLeased(1))));
            case GROUP_RATE ->
                new Row(
                        "rate",
                        "rates of their groups",
                        () -> takeOneAfter(configuring(FAIR.withGroupRate(Rate.parse("1/h")))));
            case GROUP_PAUSED ->
                new Row(
                        "groupPaused",
                        "'ftq group resume jobs a'",
                        () -> takeOneAfter(configuring(FAIR)).apply(new GroupCommand.PauseGroup(JOBS, Label.of("a"))));
            case HELD_BACK -> new Row("groupBlocked", "such as 'a'; last failure: released", this::failFirstOfGroup);
            case EXPIRING -> new Row("searching", "removes expired jobs", this::expireMany);
            case CONVERTING -> new Row("searching", "sorts the backlog", this::becomeFair);
            case SEARCHING -> new Row("searching", "yet to find the next job", this::searchLong);
            case SEARCH_STOPPED -> new Row("noSpace", "add space", this::stopSearch);
        };
    }

    @ParameterizedTest
    @EnumSource
    void eachObstacleHasItsCause(Next obstacle) {
        Row row = row(obstacle);
        row.setup().run();

        QueueListing listing = queue.machine.listing();
        QueueView view = Objects.requireNonNull(listing.queues().get(1));
        assertThat(ReadyItems.next(view, listing.stampNanos())).isEqualTo(obstacle);
        Diagnosis diagnosis = details(JOBS).traffic().diagnosis().orElseThrow();
        assertThat(diagnosis.cause()).isEqualTo(row.cause());
        assertThat(diagnosis.text()).contains(row.words()).doesNotContain("SQS");
    }

    @ParameterizedTest
    @CsvSource({
        "false, 0, hold the leases, 'ftq queue set --max-leased none --rate RATE jobs'",
        "false, 1, hold some of the leases, 'ftq queue set --max-leased N jobs'",
        "true, 0, hold the leases, 'ftq queue set --group-max-leased none --group-rate RATE jobs'"
    })
    void sqsConsumersThatFillALimitAreNamed(boolean ofGroup, int otherLeases, String share, String remedy) {
        queue.apply(
                ofGroup ? configuring(FAIR.withGroupMaxLeased(2)) : QueueCommand.Configure.pace(JOBS, Rate.NONE, 2));
        push(ofGroup ? "a" : "", 5);
        // Failed runs do not hide the limit.
        queue.take(1).forEach(item -> queue.apply(new QueueCommand.Release(item.lease(), 0)));
        if (otherLeases > 0) {
            queue.take(otherLeases);
        }
        queue.apply(new SqsCommands.SqsReceive(Label.of("jobs"), "", 10, 600, SqsConsumers.workerAt("127.0.0.1")));

        Diagnosis diagnosis = details(JOBS).traffic().diagnosis().orElseThrow();
        assertThat(diagnosis.cause()).isEqualTo("maxLeased");
        assertThat(diagnosis.text()).contains("2 jobs are leased", "SQS consumers " + share, remedy);
    }

    private PagedQueue takeOneAfter(QueueCommand setting) {
        queue.apply(setting);
        push("a", 3);
        assertThat(queue.take(1)).hasSize(1);
        return queue;
    }

    private void failFirstOfGroup() {
        push("a", 3);
        queue.take(1).forEach(item -> queue.apply(new QueueCommand.Release(item.lease(), PagedQueue.HOUR_MILLIS)));
    }

    private void fillDisk() {
        push("", 100);
        queue.spill(1 << 30, 0);
    }

    private void loseChunk() {
        fillDisk();
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        assertThat(queue.hint()).contains("is stalled");
    }

    private void expireMany() {
        configure(FAIR);
        queue.apply(expiring("a", 2_000, 1));
        queue.nowNanos += 2_000_000;
        queue.machine.timePasses(queue.nowNanos);
    }

    /** No leader loads the chunk, in which the groups are mixed. */
    private void becomeFair() {
        for (int i = 0; i < 100; i++) {
            push(i % 2 == 0 ? "a" : "b", 1);
        }
        queue.spill(1 << 30, 0);
        applyWithoutLeader(configuring(FAIR));
    }

    /** The take and the release together set fewer items aside than there are. */
    private void searchLong() {
        for (int i = 0; i < 3; i++) {
            push("a", GroupSearch.MOST_STEPS);
        }
        applyWithoutLeader(PagedQueue.taking(1));
        applyWithoutLeader(new QueueCommand.Release(new Lease(1, 0, 1), PagedQueue.HOUR_MILLIS));
    }

    private void applyWithoutLeader(QueueCommand command) {
        assertThat(queue.machine.apply(Position.NONE, queue.nowNanos, QueueOps.encode(command)))
                .isInstanceOf(Outcome.Applied.class);
    }

    private void stopSearch() {
        failFirstOfGroup();
        queue.order(queue.machine.backlog().view().searchLimits(1, Long.MAX_VALUE));
        push("a", 1);
        push("b", 1);
    }
}
