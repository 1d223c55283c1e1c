package org.ftqueue.it.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;

/** Ways to turn a legal history into one that no correct cluster can show. */
enum Mutation {
    SWAPPED_POPS,
    DROPPED_PUSH,
    DUPLICATED_POP,
    POP_TURNED_TO_EMPTY,
    LOST_POP,
    INTERVAL_SHIFTED_BEYOND_A_NEIGHBOUR,
    POSITIONS_SWAPPED,
    POSITION_TWICE,
    STALE_READ,
    REUSED_ID;

    /** The broken history; empty if the history offers no place for this mutation. */
    Optional<History> of(History history, SplittableRandom random) {
        return switch (this) {
            case SWAPPED_POPS ->
                pair(history, random, Mutation::differingPops)
                        .map(pair -> replace(
                                history, withResultOf(pair.first, pair.second), withResultOf(pair.second, pair.first)));
            case DROPPED_PUSH -> pair(history, random, (a, b) -> pops(b, a)).map(pair -> without(history, pair.first));
            case DUPLICATED_POP ->
                answerRepeated(
                        history,
                        random,
                        (a, b) -> tookSomething(a) && b.operation() instanceof Operation.Pop && sameQueue(a, b));
            case POP_TURNED_TO_EMPTY ->
                one(history, random, Mutation::tookSomething)
                        .map(pop -> replace(
                                history,
                                answered(pop, pop.answer().position(), new Result.Rejected(Reason.QUEUE_EMPTY))));
            case LOST_POP ->
                pair(history, random, (a, b) -> tookSomething(a) && tookSomething(b) && sameQueue(a, b))
                        .map(pair -> without(history, pair.first));
            case INTERVAL_SHIFTED_BEYOND_A_NEIGHBOUR ->
                pair(history, random, (a, b) -> true)
                        .map(pair -> replace(history, invokedAfter(pair.first, pair.second)));
            case POSITIONS_SWAPPED ->
                pair(history, random, Mutation::differingPops)
                        .map(pair -> replace(
                                history, atPositionOf(pair.first, pair.second), atPositionOf(pair.second, pair.first)));
            case POSITION_TWICE ->
                pair(history, random, (a, b) -> true)
                        .map(pair -> replace(history, atPositionOf(pair.first, pair.second)));
            case STALE_READ ->
                answerRepeated(
                        history,
                        random,
                        (a, b) -> !a.isCommand() && a.operation().equals(b.operation()));
            case REUSED_ID ->
                answerRepeated(
                        history,
                        random,
                        (a, b) ->
                                a.operation() instanceof Operation.Create && b.operation() instanceof Operation.Create);
        };
    }

    /** Two executed operations in the order of their positions. */
    record Pair(Event first, Event second) {}

    /** Those that only change answers; they may be explained by what is unknown. */
    static final List<Mutation> LIES =
            List.of(SWAPPED_POPS, DROPPED_PUSH, DUPLICATED_POP, POP_TURNED_TO_EMPTY, LOST_POP, STALE_READ, REUSED_ID);

    private static final int TRIES = 500;

    private static Optional<Event> one(History history, SplittableRandom random, Predicate<Event> wanted) {
        List<Event> found = history.inOrderOfPosition().stream().filter(wanted).toList();
        return found.isEmpty() ? Optional.empty() : Optional.of(found.get(random.nextInt(found.size())));
    }

    private static Optional<Pair> pair(History history, SplittableRandom random, BiPredicate<Event, Event> wanted) {
        List<Event> events = history.inOrderOfPosition();
        if (events.size() < 2) {
            return Optional.empty();
        }
        for (int i = 0; i < TRIES; i++) {
            int first = random.nextInt(events.size() - 1);
            int second = first + 1 + random.nextInt(events.size() - 1 - first);
            if (wanted.test(events.get(first), events.get(second))) {
                return Optional.of(new Pair(events.get(first), events.get(second)));
            }
        }
        return Optional.empty();
    }

    /** The later of two such operations, which answered differently, gets the answer of the earlier. */
    private static Optional<History> answerRepeated(
            History history, SplittableRandom random, BiPredicate<Event, Event> wanted) {
        return pair(history, random, wanted.and(Mutation::differ))
                .map(pair -> replace(history, withResultOf(pair.second, pair.first)));
    }

    private static boolean tookSomething(Event event) {
        return event.operation() instanceof Operation.Pop && event.answer().result() instanceof Result.Items;
    }

    private static boolean sameQueue(Event a, Event b) {
        return a.operation().queueId().equals(b.operation().queueId());
    }

    private static boolean differingPops(Event a, Event b) {
        return tookSomething(a) && tookSomething(b) && a.operation().equals(b.operation()) && differ(a, b);
    }

    private static boolean differ(Event a, Event b) {
        return !a.answer().result().equals(b.answer().result());
    }

    private static boolean pops(Event pop, Event push) {
        return push.operation() instanceof Operation.Push pushed
                && pop.answer().result() instanceof Result.Items items
                && pop.operation() instanceof Operation.Pop
                && items.values().contains(pushed.values().get(0));
    }

    private static Event withResultOf(Event event, Event other) {
        return answered(event, event.answer().position(), other.answer().result());
    }

    private static Event atPositionOf(Event event, Event other) {
        return answered(event, other.answer().position(), event.answer().result());
    }

    private static Event answered(Event event, Position position, Result result) {
        Ending ending = new Ending.Answered(event.answer().returned(), position, result);
        return new Event(event.client(), event.id(), event.invoked(), event.operation(), ending);
    }

    private static Event invokedAfter(Event event, Event other) {
        long after = other.answer().returned() + 1;
        Ending ending = new Ending.Answered(
                after + 1, event.answer().position(), event.answer().result());
        return new Event(event.client(), event.id(), after, event.operation(), ending);
    }

    private static History replace(History history, Event... changed) {
        List<Event> events = new ArrayList<>(history.events());
        for (Event event : changed) {
            events.replaceAll(old -> old.client() == event.client() && old.id() == event.id() ? event : old);
        }
        return new History(events);
    }

    private static History without(History history, Event event) {
        return new History(
                history.events().stream().filter(other -> !other.equals(event)).toList());
    }
}
