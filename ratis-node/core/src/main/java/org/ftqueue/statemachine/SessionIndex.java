package org.ftqueue.statemachine;

import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.ftqueue.api.Identity;
import org.ftqueue.api.SessionId;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.statemachine.machine.TextSize;
import org.jspecify.annotations.Nullable;

/**
 * Orders sessions by their last use, overall and for each owner, so that the longest idle one is found without a scan.
 * Derived from the session table, and confined to its thread. An empty owner stands for all sessions that have none.
 */
final class SessionIndex {
    /** An {@link Owner} with its set, its entry in the map, and its identity without the name. */
    private static final int OWNER_BYTES = 176;

    private static final Comparator<Optional<Identity>> BY_IDENTITY = Comparator.<Optional<Identity>>comparingInt(
                    owner -> owner.map(identity -> identity.kind().code()).orElse(-1))
            .thenComparing(owner -> owner.map(Identity::name).orElse(""));

    private final TreeSet<Use> all = new TreeSet<>();
    private final TreeMap<Optional<Identity>, Owner> owners = new TreeMap<>(BY_IDENTITY);

    /** The one of {@link #owners} whose session grew last. Each command asks twice, and most for the same owner as the one before. */
    private @Nullable Owner lastGrown;

    private long ownerBytes;
    private long sessionBytes;

    /** Says that a session was last used in this minute of replicated time. Within a minute, the older session is first. */
    record Use(long minute, SessionId session) implements Comparable<Use> {
        @Override
        public int compareTo(Use other) {
            int byMinute = Long.compare(minute, other.minute);
            return byMinute != 0 ? byMinute : session.compareTo(other.session);
        }
    }

    private static final class Owner {
        private final Optional<Identity> identity;
        private final TreeSet<Use> uses = new TreeSet<>();

        /** The sum of {@link Session#heapBytes} over its sessions. */
        private long sessionBytes;

        Owner(Optional<Identity> identity) {
            this.identity = identity;
        }
    }

    /** Returns the instance that the sessions of this owner share, so that its name is stored once. */
    Optional<Identity> shared(Optional<Identity> owner) {
        Owner known = owners.get(owner);
        return known == null ? owner : known.identity;
    }

    void add(Session session) {
        Owner owner = owners.get(session.owner());
        if (owner == null) {
            owner = new Owner(session.owner());
            owners.put(owner.identity, owner);
            ownerBytes += bytes(owner);
        }
        Use use = new Use(session.usedMinute(), session.id());
        all.add(use);
        owner.uses.add(use);
        grew(session, session.heapBytes());
    }

    /** Removes a session, which must have the minute with which it was added. */
    void remove(Session session) {
        Use use = new Use(session.usedMinute(), session.id());
        all.remove(use);
        grew(session, -session.heapBytes());
        Owner owner = owners.get(session.owner());
        if (owner != null && owner.uses.remove(use) && owner.uses.isEmpty()) {
            owners.remove(owner.identity);
            lastGrown = null;
            ownerBytes -= bytes(owner);
        }
    }

    /** Counts that a session in the index takes so many more bytes of heap, or fewer. */
    void grew(Session session, long bytes) {
        if (lastGrown == null || !lastGrown.identity.equals(session.owner())) {
            lastGrown = owners.get(session.owner());
        }
        if (lastGrown != null) {
            lastGrown.sessionBytes += bytes;
            sessionBytes += bytes;
        }
    }

    StateMemory.Share shareOf(Optional<Identity> owner) {
        Owner known = owners.get(owner);
        return known == null
                ? new StateMemory.Share(0, 0)
                : new StateMemory.Share(known.uses.size(), known.sessionBytes);
    }

    void clear() {
        sessionBytes = 0;
        all.clear();
        owners.clear();
        lastGrown = null;
        ownerBytes = 0;
    }

    Optional<Use> longestIdle() {
        return all.isEmpty() ? Optional.empty() : Optional.of(all.first());
    }

    Optional<Use> longestIdleOf(Optional<Identity> owner) {
        return Optional.ofNullable(owners.get(owner)).map(known -> known.uses.first());
    }

    int countOf(Optional<Identity> owner) {
        Owner known = owners.get(owner);
        return known == null ? 0 : known.uses.size();
    }

    /** Returns the number of sessions of the identity that has the most; 0 if no session has an owner. */
    int mostOfOneIdentity() {
        return owners.tailMap(Optional.empty(), false).values().stream()
                .mapToInt(owner -> owner.uses.size())
                .max()
                .orElse(0);
    }

    /** Returns the bytes of heap that sessions, their answers and their owners take. */
    long heldBytes() {
        return sessionBytes + ownerBytes;
    }

    private static long bytes(Owner owner) {
        return OWNER_BYTES
                + owner.identity.map(known -> TextSize.of(known.name())).orElse(0L);
    }
}
