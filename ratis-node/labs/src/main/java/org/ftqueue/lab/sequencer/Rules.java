package org.ftqueue.lab.sequencer;

/** The few comparisons that the order rests on, in one place: tests break them one by one to see that it is noticed. */
class Rules {

    /** One issuer per number: nobody else may give it. */
    boolean hasTurn(int issuer, int self) {
        return issuer == self;
    }

    /** The issuer of a number has delivered everything before it. */
    boolean mayIssue(long nextDelivered, long nextOrdered) {
        return nextDelivered == nextOrdered;
    }

    /** The next frame of a client is the one after the last that has a number. */
    boolean isNext(long sequence, long next) {
        return sequence == next;
    }

    /** A frame that has a number gets no second one. */
    boolean isOrdered(long sequence, long next) {
        return sequence < next;
    }

    /** What was refused stays refused; a later attempt is a new one. */
    boolean isRefused(int attempt, int lastRefused) {
        return attempt <= lastRefused;
    }

    /** The member that gave the number replies, and no other. */
    boolean replies(int issuer, int self) {
        return issuer == self;
    }

    /**
     * The first number that follows a change of the members, which stands under {@code number}. By then each of them has
     * given a number after that one, so each has delivered it: nobody meets a number that follows a rule which it does not
     * know yet.
     */
    long changeHoldsFrom(long number, int members) {
        return number + members + 1;
    }

    /** What every member has delivered is needed by nobody. */
    long forgetBelow(long stable) {
        return stable;
    }
}
