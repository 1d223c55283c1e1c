package org.ftqueue.statemachine.queue.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.items.Due;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.ItemIndex;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/**
 * Takes a group of a fair queue out of the turns while its first ready item has expired or is in a missing chunk, so that it holds up no
 * other. Any change of that item puts the group back. No group is blocked in other queues, or below level 6.
 */
public final class BlockedGroups {

    private static final int MOST_HEADS = 32;

    private BlockedGroups() {}

    /** Passes over at most so many groups, until the one whose turn it is can deliver. Returns how many it has passed. */
    public static int pass(Queue queue, long stampNanos, int most) {
        Turns turns = turnsOf(queue);
        long elapsedNanos = queue.elapsed().nanosAt(stampNanos);
        if (turns == null || (queue.missingChunk() == null && queue.tracked().nextNanos(Due.EXPIRY) > elapsedNanos)) {
            return 0;
        }
        int passed = 0;
        for (FairGroup group = turns.next(); group != null && passed < most; group = turns.next(), passed++) {
            StoredItem first = queue.tracked().get(group.first());
            boolean expired = first != null && first.expiresAtNanos() <= elapsedNanos;
            if (!expired && !queue.isMissing(group.first())) {
                break;
            }
            turns = turns.with(group, expired ? FairGroup.Blockage.EXPIRED : FairGroup.Blockage.MISSING);
        }
        queue.setTurns(turns);
        return passed;
    }

    /** Returns the expired first items of the few blocked groups of a fair queue that have waited longest, in the order of their expiry. */
    public static List<StoredItem> expiredHeads(QueueView queue) {
        List<StoredItem> heads = new ArrayList<>();
        Iterator<FairGroup> groups = Objects.requireNonNull(queue.turns()).in(Turns.Line.EXPIRING);
        while (heads.size() < MOST_HEADS && groups.hasNext()) {
            heads.add(queue.tracked().existing(groups.next().first()));
        }
        heads.sort(StoredItem.BY_EXPIRY);
        return heads;
    }

    /** Blocks all groups that begin in this chunk. The queue remembers only one missing chunk, and a request may meet several. */
    static void stall(Queue queue, ChunkName chunk) {
        if (turnsOf(queue) != null) {
            ItemIndex index = queue.tracked().onDisk();
            index.in(index.useOf(chunk))
                    .forEachRemaining(item -> stallAt(queue, item.extras().group(), item.number()));
            queue.groups().parts().values().stream()
                    .filter(part -> part.chunk().equals(chunk))
                    .forEach(part -> stallAt(queue, part.groups().only(), part.first()));
        }
    }

    private static void stallAt(Queue queue, @Nullable Label name, long number) {
        Turns turns = Objects.requireNonNull(queue.turns());
        FairGroup group = turns.get(name);
        if (group.first() == number) {
            queue.setTurns(turns.with(group, FairGroup.Blockage.MISSING));
        }
    }

    /**
     * Forgets the missing chunk of any queue, once it was read or given up, and puts all stalled groups back.
     * Those of another lost chunk will stall again.
     */
    public static void endStall(Queue queue) {
        queue.setMissingChunk(null);
        stalled(queue)
                .forEachRemaining(group ->
                        queue.setTurns(Objects.requireNonNull(queue.turns()).with(group, FairGroup.Blockage.NONE)));
    }

    /** Returns the groups that wait for a chunk, which need not be the one that the queue remembers. Later changes do not show. */
    public static Iterator<FairGroup> stalled(QueueView queue) {
        Turns turns = queue.turns();
        return turns == null ? Collections.emptyIterator() : turns.in(Turns.Line.STALLED);
    }

    private static @Nullable Turns turnsOf(QueueView queue) {
        return queue.follows(LevelRule.BLOCKED_GROUPS_PASSED) ? queue.turns() : null;
    }
}
