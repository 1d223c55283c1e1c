package org.ftqueue.statemachine.queue.state;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.statemachine.queue.items.Deadline;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** All batches. Immutable, so a transaction is undone, and a state is frozen, by keeping the reference. */
public final class BatchTable {
    /** Of a cluster that has never had a batch. */
    public static final BatchTable EMPTY = new BatchTable(0);

    private record Turn(long nanos, long id) implements Comparable<Turn> {
        static Turn of(Batch batch) {
            return new Turn(batch.dueNanos(), batch.id());
        }

        @Override
        public int compareTo(Turn other) {
            return nanos == other.nanos ? Long.compare(id, other.id) : Long.compare(nanos, other.nanos);
        }
    }

    // Each is set only while its table is made.
    private TreePMap<Long, Batch> byId = TreePMap.empty();
    private TreePMap<Label, Long> ids = TreePMap.empty();
    private TreePSet<Turn> unfinished = TreePSet.empty();
    private TreePSet<Turn> finished = TreePSet.empty();
    private long lastId;
    private int blocked;
    private int rejected;

    /** The batches that are blocked since a known time, by the queues of their follow-ups and by that time. */
    private TreePMap<Label, TreePSet<Turn>> blockedByQueue = TreePMap.empty();

    private int blockedInQueues;
    private BytesByQueue unfinishedBytes = BytesByQueue.NONE;
    private BytesByQueue finishedBytes = BytesByQueue.NONE;
    private long nextNanos = Deadline.NEVER;

    /** Creates a table without batches, in which ids up to this one were given. */
    public BatchTable(long lastId) {
        this.lastId = lastId;
    }

    private BatchTable(BatchTable other) {
        byId = other.byId;
        ids = other.ids;
        unfinished = other.unfinished;
        finished = other.finished;
        lastId = other.lastId;
        blocked = other.blocked;
        rejected = other.rejected;
        blockedByQueue = other.blockedByQueue;
        blockedInQueues = other.blockedInQueues;
        unfinishedBytes = other.unfinishedBytes;
        finishedBytes = other.finishedBytes;
        nextNanos = other.nextNanos;
    }

    // ---- lookup

    public @Nullable Batch get(Label name) {
        Long id = ids.get(name);
        return id == null ? null : byId.get(id);
    }

    /** Returns the batch with this id if its members still count; otherwise null. */
    public @Nullable Batch running(long id) {
        Batch batch = id == 0 ? null : byId.get(id);
        return batch != null && batch.ending() == null ? batch : null;
    }

    /** Returns the batches in the order of their names: all, or those after one name. */
    public Stream<Batch> after(Optional<Label> name) {
        return name.map(last -> ids.tailMap(last, false)).orElse(ids).values().stream()
                .map(this::existing);
    }

    private Batch existing(Long id) {
        return Objects.requireNonNull(byId.get(id));
    }

    /** Returns when the next batch is due, or {@link Deadline#NEVER}. */
    public long nextNanos() {
        return nextNanos;
    }

    /** Returns the batch that is due next, which must exist. */
    public Batch next() {
        return existing((firstNanos(unfinished) == nextNanos ? unfinished : finished)
                .first()
                .id());
    }

    private static long firstNanos(TreePSet<Turn> turns) {
        return turns.isEmpty() ? Deadline.NEVER : turns.first().nanos();
    }

    public long lastId() {
        return lastId;
    }

    /** Returns the batches that are open, closed or blocked. */
    public Stream<Batch> unfinished() {
        return unfinished.stream().map(turn -> existing(turn.id()));
    }

    /** Returns how many are open, closed or blocked. */
    public int unfinishedCount() {
        return unfinished.size();
    }

    public int finishedCount() {
        return finished.size();
    }

    public int blockedCount() {
        return blocked;
    }

    /** Returns how many are blocked by a rejection of their follow-ups. */
    public int rejectedCount() {
        return rejected;
    }

    /** Returns how many blocked batches have their follow-ups in this queue; 0 below level 9. */
    public int blockedCount(Label queue) {
        return blockedOf(queue).size();
    }

