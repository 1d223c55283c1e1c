package org.ftqueue.lab.sequencer.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.internal.wire.datagram.FrameId;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.ReplyAddress;

/** What members themselves have to say: handed to one core and kept by it, not sent by a client that would try again. */
final class OwnFrames {
    /** Names of the members as clients; those of clients are odd. */
    private static final long FIRST_NAME = 1L << 32;

    private static final long TRY_AGAIN_NANOS = 10 * Conditions.MILLI;

    private final Simulation simulation;
    private final ClientWork work;
    private final List<Deque<FrameId>> unsubmitted = new ArrayList<>();
    private final long[] lastSequences;
    private final int[] left;

    OwnFrames(Simulation simulation, SplittableRandom random) {
        this.simulation = simulation;
        this.work = new ClientWork(0, random);
        this.left = new int[simulation.conditions().members()];
        this.lastSequences = new long[simulation.conditions().members()];
        for (int member = 0; member < lastSequences.length; member++) {
            unsubmitted.add(new ArrayDeque<>());
        }
    }

    static boolean isOwn(FrameId frame) {
        return frame.client() >= FIRST_NAME && frame.client() % 2 == 0;
    }

    void start() {
        for (Conditions.Submission submission : simulation.conditions().submissions()) {
            left[submission.member()]++;
            simulation.time().after(submission.atNanos(), () -> add(submission.member()));
        }
    }

    private void add(int member) {
        lastSequences[member]++;
        FrameId id = new FrameId(FIRST_NAME + 2L * member, lastSequences[member]);
        simulation.newFrame(id, work.looks(simulation.time().nowNanos()));
        unsubmitted.get(member).add(id);
        submit(member, id, 0);
    }

    /** One after the other: none before the member has taken those before it. */
    private void submit(int member, FrameId id, int attempt) {
        Packet.Data frame = new Packet.Data(
                id, 0, attempt, ReplyAddress.NONE, simulation.sent().payload(id));
        if (unsubmitted.get(member).peek().equals(id)
                && simulation.member(member).submit(frame)) {
            unsubmitted.get(member).remove();
            left[member]--;
        } else {
            simulation.time().after(TRY_AGAIN_NANOS, () -> submit(member, id, attempt + 1));
        }
    }

    boolean allSubmitted() {
        return Arrays.stream(left).allMatch(count -> count == 0);
    }

    /** Of one member; one that came later has none. */
    boolean allSubmitted(int member) {
        return member >= left.length || left[member] == 0;
    }
}
