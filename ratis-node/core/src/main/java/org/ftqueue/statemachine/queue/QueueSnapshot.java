package org.ftqueue.statemachine.queue;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ChunkOwner;
import org.ftqueue.schedule.StoredSchedule;
import org.ftqueue.statemachine.machine.SnapshotFormat;
import org.ftqueue.statemachine.queue.command.LostChunks;
import org.ftqueue.statemachine.queue.items.ColdPart;
import org.ftqueue.statemachine.queue.items.ElapsedTime;
import org.ftqueue.statemachine.queue.items.FreshItems;
import org.ftqueue.statemachine.queue.items.FreshList;
import org.ftqueue.statemachine.queue.items.IndexFormat;
import org.ftqueue.statemachine.queue.items.ItemIds;
import org.ftqueue.statemachine.queue.items.Pace;
import org.ftqueue.statemachine.queue.items.PushKeys;
import org.ftqueue.statemachine.queue.items.RecordFormat;
import org.ftqueue.statemachine.queue.items.TimeOfDay;
import org.ftqueue.statemachine.queue.items.TrackedItems;
import org.ftqueue.statemachine.queue.items.Turns;
import org.ftqueue.statemachine.queue.items.TurnsFormat;
import org.ftqueue.statemachine.queue.sqs.SqsMemory;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.HoldFormat;
import org.ftqueue.statemachine.queue.state.IdEra;
import org.ftqueue.statemachine.queue.state.OwnerIds;
import org.ftqueue.statemachine.queue.state.Queue;
import org.ftqueue.statemachine.queue.state.QueueContext;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.state.RelayedDatabase;
import org.ftqueue.statemachine.queue.state.SerialSet;
import org.ftqueue.statemachine.queue.state.SqsQueue;
import org.ftqueue.statemachine.queue.store.ItemStore;

/**
 * The queue machine's part of a snapshot.
 *
 * @param level at level 1 a queue has only its items
 */
