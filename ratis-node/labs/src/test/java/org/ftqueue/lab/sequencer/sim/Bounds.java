package org.ftqueue.lab.sequencer.sim;

import java.util.List;
import org.ftqueue.lab.sequencer.SequencerCore;

/** What one member says of itself must fit what is true, and what it keeps must stay within its limits. */
final class Bounds {
    private final List<Member> members;
    private final AgreedOrder order;

    Bounds(List<Member> members, AgreedOrder order) {
        this.members = members;
        this.order = order;
    }

    void check(Member member, int maxWaitingFrames) {
        SequencerCore.Figures figures = member.figures();
        boolean inOrder = figures.stable() <= figures.nextDelivered()
                && figures.nextDelivered() <= figures.nextOrdered()
                && figures.nextOrdered() <= figures.highest();
        Violation.unless(inOrder, "%s stands at %s", member, figures);
        Violation.unless(figures.nextDelivered() == member.state().delivered() + 1, "%s is not at %s", member, figures);
        Violation.unless(
                figures.highest() <= order.size() + 1, "%s has heard of numbers that are none: %s", member, figures);
        // As much again as from clients is kept from members.
        Violation.unless(figures.waiting() <= 2 * maxWaitingFrames, "%s keeps too many frames: %s", member, figures);
        // Every member issues one of n consecutive numbers, and holds everything before it then.
        Violation.unless(
                figures.nextOrdered() - figures.stable() <= order.memberships().mostBehind(),
                "%s keeps more numbers than there are members: %s",
                member,
                figures);
        for (Member other : members) {
            Violation.unless(
                    !needsRepairs(other)
                            || figures.stable() <= Math.max(other.state().delivered() + 1, member.first()),
                    "%s forgets what %s still needs: %s",
                    member,
                    other,
                    figures);
        }
    }

    /** Before a member has joined it is handed everything; once it has given its last number it needs nothing. */
    private boolean needsRepairs(Member member) {
        return member.hasJoined() && order.memberships().concern(member.address(), order.size() + 1L);
    }
}
