package org.ftqueue.ordering.leader;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.FrameAssembler;
import org.ftqueue.internal.wire.FrameCodec;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.space.HeapBudget;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.wire.LogEntryCodec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Bounds what a leader and one follower allocate for a request: from its frame through admission, the log entry and both states to the
 * frame of its answer. Ratis and Netty are left out. Each bound is about a tenth above what the C1 compiler needs, so a feature that makes
 * every request cost more has to raise it here.
 */
class AllocationTest extends BatcherRig {
    private static final int CLIENTS = 16;
    private static final int ROUNDS = 40;
    private static final QueueRef JOBS = QueueRef.of(Label.of("jobs"));

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final Replica leader = new Replica(Runnable::run, () -> 0);
    private final Replica follower = new Replica(Runnable::run, () -> 0);
    private final EntryBatcher ofLeader = batcher(1, Gauges.admission(leader, new HeapBudget(1 << 30), () -> 0));
    private final FrameAssembler input = new FrameAssembler();
    private final WireWriter answers = new WireWriter(1 << 20);
    private final List<SessionId> sessions = new ArrayList<>();
    private long number;
    private long allocated;

    @BeforeEach
    void open() {
        for (Level level : List.of(Level.SECOND, Level.THIRD, Level.FOURTH)) {
            ofLeader.add(
                    Envelope.raiseLevel(LevelCodec.encode(level)),
                    outcome -> assertThat(outcome).isInstanceOf(Outcome.Applied.class));
        }
        for (int i = 0; i < CLIENTS; i++) {
            ofLeader.add(
                    Envelope.open(), outcome -> sessions.add(new SessionId(((Outcome.Applied) outcome).position())));
        }
        applyAll();
        eachSends(client -> new QueueCommand.Create(Label.of("jobs")));
    }

    @ParameterizedTest(name = "{0} bytes")
    @CsvSource({"100, 2100, 6700", "16384, 128000, 42000"})
    void aPushAndATakeWithItsAcknowledgementStayWithinTheirBytes(int itemBytes, long ofPush, long ofWork) {
        byte[] item = new byte[itemBytes];

        long push = bytesOfARequest(() -> eachSends(client -> new QueueCommand.Push(JOBS, List.of(item))));
        long work = bytesOfARequest(() -> {
            List<byte[]> taken = eachSends(client -> new QueueCommand.Take(List.of(JOBS), 1, Lease.DEFAULT_MILLIS));
            eachSends(client -> new QueueCommand.Acknowledge(
                    QueueReplies.decodeLeasedItems(taken.get(client)).get(0).lease()));
        });

        assertThat(push).as("bytes of a push").isBetween(2L * itemBytes, ofPush);
        assertThat(work).as("bytes of a take and its acknowledgement").isBetween(2L * itemBytes, ofWork);
    }

    /** The median leaves out the rounds that load classes. */
    private long bytesOfARequest(Runnable round) {
        long[] bytes = new long[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            allocated = 0;
            round.run();
            bytes[i] = allocated / CLIENTS;
        }
        Arrays.sort(bytes);
        return bytes[ROUNDS / 2];
    }

    private List<byte[]> eachSends(IntFunction<QueueCommand> command) {
        WireWriter frames = new WireWriter();
        number++;
        for (int client = 0; client < CLIENTS; client++) {
            FrameCodec.encode(
                    frames,
                    new ClientFrame.Submit(
                            client,
                            Envelope.command(
                                    Machine.QUEUE,
                                    new RequestId(sessions.get(client), number),
                                    number - 1,
                                    QueueOps.encode(command.apply(client)))));
        }
        List<byte[]> replies = new ArrayList<>(CLIENTS);
        answers.truncate(0);

        long before = threads.getCurrentThreadAllocatedBytes();
        System.arraycopy(frames.array(), 0, input.room(frames.length()), input.writeAt(), frames.length());
        input.added(frames.length());
        input.drain(frame -> ofLeader.add(((ClientFrame.Submit) FrameCodec.decodeClient(frame)).envelope(), outcome -> {
            FrameCodec.answer(answers, replies.size(), outcome);
            replies.add(((Outcome.Applied) outcome).reply());
        }));
        applyAll();
        allocated += threads.getCurrentThreadAllocatedBytes() - before;

        assertThat(replies).hasSize(CLIENTS);
        return replies;
    }

    private void applyAll() {
        while (!submitted.isEmpty()) {
            Batch batch = take();
            long index = Math.max(1, leader.deliveredIndex() + 1);
            follower.deliver(at(index, LogEntryCodec.decode(batch.bytes())), ReplicatedStateMachine.Answers.IGNORED);
            leader.deliver(at(index, batch.entry()), batch);
            ofLeader.applied(batch);
        }
    }

    private static OrderedEntry at(long index, LogEntryCodec.LogEntry entry) {
        return new OrderedEntry(index, entry.stampNanos(), entry.dayMillis(), entry.envelopes(), entry.crc());
    }
}
