package org.ftqueue.it.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import org.ftqueue.Tier;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.junit.jupiter.api.Test;

/** The patterns against a search that tries everything; {@link MutatedHistoryTest} has histories that are too long for one. */
class PatternCheckTest {
    private static final long FIRST_SEED = Tier.seed();
    private static final int SMALL_HISTORIES = Tier.sized(50_000, 1_000_000);

    @Test
    void agreesWithAnExhaustiveSearch() {
        int wrong = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SMALL_HISTORIES; seed++) {
            History history = small(new SplittableRandom(seed));

            boolean linearizable = ExhaustiveSearch.isLinearizable(history);

            if (PatternCheck.verdict(history) instanceof Verdict.Passed != linearizable) {
                throw new AssertionError("seed " + seed + " is " + (linearizable ? "" : "not ") + "linearizable:\n"
                        + HistoryText.write(history));
            }
            wrong += linearizable ? 0 : 1;
        }
        assertThat(wrong).as("wrong ones among them").isBetween(SMALL_HISTORIES / 10, SMALL_HISTORIES * 9 / 10);
    }

    /** It needs no positions to see what a cluster with made-up positions could hide. */
    @Test
    void seesWhatWrongPositionsWouldExplain() {
        History swapped = HistoryText.read("""
                c1#1  0..10 create jobs = 1 @1-0
                c1#2 11..20 push 1 5 = 1    @3-0
                c1#3 21..30 push 1 6 = 2    @2-0
                c2#1 31..40 pop 1 1 = [6]   @4-0
                c2#2 41..50 pop 1 1 = [5]   @5-0
                """);
        assertThat(PatternCheck.verdict(swapped))
                .hasToString("pattern: c2#1 pop 1 1 = [6] @4-0 took a value of c1#3 push 1 6 = 2 @2-0 before one of"
                        + " c1#2 push 1 5 = 1 @3-0, which was pushed earlier");
    }

    /** Up to six pushes and their pops around instants in a legal order, then up to three lies. */
    private static History small(SplittableRandom random) {
        List<Event> events = new ArrayList<>();
        Deque<Integer> queue = new ArrayDeque<>();
        int operations = 2 + random.nextInt(8);
        int overlap = 1 + random.nextInt(12);
        int pushed = 0;
        for (int i = 1; i <= operations; i++) {
            boolean push = pushed < 6 && random.nextInt(9) < 5;
            Result result;
            Operation operation;
            if (push) {
                operation = new Operation.Push(1, List.of(++pushed));
                queue.add(pushed);
                result = new Result.Number(queue.size());
            } else {
                operation = new Operation.Pop(1, 1);
                result = queue.isEmpty()
                        ? new Result.Rejected(Reason.QUEUE_EMPTY)
                        : new Result.Items(List.of(queue.remove()));
            }
            long instant = 10L * i;
            events.add(event(
                    i,
                    instant - random.nextInt(3 * overlap),
                    instant + random.nextInt(3 * overlap),
                    operation,
                    result));
        }
        for (int lies = random.nextInt(4); lies > 0; lies--) {
            lie(events, random);
        }
        return new History(events);
    }

    /** Exchanges what two operations answered, or turns an answer around. */
    private static void lie(List<Event> events, SplittableRandom random) {
        List<Event> pops = events.stream()
                .filter(event -> event.operation() instanceof Operation.Pop)
                .toList();
        if (pops.isEmpty()) {
            return;
        }
        Event one = pops.get(random.nextInt(pops.size()));
        Event other = pops.get(random.nextInt(pops.size()));
        if (one == other) {
            events.set(events.indexOf(one), answering(one, new Result.Rejected(Reason.QUEUE_EMPTY)));
        } else {
            events.set(events.indexOf(one), answering(one, other.answer().result()));
            events.set(events.indexOf(other), answering(other, one.answer().result()));
        }
    }

    private static Event answering(Event event, Result result) {
        return event((int) event.id(), event.invoked(), event.answer().returned(), event.operation(), result);
    }

    private static Event event(int number, long invoked, long returned, Operation operation, Result result) {
        return new Event(
                number,
                number,
                Math.max(0, invoked),
                operation,
                new Ending.Answered(returned, new Position(number, 0), result));
    }
}
