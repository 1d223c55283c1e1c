package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.statemachine.BrokenState;
import org.ftqueue.statemachine.ReplicaRig;
import org.ftqueue.statemachine.Rig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HaltFileTest {
    @TempDir
    Path directory;

    /** Later versions must read this file of 0.8.0. */
    @Test
    void theFixtureIsRead() throws IOException {
        assertThat(HaltFile.in(Path.of("src/test/resources/halt"))).contains(new HaltFile(4711, true));
    }

    @Test
    void laterHaltsKeepTheProof() throws IOException {
        new HaltFile(7, true).write(directory, "first");
        new HaltFile(7, false).write(directory, "in a replay");
        new HaltFile(BrokenState.NO_ENTRY, false).write(directory, "in a snapshot");
        assertThat(HaltFile.in(directory)).contains(new HaltFile(7, true));
        new HaltFile(5, false).write(directory, "of another version");
        assertThat(HaltFile.in(directory)).contains(new HaltFile(5, false));
    }

    @Test
    void anEntryOrASnapshotThatReachesTheIndexDeletesIt() throws IOException {
        ReplicaRig rig = halted();
        rig.deliver();
        assertThat(HaltFile.in(directory)).isPresent();
        rig.deliver();
        assertThat(HaltFile.in(directory)).isEmpty();
        halted().restore(rig.snapshot());
        assertThat(HaltFile.in(directory)).isEmpty();
    }

    private ReplicaRig halted() throws IOException {
        ReplicaRig rig = new ReplicaRig();
        new HaltFile(3, true).write(directory, "");
        HaltFile.deleteWhenPassed(directory, rig.replica);
        return rig;
    }

    @Test
    void aLackOfMemoryNeverLeadsToARecovery() throws IOException {
        BrokenState broken =
                new BrokenState(7, true, Optional.empty(), Optional.empty(), List.of(), new OutOfMemoryError("direct"));
        new HaltReport(broken).publish("it failed", directory, new EventLog(new NodeId("n1")));
        assertThat(HaltFile.in(directory)).contains(new HaltFile(BrokenState.NO_ENTRY, false));
        assertThat(directory.resolve(HaltFile.NAME))
                .content()
                .contains("lacks memory")
                .doesNotContain("--before");
    }

    @Test
    void aFailedInitializerIsABugAndAMissingClassIsNone() {
        assertThat(BrokenState.outsideEntry(new ExceptionInInitializerError(new ArithmeticException()))
                        .isBug())
                .isTrue();
        assertThat(BrokenState.outsideEntry(new NoClassDefFoundError()).isBug()).isFalse();
    }

    @Test
    void aReadOfANewerVersionBreaksTheStateWhichThenShowsNothing() {
        ReplicaRig rig = new ReplicaRig();
        rig.deliver(Rig.founding(), Rig.raiseLevel());
        rig.replica.confineBugs(new BugGuard((work, bug) -> {}));
        assertThatThrownBy(() -> rig.deliver(Envelope.read(Machine.QUEUE, new byte[] {-1})))
                .isInstanceOf(NewerVersionException.class);
        assertThat(rig.replica.broken()).map(BrokenState::isBug).contains(false);
        assertThatThrownBy(rig::snapshot).hasMessageContaining("half changed");
        assertThat(rig.replica.staleRead(Machine.QUEUE, QueueOps.encode(new QueueCommand.Query.Limits())))
                .isInstanceOf(Outcome.Rejected.class);
    }
}
