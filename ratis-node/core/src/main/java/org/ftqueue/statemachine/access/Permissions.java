package org.ftqueue.statemachine.access;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.statemachine.machine.Glob;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.machine.RelayLabel;
import org.ftqueue.statemachine.machine.TextSize;
import org.jspecify.annotations.Nullable;

/** What one caller may do, as the rules are now. Immutable. */
public final class Permissions {
    /** Of everybody while access control is off. */
    public static final Permissions ALL = new Permissions(Identity.UNKNOWN, Rights.ALL, List.of());

    /** Has every right, except on the queues of relays. So an operation that it may not do names such a queue. */
    public static final Permissions ALL_BUT_RELAY_QUEUES = new Permissions(Identity.UNKNOWN, Rights.ALL, List.of());

    /** A {@link Part} and its glob, without prefix and pattern. */
    private static final int PART_HEAP_BYTES = 44;

    private final Identity caller;

    /** On every queue. */
    private final Rights everywhere;

    private final List<Part> parts;

    /** Null, except in the copy of {@link #remembering}. */
    private final @Nullable Map<Label, Rights> matched;

    /** Rights on the queues whose labels match. Most do not by their first letters, which costs little to see. */
    private record Part(String prefix, Glob labels, Rights rights) {
        static Part of(AccessGrant grant) {
            Glob labels = new Glob(grant.pattern());
            return new Part(labels.literalPrefix(), labels, grant.rights());
        }

        boolean covers(String label) {
            return label.startsWith(prefix) && labels.matches(label);
        }
    }

    private Permissions(Identity caller, Rights everywhere, List<Part> parts) {
        this(caller, everywhere, parts, null);
    }

    private Permissions(Identity caller, Rights everywhere, List<Part> parts, @Nullable Map<Label, Rights> matched) {
        this.matched = matched;
        this.caller = caller;
        this.everywhere = everywhere.has(Right.ADMIN) ? Rights.ALL : everywhere;
        this.parts = parts;
    }

    static Permissions of(Identity caller, Rights everywhere) {
        return new Permissions(caller, everywhere, List.of());
    }

    /** @param grants of this caller */
    static Permissions of(Identity caller, List<AccessGrant> grants) {
        Rights everywhere = grants.stream()
                .filter(grant -> grant.pattern().equals(AccessGrant.EVERY_QUEUE))
                .map(AccessGrant::rights)
                .reduce(Rights.NONE, Rights::plus);
        return new Permissions(caller, everywhere, grants.stream().map(Part::of).toList());
    }

    /** Returns the bytes of heap that one grant takes in the permissions of its name. */
    static long heapBytes(AccessGrant grant) {
        return PART_HEAP_BYTES
                + TextSize.of(Part.of(grant).prefix())
                + HeapSize.bytes(Integer.BYTES * grant.pattern().length());
    }

    /** Returns the caller without its key; {@link Identity#UNKNOWN} while access control is off. */
    public Identity identity() {
        return caller;
    }

    /** Returns the name of the caller; empty if it has none, or access control is off. */
    public String name() {
        return caller.name();
    }

    public boolean isAdmin() {
        return everywhere.has(Right.ADMIN);
    }

    /** Returns whether the caller has no right at all. */
    public boolean isEmpty() {
        return everywhere.isEmpty() && parts.isEmpty();
    }

    /** Returns whether the caller may see the figures of all queues, and the totals of the cluster. */
    public boolean seesAllFigures() {
        return everywhere.allow(Right.MONITOR) || everywhere.allow(Right.READ);
    }

    public boolean has(Right right, Label queue) {
        return !isBarredFrom(queue) && (everywhere.allow(right) || on(queue).allow(right));
    }

    @SuppressWarnings("ReferenceEquality") // That constant is the only one of its kind.
    private boolean isBarredFrom(Label queue) {
        return this == ALL_BUT_RELAY_QUEUES && RelayLabel.is(queue);
    }

    /** Returns whether it may declare queues under some pattern. */
    boolean declaresAnyQueue() {
        return parts.stream().anyMatch(part -> part.rights().allow(Right.DECLARE));
    }

    /** All rights on one queue. The rights on the cluster are none of them. */
    public Rights on(Label queue) {
        return matched == null ? match(queue) : matched.computeIfAbsent(queue, this::match);
    }

    /** Returns a copy that matches its patterns once for each queue. It is for one request, on one thread. */
    public Permissions remembering() {
        return parts.isEmpty() || matched != null ? this : new Permissions(caller, everywhere, parts, new TreeMap<>());
    }

    private Rights match(Label queue) {
        Rights all = isBarredFrom(queue) ? Rights.NONE : everywhere;
        String label = queue.toString();
        for (Part part : parts) {
            if (part.covers(label)) {
                all = all.plus(part.rights());
            }
        }
        return all.minus(Rights.OF_CLUSTER);
    }

    /** @param what it lacks, and on what: {@code the right 'push' on queue 'jobs'} */
    public Outcome denied(Position at, String what) {
        return Outcome.rejected(at, Reason.ACCESS_DENIED, needs(what));
    }

    /** Returns the hint of {@link #denied}. */
    public String needs(String what) {
        return caller + " needs " + what;
    }

    /** Null for an admin. */
    public Outcome adminRefusal(Position at) {
        return refusal(at, Right.ADMIN);
    }

    /** Returns null if the caller has this right on the whole cluster, as an admin does. */
    public Outcome refusal(Position at, Right right) {
        return everywhere.allow(right) ? null : denied(at, "the right '" + right.word() + "'");
    }
}
