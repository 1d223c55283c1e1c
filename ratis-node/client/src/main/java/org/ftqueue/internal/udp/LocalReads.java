package org.ftqueue.internal.udp;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.datagram.Packet;
import org.ftqueue.internal.wire.datagram.Reassembler;
import org.ftqueue.internal.wire.datagram.ReplyList;

/**
 * Reads of what one member has delivered. Each is asked of one member after the other until one answers, in a question
 * of its own each time, because the parts of two answers do not fit together. Pure, as {@link FrameSender} is.
 */
public final class LocalReads {
    /** Then whoever wanted to know has to ask again. */
    static final int MOST_QUESTIONS = 8;

    private int members;
    private final ResendTimer timer;
    private final Map<Long, Read> byQuestion = new HashMap<>();
    private final List<Read> reads = new ArrayList<>();
    private long lastQuestion;
    private int nextMember;

    private static final class Read {
        private final long correlation;
        private final Machine machine;
        private final byte[] query;
        private final Map<Long, Reassembler> answers = new HashMap<>();
        private long waitNanos;
        private long dueNanos;

        Read(long correlation, Machine machine, byte[] query, long waitNanos) {
            this.correlation = correlation;
            this.machine = machine;
            this.query = query;
            this.waitNanos = waitNanos;
        }
    }

    public LocalReads(int members, Randomness randomness) {
        this.members = members;
        this.timer = new ResendTimer(randomness);
        this.lastQuestion = randomness.bits64();
        this.nextMember = randomness.below(members);
    }

    /** There are so many members from now on. */
    public void changeMembers(int now) {
        members = now;
    }

    /** Whether nothing waits for an answer. */
    public boolean quiet() {
        return reads.isEmpty();
    }

    /** Asks for the first time. */
    public List<SenderAction> add(long correlation, Machine machine, byte[] query, long nowNanos) {
        Read read = new Read(correlation, machine, query, timer.firstWait());
        reads.add(read);
        return List.of(question(read, nowNanos));
    }

    public List<SenderAction> onAnswer(Packet.LocalAnswer answer) {
        Read read = byQuestion.get(answer.correlation());
        if (read == null) {
            return List.of();
        }
        return read.answers
                .get(answer.correlation())
                .add(answer.part(), answer.parts(), answer.bytes())
                .map(whole -> List.of(end(read, outcome(whole))))
                .orElse(List.of());
    }

    /** Time has passed. To be called at {@link #wakeAtNanos}. */
    public List<SenderAction> onTick(long nowNanos) {
        List<SenderAction> actions = new ArrayList<>();
        for (Read read : List.copyOf(reads)) {
            if (read.dueNanos - nowNanos <= 0) {
                read.waitNanos = timer.next(read.waitNanos);
                actions.add(
                        read.answers.size() < MOST_QUESTIONS
                                ? question(read, nowNanos)
                                : end(read, new Outcome.Unknown("no member answered")));
            }
        }
        return actions;
    }

    /** When {@link #onTick} has something to do; empty for never. */
    public Optional<Long> wakeAtNanos() {
        return reads.stream().map(read -> read.dueNanos).min((a, b) -> Long.signum(a - b));
    }

    private SenderAction question(Read read, long nowNanos) {
        long question = ++lastQuestion;
        byQuestion.put(question, read);
        read.answers.put(question, new Reassembler());
        read.dueNanos = nowNanos + timer.jittered(read.waitNanos);
        int member = nextMember++ % members;
        return new SenderAction.SendTo(member, new Packet.LocalRead(question, read.machine, true, read.query));
    }

    private SenderAction end(Read read, Outcome outcome) {
        reads.remove(read);
        read.answers.keySet().forEach(byQuestion::remove);
        return new SenderAction.Answer(read.correlation, outcome);
    }

    private static Outcome outcome(byte[] answer) {
        try {
            List<Outcome> outcomes = ReplyList.decode(answer);
            return outcomes.size() == 1 ? outcomes.get(0) : new Outcome.Unknown("expected exactly one answer");
        } catch (WireException e) {
            return new Outcome.Unknown("the member's answer cannot be understood: " + e.getMessage());
        }
    }
}