    /** Returns the one of these that has been blocked for longest. */
    public Optional<Batch> firstBlocked(Label queue) {
        return Optional.ofNullable(blockedByQueue.get(queue))
                .map(turns -> existing(turns.first().id()));
    }

    private TreePSet<Turn> blockedOf(Label queue) {
        return blockedByQueue.getOrDefault(queue, TreePSet.empty());
    }

    /** Returns how many count towards the limit for a new batch of this queue. A blocked batch can stay for ever, so it limits no other queue. */
    public int countAgainst(Label queue) {
        return unfinished.size() - blockedInQueues + blockedCount(queue);
    }

    /** Returns the bytes of heap that they take, with what time can add. */
    public long heldBytes() {
        return unfinishedBytes.total() + finishedBytes.total();
    }

    /** Returns the part of {@link #heldBytes} that unfinished batches take, by the queues of their follow-ups. */
    public BytesByQueue unfinishedBytes() {
        return unfinishedBytes;
    }

    /** Returns the same for the finished batches. */
    public BytesByQueue finishedBytes() {
        return finishedBytes;
    }

    // ---- changes

    /** Returns it with a new batch, or with another state of one. */
    public BatchTable with(Batch batch) {
        Long id = batch.id();
        Batch before = byId.get(id);
        BatchTable next = new BatchTable(this);
        if (before == null) {
            next.ids = ids.plus(batch.name(), id);
            next.lastId = Math.max(lastId, id);
        } else {
            next.count(before, -1);
        }
        next.byId = byId.plus(id, batch);
        next.count(batch, 1);
        return next;
    }

    /** Returns it without a batch, as it is here. */
    public BatchTable without(Batch batch) {
        BatchTable next = new BatchTable(this);
        next.byId = byId.minus(batch.id());
        next.ids = ids.minus(batch.name());
        next.count(batch, -1);
        return next;
    }

    /** Returns it with at most so many finished batches, the newest. */
    public BatchTable withFinishedAtMost(long most) {
        BatchTable next = this;
        while (next.finished.size() > Math.max(0, most)) {
            next = next.without(existing(next.finished.first().id()));
        }
        return next;
    }

    /** Returns it with these numbers added to the counts of a batch, if that is {@link #running}. */
    public BatchTable plus(long id, long pending, long done, long failed) {
        Batch before = running(id);
        if (before == null) {
            return this;
        }
        Batch after = before.plus(pending, done, failed);
        if (after.dueNanos() != before.dueNanos() || after.blockedNanos() != before.blockedNanos()) {
            return with(after);
        }
        BatchTable next = new BatchTable(this);
        next.byId = byId.plus(id, after);
        return next;
    }

    private void count(Batch batch, int sign) {
        Turn turn = Turn.of(batch);
        if (batch.state() == BatchInfo.State.FINISHED) {
            finished = sign > 0 ? finished.plus(turn) : finished.minus(turn);
            finishedBytes = finishedBytes.plus(batch.queue(), sign * batch.heldBytes());
        } else {
            unfinished = sign > 0 ? unfinished.plus(turn) : unfinished.minus(turn);
            unfinishedBytes = unfinishedBytes.plus(batch.queue(), sign * batch.heldBytes());
        }
        blocked += batch.state() == BatchInfo.State.BLOCKED ? sign : 0;
        rejected += batch.isRejected() ? sign : 0;
        if (batch.isBlocked()) {
            Turn since = new Turn(batch.blockedNanos(), batch.id());
            TreePSet<Turn> turns = sign > 0
                    ? blockedOf(batch.queue()).plus(since)
                    : blockedOf(batch.queue()).minus(since);
            blockedByQueue =
                    turns.isEmpty() ? blockedByQueue.minus(batch.queue()) : blockedByQueue.plus(batch.queue(), turns);
            blockedInQueues += sign;
        }
        nextNanos = Math.min(firstNanos(unfinished), firstNanos(finished));
    }
}
