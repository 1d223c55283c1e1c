package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A job is a name, and the queues to which it pushes that name. Python's {@code test_waiting.py} checks the same rules. */
class WaitingResultsTest extends WorkerFixture {
    private static final QueueRef OTHER = QueueRef.of(Label.of("other"));
    private static final WorkOptions BOTH = WorkOptions.of("jobs", "other").withLease(Duration.ofHours(1));

    @BeforeEach
    void controlAccess() {
        order(new QueueCommand.Create(Label.of("other")));
        order(new QueueCommand.Create(Label.of("secret")));
        order(new AccessCommand.Grant(new AccessGrant("admin", Rights.ALL, "*")));
        List.of("jobs", "other", "results").forEach(this::grant);
        order(new AccessCommand.Enable());
        cluster.identify("worker");
    }

    private void grant(String label) {
        order(new AccessCommand.Grant(new AccessGrant("worker", Rights.of(Right.PUSH, Right.TAKE), label)));
    }

    private void limit(QueueRef queue, int items) {
        order(new QueueCommand.Configure(
                queue, Optional.empty(), Optional.empty(), OptionalLong.of(items), OptionalLong.empty()));
    }

    private void fillResults() {
        limit(RESULTS, 2);
        order(new QueueCommand.Push(RESULTS, List.of(Item.of("old"))));
    }

    private void forward(WorkItem item) {
        String[] words = item.text().split(" ");
        handled.add(words[0]);
        Stream.of(words).skip(1).forEach(target -> item.push(target, words[0]));
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toList();
    }

    @Test
    void aHundredJobsWithoutARightHoldBackOnlyTheirQueueAndKeepTheirOrder() {
        numbers(150).forEach(name -> push(name + " secret"));
        work(BOTH, 0, this::forward);
        cluster.pass(MINUTE);
        order(new QueueCommand.Push(OTHER, List.of(Item.of("healthy results"))));
        cluster.pass(SECOND);
        assertThat(popAll(RESULTS)).containsExactly("healthy");
        assertThat(handled).hasSize(101);
        assertThat(heard).filteredOn(line -> line.startsWith("blocked")).hasSize(100);
        assertThat(heard)
                .filteredOn(line -> line.contains("no more jobs from queue 'jobs'"))
                .hasSize(1);

        grant("secret");
        cluster.pass(MINUTE);
        assertThat(popAll(QueueRef.of(Label.of("secret")))).isEqualTo(numbers(150));
        assertThat(handled).hasSize(151);
    }

    @Test
    void largeResultsReachTheLimitInBytes() {
        numbers(30).forEach(this::push);
        work(BOTH, 0, item -> {
            note(item);
            item.push("secret", "x".repeat(1 << 20));
        });
        cluster.pass(SECOND);
        assertThat(handled).hasSize(16);
        assertThat(heard).anyMatch(line -> line.contains("no more jobs from queue 'jobs'"));
    }

    @Test
    void aSmallResultDoesNotOvertakeALargeOneAtAFullQueue() {
        fillResults();
        push("large results results");
        order(new QueueCommand.Push(OTHER, List.of(Item.of("small results"))));
        work(BOTH, 0, this::forward);
        List<String> arrived = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            cluster.pass(10 * SECOND);
            arrived.addAll(popAll(RESULTS));
        }
        assertThat(arrived).containsExactly("old", "large", "large", "small");
        assertThat(handled).containsExactly("large", "small");
        assertThat(backPressure).hasSize(2).anyMatch(line -> line.contains("no more jobs from queue 'jobs'"));
    }

    @Test
    void twoLinesDoNotWaitForEachOther() {
        limit(RESULTS, 2);
        limit(OTHER, 1);
        push("s results results");
        order(new QueueCommand.Push(OTHER, List.of(Item.of("u results"))));
        order(new QueueCommand.Push(RESULTS, List.of(Item.of("t other"))));
        WorkLoop loop = work(WorkOptions.of("jobs", "other", "results").withUntilEmpty(), 0, this::forward);
        cluster.pass(MINUTE);
        assertThat(handled).containsExactlyInAnyOrder("s", "s", "s", "u", "u", "t", "t");
        assertThat(loop.ended()).isCompleted();
    }

    @Test
    void oversizedPushesByIdBlockNoLine() {
        limit(RESULTS, 2);
        push("3", "1");
        var id = client.id(Label.of("results"));
        cluster.pass(SECOND);
        work(
                BOTH,
                0,
                item -> numbers(Integer.parseInt(item.text()))
                        .forEach(each ->
                                item.push(new QueueCommand.Push(QueueRef.of(id.join()), List.of(Item.of(each))))));
        cluster.pass(SECOND);
        assertThat(heard).containsExactlyInAnyOrder("returned 3 60000", "done 1");
    }

    @Test
    void aMissingRightIsReportedAlsoAfterAWaitForSpace() {
        fillResults();
        push("large results results");
        order(new QueueCommand.Push(OTHER, List.of(Item.of("bad results secret"))));
        work(BOTH, 0, this::forward);
        cluster.pass(MINUTE);
        heard.clear();
        popAll(RESULTS);
        cluster.pass(MINUTE);
        assertThat(heard).containsExactly("done large results results", "blocked bad results secret");
    }

    @Test
    void aCancellationEndsTheWaitAlsoUnderALongLease() {
        push("first secret", "second secret");
        WorkLoop loop = work(BOTH.withUntilEmpty(), 0, this::forward);
        cluster.pass(MINUTE);
        order(new JobCommand.Cancel(
                BOTH.queues().get(0), items().stream().map(QueuedItem::id).toList()));
        cluster.pass(6 * SECOND);
        assertThat(heard).contains("cancelled first secret", "cancelled second secret");
        assertThat(loop.ended()).isCompleted();
    }

    @Test
    void aMissingRightOnTheTargetOfAllJobsHoldsBackAtOnce() {
        numbers(9).forEach(name -> push(name + " secret"));
        work(BOTH, 0, this::forward).waiting().setCommonTarget(QueueRef.of(Label.of("secret")));
        cluster.pass(MINUTE);
        assertThat(handled).containsExactly("0");
    }

    @Test
    void aStopWaitsOnlyOnceForAWholeLineAndStoresTheCause() {
        numbers(50).forEach(name -> push(name + " secret"));
        WorkLoop loop = work(BOTH, 0, this::forward);
        cluster.pass(MINUTE);
        loop.stop();
        cluster.pass(7 * SECOND);
        assertThat(loop.ended()).isCompleted();
        assertThat(items()).hasSize(50).allSatisfy(item -> {
            assertThat(item.deliveries()).isZero();
            assertThat(item.failure().orElseThrow().reason()).contains("ftq access grant worker push secret");
        });
    }
}
