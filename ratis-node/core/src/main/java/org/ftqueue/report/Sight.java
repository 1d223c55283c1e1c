package org.ftqueue.report;

import java.util.function.Predicate;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;

/**
 * The queues whose figures one caller may see: in metrics, the console and a node's status. Immutable. Two sights are equal only if they
 * show the same queues to the same caller.
 *
 * @param caller without its key; {@link Identity#UNKNOWN} if the node has not identified it
 * @param queues tests the label of a queue; any thread may call it
 */
public record Sight(Scope scope, Identity caller, Predicate<Label> queues) {
    /** The sight of every caller while figures are open. */
    public static final Sight ALL = all(Identity.UNKNOWN);

    /** The sight of a caller whose rights the node does not know yet. */
    public static final Sight NODE = new Sight(Scope.NODE, Identity.UNKNOWN, queue -> false);

    /** How much a caller sees. Each scope includes the node's own figures, such as its role and its memory. */
    public enum Scope {
        /** All queues, and the totals of the cluster. */
        ALL,
        /** The queues that the caller may read, and their sums. */
        OWN,
        /** No queue. */
        NODE
    }

    /** Returns the sight of a caller who sees everything. */
    public static Sight all(Identity caller) {
        return new Sight(Scope.ALL, caller, queue -> true);
    }

    /** Returns whether the caller sees all queues. */
    public boolean isAll() {
        return scope == Scope.ALL;
    }

    /** Returns whether the caller sees the figures of this queue. */
    public boolean shows(Label queue) {
        return queues.test(queue);
    }
}