record QueueSnapshot(
        Level level,
        ItemStore store,
        QueueTable.Header header,
        SqsMemory.Frozen sqs,
        Collection<StoredSchedule> schedules,
        Collection<QueueView> queues)
        implements FrozenQueues {

    // The bits that say which optional parts of a queue follow.
    private static final int MISSING_CHUNK = 1;
    private static final int PACE = 2;
    private static final int GROUPS = 4;
    private static final int SQS = 8;
    private static final int INDEX = 16;
    private static final int SEARCH_LIMIT = 32;
    private static final int LEDGER = 64;
    private static final int FAIR = 128;

    @Override
    public ChunkList chunks() {
        TreeSet<ChunkName> names = new TreeSet<>();
        for (QueueView queue : queues) {
            queue.parts().forEach(part -> names.add(part.chunk()));
            queue.tracked().onDisk().chunks().forEach(use -> names.add(use.chunk()));
        }
        return new ChunkList(header.lastChunkNumber(), List.copyOf(names));
    }

    @Override
    public Optional<ChunkOwner> queueWith(ChunkName chunk) {
        return queues.stream()
                .filter(queue -> LostChunks.needs(queue, chunk))
                .min(Comparator.comparing(QueueView::holdsDone))
                .map(queue -> new ChunkOwner(queue.label(), queue.holdsDone()));
    }

    @Override
    public void writeTo(DataOutputStream out) throws IOException {
        RecordFormat format = new RecordFormat(level, store);
        QueueLimits limits = header.limits();
        out.writeInt(limits.maxQueues());
        out.writeLong(limits.maxItemsPerQueue());
        out.writeLong(limits.maxBytesPerQueue());
        out.writeInt(header.lastId());
        if (format.hasRecords()) {
            out.writeLong(header.dayMillis());
            header.idEra().writeTo(out);
            out.writeLong(header.lastChunkNumber());
            if (format.hasIndex()) {
                BatchFormat.write(out, header.batches());
            }
            sqs.writeTo(out);
            header.sent().writeTo(out);
            ScheduleFormat.write(out, schedules);
        }
        out.writeInt(queues.size());
        for (QueueView queue : queues) {
            out.writeInt(queue.id());
            SnapshotFormat.writeBytes(out, queue.label().utf8());
            out.writeLong(queue.pushed());
            out.writeLong(queue.popped());
            if (!level.isAtLeast(Level.SECOND)) {
                queue.fresh().tail().writeBodiesTo(out);
            } else {
                queue.fresh().writeTo(out, format);
                queue.tracked().writeTo(out, format);
                queue.keys().writeTo(out);
                out.writeInt(queue.options().maxDeliveries());
                SnapshotFormat.writeBytes(
                        out, queue.options().deadLetters().map(Label::utf8).orElse(new byte[0]));
            }
            if (format.hasRecords()) {
                out.writeBoolean(queue.settings().paused());
                out.writeBoolean(queue.settings().dropExpired());
                out.writeLong(queue.settings().maxItems());
                out.writeLong(queue.settings().maxBytes());
                queue.ids().writeTo(out);
                writeOptional(
                        out,
                        queue,
                        format.hasIndex() && queue.tracked().onDisk().size() > 0);
            }
            if (level.isAtLeast(Level.NINTH)) {
                out.writeBoolean(queue.settings().skipDead());
                HoldFormat.write(out, queue);
            }
            if (level.isAtLeast(Level.TENTH) && queue.isOfRelay()) {
                queue.database().writeTo(out);
            }
        }
        if (level.isAtLeast(Level.NINTH)) {
            header.elapsed().writeTo(out);
        }
        if (level.isAtLeast(Level.TENTH)) {
            header.owner().writeTo(out);
        }
    }

    private void writeOptional(DataOutputStream out, QueueView queue, boolean index) throws IOException {
        ChunkName missing = queue.missingChunk();
        QueueSettings settings = queue.settings();
        Turns turns = queue.turns();
        boolean pace = settings.rate().limits() || settings.maxLeased() > 0;
        boolean groups = queue.setAsideBytes() > 0 || !queue.groups().parts().isEmpty();
        boolean ledger = settings.keepDoneMillis() > 0 || queue.ledger().isUsed();
        out.writeByte((missing == null ? 0 : MISSING_CHUNK)
                | (pace ? PACE : 0)
                | (groups ? GROUPS : 0)
                | (queue.sqs().isUsed() ? SQS : 0)
                | (index ? INDEX : 0)
                | (queue.mostHeldBack() == 0 ? 0 : SEARCH_LIMIT)
                | (ledger ? LEDGER : 0)
                | (turns == null ? 0 : FAIR));
        if (turns != null) {
            TurnsFormat.writeHead(out, settings.fairness(), queue.tracked().unconverted());
        }
        if (missing != null) {
            missing.writeTo(out);
        }
        if (pace) {
            out.writeInt(settings.rate().count());
            out.writeLong(settings.rate().periodMillis());
            out.writeInt(settings.maxLeased());
            out.writeLong(queue.pace().evenNanos());
            out.writeLong(queue.pace().wakeAtNanos());
        }
        if (groups) {
            out.writeLong(queue.setAsideBytes());
            out.writeInt(queue.groups().parts().size());
            for (ColdPart part : queue.groups().parts().values()) {
                part.writeTo(out);
            }
        }
        if (queue.sqs().isUsed()) {
            queue.sqs().writeTo(out, level);
        }
        if (index) {
            IndexFormat.write(out, queue.tracked().onDisk());
        }
        if (queue.mostHeldBack() != 0) {
            out.writeLong(queue.mostHeldBack());
        }
        if (ledger) {
            out.writeLong(settings.keepDoneMillis());
            queue.ledger().writeTo(out);
        }
        if (turns != null) {
            TurnsFormat.writeGroups(out, turns);
        }
    }

    private static void readOptional(DataInputStream in, Queue queue, Level level) throws IOException {
        int parts = in.readUnsignedByte();
        if ((parts & FAIR) != 0 && !level.isAtLeast(Level.FIFTH)) {
            throw new IOException("snapshot is damaged: the optional parts of a queue are " + parts);
        }
        if ((parts & FAIR) != 0) {
            TurnsFormat.Head head = TurnsFormat.readHead(in);
            queue.setSettings(queue.settings().withFairness(head.limits()));
            queue.resetTurns(new Turns(head.limits()), head.unconverted());
        }
        queue.setMissingChunk((parts & MISSING_CHUNK) == 0 ? null : ChunkName.read(in));
        if ((parts & PACE) != 0) {
            queue.setSettings(QueueCommand.Configure.pace(
                            QueueRef.of(queue.id()), new Rate(in.readInt(), in.readLong()), in.readInt())
                    .appliedTo(queue.settings()));
            queue.setPace(new Pace(in.readLong(), in.readLong()));
        }
        if ((parts & GROUPS) != 0) {
            queue.restoreSetAside(in.readLong());
            for (int left = SnapshotFormat.readCount(in, "parts of groups", Integer.MAX_VALUE); left > 0; left--) {
                ColdPart part = ColdPart.read(in);
                if (part.groups().only() == null) {
                    throw new IOException("snapshot is damaged: a part of a group has no group");
                }
                queue.restorePartOfGroup(part);
            }
        }
        if ((parts & SQS) != 0) {
            queue.setSqs(SqsQueue.read(in, level));
        }
        if ((parts & INDEX) != 0) {
            IndexFormat.read(in, queue::restoreIndexed);
        }
        queue.setMostHeldBack((parts & SEARCH_LIMIT) == 0 ? 0 : in.readLong());
        if ((parts & LEDGER) != 0) {
            queue.setSettings(queue.settings().withKeepDone(in.readLong()));
            queue.restoreLedger(in);
        }
        Turns ofItems = queue.turns();
        if (ofItems != null) {
            queue.setTurns(TurnsFormat.readGroups(in, ofItems));
        }
    }

    static QueueTable.Header read(
            DataInputStream in,
            Level level,
            ItemStore store,
            QueueContext context,
            SqsMemory sqs,
            Consumer<StoredSchedule> schedules,
            Consumer<Queue> queues)
            throws IOException {
        try {
            QueueLimits limits = new QueueLimits(in.readInt(), in.readLong(), in.readLong());
            RecordFormat format = new RecordFormat(level, store);
            QueueTable.Header header = format.hasRecords()
                    ? new QueueTable.Header(
                            limits,
                            in.readInt(),
                            in.readLong(),
                            IdEra.Stored.read(in),
                            in.readLong(),
                            format.hasIndex() ? BatchFormat.read(in) : BatchTable.EMPTY,
                            SerialSet.EMPTY,
                            ElapsedTime.REPLICATED,
                            OwnerIds.NONE)
                    : new QueueTable.Header(
                            limits,
                            in.readInt(),
                            TimeOfDay.UNKNOWN,
                            IdEra.Stored.FIRST,
                            0,
                            BatchTable.EMPTY,
                            SerialSet.EMPTY,
                            ElapsedTime.REPLICATED,
                            OwnerIds.NONE);
            int next = format.hasRecords() ? sqs.read(in) : 0;
            if (next == SerialSet.MARK && level.isAtLeast(Level.SEVENTH)) {
                header = header.with(SerialSet.read(in));
                next = in.readInt();
            }
            int count = format.hasRecords()
                    ? ScheduleFormat.readUpToQueues(next, in, schedules)
                    : SnapshotFormat.readCount(in, "queues", Integer.MAX_VALUE);
            for (int i = 0; i < count; i++) {
                queues.accept(queue(in, level, format, context));
            }
            header = level.isAtLeast(Level.NINTH) ? header.with(ElapsedTime.read(in)) : header;
            return level.isAtLeast(Level.TENTH) ? header.with(OwnerIds.read(in)) : header;
        } catch (IllegalArgumentException e) {
            throw new IOException("snapshot is damaged: " + e.getMessage());
        }
    }

    private static Queue queue(DataInputStream in, Level level, RecordFormat format, QueueContext context)
            throws IOException {
        int id = in.readInt();
        Label label = format.readLabel(in);
        long pushed = in.readLong();
        long popped = in.readLong();
        if (!level.isAtLeast(Level.SECOND)) {
            FreshList fresh = new FreshList(new FreshItems(format.store().readList(in), pushed));
            Queue.Content content = new Queue.Content(fresh, new TrackedItems(), new PushKeys());
            return new Queue(id, label, QueueOptions.DEFAULT, context, content, pushed, popped);
        }
        Queue.Content content =
                new Queue.Content(FreshList.read(in, format), TrackedItems.read(in, format), PushKeys.read(in));
        int maxDeliveries = in.readInt();
        byte[] deadLetters = SnapshotFormat.readBytes(in, "label", Label.MAX_BYTES);
        QueueOptions options = new QueueOptions(
                maxDeliveries, deadLetters.length == 0 ? Optional.empty() : Optional.of(Label.ofUtf8(deadLetters)));
        Queue queue = new Queue(id, label, options, context, content, pushed, popped);
        if (format.hasRecords()) {
            queue.setSettings(
                    new QueueSettings(in.readBoolean(), in.readBoolean(), in.readLong(), in.readLong(), Rate.NONE, 0));
            queue.restoreIds(ItemIds.read(in));
            readOptional(in, queue, level);
        }
        if (level.isAtLeast(Level.NINTH)) {
            queue.setSettings(queue.settings().withSkipDead(in.readBoolean()));
            HoldFormat.read(in, queue);
        }
        if (level.isAtLeast(Level.TENTH) && queue.isOfRelay()) {
            queue.setDatabase(RelayedDatabase.read(in));
        }
        return queue;
    }
}
