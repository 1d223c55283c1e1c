package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;
import static org.ftqueue.node.ThreeNodes.N3;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.ftqueue.Slow;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.ClusterAdmin;
import org.ftqueue.client.FtqClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An hourly schedule on three nodes, of which n2 gets a wrong clock. The clocks move only when the test sets them. */
@Slow
class WrongClockTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final long YEARS_AHEAD = 5 * 365 * 24;
    private static final Label JOBS = Label.of("jobs");
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private Path data;

    private volatile long trueHour;
    private volatile long hourOfN2;

    private static Instant at(long hour) {
        return START.plus(Duration.ofHours(hour));
    }

    @Test
    void noDueTimeIsLostOrRepeatedWhenANodeWithAWrongClockLeadsForAWhile() {
        try (ThreeNodes nodes = new ThreeNodes(data, 1_000)) {
            for (NodeId node : List.of(N1, N2, N3)) {
                nodes.setTimeOfDay(
                        node, () -> at(node.equals(N2) ? hourOfN2 : trueHour).toEpochMilli());
            }
            FtqClient client = nodes.startAll().patientClient();
            ClusterAdmin admin = new ClusterAdmin(nodes.addresses(), TIMEOUT);
            client.create(JOBS).join();
            client.addSchedule(
                            new ScheduleDefinition("hourly", Timetable.every(Duration.ofHours(1)), JOBS, Item.of("x")))
                    .join();
            trueHour = 1;
            leadUntilPushed(admin, N1, client, 1);

            hourOfN2 = YEARS_AHEAD;
            leadUntilPushed(admin, N2, client, 2);
            trueHour = 2;
            leadUntilPushed(admin, N1, client, 3);

            // Set back, n2 passes the hours 1 and 2 again.
            for (long hour = 0; hour <= 2; hour++) {
                hourOfN2 = hour;
                leadForATick(admin, nodes);
            }
            trueHour = 3;
            leadUntilPushed(admin, N3, client, 4);

            assertThat(client.takeItems(List.of(QueueRef.of(JOBS)), 10, Duration.ZERO, TIMEOUT, "test")
                            .join())
                    .map(taken ->
                            Instant.parse(taken.item().attributes().values().get(ScheduleDefinition.DUE_ATTRIBUTE)))
                    .containsExactly(at(1), at(YEARS_AHEAD), at(2), at(3));
        }
    }

    /** Hands over again and again, since an election may come between. */
    private static void leadUntil(ClusterAdmin admin, NodeId leader, Callable<Boolean> done) {
        Awaitility.await()
                .atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> admin.handOver(Optional.of(leader)).equals(leader) && done.call());
    }

    private static void leadUntilPushed(ClusterAdmin admin, NodeId leader, FtqClient client, int items) {
        leadUntil(admin, leader, () -> client.size(QueueRef.of(JOBS)).join() >= items);
    }

    /** Lets n2 lead until it adds an entry by itself: a step of the schedule, or the empty entry of an idle second. */
    private static void leadForATick(ClusterAdmin admin, ThreeNodes nodes) {
        leadUntil(admin, N2, () -> true);
        long before = nodes.status(N2).appliedIndex();
        leadUntil(admin, N2, () -> nodes.status(N2).appliedIndex() > before);
    }
}
