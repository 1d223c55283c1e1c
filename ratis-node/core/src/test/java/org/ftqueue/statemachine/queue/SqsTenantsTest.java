package org.ftqueue.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.statemachine.queue.PagedQueue.HOUR_MILLIS;
import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.util.Collections;
import java.util.Map;
import java.util.stream.Collectors;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.ordering.Claim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message that has its tenant only as an attribute joins that group in a fair queue. */
class SqsTenantsTest extends FairScenario {
    private static PushOptions of(String tenant) {
        return PushOptions.NONE.withAttribute(SqsCommands.GROUP_ID, tenant);
    }

    private void send(int count, PushOptions options) {
        queue.apply(new QueueCommand.Push(JOBS, Collections.nCopies(count, new byte[100]), options));
    }

    private Map<String, Long> sizes() {
        return groups().stream()
                .collect(Collectors.toMap(
                        group -> group.group().map(Label::toString).orElse(""),
                        group -> group.ready() + group.leased() + group.delayed()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyFormJoinsItsTenantWhileTheProgressIsShown(boolean onDisk) {
        send(1, of("running"));
        Lease running = take();
        for (int round = 0; round < 2; round++) {
            send(600, of("flood"));
            send(600, of("flood").expiringAfter(HOUR_MILLIS));
            send(5, of("quiet").delayedBy(HOUR_MILLIS));
            send(5, PushOptions.NONE.withAttribute("trace", "x".repeat(40)));
            send(5, of("ignored").inGroup(Label.of("own")));
        }
        Runnable store = onDisk
                ? () -> {
                    queue.spill(Long.MAX_VALUE, 0);
                    queue.restart();
                }
                : () -> {};
        store.run();

        configure(FAIR);

        assertThat(details(JOBS).unconverted()).isBetween(1L, 2_431L);
        for (int round = 0; details(JOBS).unconverted() > 0; round++) {
            assertThat(round).isLessThan(50);
            store.run();
            queue.machine.timePasses(queue.nowNanos);
            queue.page();
        }
        assertThat(sizes()).isEqualTo(Map.of("running", 1L, "flood", 2_400L, "quiet", 10L, "", 10L, "own", 10L));
        queue.apply(new QueueCommand.Acknowledge(running));
        queue.apply(new GroupCommand.PauseGroup(JOBS, Label.of("flood")));
        assertThat(work(99)).hasSize(20);
    }

    @Test
    void aPurgeOfTheTenantFollowsTheConversion() {
        send(1_500, of("flood").delayedBy(HOUR_MILLIS));
        send(3, of("quiet"));
        toDisk();
        configure(FAIR);

        GroupStep step = new GroupStep(0, GroupStep.FIRST, true);
        for (int steps = 0; step.more(); steps++) {
            assertThat(steps).isLessThan(50);
            step = GroupCodec.decodeStep(queue.apply(new GroupCommand.PurgeGroup(JOBS, Label.of("flood"), step.end())));
        }

        assertThat(sizes()).isEqualTo(Map.of("quiet", 3L));
    }

    @Test
    void lostBodiesDoNotStopTheConversion() {
        for (int chunk = 0; chunk < 2; chunk++) {
            send(5, of("lost").delayedBy(HOUR_MILLIS));
            toDisk();
        }
        queue.chunks.damaged.addAll(queue.chunks.stored.keySet());
        send(3, of("quiet"));

        configure(FAIR);
        queue.runUntilQuiet();

        assertThat(sizes()).isEqualTo(Map.of("", 10L, "quiet", 3L));
        assertThat(work(9)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anImportedMessageJoinsItsTenantFromLevelSevenOn(boolean seventh) {
        queue.setLevel(seventh ? Level.SEVENTH : Level.SIXTH);
        send(1, of("acme"));
        configure(FAIR);
        send(2, of("acme"));

        assertThat(sizes()).isEqualTo(Map.of(seventh ? "acme" : "", 3L));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 100})
    void admissionCountsTheTenantsOfDelayedMessages(int tenants) {
        for (int i = 0; i < 100; i++) {
            send(1, of("tenant" + i % tenants).delayedBy(HOUR_MILLIS));
        }

        assertThat(queue.claims(configuring(FAIR)))
                .filteredOn(claim -> claim.purpose() == Claim.Purpose.CONVERSION)
                .extracting(Claim::heapBytes)
                .containsExactly(400L * tenants);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whenSpaceIsShortTrackedMessagesJoinOnlyWithTheConsumers(boolean onDisk) {
        for (int i = 0; i < 12; i++) {
            send(100, of("tenant" + i).expiringAfter(HOUR_MILLIS));
        }
        configure(FAIR);
        queue.order(queue.machine.backlog().view().searchLimits(100, Long.MAX_VALUE));
        if (onDisk) {
            toDisk();
        }

        queue.runUntilQuiet();

        assertThat(details(JOBS).unconverted()).isPositive();
        int done = 0;
        for (int round = 0; round < 10; round++) {
            done += work(1_200).size();
            queue.runUntilQuiet();
        }
        assertThat(done).isEqualTo(1_200);
    }
}
