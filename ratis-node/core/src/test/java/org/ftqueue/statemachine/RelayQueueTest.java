package org.ftqueue.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.ChangeClaims;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.OutboxReport;
import org.ftqueue.internal.wire.queue.ManagementOps;
import org.ftqueue.internal.wire.queue.OutboxOps;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.report.QueueOverview;
import org.junit.jupiter.api.Test;

/** The checkpoint of an outbox relay is no job, and the cluster has an id as an owner of databases. */
class RelayQueueTest {
    private static final Label LABEL = Label.of("ftq.outbox.0123456789abcdef");
    private static final QueueRef RELAY = QueueRef.of(2);
    private static final QueueRef JOBS = QueueRef.of(1);
    private static final QueueCommand TAKE = new QueueCommand.Take(List.of(RELAY), 1, OutboxOps.LEASE_MILLIS);
    private static final QueueCommand ACK = new QueueCommand.Acknowledge(new Lease(2, 0, 1));
    private static final QueueCommand PUSH = new QueueCommand.Push(RELAY, List.of(new byte[] {1}));
    private static final QueueCommand JOB = new QueueCommand.Push(JOBS, List.of(Item.of("job")));

    private Rig rig = started(Level.NEWEST);

    private static Rig started(Level level) {
        Rig rig = new Rig().withTimeOfDay();
        rig.deliver(Rig.founding(), Rig.raiseLevel(level));
        Stream.of("jobs", LABEL.toString()).forEach(label -> send(rig, Rig.create(label)));
        send(rig, level.isAtLeast(Level.TENTH) ? new QueueCommand.OpenOutbox(LABEL, Label.of("shop"), false) : PUSH);
        return rig;
    }

    private static Outcome send(Rig rig, QueueCommand command) {
        return rig.deliver(Rig.request(rig.open(), 1, 0, command)).get(0);
    }

    private byte[] ask(Query query) {
        return ((Outcome.Applied) rig.deliver(Envelope.read(Machine.QUEUE, QueueOps.encode(query)))
                        .get(0))
                .reply();
    }

    private OutboxReport report() {
        return OutboxOps.decodeReport(ask(new Query.Outboxes(Optional.empty(), 0)));
    }

    private List<Label> listed() {
        return ManagementOps.LIST.decodeReply(ask(new Query.ListQueues("*", 0, 10))).queues().stream()
                .map(queue -> queue.label())
                .toList();
    }

    private static QueueCommand all(QueueCommand... steps) {
        return new QueueCommand.Transaction(List.of(steps));
    }

    @Test
    void onlyTheRequestsOfARelayAndAForcedDestroyChangeIt() {
        QueueCommand garbage = new QueueCommand.Push(RELAY, List.of(Item.of("job")));
        for (QueueCommand command : List.of(
                garbage,
                new QueueCommand.Pop(RELAY, 1, false),
                new QueueCommand.Purge(RELAY),
                new QueueCommand.Pause(RELAY),
                new QueueCommand.Move(RELAY, JOBS, 1),
                new QueueCommand.Move(JOBS, RELAY, 1),
                new QueueCommand.Take(List.of(RELAY), 1, 30_000),
                new QueueCommand.Take(List.of(JOBS, RELAY), 1, OutboxOps.LEASE_MILLIS),
                new QueueCommand.SetOptions(JOBS, new QueueOptions(1, Optional.of(LABEL))),
                new QueueCommand.Configure(
                        RELAY, Optional.empty(), Optional.empty(), OptionalLong.of(2), OptionalLong.empty()),
                new QueueCommand.OpenBatch(new BatchDefinition(Label.of("b"), LABEL, Item.of("x"))),
                new QueueCommand.AddSchedule(
                        new ScheduleDefinition("s", new Timetable.Every(60_000), LABEL, Item.of("x")), false),
                new QueueCommand.Destroy(RELAY, true),
                ACK,
                all(TAKE, ACK),
                all(TAKE, ACK, JOB),
                all(TAKE, ACK, garbage),
                all(TAKE, new QueueCommand.Reject(new Lease(2, 0, 1))))) {
            assertThat(send(rig, command))
                    .as(command.toString())
                    .isInstanceOfSatisfying(Outcome.Rejected.class, refusal -> {
                        assertThat(refusal.reason()).isEqualTo(Reason.MALFORMED);
                        assertThat(refusal.hint()).contains("ftq outbox forget");
                    });
        }
        assertThat(send(rig, PUSH)).as("a second checkpoint").isInstanceOf(Outcome.Rejected.class);
        assertThat(send(rig, all(TAKE, ACK, PUSH, JOB))).isInstanceOf(Outcome.Applied.class);
        assertThat(report().checkpoints()).singleElement().matches(entry -> entry.number() == 1 && entry.isRelayed());
        send(rig, new QueueCommand.Destroy(RELAY, false));
        assertThat(report().checkpoints()).isEmpty();
    }

