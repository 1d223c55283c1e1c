package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.ftqueue.Dice;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs seeds of the simulation, and shows that the simulation notices sabotage. */
@Slow
class QueueSimulationTest {
    private static final Label JOBS = Label.of("jobs");

    static LongStream seeds() {
        return LongStream.of(Tier.seeds(Tier.sized(6, 60)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aSeedPasses(long seed) {
        assertThat(Run.of(seed).complete().violations())
                .as("integration-tests/simulate --seed %d", seed)
                .isEmpty();
    }

    private static Run withAllFaults(int items) {
        Conditions.Jobs jobs = new Conditions.Jobs(
                JOBS,
                items,
                400,
                10,
                0,
                0,
                0,
                2,
                0,
                0,
                true,
                30,
                List.of(Conditions.Handling.ACKNOWLEDGE),
                true,
                2_000,
                0,
                Conditions.Handling.POP,
                new Conditions.Tracking(86_400_000, 20, 0, false, 86_400_000));
        return new Run(
                new Dice(1),
                new Conditions(6, 6, 32, 16_384, 3, 100, 2, EnumSet.allOf(Conditions.Fault.class), 100, List.of(jobs)));
    }

    @Test
    void aRunRepeatsExactlyAlsoWithATrace() {
        Run.Result first = withAllFaults(1_000).complete();
        Run traced = withAllFaults(1_000);
        traced.traceTo(line -> {});
        assertThat(traced.complete()).isEqualTo(first);
        assertThat(first.violations()).isEmpty();
        assertThat(first.reached())
                .contains(
                        "Push",
                        "SqsSend",
                        "PushJobs",
                        "scheduled push",
                        "Items with a result",
                        "child batch finished",
                        "chunk loaded",
                        "snapshot written",
                        "retry answered from its session");
    }

    @Test
    void itNoticesALostItem() {
        assertThat(sabotaged(run -> run.referee.model.apply(
                        new QueueCommand.Push(QueueRef.of(Worker.RESULTS), List.of(Item.of(1))),
                        new Outcome.Applied(Position.NONE, QueueReplies.number(1)))))
                .containsOnlyKeys(Check.ANSWERS);
    }

    @Test
    void itNoticesAReplicaThatMissesAnEntry() {
        assertThat(sabotaged(run -> {
                    Replica replica = run.cluster.nodes().stream()
                            .filter(node -> !node.accepting())
                            .findFirst()
                            .orElseThrow()
                            .replica;
                    Rig.deliver(
                            replica, new OrderedEntry(replica.deliveredIndex() + 1, 0, List.of(Envelope.open()), 0));
                }))
                .containsOnlyKeys(Check.REPLICAS);
    }

    @Test
    void itNoticesALeaderThatDoesNothing() {
        assertThat(sabotaged(run -> run.cluster.foremost().crash())).containsOnlyKeys(Check.PROGRESS, Check.FOLLOW_UPS);
    }

    @Test
    void itNoticesAChunkThatStays() {
        assertThat(sabotaged(run -> run.cluster.foremost().disk.add(ChunkName.of(1_000_000, new byte[1]), new byte[1])))
                .containsOnlyKeys(Check.BOUNDS);
    }

    /** Does the damage when the faults are over, and before the queues are drained. */
    private static Map<Check, String> sabotaged(Consumer<Run> damage) {
        Run run = withAllFaults(20);
        run.world.afterMillis(40_000, () -> damage.accept(run));
        return run.complete().violations();
    }

    @Test
    void askingForHelpIsNoError() {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        assertThat(Simulate.execute(List.of("--help"), new PrintStream(text, true, StandardCharsets.UTF_8)))
                .isZero();
        assertThat(text.toString(StandardCharsets.UTF_8)).startsWith("usage:");
    }

    @ParameterizedTest
    @CsvSource({"--seed x, needs a number", "--seconds, needs a number", "7, unknown option"})
    void theCommandExplainsWrongArguments(String arguments, String explanation) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        assertThat(Simulate.execute(List.of(arguments.split(" ")), new PrintStream(text, true, StandardCharsets.UTF_8)))
                .isEqualTo(2);
        assertThat(text.toString(StandardCharsets.UTF_8)).contains(explanation, "usage:");
    }
}
