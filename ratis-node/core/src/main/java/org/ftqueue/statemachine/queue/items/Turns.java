package org.ftqueue.statemachine.queue.items;

import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rate;
import org.ftqueue.statemachine.machine.HeapSize;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * Decides which group of a fair queue delivers next: of those within their limits, the one with the first priority, then the fewest
 * leased items, then the lowest ticket. Immutable; a change of one group costs O(log n).
 *
 * <p>Invariant: each group stands in the one {@link Line} that follows from it and its limits, or in none. Leases are counted where
 * items change their standing, so no way in which a lease ends can leak a place.
 */
public final class Turns {
    /** What a group waits for. */
    public enum Line {
        /** It has ready items, and waits for its turn. */
        TURN,
        /** It has ready items, and waits until one of its leases ends. In the order of turns. */
        MAX_LEASED,
        /** It has ready items, and waits for its rate. In the order of time. */
        RATE,
        /** It has no ready item or is paused, and its pace changes or is forgotten at a time. In the order of time. */
        RESTING,
        /** Its first ready item has expired. In the order of tickets. */
        EXPIRING,
        /** Its first ready item is in a missing chunk. In the order of tickets. */
        STALLED
    }

    /**
     * The position of a group in a line.
     *
     * @param rank  its priority, above the number of its leases; 0 in the lines that go by time
     * @param order its ticket, or its replicated time
     */
    @SuppressWarnings("ArrayRecordComponent") // Only compareTo compares places.
    private record Place(Line line, int rank, long order, byte[] key) implements Comparable<Place> {
        @Override
        public int compareTo(Place other) {
            if (rank != other.rank) {
                return Integer.compare(rank, other.rank);
            }
            return order != other.order ? Long.compare(order, other.order) : Arrays.compareUnsigned(key, other.key);
        }
    }

    /** A queue has fewer leases than fit these bits. */
    private static final int LEASE_BITS = 28;

    private static final long OBJECT_BYTES = 352;
    private static final long PLACE_BYTES = 32 + HeapSize.TREE_NODE;
    private static final long OVERRIDE_BYTES = HeapSize.TREE_NODE + 104;

    /** The key of the items without a group. No label is empty. */
    private static final byte[] NO_NAME = {};

    private Fairness limits;
    private TreePMap<Label, GroupOverrides> overrides = TreePMap.empty();
    private TreePSet<Label> paused = TreePSet.empty();
    private TreePMap<byte[], FairGroup> byName = TreePMap.empty(Arrays::compareUnsigned);
    private TreePSet<Place> inTurn = TreePSet.empty();
    private TreePSet<Place> atMaxLeased = inTurn;
    private TreePSet<Place> atRate = inTurn;
    private TreePSet<Place> resting = inTurn;
    private TreePSet<Place> expiring = inTurn;
    private TreePSet<Place> stalled = inTurn;

    /** The key from which on groups may still wait for an earlier rate of all groups; null if none does. */
    private byte @Nullable [] oldRateFrom;

    private long lastTicket;
    private int withItems;
    private long groupBytes;
    private long overrideBytes;
    private long reservedBytes;

    // The groups that can be here and in the dead-letter queue at once, and what they take there.
    private int splittable;
    private long splitBytes;

    /** Each delivery asks for it several times. Any thread may set it. */
    private @Nullable FairGroup next;

    /** Creates those of a queue without items and overrides. */
    public Turns(Fairness limits) {
        this.limits = limits;
    }

    private Turns(Turns other) {
        limits = other.limits;
        overrides = other.overrides;
        paused = other.paused;
        byName = other.byName;
        inTurn = other.inTurn;
        atMaxLeased = other.atMaxLeased;
        atRate = other.atRate;
        resting = other.resting;
        expiring = other.expiring;
        stalled = other.stalled;
        oldRateFrom = other.oldRateFrom;
        lastTicket = other.lastTicket;
        withItems = other.withItems;
        groupBytes = other.groupBytes;
        overrideBytes = other.overrideBytes;
        reservedBytes = other.reservedBytes;
        splittable = other.splittable;
        splitBytes = other.splitBytes;
    }

    // ---- groups

    /** Returns the group with this name, which may have no item; for null, the items without a group. */
    public FairGroup get(@Nullable Label name) {
        FairGroup group = byName.get(keyOf(name));
        return group == null ? FairGroup.named(name) : group;
    }

