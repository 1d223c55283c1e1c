package org.ftqueue.statemachine.queue.command;

import java.util.List;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.access.RelayQueues;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.jspecify.annotations.Nullable;

/**
 * Checks the rights of one caller on queues. Each check returns null if the caller passes, and otherwise words what it lacks.
 */
public record QueueAccess(QueueTable queues, Permissions caller, UnknownId unknownId) {

    /** The right that is needed for an id that no queue has. */
    public enum UnknownId {
        /** For an operation that runs now: the answer is that there is no such queue. */
        NEEDS_NOTHING,
        /** For the remembered answer of an operation, which may hold items of the destroyed queue. */
        NEEDS_ADMIN
    }

    public QueueAccess(QueueTable queues, Permissions caller) {
        this(queues, caller, UnknownId.NEEDS_NOTHING);
    }

    /** Checks one right on one queue. */
    public @Nullable String needs(Right right, QueueRef ref) {
        Label label = label(ref);
        if (label == null) {
            return needsForUnknownId();
        }
        return caller.has(right, label) ? null : "the right '" + word(right) + "' on queue " + ref;
    }

    /** Returns the right that a refusal names in place of this one: below level 9, only {@code manage} allows declaring. */
    String word(Right right) {
        return (right == Right.DECLARE && !queues.follows(LevelRule.NARROW_RIGHTS) ? Right.MANAGE : right).word();
    }

    /** Checks the right {@code read}. A relay may also learn that its queue does not exist yet. */
    public @Nullable String needsReadIfCreated(QueueRef ref) {
        String lacking = needs(Right.READ, ref);
        return lacking != null
                        && queues.follows(LevelRule.CREATOR_GETS_RELAY_QUEUE)
                        && ref instanceof QueueRef.ByLabel named
                        && RelayQueues.mayCreate(caller, named.label())
                        && queues.read(ref) == null
                ? null
                : lacking;
    }

    /**
     * Checks the right to change a setting: {@code declare}, or {@code manage} if the change removes jobs, now or later.
     *
     * @param removal how the change removes jobs; null if it removes none
     */
    public @Nullable String needsToChange(QueueRef ref, @Nullable String removal) {
        String lacking = needs(removal == null ? Right.DECLARE : Right.MANAGE, ref);
        return lacking != null && removal != null && needs(Right.DECLARE, ref) == null
                ? lacking + ", since " + removal
                : lacking;
    }

    /** Checks for any right on one queue. */
    public @Nullable String needsAny(QueueRef ref) {
        Label label = label(ref);
        if (label == null) {
            return needsForUnknownId();
        }
        return caller.on(label).isEmpty() ? "a right on queue " + ref : null;
    }

    private @Nullable String needsForUnknownId() {
        return unknownId == UnknownId.NEEDS_ADMIN ? needsAdmin() : null;
    }

    /** Checks that the caller may know whether a queue has items: it may take or read them. */
    public @Nullable String needsTakeOrRead(QueueRef ref) {
        return needs(Right.TAKE, ref) == null ? null : needs(Right.READ, ref);
    }

    /** Checks for the right {@code admin}. */
    @Nullable
    String needsAdmin() {
        return caller.isAdmin() ? null : "the right 'admin'";
    }

    /** Checks each element by a rule, and returns the first thing that is lacking. */
    <T> @Nullable String each(List<T> elements, Handler.Rule<T> rule) {
        QueueAccess once = elements.size() > 1 ? new QueueAccess(queues, caller.remembering(), unknownId) : this;
        for (T element : elements) {
            String lacking = rule.lacking(once, element);
            if (lacking != null) {
                return lacking;
            }
        }
        return null;
    }

    /** Returns the first of two checks that failed. */
    public static @Nullable String both(@Nullable String first, @Nullable String second) {
        return first == null ? second : first;
    }

    /** Returns the rejection for the result of a check; null if it passed. */
    public Result.@Nullable Rejected denial(@Nullable String lacking) {
        return lacking == null ? null : new Result.Rejected(Reason.ACCESS_DENIED, caller.needs(lacking));
    }

    private @Nullable Label label(QueueRef ref) {
        if (ref instanceof QueueRef.ByLabel named) {
            return named.label();
        }
        QueueView queue = queues.read(ref);
        return queue == null ? null : queue.label();
    }
}