    @Test
    void itIsInNoListingOrTotal() {
        send(rig, all(TAKE, ACK, PUSH, JOB));
        QueueOverview overview = rig.queues.overview(10).get();
        assertThat(listed()).containsExactly(Label.of("jobs"));
        assertThat(List.of(overview.queueCount(), overview.itemCount(), overview.pushed(), rig.queues.itemCount()))
                .containsOnly(1L);
        assertThat(rig.queues.queueCount()).isOne();
        assertThat(overview.jobs().outcomes().acknowledged()).isZero();
        assertThat(overview.checkpoints()).hasSize(1);
    }

    @Test
    void belowLevelTenItIsAQueueLikeAnyOther() {
        rig = started(Level.NINTH);
        assertThat(listed()).contains(LABEL);
        assertThat(send(rig, new QueueCommand.Pause(RELAY))).isInstanceOf(Outcome.Applied.class);

        rig.deliver(Rig.raiseLevel(Level.TENTH));
        assertThat(listed()).doesNotContain(LABEL);
        assertThat(report().owner().id()).isNotZero();
        assertThat(report().checkpoints().get(0).state()).isEqualTo(OutboxReport.State.PAUSED);
    }

    @Test
    void eachRestoreOfOneBackupIsAnotherOwnerUntilItAdopts() throws IOException {
        send(rig, new ChangeClaims(ChangeClaims.Change.BECOME_TEMPORARY));
        OutboxReport original = report();
        byte[] backup = Rig.write(rig.host.freeze());
        rig = Rig.restored(backup).withTimeOfDay();
        assertThat(report().owner()).isEqualTo(original.owner());
        assertThat(report().checkpoints().get(0).database()).contains(Label.of("shop"));

        List<OutboxReport.Owner> owners = List.of(restore(backup, 1), restore(backup, 2), original.owner());
        assertThat(owners).map(OutboxReport.Owner::id).doesNotHaveDuplicates();
        assertThat(owners.subList(0, 2))
                .allMatch(owner ->
                        owner.restoredFrom() == original.owner().id() && !owner.adoptsRestored() && !owner.temporary());
        assertThat(report().checkpoints().get(0).state()).isEqualTo(OutboxReport.State.PAUSED);

        send(rig, new ChangeClaims(ChangeClaims.Change.ADOPT_RESTORED));
        assertThat(report().owner().adoptsRestored()).isTrue();
        assertThat(report().checkpoints().get(0).state()).isEqualTo(OutboxReport.State.READY);
    }

    /** Only the leader's clock in the first entry differs between two restores. */
    private OutboxReport.Owner restore(byte[] backup, long seconds) throws IOException {
        rig = Rig.restored(backup).withTimeOfDay();
        rig.queues.restored().pauseAll();
        rig.host.refound(new UUID(7, 7));
        rig.deliver(
                Rig.entry(rig.host.deliveredIndex() + 1, rig.host.stampNanos() + seconds * 1_000_000_000, List.of()));
        return report().owner();
    }
}
