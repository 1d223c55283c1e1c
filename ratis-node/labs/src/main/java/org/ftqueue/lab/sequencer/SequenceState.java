package org.ftqueue.lab.sequencer;

/**
 * How far this member has come, and what it knows of each number that somebody may still need.
 *
 * <p>{@code forgottenBelow <= nextDelivered <= nextOrdered <= highest <= nextOwn}. The last holds because no member gives
 * a number before it knows all smaller ones, and this one has not given {@code nextOwn} yet. A member gives its number
 * only after delivering all before it, so every number below {@code nextOrdered} tells that its giver has the ones before:
 * what is not known to be everywhere is less than {@code members} numbers back, and around a change of members less than
 * those before and those after it together. Hence the size of the ring.
 */
final class SequenceState {
    private final Turns turns;
    private Numbered[] ring;
    private long forgottenBelow;
    private long nextDelivered;
    private long nextOrdered;
    private long highest;

    /** @param first the lowest number that is of interest */
    SequenceState(Turns turns, long first) {
        this.turns = turns;
        ring = new Numbered[2 * turns.members()];
        forgottenBelow = first;
        nextDelivered = first;
        nextOrdered = first;
        highest = first;
    }

    /** Members change: from now on more numbers may have to be remembered. */
    void makeRoom(int places) {
        Numbered[] before = ring;
        ring = new Numbered[Math.max(places, before.length)];
        for (Numbered numbered : before) {
            if (numbered != null) {
                ring[index(numbered.number())] = numbered;
            }
        }
    }

    /** Null if its ORDER is not known, or forgotten. */
    Numbered find(long number) {
        return number < forgottenBelow || number >= forgottenBelow + ring.length ? null : ring[index(number)];
    }

    /** @throws IllegalStateException if there is no room, which a group that keeps to the rules cannot bring about */
    void put(Numbered numbered) {
        long number = numbered.number();
        if (number < nextDelivered || number >= forgottenBelow + ring.length || ring[index(number)] != null) {
            throw new IllegalStateException("number " + number + " was given while " + forgottenBelow
                    + " is not known to be everywhere, by a group of " + turns.members());
        }
        ring[index(number)] = numbered;
        heardOf(number + 1);
    }

    /** All numbers below this one were given. */
    void heardOf(long next) {
        highest = Math.max(highest, next);
    }

    /** The ORDER of the next number was taken into account. */
    void ordered() {
        nextOrdered++;
    }

    void delivered() {
        nextDelivered++;
    }

    /** Forgets the lowest number that is remembered. Null if its ORDER was not known. */
    Numbered forget() {
        int index = index(forgottenBelow);
        Numbered forgotten = ring[index];
        ring[index] = null;
        forgottenBelow++;
        return forgotten;
    }

    long forgottenBelow() {
        return forgottenBelow;
    }

    long nextDelivered() {
        return nextDelivered;
    }

    long nextOrdered() {
        return nextOrdered;
    }

    long highest() {
        return highest;
    }

    /** The number that this member gives next. Nobody can know of a higher one. {@link Turns#NEVER} if it gives none. */
    long nextOwn() {
        return turns.nextOwn(nextOrdered);
    }

    /** Whether all numbers below this one can have been given, as far as this member can judge. */
    boolean isPlausible(long next) {
        return next >= 1 && next <= nextOwn() && next <= forgottenBelow + ring.length;
    }

    /** Whose turn it is. */
    int turn() {
        return issuer(nextOrdered);
    }

    int issuer(long number) {
        return turns.issuer(number);
    }

    boolean isSomethingMissing() {
        return nextDelivered < highest;
    }

    /** Numbers of which the ORDER or a frame is missing. */
    int missing() {
        int missing = 0;
        for (long number = nextDelivered; number < highest; number++) {
            Numbered numbered = find(number);
            if (numbered == null || !numbered.isComplete()) {
                missing++;
            }
        }
        return missing;
    }

    private int index(long number) {
        return (int) (number % ring.length);
    }
}
