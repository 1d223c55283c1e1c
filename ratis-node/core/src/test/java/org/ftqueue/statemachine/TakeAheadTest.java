package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.ItemRig.JOBS;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.GiveBack;
import org.ftqueue.api.QueueCommand.SetOptions;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.TakeItems;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Which items a worker gets beyond its free slots. */
class TakeAheadTest {
    private static final TakeItems FOR_TWO_SLOTS = new TakeItems(new Take(List.of(JOBS), 5, 30_000), "w", 3);

    private final ItemRig cluster = ItemRig.at(Level.NEWEST);

    private List<TakenItem> take() {
        return DeliveryOps.TAKE_AHEAD.decodeReply(cluster.apply(FOR_TWO_SLOTS));
    }

    private List<String> takeBodies() {
        return take().stream().map(each -> Item.text(each.item().body())).toList();
    }

    static Stream<QueueCommand> limits() {
        return Stream.of(
                Configure.fairness(JOBS, Fairness.Change.NONE.withFair(true)),
                Configure.pace(JOBS, new Rate(1_000_000, 1_000), 0),
                Configure.pace(JOBS, Rate.NONE, 100),
                new SetOptions(JOBS, new QueueOptions(1, Optional.empty())));
    }

    @ParameterizedTest
    @MethodSource("limits")
    void aLimitCountsFromTheNextTake(QueueCommand limit) {
        cluster.push(PushOptions.NONE, "a", "b", "c", "d", "e", "f", "g", "h");
        assertThat(takeBodies()).containsExactly("a", "b", "c", "d", "e");

        cluster.apply(limit);

        assertThat(takeBodies()).containsExactly("f", "g");
    }

    static Stream<PushOptions> optionsThatForbidAWait() {
        Label name = Label.of("name");
        return Stream.of(
                PushOptions.NONE.inGroup(name),
                PushOptions.NONE.uniqueBy(name),
                PushOptions.NONE.expiringAfter(60_000));
    }

    @ParameterizedTest
    @MethodSource("optionsThatForbidAWait")
    void anItemThatMayNotWaitGetsASlotAndIsNotPassed(PushOptions options) {
        cluster.push(PushOptions.NONE, "a", "b", "c");
        cluster.push(options, "d");
        cluster.push(PushOptions.NONE, "e", "f");

        assertThat(takeBodies()).containsExactly("a", "b", "c");
        assertThat(takeBodies()).containsExactly("d", "e", "f");
    }

    @Test
    void anItemIsTakenAheadOnlyOnce() {
        cluster.push(PushOptions.NONE, "a", "b", "c", "d", "e");
        take().forEach(each -> cluster.apply(new GiveBack(each.lease(), GiveBack.How.UNCOUNTED, 0, "")));

        assertThat(takeBodies()).containsExactly("a", "b");
    }

    @Test
    void onlyAnItemThatComesBackAgainCountsForTheAlert() {
        cluster.push(PushOptions.NONE, "a");
        for (int counted = 0; counted < 3; counted++) {
            cluster.apply(new GiveBack(take().get(0).lease(), GiveBack.How.UNCOUNTED, 0, ""));
            assertThat(cluster.rig.queues.overview(1).get().jobs().uncountedReturns())
                    .isEqualTo(counted);
        }
    }

    @Test
    void workersThatDieMakeNoDeadLetterOfItemsThatOnlyWaited() {
        cluster.apply(new SetOptions(JOBS, new QueueOptions(2, Optional.empty())));
        cluster.push(PushOptions.NONE, "a", "b", "c", "d", "e");
        assertThat(take()).hasSize(5);
        cluster.after(Duration.ofMinutes(1));
        assertThat(takeBodies()).containsExactly("a", "b");
        cluster.after(Duration.ofMinutes(1));

        assertThat(takeBodies()).containsExactly("c", "d");
    }
}
