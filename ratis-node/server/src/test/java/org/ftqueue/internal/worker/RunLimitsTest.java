package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.client.WorkHandler;
import org.junit.jupiter.api.Test;

/** The push that exceeds what a run holds throws, and all that a run holds is stored. Python's test_run_limits.py has the same cases. */
class RunLimitsTest extends WorkerFixture {
    private final List<String> refusals = new ArrayList<>();

    private static Push ofTenant(int number) {
        return new Push(RESULTS, List.of(Item.of("x")), PushOptions.NONE.inGroup(Label.of(number)));
    }

    private static Push ofBytes(int bytes) {
        return new Push(RESULTS, List.of(new byte[bytes]));
    }

    private void fill(IntConsumer add) {
        int accepted = 0;
        try {
            for (; accepted < 30_000; accepted++) {
                add.accept(accepted);
            }
        } catch (IllegalArgumentException full) {
            refusals.add(accepted + ": " + full.getMessage());
        }
    }

    /** Returns how many results the job has stored. */
    private long run(WorkHandler handler) {
        push("a");
        work(JOBS, 1, handler);
        cluster.pass(SECOND);
        assertThat(heard).contains("done a");
        return cluster.answered(client.purge(RESULTS));
    }

    @Test
    void tenThousandDifferentPushesFit() {
        assertThat(run(item -> fill(number -> item.push(ofTenant(number))))).isEqualTo(10_000);
        assertThat(refusals)
                .containsExactly(
                        "10000: a run holds at most 10,000 pushes; store each part of them with a checkpoint or a step");
    }

    @Test
    void equalNeighboursCountAsOneAndAreLimitedByTheirBytes() {
        assertThat(run(item -> fill(number -> item.push(ofBytes(46))))).isEqualTo(21_790);
        assertThat(refusals).singleElement().asString().contains("1 MiB");
    }

    @Test
    void theResultSharesTheRequest() {
        long stored = run(item -> {
            item.push(ofBytes(Item.MAX_BYTES));
            assertThatThrownBy(() -> item.result(new byte[64 << 10])).hasMessageContaining("1 MiB of pushes");
            item.result(new byte[40_000]);
            assertThatThrownBy(() -> item.push(ofBytes(2_000))).hasMessageContaining("1 MiB of pushes");
            item.push(ofBytes(5));
        });

        assertThat(stored).isEqualTo(2);
    }

    @Test
    void pushesThatWaitForATransactionCountUntilItDropsThem() {
        List<JobRun.GatedChange> waiting = new ArrayList<>();

        long stored = run(item -> {
            item.passResultsThrough(change -> waiting.add((JobRun.GatedChange) change));
            fill(number -> item.push(ofTenant(number)));
            waiting.forEach(change -> change.dropped().run());
            waiting.clear();
            fill(number -> item.push(ofTenant(number)));
            waiting.forEach(Runnable::run);
        });

        assertThat(stored).isEqualTo(10_000);
        assertThat(refusals).hasSize(2).allMatch(line -> line.startsWith("10000: "));
    }
}
