package org.ftqueue.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.simulation.Script.JOBS;
import static org.ftqueue.simulation.Script.applied;
import static org.ftqueue.simulation.Script.push;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.edge.Origin;
import org.ftqueue.edge.WorkerConnection;
import org.ftqueue.edge.WorkerRoster;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.LocalView;
import org.ftqueue.wire.ConnectedWorker;
import org.ftqueue.wire.WorkerList;
import org.ftqueue.wire.WorkerListCodec;
import org.junit.jupiter.api.Test;

/** A node lists its workers from the frames that they send anyway, and from the leases in its state. */
class ConnectedWorkersTest {
    private static final QueueRef MAIL = QueueRef.of(Label.of("mail"));

    private long nowNanos;
    private final Script script = new Script();
    private final WorkerRoster roster = new WorkerRoster(() -> nowNanos);
    private final WorkerConnection connection = connect("10.0.0.7:5123");

    private WorkerConnection connect(String address) {
        return roster.connect(new Origin(Identity.client("ann"), address));
    }

    private static QueueCommand.TakeItems take(String name, QueueRef... queues) {
        return new QueueCommand.TakeItems(new QueueCommand.Take(List.of(queues), 1, 3_600_000), name);
    }

    private static ClientFrame submit(byte[] command) {
        return new ClientFrame.Submit(
                1, Envelope.command(Machine.QUEUE, new RequestId(new SessionId(new Position(1, 0)), 1), 0, command));
    }

    private void send(QueueCommand command) {
        connection.received(submit(QueueOps.encode(command)));
    }

    private Lease lease(String name) {
        script.call(push("a"));
        return DeliveryOps.TAKE_ITEMS
                .decodeReply(script.call(take(name, JOBS)).reply())
                .get(0)
                .lease();
    }

    private void pass(int seconds) {
        nowNanos += Duration.ofSeconds(seconds).toNanos();
    }

    private LocalView state() {
        return script.node(script.awaitLeader()).replica;
    }

    /** Returns name, state, running jobs and queues of each worker. */
    private List<String> listed(Optional<Label> queue) {
        return WorkerListCodec.decode(applied(roster.answer(state(), queue)).reply()).workers().stream()
                .map(worker -> worker.name() + " " + worker.state().word() + " " + worker.running() + " "
                        + worker.queues().stream()
                                .map(ConnectedWorker.Queue::label)
                                .toList())
                .toList();
    }

    private List<String> listed() {
        return listed(Optional.empty());
    }

    @Test
    void anIdleWorkerIsListedUntilItsConnectionEndsAndIsSilentWithoutChecks() {
        send(take("web:7", JOBS));
        connection.received(new ClientFrame.Await(5, 0, 0, JOBS));
        pass(60);
        assertThat(listed()).containsExactly("web:7 silent 0 [jobs]");

        connection.received(new ClientFrame.CheckAwait(5));
        assertThat(listed()).containsExactly("web:7 idle 0 [jobs]");

        connection.close();
        send(take("web:7", JOBS));
        assertThat(listed()).isEmpty();
    }

    @Test
    void aWorkerThatHasEndedOnALivingConnectionDisappearsAndAnotherOneStays() {
        send(take("ended", JOBS));
        connection.received(new ClientFrame.Await(5, 0, 0, JOBS));
        send(take("living", JOBS));
        connection.received(new ClientFrame.Await(6, 0, 0, JOBS));
        assertThat(listed()).containsExactly("ended idle 0 [jobs]", "living idle 0 [jobs]");

        connection.received(new ClientFrame.CancelAwait(5));
        pass(5);
        connection.heard();
        assertThat(listed()).containsExactly("living idle 0 [jobs]");
    }

    @Test
    void aBusyWorkerKeepsAllItsQueuesAndOnlyItsOwnLeasesCount() {
        script.call(new QueueCommand.Create(Label.of("mail")));
        send(take("web:7", MAIL, JOBS, QueueRef.of(Label.of("missing"))));
        lease("web:7");
        lease("another");
        lease("web:7");
        pass(60);

        assertThat(listed()).containsExactly("web:7 busy 2 [jobs, mail]");
        assertThat(listed(Optional.of(Label.of("mail")))).containsExactly("web:7 busy 0 [mail]");
    }

    @Test
    void aWorkerThatHasConnectedAgainIsKnownByAnExtensionOrByTheTakeInItsAcknowledgement() {
        Lease lease = lease("long job");
        send(new QueueCommand.Extend(lease, 30_000));
        send(new QueueCommand.Transaction(List.of(new QueueCommand.Acknowledge(lease), take("short jobs", JOBS))));

        assertThat(listed()).containsExactly("long job busy 1 [jobs]", "short jobs busy 0 [jobs]");
    }

    @Test
    void aSecondConnectionForExtensionsAddsNoWorker() {
        byte[] extension = QueueOps.encode(new QueueCommand.Extend(lease("web:7"), 30_000));
        send(take("web:7", JOBS));
        connect("10.0.0.7:5124").received(submit(extension));
        assertThat(listed()).containsExactly("web:7 busy 1 [jobs]");

        connect("10.0.0.8:5124").received(submit(extension));
        assertThat(listed()).hasSize(2);
    }

    @Test
    void aWaitWithoutATakeHasNoNameAndAProducerIsNoWorker() {
        send(push("a"));
        connect("10.0.0.8:1").beginWait(0, JOBS);

        assertThat(listed()).containsExactly(" idle 0 [jobs]");
    }

    @Test
    void cutOffCommandsAreIgnored() {
        byte[] whole = QueueOps.encode(new QueueCommand.Transaction(List.of(push("a"), take("web:7", JOBS))));
        byte[] plain = QueueOps.encode(take("web:7", JOBS));
        for (byte[] command : List.of(whole, plain)) {
            for (int length = 1; length < command.length; length++) {
                connection.received(submit(Arrays.copyOf(command, length)));
            }
        }

        assertThat(listed()).isEmpty();
    }

    @Test
    void memoryIsBoundedForEachConnectionAndForTheNodeAndComesBack() {
        List<WorkerConnection> crowd = new ArrayList<>();
        for (int number = 0; number < 200; number++) {
            WorkerConnection each = connect("10.0.0.9:" + number);
            crowd.add(each);
            for (int name = 0; name < 70; name++) {
                each.received(submit(QueueOps.encode(take("w" + name, JOBS))));
            }
            if (number == 0) {
                assertThat(listed()).hasSize(64).contains("w69 busy 0 [jobs]");
            }
        }
        assertThat(roster.list(state()).complete()).isFalse();
        assertThat(listed()).hasSizeLessThan(200 * 64);

        crowd.forEach(WorkerConnection::close);
        send(take("web:7", JOBS));
        assertThat(listed()).containsExactly("web:7 busy 0 [jobs]");
        assertThat(roster.list(state()).complete()).isTrue();
    }

    @Test
    void aListThatFitsNoFrameIsCutAndSaysSo() {
        var queue = new ConnectedWorker.Queue(Label.of("q".repeat(200)), true, 0);
        var worker = new ConnectedWorker("web:7", "", "10.0.0.7:5123", 0, List.of(queue));

        byte[] reply = WorkerListCodec.encode(new WorkerList(Collections.nCopies(5_000, worker), true));

        assertThat(reply.length).isLessThan(Envelope.MAX_COMMAND_BYTES);
        assertThat(WorkerListCodec.decode(reply).complete()).isFalse();
        assertThat(WorkerListCodec.decode(reply).workers()).isNotEmpty();
    }
}
