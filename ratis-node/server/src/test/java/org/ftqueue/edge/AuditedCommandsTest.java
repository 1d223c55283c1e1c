package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.ItemCodec;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.RepairCodec;
import org.junit.jupiter.api.Test;

class AuditedCommandsTest {
    private static Optional<String> line(byte[] command, byte... reply) {
        Envelope request =
                Envelope.command(Machine.QUEUE, new RequestId(new SessionId(new Position(1, 0)), 1), 0, command);
        return AuditedCommands.line(OperationName.of(request), request, new Outcome.Applied(new Position(2, 0), reply));
    }

    @Test
    void thePurgeOfAGroupHasOneLineWithItsName() {
        assertThat(line(QueueOps.encode(new PurgeGroup(QueueRef.of(1), Label.of("acme"), GroupStep.FIRST)))
                        .orElseThrow())
                .contains("purge-group", "acme");
        assertThat(line(QueueOps.encode(new PurgeGroup(QueueRef.of(1), Label.of("acme"), 500))))
                .isEmpty();
    }

    @Test
    void everyCommandThatIsNamedForDeletingPausingOrSettingIsAudited() {
        List<String> names = QueueOps.all().stream().map(Op::name).toList();
        assertThat(AuditedCommands.OF_QUEUES)
                .isSubsetOf(names)
                .containsAll(names.stream()
                        .filter(Pattern.compile(
                                        "purge|destroy|pause|resume|clear|set-|configure|^delete|^cancel|repair|move")
                                .asPredicate())
                        .toList());
    }

    @Test
    void aPurgeNamesItsQueueAndAPushLeavesNoLine() {
        QueueRef jobs = QueueRef.of(Label.of("jobs"));
        byte[] purge = QueueOps.encode(new QueueCommand.Purge(jobs));
        byte[] count = new WireWriter().u64(1_500).toByteArray();
        assertThat(line(purge, count)).contains("purge 'jobs'; items deleted: 1500; log entry 2");
        assertThat(line(QueueOps.encode(new QueueCommand.Destroy(jobs, false)), count))
                .contains("destroy 'jobs'; items deleted: 1500; log entry 2");
        assertThat(line(Arrays.copyOf(purge, 1))).contains("purge (unreadable for this node)");
        assertThat(line(QueueOps.encode(new QueueCommand.Push(jobs, List.of(Item.of(1))))))
                .isEmpty();
    }

    @Test
    void aRepairNamesItsJobsAndThoseLeftAloneButNoBody() {
        List<Repair.Target> jobs = Stream.of("1-0@5/6", "1-1@5/6")
                .map(seen -> new Repair.Target(SeenJob.parse(seen), Item.of("secret")))
                .toList();

        assertThat(line(
                        QueueOps.encode(new Repair(QueueRef.of(Label.of("jobs")), Repair.Action.RETRY, jobs)),
                        RepairCodec.verdicts(List.of(Repair.Verdict.CHANGED, Repair.Verdict.GONE))))
                .contains("repair (retry) 'jobs': 1-0 1-1; left alone: 1-1");
    }

    @Test
    void aCommandOnWhatWasSeenHasItsOwnLineAndTheJobsLeftAlone() {
        Seen.Jobs seen = new Seen.Jobs(Stream.of("1-0@5/6", "1-1@5/6")
                .map(job -> new Seen.Job(SeenJob.parse(job), ItemState.DEAD))
                .toList());
        QueueCommand delete = new QueueCommand.DeleteItems(QueueRef.of(Label.of("jobs")), seen.ids());

        assertThat(line(
                        QueueOps.encode(new IfUnchanged(seen, delete)),
                        ItemCodec.states(List.of(Optional.empty(), Optional.of(ItemState.DEAD)))))
                .contains("delete 'jobs': 1-0 1-1; left alone: 1-0");
    }
}