    private static byte[] keyOf(@Nullable Label name) {
        return name == null ? NO_NAME : name.utf8();
    }

    /** Returns the groups that have items or a pace, in the order of their names. */
    public Collection<FairGroup> groups() {
        return byName.values();
    }

    public int groupsWithItems() {
        return withItems;
    }

    /** Returns the group whose turn it is; null if no group with a ready item is within its limits. */
    public @Nullable FairGroup next() {
        FairGroup first = next;
        if (first == null && !inTurn.isEmpty()) {
            first = at(inTurn.first());
            next = first;
        }
        return first;
    }

    public int count(Line line) {
        return placesOf(line).size();
    }

    /** Returns the groups of a line in its order. */
    public Iterator<FairGroup> in(Line line) {
        return at(placesOf(line).iterator());
    }

    /** Returns the groups of {@link Line#TURN} whose priorities come after this one. */
    public Iterator<FairGroup> inTurnAfter(int priority) {
        return at(inTurn.tailSet(before(priority + 1, 0), true).iterator());
    }

    private Iterator<FairGroup> at(Iterator<Place> places) {
        return new Lookahead<>(() -> places.hasNext() ? at(places.next()) : null);
    }

    private FairGroup at(Place place) {
        return Objects.requireNonNull(byName.get(place.key()));
    }

    /** Returns the replicated time at which {@link #woken} is due, or {@link Deadline#NEVER}. */
    public long dueNanos() {
        return Math.min(firstNanos(atRate), firstNanos(resting));
    }

    private static long firstNanos(TreePSet<Place> line) {
        return line.isEmpty() ? Deadline.NEVER : line.first().order();
    }

    // ---- limits

    public Map<Label, GroupOverrides> overrides() {
        return overrides;
    }

    public GroupOverrides overridesOf(FairGroup group) {
        return group.name() == null || overrides.isEmpty()
                ? GroupOverrides.NONE
                : overrides.getOrDefault(group.name(), GroupOverrides.NONE);
    }

    /** Returns the names of the paused groups, which need not have items. */
    public Set<Label> paused() {
        return paused;
    }

    public boolean isPaused(FairGroup group) {
        return !paused.isEmpty() && group.name() != null && paused.contains(group.name());
    }

    /** Returns the names of the groups that have overrides or are paused, in their order. */
    public List<Label> configured() {
        return Stream.concat(overrides.keySet().stream(), paused.stream())
                .sorted()
                .distinct()
                .toList();
    }

    public int priorityOf(FairGroup group) {
        return overridesOf(group).priority().orElse(GroupOverrides.DEFAULT_PRIORITY);
    }

    /** Returns 0 if the group has no limit. */
    public int maxLeasedOf(FairGroup group) {
        return overridesOf(group).maxLeased().orElse(limits.groupMaxLeased());
    }

    public Rate rateOf(FairGroup group) {
        return overridesOf(group).rate().orElse(limits.groupRate());
    }

    /** Returns how many more items of the group may be leased. */
    public long freeLeases(FairGroup group) {
        int most = maxLeasedOf(group);
        return most == 0 ? Long.MAX_VALUE : Math.max(0, most - group.allLeases());
    }

    // ---- changes

    /** Returns them after the items of a group have changed; {@code before} is as {@link #get} returned it. */
    Turns changed(FairGroup before, FairGroup after) {
        boolean beginsToWait = before.readyCount() == 0 && after.readyCount() > 0;
        return replaced(before, beginsToWait ? after.withTurn(lastTicket + 1, after.pace()) : after);
    }

    /** As {@link #changed}, for a delivery at this replicated time. */
    Turns delivered(FairGroup before, FairGroup after, long stampNanos) {
        return replaced(before, after.withTurn(lastTicket + 1, after.pace().delivered(rateOf(after), stampNanos)));
    }

    /** Returns them after {@link #dueNanos} has come for one group. */
    public Turns woken() {
        FairGroup group = at(firstNanos(atRate) <= firstNanos(resting) ? atRate.first() : resting.first());
        return withTurn(group, group.ticket(), group.isPaced() ? group.pace().woken() : Pace.FREE);
    }

    /** Returns them with another ticket and pace for one of their groups. */
    public Turns withTurn(FairGroup group, long ticket, Pace pace) {
        return replaced(group, group.withTurn(ticket, pace));
    }

