package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No request takes the state beyond the rig's bound, although each of these stores many times its bytes. */
class RequestGrowthTest extends HeapAdmissionRig {
    private static final QueueRef FAIR = QueueRef.of(Label.of("fair"));
    private static final PushOptions NONE = PushOptions.NONE;
    private static final PushOptions ATTRIBUTE = NONE.withAttribute("a", "x".repeat(2_000));

    /** Each makes the step with this number of a transaction. */
    private static final Map<String, IntFunction<QueueCommand>> STEPS = Map.ofEntries(
            Map.entry("attributes", step -> push(JOBS, 500, ATTRIBUTE)),
            Map.entry("attributes and ids", step -> new QueueCommand.PushForIds(push(JOBS, 500, ATTRIBUTE))),
            Map.entry("delay", step -> push(JOBS, 10_000, NONE.delayedBy(MINUTE_MILLIS))),
            Map.entry("time to live", step -> push(JOBS, 10_000, NONE.expiringAfter(MINUTE_MILLIS))),
            Map.entry("fair", step -> push(FAIR, 10_000, NONE)),
            Map.entry("groups", step -> push(JOBS, 1, NONE.inGroup(Label.of("g" + step)))),
            Map.entry("tenants", step -> push(FAIR, 1, NONE.inGroup(Label.of("g" + step)))),
            Map.entry("unique keys", step -> push(JOBS, 1, NONE.uniqueBy(Label.of("k" + step)))),
            Map.entry(
                    "batches",
                    step -> new QueueCommand.OpenBatch(
                            new BatchDefinition(Label.of("b" + step), Label.of("jobs"), new byte[0]))),
            Map.entry("leases", step -> new QueueCommand.Take(List.of(JOBS), 1_000, MINUTE_MILLIS)));

    static Set<String> kinds() {
        return new TreeSet<>(STEPS.keySet());
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void transactionsOfEachSizeAreStoredOrRefused(String kind) {
        Client client = founded();
        IntStream.range(0, 10).forEach(unused -> client.send(push(JOBS, 10_000, NONE)));
        List<Outcome> outcomes = new ArrayList<>();
        int next = 0;
        for (int divisor : new int[] {1, 30, 10, 3, 10, 1, 10, 30}) {
            List<QueueCommand> steps = largest(kind, next, divisor);
            next += steps.size();
            outcomes.add(client.send(new QueueCommand.Transaction(steps)));
        }

        assertThat(outcomes)
                .anyMatch(Outcome.Applied.class::isInstance)
                .allMatch(outcome -> outcome instanceof Outcome.Applied
                        || is(outcome, Reason.TOO_LARGE)
                        || is(outcome, Reason.NO_SPACE));
    }

    @Test
    void onlyWhatCanNeverFitIsTooLarge() {
        Client client = founded();
        QueueCommand tenMegabytes = new QueueCommand.Transaction(Collections.nCopies(10, push(JOBS, 500, ATTRIBUTE)));

        assertThat(client.send(new QueueCommand.Transaction(largest("attributes", 0, 1))))
                .matches(outcome -> is(outcome, Reason.TOO_LARGE));
        assertThat(client.send(tenMegabytes)).isInstanceOf(Outcome.Applied.class);
        assertThat(client.send(tenMegabytes)).matches(outcome -> is(outcome, Reason.NO_SPACE));
        client.send(new QueueCommand.Purge(JOBS));
        assertThat(client.send(new QueueCommand.Transaction(Collections.nCopies(20, push(JOBS, 10_000, NONE)))))
                .as("plain jobs take no record, also beside a fair queue")
                .isInstanceOf(Outcome.Applied.class);
    }

    private Client founded() {
        one(Rig.founding());
        one(Rig.raiseLevel(Level.NEWEST));
        Client client = new Client();
        Stream.of("jobs", "fair").forEach(label -> client.send(Rig.create(label)));
        assertThat(client.send(new QueueCommand.Configure(
                        FAIR,
                        Optional.empty(),
                        Optional.empty(),
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        Optional.empty(),
                        OptionalInt.empty(),
                        OptionalLong.empty(),
                        Fairness.Change.NONE.withFair(true),
                        QueueOptions.Change.NONE,
                        Optional.empty())))
                .isInstanceOf(Outcome.Applied.class);
        return client;
    }

    /** Returns this part of the steps that fit one request. */
    private static List<QueueCommand> largest(String kind, int first, int divisor) {
        QueueCommand longest = STEPS.get(kind).apply(99_999);
        int most = longest instanceof QueueCommand.Push
                ? QueueCommand.Transaction.MAX_PUSHES
                : QueueCommand.Transaction.MAX_OPERATIONS;
        int count = Math.min(most, Item.MAX_BYTES / (Integer.BYTES + QueueOps.encode(longest).length));
        return IntStream.range(first, first + Math.max(1, count / divisor))
                .mapToObj(STEPS.get(kind))
                .toList();
    }

    private static QueueCommand.Push push(QueueRef queue, int count, PushOptions options) {
        return new QueueCommand.Push(queue, Collections.nCopies(count, new byte[1]), options);
    }
}
