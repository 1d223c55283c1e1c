package org.ftqueue.edge;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.SessionId;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.LocalView;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.statemachine.ReplicaRig;
import org.ftqueue.statemachine.Rig;
import org.ftqueue.tls.AccessKey;

/**
 * A node without a network, which applies at once what it orders. It has queues 1 to 9; the first is {@code jobs} and has an item. Access
 * control is on: clients are {@link #named} after their rights, which they have on every queue.
 */
public final class GuardedNode extends FakeNode {
    private static final Optional<Identity> SELF_ADMIN = Optional.of(Identity.node("n1"));
    private static final int QUEUES = 9;

    public boolean takesPlainConnections;

    /** Answers in place of the log, as a leader does that lacks free space; empty to order the request. */
    public Function<Envelope, Optional<Outcome>> beforeTheLog = envelope -> Optional.empty();

    /** Changes what a client hears of a request that was ordered. */
    public BiFunction<Envelope, Outcome, Outcome> afterTheLog = (envelope, outcome) -> outcome;

    private final ReplicaRig state = new ReplicaRig();
    private final StateCopies copies;
    private byte[] beginning;

    /** @param directory for backups */
    public GuardedNode(Path directory) {
        copies = new StateCopies(directory, state.replica::freeze, ChunksInMemory::new);
        state.deliver(Rig.founding(), Rig.raiseLevel());
        for (int queue = 1; queue <= QUEUES; queue++) {
            state.apply(Rig.create(queue == 1 ? "jobs" : "q" + queue));
        }
        state.apply(new QueueCommand.Push(QueueRef.of(1), List.of(Item.of(1))));
        for (Rights rights : everyRights()) {
            if (!rights.isEmpty()) {
                grant(named(rights), rights);
            }
            AccessKey key = key(rights);
            change(new AccessCommand.AddKey(key.id(), named(rights), key.hash(), 0, 0));
        }
        change(new AccessCommand.Enable());
        beginning = state.snapshot();
    }

    /** Gives its beginning a time of day, 2027-01-15T08:00Z, and the hourly schedule {@code report} on {@code jobs}. */
    public synchronized GuardedNode withSchedule() {
        Outcome opened = state.deliverAt(1_800_000_000_000L, Envelope.open().by(SELF_ADMIN));
        RequestId first = new RequestId(new SessionId(((Outcome.Applied) opened).position()), 1);
        var report = new ScheduleDefinition("report", new Timetable.Every(3_600_000), Label.of("jobs"), Item.of("x"));
        byte[] add = QueueOps.encode(new QueueCommand.AddSchedule(report, false));
        state.deliver(Envelope.command(Machine.QUEUE, first, 0, add).by(SELF_ADMIN));
        beginning = state.snapshot();
        return this;
    }

    /** Gives its beginning the batch {@code b}, whose follow-up goes to {@code jobs}. */
    public synchronized GuardedNode withBatch() {
        Outcome opened = state.deliver(Envelope.open().by(SELF_ADMIN)).get(0);
        RequestId first = new RequestId(new SessionId(((Outcome.Applied) opened).position()), 1);
        byte[] open = QueueOps.encode(
                new QueueCommand.OpenBatch(new BatchDefinition(Label.of("b"), Label.of("jobs"), Item.of("x"))));
        state.deliver(Envelope.command(Machine.QUEUE, first, 0, open).by(SELF_ADMIN));
        beginning = state.snapshot();
        return this;
    }

    /** Clients with every set of rights on queues, with each right on the cluster, and with all rights. */
    public static List<Rights> everyRights() {
        Stream<Rights> onQueues = IntStream.rangeClosed(0, Rights.ALL.codes())
                .mapToObj(Rights::new)
                .filter(rights -> rights.minus(Rights.OF_CLUSTER).equals(rights));
        Stream<Rights> onCluster = Rights.OF_CLUSTER.list().stream().map(Rights::of);
        return Stream.of(onQueues, onCluster, Stream.of(Rights.ALL))
                .flatMap(Function.identity())
                .toList();
    }

    /** The client that has these rights. */
    public static String named(Rights rights) {
        return "client-" + rights.codes();
    }

    /** The access key of that client. */
    public static AccessKey key(Rights rights) {
        byte[] random = new byte[AccessKey.RANDOM_BYTES];
        random[0] = (byte) rights.codes();
        return AccessKey.of(random);
    }

    /** Forgets what clients have done. */
    public synchronized void beginAgain() throws IOException {
        state.restore(beginning);
    }

    /** From now on it is a restarted node that has not caught up. */
    public void fallBehind() {
        Replica.Restart restart = new Replica.Restart() {
            @Override
            public boolean isBehind() {
                return true;
            }

            @Override
            public boolean wasAccessControlled() {
                return true;
            }
        };
        state.replica.guard(restart, () -> {});
    }

    /** Gives one more client rights on every queue. */
    public void grant(String name, Rights rights) {
        change(new AccessCommand.Grant(new AccessGrant(name, rights, "*")));
    }

    public synchronized void change(AccessCommand command) {
        Outcome opened = state.deliver(Envelope.open().by(SELF_ADMIN)).get(0);
        SessionId session = new SessionId(((Outcome.Applied) opened).position());
        state.deliver(
                Rig.request(session, 1, 0, command).by(SELF_ADMIN),
                Envelope.close(session).by(SELF_ADMIN));
    }

    @Override
    public synchronized void submit(Envelope envelope, Consumer<Outcome> client) {
        client.accept(beforeTheLog
                .apply(envelope)
                .orElseGet(() ->
                        afterTheLog.apply(envelope, state.deliver(envelope).get(0))));
    }

    @Override
    boolean isAccessControlled() {
        return state.replica.isAccessControlled();
    }

    @Override
    public boolean takesPlainConnections() {
        return takesPlainConnections;
    }

    @Override
    public LocalView local() {
        return state.replica;
    }

    @Override
    public StateCopies copies() {
        return copies;
    }
}
