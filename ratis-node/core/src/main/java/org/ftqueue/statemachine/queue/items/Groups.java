package org.ftqueue.statemachine.queue.items;

import java.util.List;
import java.util.Objects;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.machine.HeapSize;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The groups of one queue that have a tracked item, a {@link Hold}, or a part of their own on disk. Other groups cost nothing here. Only
 * {@link TrackedItems} changes them. Each change costs O(log n); a copy costs nothing.
 */
public final class Groups {
    /** The record and its place by name. */
    private static final long BYTES_PER_GROUP = 32 + HeapSize.TREE_NODE;

    private static final long BYTES_PER_NUMBER = HeapSize.TREE_NODE + HeapSize.BOXED_LONG;

    /** Of a queue without groups. It is never changed. */
    static final Groups NONE = new Groups();

    private TreePMap<Label, Group> byName = TreePMap.empty();

    /** The parts of all groups, by their first numbers. Their ranges may overlap. */
    private TreePMap<Long, ColdPart> parts = TreePMap.empty();

    /** The keys of those parts with which a group begins. */
    private TreePSet<Long> firstParts = TreePSet.empty();

    /** A name that {@link #byName} lacks: each operation asks several times for that of the next item. Any thread may set it. */
    private @Nullable Label absent;

    private int groupsWithParts;
    private long partItems;
    private long partBytes;
    private long referenceBytes;
    private long groupBytes;

    Groups copy() {
        Groups copy = new Groups();
        copy.byName = byName;
        copy.absent = absent;
        copy.parts = parts;
        copy.firstParts = firstParts;
        copy.groupsWithParts = groupsWithParts;
        copy.partItems = partItems;
        copy.partBytes = partBytes;
        copy.referenceBytes = referenceBytes;
        copy.groupBytes = groupBytes;
        return copy;
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    public int size() {
        return byName.size();
    }

    /** Returns the group with this name, which may have no item. */
    public Group get(Label name) {
        Group group = Objects.equals(name, absent) ? null : byName.get(name);
        return group == null ? Group.named(name) : group;
    }

    /** Returns the groups that have parts on disk. */
    public List<Group> withParts() {
        return parts.values().stream()
                .map(part -> Objects.requireNonNull(part.groups().only()))
                .distinct()
                .map(this::get)
                .toList();
    }

    /** Returns whether an item of this group, if it has one, must wait for one with a lower number. */
    public boolean holdBack(@Nullable Label name, long number) {
        if (name == null || isEmpty() || Objects.equals(name, absent)) {
            return false;
        }
        Group group = byName.get(name);
        absent = group == null ? name : null;
        return group != null && group.first() < number;
    }

    /** Returns the parts on disk by their first numbers. */
    public TreePMap<Long, ColdPart> parts() {
        return parts;
    }

    /** Returns the part on disk that begins with this number, which must exist. */
    public ColdPart part(long first) {
        return Objects.requireNonNull(parts.get(first));
    }

    /** Returns the first numbers of the groups that begin on disk. Nothing holds these items back. */
    public TreePSet<Long> firstParts() {
        return firstParts;
    }

    /** Returns the lowest of {@link #firstParts}, or {@link StoredItem#NO_NUMBER}. */
    public long firstOnDisk() {
        return firstParts.isEmpty() ? StoredItem.NO_NUMBER : firstParts.first();
    }

    public int groupsWithParts() {
        return groupsWithParts;
    }

    /** Returns how many items the parts have. */
    public long partItems() {
        return partItems;
    }

    /** Returns the sum of their lengths. */
    public long partBytes() {
        return partBytes;
    }

    /** Returns the bytes of heap that the parts take. */
    public long referenceBytes() {
        return referenceBytes;
    }

    /** Returns the bytes of heap that the groups of so many items take at most, about. */
    long bytesOf(int items) {
        return items >= byName.size() ? groupBytes : groupBytes / byName.size() * items;
    }

    long heldBytes() {
        return referenceBytes + groupBytes;
    }

    // ---- changes

    /** @param before as {@link #get} returned it */
    void replace(Group before, Group after) {
        byName = after.first() == StoredItem.NO_NUMBER ? byName.minus(after.name()) : byName.plus(after.name(), after);
        absent = isEmpty() || Objects.equals(after.name(), absent) ? null : absent;
        firstParts = before.beginsOnDisk() ? firstParts.minus(before.first()) : firstParts;
        firstParts = after.beginsOnDisk() ? firstParts.plus(after.first()) : firstParts;
        count(before, -1);
        count(after, 1);
    }

    private void count(Group group, int sign) {
        if (group.first() != StoredItem.NO_NUMBER) {
            groupsWithParts += group.parts().isEmpty() ? 0 : sign;
            groupBytes += sign
                    * (BYTES_PER_GROUP
                            + Group.heldBytes(group.name())
                            + group.tracked().heldBytes());
        }
    }

    /** Its group must be {@linkplain #replace replaced} too. */
    void addPart(ColdPart part) {
        parts = parts.plus(part.first(), part);
        count(part, 1);
    }

    /** Likewise. */
    void removePart(ColdPart part) {
        parts = parts.minus(part.first());
        count(part, -1);
    }

    private void count(ColdPart part, int sign) {
        partItems += (long) sign * part.size();
        partBytes += (long) sign * part.bytes();
        groupBytes += sign * part.moved().markBytes();
        referenceBytes += sign * (part.heldBytes() + BYTES_PER_NUMBER);
    }
}
