package org.ftqueue.lab.clock;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import org.ftqueue.internal.env.Randomness;

/**
 * One machine: messages and ticks go in, what is to be sent and logged comes out. Pure: no thread, clock, socket or chance
 * but what is handed in, so that real and virtual runs are of the same machine. Not safe for use by two threads.
 *
 * <p>A tick is one event. If a message waits it takes one; otherwise it throws the {@link Die}.
 *
 * <p>Numbers of rules are of Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978.
 */
public final class ClockMachine {
    private static final int RECEIVE_HAS_NO_FACE = 0;

    private final int self;
    private final Die die;
    private final Choices choices;
    private final Randomness randomness;
    private final Rules rules;
    private final List<Integer> next;
    private final List<Integer> oneAfter;
    private final List<Integer> all;
    private final Queue<Message> queue = new ArrayDeque<>();
    private long clock;
    private long ticks;

    /** @param randomness throws the die */
    public ClockMachine(int self, int machines, Die die, Choices choices, Randomness randomness) {
        this(self, machines, die, choices, randomness, new Rules(choices));
    }

    ClockMachine(int self, int machines, Die die, Choices choices, Randomness randomness, Rules rules) {
        if (machines < 2 || machines > MachineNames.MOST_MACHINES || self < 0 || self >= machines) {
            throw new IllegalArgumentException("machine %d of %d: there are 2 to %d machines"
                    .formatted(self, machines, MachineNames.MOST_MACHINES));
        }
        this.self = self;
        this.die = die;
        this.choices = choices;
        this.randomness = randomness;
        this.rules = rules;
        next = List.of(neighbour(self, machines, 0));
        oneAfter = List.of(neighbour(self, machines, 1));
        all = IntStream.range(0, machines - 1)
                .mapToObj(distance -> neighbour(self, machines, distance))
                .toList();
    }

    /** Machines stand in a circle. Of two, the next one and the one after are the same: nobody sends to itself. */
    static int neighbour(int self, int machines, int distance) {
        return (self + 1 + distance % (machines - 1)) % machines;
    }

    /** A message came over the network. It waits for a tick, and changes no clock before. */
    public void onMessage(Message message) {
        queue.add(message);
    }

    /**
     * The machine's own time moves on.
     *
     * @param timeNanos system time, for the record only
     */
    public Step onTick(long timeNanos) {
        ticks++;
        if (!queue.isEmpty()) {
            return receive(timeNanos);
        }
        int face = randomness.below(die.sides()) + 1;
        return switch (face) {
            case Die.TO_NEXT -> send(next, face, timeNanos);
            case Die.TO_ONE_AFTER -> send(oneAfter, face, timeNanos);
            case Die.TO_ALL -> send(all, face, timeNanos);
            default -> internal(face, timeNanos);
        };
    }

    private Step receive(long timeNanos) {
        int waiting = queue.size();
        Message message = queue.remove();
        long before = clock;
        clock = rules.receive(clock, message.stamp());
        Event event = new Event(
                self,
                ticks,
                timeNanos,
                Event.Kind.RECEIVE,
                RECEIVE_HAS_NO_FACE,
                clock,
                clock - before,
                choices.queueLength() == Choices.QueueLength.BEFORE_TAKE ? waiting : queue.size(),
                List.of(message.from()),
                message.number(),
                message.stamp());
        return new Step(event, List.of());
    }

    private Step send(List<Integer> to, int face, long timeNanos) {
        long atFirst = clock;
        long before = clock;
        List<Step.Send> sends = new ArrayList<>(to.size());
        for (int i = 0; i < to.size(); i++) {
            if (rules.advancesFor(i)) {
                before = clock;
                clock = rules.advance(clock);
            }
            sends.add(new Step.Send(to.get(i), new Message(self, ticks, rules.stamp(before, clock))));
        }
        long stamp = sends.get(0).message().stamp();
        return new Step(
                new Event(self, ticks, timeNanos, Event.Kind.SEND, face, clock, clock - atFirst, 0, to, ticks, stamp),
                sends);
    }

    private Step internal(int face, long timeNanos) {
        long before = clock;
        clock = rules.advance(clock);
        return new Step(
                new Event(self, ticks, timeNanos, Event.Kind.INTERNAL, face, clock, clock - before, 0, List.of(), 0, 0),
                List.of());
    }

    /** 0 before the first tick. */
    public long clock() {
        return clock;
    }

    /** Messages that wait for a tick. */
    public int queued() {
        return queue.size();
    }
}
