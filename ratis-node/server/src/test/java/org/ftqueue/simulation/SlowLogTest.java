package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.ftqueue.Dice;
import org.ftqueue.Slow;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Many consumers share a backlog on disk, with next to no read-ahead, while each entry takes long. Waits are counted in entries. */
@Slow
class SlowLogTest {
    private static final Label LABEL = Label.of("jobs");
    private static final QueueRef JOBS = QueueRef.of(LABEL);
    private static final int CONSUMERS = 16;
    private static final int ROUNDS = 10;

    /** A request waits for the entry in flight and its own, twice, and may have to let another load end in between. */
    private static final int MOST_ENTRIES = 6;

    /** With fsyncs of 400 ms, an election leaves so much of the ten seconds in which requests must be answered. */
    private static final int MOST_ENTRIES_BESIDE_PUSHES = 10;

    enum Items {
        PLAIN,
        DELAYED,
        IN_GROUPS
    }

    private final World world =
            new World(new Dice(1), new Conditions(64, 256, 1, 16_384, 1, 100_000, 0, Set.of(), 0, List.of()));
    private final Referee referee = new Referee(world);
    private final Cluster cluster = new Cluster(world, referee);
    private final List<Long> waits = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"PLAIN, 300", "DELAYED, 300", "IN_GROUPS, 300", "PLAIN, 2000", "DELAYED, 2000", "IN_GROUPS, 2000"})
    void noConsumerIsPassedOver(Items items, int entryMillis) {
        fill(items);
        List<Client> consumers =
                IntStream.range(0, CONSUMERS).mapToObj(i -> newClient()).toList();
        cluster.slowDownEntries(entryMillis);

        for (int i = 0; i < CONSUMERS; i++) {
            Client consumer = consumers.get(i);
            int count = 1 + i % 3;
            world.afterMillis(world.dice.below(4 * entryMillis), () -> pop(consumer, count, ROUNDS));
        }
        world.await(1_000L * entryMillis, () -> waits.size() == CONSUMERS * ROUNDS);

        assertThat(waits).hasSize(CONSUMERS * ROUNDS).allMatch(wait -> wait / entryMillis <= MOST_ENTRIES);
    }

    /** What is pushed goes to disk at once, so a pop of several items finds new ones there after its load. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void norBesideProducersOfShortQueues(int seed) {
        fill(Items.PLAIN);
        Dice dice = new Dice(seed);
        List<Label> labels = IntStream.range(0, 4).mapToObj(Label::of).toList();
        List<Client> clients =
                IntStream.range(0, CONSUMERS).mapToObj(i -> newClient()).toList();
        labels.forEach(label -> clients.get(0).insist(new QueueCommand.Create(label)));
        cluster.slowDownEntries(400);

        clients.forEach(client -> pushOrPop(client, labels, dice));
        world.await(1_000_000, () -> waits.size() >= 2_000);

        assertThat(waits).hasSizeGreaterThanOrEqualTo(2_000).allMatch(wait -> wait / 400 <= MOST_ENTRIES_BESIDE_PUSHES);
    }

    private void pushOrPop(Client client, List<Label> labels, Dice dice) {
        long begun = world.millis();
        QueueRef queue = QueueRef.of(labels.get(dice.below(labels.size())));
        int count = 1 + dice.below(4);
        client.send(
                dice.percent(50)
                        ? new QueueCommand.Push(queue, Collections.nCopies(count, Item.of("x".repeat(100))))
                        : new QueueCommand.Pop(queue, count, false),
                outcome -> {
                    waits.add(world.millis() - begun);
                    pushOrPop(client, labels, dice);
                });
    }

    private void pop(Client consumer, int count, int left) {
        long begun = world.millis();
        consumer.send(new QueueCommand.Pop(JOBS, count, false), outcome -> {
            assertThat(outcome).isInstanceOf(Outcome.Applied.class);
            waits.add(world.millis() - begun);
            if (left > 1) {
                pop(consumer, count, left - 1);
            }
        });
    }

    private void fill(Items items) {
        Client producer = new Client(world, cluster, referee);
        producer.send(Rig.founding(), outcome -> {});
        producer.awaitIdle();
        producer.send(Rig.raiseLevel(), outcome -> {});
        producer.awaitIdle();
        producer.insist(new QueueCommand.Create(LABEL));
        for (int i = 0; i < 200; i++) {
            PushOptions options = switch (items) {
                case PLAIN -> PushOptions.NONE;
                case DELAYED -> PushOptions.NONE.delayedBy(100);
                case IN_GROUPS -> PushOptions.NONE.inGroup(Label.of(i % 20));
            };
            byte[] item = Item.of("x".repeat(100));
            producer.insist(new QueueCommand.Push(JOBS, List.of(item, item), options));
        }
        world.pass(10_000);
        assertThat(cluster.foremost().replica.backlog().view().figures().items())
                .isEqualTo(400);
    }

    /** Returns a client that has its session. */
    private Client newClient() {
        Client client = new Client(world, cluster, referee);
        client.insist(new QueueCommand.Create(LABEL));
        return client;
    }
}
