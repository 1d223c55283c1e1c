package org.ftqueue.lab.sequencer;

/**
 * Who gives which number: member {@code number mod members}. A change of the members stands in the order itself, and holds
 * some numbers later.
 */
final class Turns {
    /** No number is as high. */
    static final long NEVER = Long.MAX_VALUE;

    private final int self;
    private final Rules rules;
    private long view;
    private int members;
    private int membersThen;
    private long changesAt = NEVER;
    private long leavesAt = NEVER;
    private boolean shrank;

    /** @param self may be the id that comes next: a process that follows the order and takes no part yet */
    Turns(StartingPoint start, int self, Rules rules) {
        this.self = self;
        this.rules = rules;
        this.view = start.view();
        this.members = start.members();
        this.membersThen = members;
    }

    /** How often the members have changed. */
    long view() {
        return view;
    }

    int issuer(long number) {
        return (int) (number % (number < changesAt ? members : membersThen));
    }

    /** The lowest number from this one on that is this member's to give; {@link #NEVER} if there is none. */
    long nextOwn(long from) {
        long own = next(from, members);
        return own < changesAt ? own : next(Math.max(from, changesAt), membersThen);
    }

    private long next(long from, int count) {
        return self < count ? from + Math.floorMod(self - from, count) : NEVER;
    }

    /** Members that may ask for something or give a number. */
    int members() {
        return Math.max(members, membersThen);
    }

    /** The number from which a change holds that is under way; {@link #NEVER} if there is none. */
    long changesAt() {
        return changesAt;
    }

    /** Until a change holds, numbers are given even if there is nothing to order. */
    boolean mustGoOn(long number) {
        return changesAt != NEVER && number < changesAt;
    }

    /** Whether this process follows the order and no member knows of it yet. */
    boolean isOnlooker() {
        return self >= members() && leavesAt == NEVER;
    }

    /** The first number that does not concern this member any more, since it has left; {@link #NEVER} while it stays. */
    long leavesAt() {
        return leavesAt;
    }

    /** Whether a member has left, and what only that one remembered is for this member to explain: the first never leaves. */
    boolean speaksForLeavers() {
        return shrank && self == 0;
    }

    /** A change stands under this number; whether it has an effect: only one at a time has, by one member. */
    boolean change(long number, MemberChange change) {
        boolean holds = changesAt == NEVER && change.view() == view + 1 && Math.abs(change.members() - members) == 1;
        if (holds) {
            view++;
            membersThen = change.members();
            changesAt = rules.changeHoldsFrom(number, members);
            shrank |= membersThen < members;
            leavesAt = self < members && self >= membersThen ? changesAt : leavesAt;
        }
        return holds;
    }

    /** Everything below this number was delivered; whether a change that was under way is complete. */
    boolean complete(long nextDelivered) {
        boolean complete = nextDelivered >= changesAt;
        if (complete) {
            members = membersThen;
            changesAt = NEVER;
        }
        return complete;
    }
}
