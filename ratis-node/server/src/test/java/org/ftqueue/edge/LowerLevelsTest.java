package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.env.VirtualClock;
import org.ftqueue.internal.env.VirtualThread;
import org.ftqueue.internal.wire.Golden;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** At every level, a request that the level lacks reaches its client as NOT_YET, with the command that raises the level. */
class LowerLevelsTest {
    private static final Label JOBS = Label.of("jobs");
    private static final Lease LEASE = new Lease(1, 0, 1);
    private static final int DAY_SECONDS = 86_400;

    /** A leader at one level, whose queue {@link #JOBS} has an item. */
    private static final class Cluster {
        private final VirtualClock clock = new VirtualClock();
        private final ObservedNode node;
        private final RequestRouter router;
        private final SessionId session;
        private long number;

        Cluster(Level level) {
            node = new ObservedNode(level);
            router = node.router(clock, new VirtualThread(clock));
            session = new SessionId(((Outcome.Applied) route(Envelope.open())).position());
            route(command(Rig.create(JOBS.toString())));
            assertThat(route(command(new QueueCommand.Push(QueueRef.of(JOBS), List.of(Item.of(1))))))
                    .isInstanceOf(Outcome.Applied.class);
        }

        Envelope command(QueueCommand command) {
            return command(Machine.QUEUE, QueueOps.encode(command));
        }

        Envelope command(Machine machine, byte[] bytes) {
            return Envelope.command(machine, new RequestId(session, ++number), 0, bytes);
        }

        /** Returns one of the requests that are built here, or else that of the golden file with this name. */
        Envelope request(String name) {
            Machine machine = name.startsWith("access") ? Machine.ACCESS : Machine.QUEUE;
            SqsCommands.Message delayed =
                    new SqsCommands.Message(Item.of("x"), Attributes.NONE, 1, DAY_SECONDS, Optional.empty(), "", false);
            return switch (name) {
                case "long delay" -> command(new SqsCommands.SqsSend(JOBS, "", List.of(delayed)));
                case "long visibility" ->
                    command(new SqsCommands.SqsSettle(
                            JOBS, "", List.of(new SqsCommands.Change(0, LEASE, DAY_SECONDS))));
                case "fair with items" ->
                    command(QueueCommand.Configure.fairness(QueueRef.of(JOBS), Fairness.Change.NONE.withFair(true)));
                case "fair without items" -> {
                    route(command(Rig.create("empty")));
                    yield command(QueueCommand.Configure.fairness(
                            QueueRef.of(Label.of("empty")), Fairness.Change.NONE.withFair(true)));
                }
                case "checkpoint in a transaction" ->
                    command(new QueueCommand.Transaction(List.of(JobCommand.Checkpoint.of(LEASE, "step", "1"))));
                default ->
                    name.contains("query-")
                            ? Envelope.read(machine, Golden.bytes(name))
                            : command(machine, Golden.bytes(name));
            };
        }

        Outcome route(Envelope request) {
            List<Outcome> answers = new ArrayList<>();
            router.route(request, Origin.UNKNOWN, answers::add);
            assertThat(answers).hasSize(1);
            return answers.get(0);
        }
    }

    private static Optional<Reason> reason(Outcome outcome) {
        return outcome instanceof Outcome.Rejected rejected ? Optional.of(rejected.reason()) : Optional.empty();
    }

    private static void assertNotYet(Outcome outcome, String what) {
        assertThat(outcome).as(what).isInstanceOfSatisfying(Outcome.Rejected.class, rejected -> {
            assertThat(rejected.reason()).as(what).isEqualTo(Reason.NOT_YET);
            assertThat(rejected.hint()).as(what).contains("'ftq cluster upgrade'");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            command-push-with              | 2
            command-take                   | 2
            access-query-show              | 2
            access-query-show-all          | 9
            access-query-sessions          | 3
            access-close-sessions          | 3
            access-grant-chat              | 3
            access-revoke-certificate      | 3
            command-take-items             | 3
            query-items                    | 3
            command-push-unique            | 4
            command-keep-done              | 4
            command-schedule-options       | 4
            command-sqs-delete             | 4
            query-items-retrying           | 4
            fair without items             | 5
            query-groups                   | 5
            query-items-of-group           | 6
            fair with items                | 6
            checkpoint in a transaction    | 6
            command-configure-single       | 7
            command-add-schedule-from-file | 7
            command-repair                 | 7
            command-pause-schedule         | 8
            long delay                     | 8
            long visibility                | 8
            """)
    void aRequestIsRefusedExactlyBelowItsLevel(String name, int firstLevel) {
        for (Level level : Level.KNOWN) {
            Cluster cluster = new Cluster(level);
            Envelope request = cluster.request(name);
            String before = cluster.node.state.digest();
            Outcome outcome = cluster.route(request);
            if (level.number() < firstLevel) {
                assertNotYet(outcome, "at level " + level);
                assertThat(cluster.node.state.digest()).isEqualTo(before);
            } else {
                assertThat(reason(outcome)).as("at level %s", level).isNotEqualTo(Optional.of(Reason.NOT_YET));
            }
        }
    }

    static List<String> goldenRequests() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../client/src/test/resources/golden"))) {
            return files.map(file -> file.getFileName().toString().replace(".hex", ""))
                    .filter(name -> name.matches("(command|query|access)-(?!reply).*"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("goldenRequests")
    void noLevelMakesARequestMalformed(String name) {
        Cluster newest = new Cluster(Level.NEWEST);
        Optional<Reason> atNewest = reason(newest.route(newest.request(name)));
        for (Level level : Level.KNOWN) {
            Cluster cluster = new Cluster(level);
            Outcome outcome = cluster.route(cluster.request(name));
            Optional<Reason> reason = reason(outcome);
            if (reason.isPresent() && !reason.equals(atNewest)) {
                assertNotYet(outcome, "at level " + level);
            }
        }
    }

    /** A leader of 0.9.0 orders a long wait at level 7, and its session remembers the replica's rejection. */
    @Test
    void aReplicasRejectionKeepsItsPosition() {
        Cluster cluster = new Cluster(Level.SEVENTH);
        Envelope request = cluster.request("long delay");
        Outcome.Rejected stored = (Outcome.Rejected) cluster.node.state.order(request);
        assertThat(stored.reason()).isEqualTo(Reason.MALFORMED);

        Outcome told = new LevelCheck(() -> Optional.of(Level.SEVENTH)).explained(request, stored);

        assertNotYet(told, "a long delay");
        assertThat(((Outcome.Rejected) told).position()).isPresent().isEqualTo(stored.position());
    }

    @Test
    void aRequestThatNoLevelAcceptsStaysMalformed() {
        byte[] whole = Golden.bytes("command-configure");
        for (Level level : List.of(Level.THIRD, Level.NEWEST)) {
            Cluster cluster = new Cluster(level);
            Envelope cut = cluster.command(Machine.QUEUE, Arrays.copyOf(whole, 2));
            assertThat(reason(cluster.route(cut))).contains(Reason.MALFORMED);
        }
    }
}
