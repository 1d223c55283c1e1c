package org.ftqueue.statemachine.access;

import java.util.List;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.statemachine.machine.RelayLabel;
import org.jspecify.annotations.Nullable;

/**
 * Says who may create the queue of an outbox relay. Its label is a random number in the relay's database, so no pattern of a team covers
 * it. The first client that creates it gets an ordinary grant on that label.
 */
public final class RelayQueues {
    /** What a relay needs on its queue. */
    static final Rights RIGHTS = Rights.of(Right.READ, Right.PUSH, Right.TAKE, Right.DECLARE);

    /** Keeps one client from using up the grants of the cluster. */
    static final int MAX_OF_ONE_CLIENT = 100;

    private RelayQueues() {}

    /** Returns whether the caller may create a queue with this label for its relay, as long as no queue has the label. */
    public static boolean mayCreate(Permissions caller, Label label) {
        return caller.identity().kind() == Identity.Kind.CLIENT && caller.declaresAnyQueue() && RelayLabel.is(label);
    }

    /** Returns whether a caller gets a grant when it creates this queue. One that has the rights already needs none. */
    public static boolean needsGrant(Permissions caller, Label label) {
        return mayCreate(caller, label) && !RIGHTS.list().stream().allMatch(right -> caller.has(right, label));
    }

    /** Returns whether the label is reserved, since only other clients have a grant on it. A grant outlasts its queue. */
    static boolean belongsToAnother(List<AccessGrant> grants, String client, Label label) {
        List<String> holders = grants.stream()
                .filter(grant -> grant.pattern().equals(label.toString()))
                .map(AccessGrant::name)
                .toList();
        return !holders.isEmpty() && !holders.contains(client);
    }

    /** Returns the hint for a client that has as many relay queues as it may; null if it may have this one too. */
    static @Nullable String limitOf(List<AccessGrant> grants, String client, Label label) {
        long others = grants.stream()
                .filter(grant -> grant.name().equals(client) && RelayLabel.is(grant.pattern()))
                .filter(grant -> !grant.pattern().equals(label.toString()))
                .count();
        return others < MAX_OF_ONE_CLIENT
                ? null
                : "'" + client + "' has rights on the queues of " + others
                        + " outbox relays, and gets no more by itself;" + " an admin can grant them on '" + label
                        + "', or revoke those of databases that are gone";
    }
}