    /** Returns them with a group that has ready items taken out of the turns, or put back. It keeps its ticket. */
    public Turns with(FairGroup group, FairGroup.Blockage blockage) {
        return replaced(group, group.with(blockage));
    }

    /** Returns them with other limits for all groups. Passes over the groups, and changes only those that the limits hold or free. */
    public Turns withLimits(Fairness other, long stampNanos) {
        Turns changed = new Turns(this);
        changed.limits = other;
        if (other.groupMaxLeased() != limits.groupMaxLeased()
                || !other.groupRate().equals(limits.groupRate())) {
            byName.values().forEach(group -> changed.follow(this, group, stampNanos));
        }
        return changed;
    }

    /** As {@link #withLimits}, but passes only over groups with leases. Those that wait for the old rate are left to {@link #followingRate}. */
    public Turns withLimitsInSteps(Fairness other, long stampNanos) {
        Turns changed = new Turns(this);
        changed.limits = other;
        changed.oldRateFrom = other.groupRate().equals(limits.groupRate()) ? oldRateFrom : NO_NAME;
        if (other.groupMaxLeased() != limits.groupMaxLeased()) {
            Consumer<Place> follow = place -> changed.follow(this, at(place), stampNanos);
            atMaxLeased.forEach(follow);
            for (int priority = GroupOverrides.FIRST_PRIORITY; priority <= GroupOverrides.LAST_PRIORITY; priority++) {
                inTurn.subSet(before(priority, 1), true, before(priority + 1, 0), false)
                        .forEach(follow);
            }
        }
        return changed;
    }

    private static Place before(int priority, int leases) {
        return new Place(Line.TURN, (priority << LEASE_BITS) + leases, 0, NO_NAME);
    }

    /** Returns whether {@link #followingRate} has groups left. */
    public boolean hasOldRates() {
        return oldRateFrom != null;
    }

    /** Returns them after at most so many further groups have taken over the rate of {@link #withLimitsInSteps}. */
    public Turns followingRate(int groups, long stampNanos) {
        if (oldRateFrom == null) {
            return this;
        }
        Turns changed = new Turns(this);
        Iterator<FairGroup> rest = byName.tailMap(oldRateFrom, true).values().iterator();
        for (int left = groups; left > 0 && rest.hasNext(); left--) {
            changed.follow(this, rest.next(), stampNanos);
        }
        changed.oldRateFrom = rest.hasNext() ? keyOf(rest.next().name()) : null;
        return changed;
    }

    byte @Nullable [] oldRateFrom() {
        return oldRateFrom;
    }

    /** Returns them with other overrides for a group; {@link GroupOverrides#NONE} removes them. */
    public Turns withOverrides(Label name, GroupOverrides own, long stampNanos) {
        Turns changed = new Turns(this);
        changed.overrides = own.equals(GroupOverrides.NONE) ? overrides.minus(name) : overrides.plus(name, own);
        changed.overrideBytes +=
                (changed.overrides.size() - overrides.size()) * (OVERRIDE_BYTES + Group.heldBytes(name));
        changed.follow(this, get(name), stampNanos);
        return changed;
    }

    /** Returns them with a group paused or resumed. It keeps its ticket and its pace. */
    public Turns withPaused(Label name, boolean pause) {
        Turns changed = new Turns(this);
        changed.paused = pause ? paused.plus(name) : paused.minus(name);
        changed.overrideBytes += (changed.paused.size() - paused.size()) * (HeapSize.TREE_NODE + Group.heldBytes(name));
        FairGroup group = get(name);
        changed.replace(group, placeOf(group), group);
        return changed;
    }

    long lastTicket() {
        return lastTicket;
    }

    /** Returns them with the last ticket of a snapshot, and its progress of {@link #followingRate}. */
    Turns restored(long ticket, byte @Nullable [] oldRateKey) {
        Turns changed = new Turns(this);
        changed.lastTicket = ticket;
        changed.oldRateFrom = oldRateKey;
        return changed;
    }

    /** Returns them without any group, and so without any pace. */
    Turns cleared() {
        Turns empty = new Turns(limits);
        empty.overrides = overrides;
        empty.paused = paused;
        empty.overrideBytes = overrideBytes;
        return empty;
    }

