package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.ftqueue.Dice;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.statemachine.Rig;

/**
 * A simulated cluster with the empty queue {@link #JOBS}, for a test that names each request and each fault. Time passes only inside
 * these methods, and every run is the same. Replicas and replays must give equal answers; the test checks which answers.
 */
final class Script {
    static final List<NodeId> NODES = Cluster.IDS;
    static final NodeId N1 = NODES.get(0);
    static final NodeId N2 = NODES.get(1);
    static final NodeId N3 = NODES.get(2);
    static final Label LABEL = Label.of("jobs");
    static final QueueRef JOBS = QueueRef.of(LABEL);

    private static final int SNAPSHOT_EVERY_ENTRIES = 20;

    private final World world = new World(
            new Dice(1), new Conditions(64, 256, 32, 16_384, 1, SNAPSHOT_EVERY_ENTRIES, 0, Set.of(), 0, List.of()));
    private final Referee referee = new Referee(world);
    private final Cluster cluster = new Cluster(world, referee);
    private final SessionId session;
    private long sent;
    private long answered;

    Script() {
        referee.leaveAnswersToTheTest();
        applied(ask(Rig.founding()));
        applied(ask(Rig.raiseLevel()));
        session = openSession();
        call(new QueueCommand.Create(LABEL));
    }

    static QueueCommand push(String... items) {
        return new QueueCommand.Push(JOBS, Stream.of(items).map(Item::of).toList());
    }

    /** Fails unless the request was applied. */
    static Outcome.Applied applied(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return (Outcome.Applied) outcome;
    }

    /** Returns the items of an applied pop. */
    static List<String> texts(Outcome popped) {
        return QueueReplies.decodeItems(applied(popped).reply()).stream()
                .map(Item::text)
                .toList();
    }

    /** Passes a request to the leader once, and lets no time pass. Without a leader it is rejected. */
    CompletableFuture<Outcome> send(Envelope request) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        cluster.request(request, outcome::complete);
        return outcome;
    }

    /** Sends the next command of the script's own session. */
    CompletableFuture<Outcome> send(QueueCommand command) {
        return send(Machine.QUEUE, QueueOps.encode(command));
    }

    private CompletableFuture<Outcome> send(Machine machine, byte[] command) {
        return send(Envelope.command(machine, new RequestId(session, ++sent), answered, command))
                .whenComplete((outcome, never) -> answered++);
    }

    /** Lets time pass until the result is there; fails if it does not come. */
    <T> T await(CompletableFuture<T> result) {
        if (!world.await(Client.TIMEOUT_MILLIS, result::isDone)) {
            throw cluster.stuck("a request or a wait does not end");
        }
        return result.join();
    }

    /** Waits for a leader, sends a request once, and waits for its outcome. */
    Outcome ask(Envelope request) {
        awaitLeader();
        return await(send(request));
    }

    /** The same for the next command of the script's own session, which must be applied. */
    Outcome.Applied call(QueueCommand command) {
        awaitLeader();
        return applied(await(send(command)));
    }

    Outcome.Applied call(ChatCommand command) {
        awaitLeader();
        return applied(await(send(Machine.CHAT, ChatCodec.encode(command))));
    }

    SessionId openSession() {
        return new SessionId(applied(ask(Envelope.open())).position());
    }

    long size() {
        Envelope read = Envelope.read(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Size(JOBS)));
        return QueueReplies.decodeNumber(applied(ask(read)).reply());
    }

    List<String> pop(int count) {
        return texts(call(new QueueCommand.Pop(JOBS, count, false)));
    }

    /** Runs a task as an event of its own. A callback must not call the node that is calling it. */
    void soon(Runnable task) {
        world.soon(task);
    }

    void pass(Duration time) {
        world.pass(time.toMillis());
    }

    /** Returns the node's current process. */
    Node node(NodeId id) {
        return cluster.node(id);
    }

    NodeId awaitLeader() {
        world.await(Client.TIMEOUT_MILLIS, () -> cluster.leadership().leader().isPresent());
        return cluster.leadership().leader().orElseThrow(() -> cluster.stuck("no leader is elected"));
    }

    /** Lets time pass until the leader has sent an entry that is not committed yet. */
    void awaitEntryInFlight() {
        assertThat(world.await(Client.TIMEOUT_MILLIS, cluster::hasEntryInFlight))
                .isTrue();
    }

    /** Makes a node the leader, in a new term. It must have caught up. */
    void handOver(NodeId successor) {
        cluster.handOver(successor);
        assertThat(cluster.leadership().leader()).contains(successor);
    }

    void kill(NodeId id) {
        cluster.kill(node(id));
    }

    void restart(NodeId id) {
        cluster.restart(node(id));
    }

    /** Kills all nodes at once, and starts them again. */
    void cutPower() {
        NODES.forEach(this::kill);
        NODES.forEach(this::restart);
    }

    /** Sets a node's time of day, which then runs on. A restart undoes it. */
    void setClock(NodeId id, Instant time) {
        Node node = node(id);
        node.setClockError(0);
        node.setClockError(time.toEpochMilli() - node.timeOfDayMillis());
    }

    /** Requires equal digests of state and history on all nodes, which must run. */
    void assertReplicasEqual() {
        long index = applied(ask(Envelope.digest())).position().index();
        pass(Duration.ofSeconds(1));
        assertThat(cluster.nodes().stream()
                        .map(node -> node.replica.digestAt(index).orElseThrow())
                        .map(digest -> digest.contentHex() + " " + digest.chainHex())
                        .distinct())
                .hasSize(1);
    }
}