    private Turns replaced(FairGroup before, FairGroup after) {
        Turns changed = new Turns(this);
        changed.replace(before, placeOf(before), after);
        return changed;
    }

    // The following methods change an object that nobody else has seen yet.

    /** Moves a group from where the old limits had it to where the new ones do. */
    private void follow(Turns old, FairGroup group, long stampNanos) {
        Place place = old.placeOf(group);
        // A pace that allows a delivery does so at any rate.
        FairGroup after = group.isPaced()
                ? group.withTurn(group.ticket(), group.pace().changedTo(rateOf(group), stampNanos))
                : group;
        if (!after.pace().equals(group.pace()) || !isSame(place, placeOf(after))) {
            replace(group, place, after);
        }
    }

    private void replace(FairGroup before, @Nullable Place from, FairGroup after) {
        byte[] key = keyOf(after.name());
        byName = after.isBlank() ? byName.minus(key) : byName.plus(key, after);
        lastTicket = Math.max(lastTicket, after.ticket());
        Place to = placeOf(after);
        if (from != null && !isSame(from, to)) {
            setPlaces(from.line(), placesOf(from.line()).minus(from));
        }
        if (to != null && !isSame(from, to)) {
            setPlaces(to.line(), placesOf(to.line()).plus(to));
        }
        tally(before, from, -1);
        tally(after, to, 1);
    }

    private void tally(FairGroup group, @Nullable Place place, int sign) {
        if (!group.isBlank()) {
            withItems += group.itemCount() == 0 ? 0 : sign;
            groupBytes += sign * (group.heldBytes() + (place == null ? 0 : PLACE_BYTES));
            reservedBytes += sign * (group.reservedBytes() + (place == null ? PLACE_BYTES : 0));
        }
        if (group.outlastsAnItem()) {
            splittable += sign;
            splitBytes += sign * (group.leastBytes() + PLACE_BYTES);
        }
    }

    private void setPlaces(Line line, TreePSet<Place> places) {
        switch (line) {
            case TURN -> inTurn = places;
            case MAX_LEASED -> atMaxLeased = places;
            case RATE -> atRate = places;
            case RESTING -> resting = places;
            case EXPIRING -> expiring = places;
            case STALLED -> stalled = places;
        }
    }

    // ---- lines

    private TreePSet<Place> placesOf(Line line) {
        return switch (line) {
            case TURN -> inTurn;
            case MAX_LEASED -> atMaxLeased;
            case RATE -> atRate;
            case RESTING -> resting;
            case EXPIRING -> expiring;
            case STALLED -> stalled;
        };
    }

    private @Nullable Place placeOf(FairGroup group) {
        byte[] key = keyOf(group.name());
        boolean hasReady = group.readyCount() > 0 && !isPaused(group);
        if (group.blockage() != FairGroup.Blockage.NONE) {
            return new Place(
                    group.blockage() == FairGroup.Blockage.EXPIRED ? Line.EXPIRING : Line.STALLED,
                    0,
                    group.ticket(),
                    key);
        } else if (group.isPaced()) {
            return new Place(
                    hasReady ? Line.RATE : Line.RESTING, 0, group.pace().wakeAtNanos(), key);
        } else if (hasReady) {
            int rank = (priorityOf(group) << LEASE_BITS) | group.allLeases();
            return new Place(freeLeases(group) == 0 ? Line.MAX_LEASED : Line.TURN, rank, group.ticket(), key);
        }
        // A group outlives its items until its pace has passed, or single pushes would evade the rate.
        return group.itemCount() == 0 && !group.isBlank()
                ? new Place(Line.RESTING, 0, group.pace().evenNanos(), key)
                : null;
    }

    private static boolean isSame(@Nullable Place one, @Nullable Place other) {
        if (one == null || other == null) {
            return one == null && other == null;
        }
        return one.line() == other.line() && one.rank() == other.rank() && one.order() == other.order();
    }

    // ---- heap

    /** Returns the bytes of heap that the groups and their overrides take now. */
    public long heldBytes() {
        return OBJECT_BYTES + groupBytes + overrideBytes;
    }

    /** Returns the bytes of heap that time alone can add, by making items ready, and so many of them dead letters with groups. */
    long reservedBytes(long deadLetters) {
        return reservedBytes + (deadLetters >= splittable ? splitBytes : splitBytes / splittable * deadLetters);
    }
}
