package org.ftqueue.statemachine.queue.items;

import java.util.Arrays;
import java.util.function.LongFunction;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.store.ColdBody;
import org.ftqueue.statemachine.queue.store.ItemExtras;
import org.ftqueue.statemachine.queue.store.StoredFailure;
import org.ftqueue.statemachine.queue.store.StoredItem;
import org.jspecify.annotations.Nullable;

/** Converts between an item on disk and its {@link Row} in the {@link ItemIndex}. Snapshots store the tags and columns. */
final class IndexEntry {
    // The tags beside those of the timers.
    static final int DELIVERABLE = 8;
    static final int HELD_BACK = 16;
    static final int UNREADY = (1 << Due.READY.timer) | (1 << Due.TIME_OF_DAY.timer) | (1 << Due.DELAY.timer);
    static final int ANY = DELIVERABLE | HELD_BACK | UNREADY;

    /** It has failed since it went to disk, and the text of that is in its row. */
    static final int LATE_FAILURE = 32;

    /** A dead letter that needs no record of its own. */
    static final int LISTABLE = 64;

    // The numbers. Those that differ most often come first, which keeps a row's mask short.
    private static final int TIME = 0;
    static final int CHUNK = 1;
    private static final int OFFSET = 2;
    private static final int CRC = 3;
    private static final int LENGTH = 4;
    private static final int PUSHED_AT = 5;
    private static final int FAILED_AT = 6;
    private static final int NOTE_BYTES = 7;
    private static final int ID_DISTANCE = 8;
    private static final int DELIVERIES = 9;
    private static final int FLAGS = 10;
    private static final int ATTRIBUTE_BYTES = 11;
    private static final int TIME_TO_LIVE = 12;
    private static final int FIRST_RECEIVED = 13;
    private static final int DELIVERIES_BEFORE = 14;
    private static final int UNCOUNTED = 15;
    private static final int EXPIRIES = 16;
    private static final int LEASE_MILLIS = 17;
    private static final int LARGE_BYTES = 18;
    private static final int ORIGIN = 19;
    private static final int TIES = 20;
    private static final int NUMBERS = 21;

    // The texts. The flag with the same number says whether each is there.
    private static final int GROUP = 0;
    private static final int HOLDER = 1;
    private static final int FAILED_IN = 2;
    private static final int REASON = 3;
    private static final int FAILED_WITH = 4;
    private static final int TEXTS = 5;

    // The other flags.
    private static final int LEASE_HOLDS = 32;
    private static final int MOVED = 64;
    private static final int DEAD = 128;
    private static final int FAILED_WITH_HOLDER = 256;

    private IndexEntry() {}

    static Row blank() {
        return Row.blank(0, NUMBERS, TEXTS);
    }

    static int tagsOf(Standing standing) {
        return standing == Standing.DELIVERABLE ? DELIVERABLE : standing == Standing.HELD_BACK ? HELD_BACK : UNREADY;
    }

    static Standing standingOf(int tags) {
        return (tags & UNREADY) != 0
                ? Standing.UNREADY
                : (tags & HELD_BACK) != 0 ? Standing.HELD_BACK : Standing.DELIVERABLE;
    }

    static int tagsOf(StoredItem item, Standing standing) {
        Due due = Due.of(item, standing);
        StoredFailure failure = item.extras().failure();
        boolean late = failure != null && !failure.isOnDisk() && !item.leaseHolds() && failure.hasOwnText();
        return (due == null ? 0 : 1 << due.timer)
                | (standing == Standing.UNREADY ? 0 : tagsOf(standing))
                | (standing != Standing.UNREADY && item.isUntouchedDeadLetter() ? LISTABLE : 0)
                | (late ? LATE_FAILURE : 0);
    }

    /** Returns era and queue of an id as one number. */
    static long originOf(ItemId id) {
        return ((long) id.era() << Integer.SIZE) | id.queueId();
    }

    static Row rowOf(StoredItem item, Standing standing) {
        Row row = blank();
        long[] numbers = row.numbers();
        byte[][] texts = row.texts();
        ColdBody body = (ColdBody) item.body();
        numbers[TIME] = Due.of(item, standing) == Due.EXPIRY ? item.expiresAtNanos() : item.readyAtNanos();
        numbers[CHUNK] = body.chunk().number();
        numbers[OFFSET] = body.offset();
        numbers[CRC] = body.crc();
        numbers[LENGTH] = body.length();
        numbers[NOTE_BYTES] = body.noteBytes();
        numbers[PUSHED_AT] = item.pushedAtMillis();
        numbers[DELIVERIES] = item.deliveries();
        numbers[UNCOUNTED] = item.uncounted();
        numbers[EXPIRIES] = item.expiries();
        numbers[LEASE_MILLIS] = item.leaseHolds() ? item.leaseMillis() : Row.UNUSED;
        numbers[FLAGS] = item.leaseHolds() ? LEASE_HOLDS : 0;
        texts[HOLDER] = item.holder();
        putExtras(item, numbers, texts);
        for (int text = 0; text < TEXTS; text++) {
            numbers[FLAGS] |= texts[text].length == 0 ? 0 : 1L << text;
        }
        return new Row(item.number(), tagsOf(item, standing), numbers, texts);
    }

    private static void putExtras(StoredItem item, long[] numbers, byte[][] texts) {
        ItemExtras extras = item.extras();
        numbers[ATTRIBUTE_BYTES] = extras.attributeBytes();
        numbers[LARGE_BYTES] = extras.largeBytes();
        numbers[TIME_TO_LIVE] = extras.ttlNanos();
        numbers[FIRST_RECEIVED] = extras.firstReceivedMillis();
        numbers[TIES] = extras.ties();
        Label group = extras.group();
        texts[GROUP] = group == null ? Row.NO_TEXT : group.utf8();
        ItemId id = extras.id();
        if (id != null) {
            numbers[FLAGS] |= MOVED;
            numbers[ORIGIN] = originOf(id);
            numbers[ID_DISTANCE] = id.number() - item.number();
        }
        StoredFailure failure = extras.failure();
        if (failure != null) {
            boolean sameHolder = item.holder().length > 0 && Arrays.equals(failure.holder(), item.holder());
            numbers[FLAGS] |= (failure.dead() ? DEAD : 0) | (sameHolder ? FAILED_WITH_HOLDER : 0);
            numbers[FAILED_AT] = failure.atMillis();
            numbers[DELIVERIES_BEFORE] = (long) failure.deliveries() - item.counted();
            texts[FAILED_IN] = failure.queue().utf8();
            texts[REASON] = failure.reason();
            texts[FAILED_WITH] = sameHolder ? Row.NO_TEXT : failure.holder();
        }
    }

    /** Returns the item of a row; {@code chunks} knows the names of chunks by their numbers. */
    static StoredItem itemOf(Row row, LongFunction<ChunkName> chunks) {
        long[] numbers = row.numbers();
        boolean expiring = (row.tags() & (1 << Due.EXPIRY.timer)) != 0;
        return new StoredItem(
                row.key(),
                new ColdBody(
                        chunks.apply(numbers[CHUNK]),
                        (int) numbers[OFFSET],
                        (int) numbers[LENGTH],
                        (int) numbers[NOTE_BYTES],
                        (int) numbers[CRC]),
                (int) numbers[DELIVERIES],
                (int) numbers[UNCOUNTED],
                (byte) numbers[EXPIRIES],
                has(row, LEASE_HOLDS),
                has(row, LEASE_HOLDS) ? (int) numbers[LEASE_MILLIS] : 0,
                numbers[TIME] - (expiring ? numbers[TIME_TO_LIVE] : 0),
                clockOf(row.tags()),
                numbers[PUSHED_AT],
                text(row, HOLDER),
                extrasOf(row));
    }

    private static byte clockOf(int tags) {
        if ((tags & (1 << Due.DELAY.timer)) != 0) {
            return StoredItem.ELAPSED;
        }
        return (tags & (1 << Due.TIME_OF_DAY.timer)) != 0 ? StoredItem.TIME_OF_DAY : StoredItem.REPLICATED;
    }

    /** Returns the {@link StoredItem#readyAtNanos} of a row, without decoding the rest. */
    static long readyAtNanos(RowReader row, Row base) {
        boolean expiring = (row.tags() & (1 << Due.EXPIRY.timer)) != 0;
        return row.number(base, TIME) - (expiring ? row.number(base, TIME_TO_LIVE) : 0);
    }

    private static ItemExtras extrasOf(Row row) {
        long[] numbers = row.numbers();
        ItemId id = has(row, MOVED)
                ? new ItemId((int) numbers[ORIGIN], row.key() + numbers[ID_DISTANCE], (int)
                        (numbers[ORIGIN] >> Integer.SIZE))
                : null;
        Label group = has(row, 1 << GROUP) ? Label.ofUtf8(text(row, GROUP)) : null;
        return ItemExtras.of(id, (int) numbers[ATTRIBUTE_BYTES], numbers[TIME_TO_LIVE], failureOf(row), group)
                .withLarge((int) numbers[LARGE_BYTES])
                .receivedAt(numbers[FIRST_RECEIVED])
                .withTies(numbers[TIES]);
    }

    private static @Nullable StoredFailure failureOf(Row row) {
        if (!has(row, 1 << FAILED_IN)) {
            return null;
        }
        long[] numbers = row.numbers();
        return new StoredFailure(
                text(row, REASON),
                numbers[FAILED_AT],
                text(row, has(row, FAILED_WITH_HOLDER) ? HOLDER : FAILED_WITH),
                Label.ofUtf8(text(row, FAILED_IN)),
                (int) (numbers[DELIVERIES_BEFORE] + numbers[DELIVERIES] - numbers[UNCOUNTED]),
                has(row, DEAD));
    }

    private static boolean has(Row row, int flag) {
        return (row.numbers()[FLAGS] & flag) != 0;
    }

    private static byte[] text(Row row, int column) {
        return has(row, 1 << column) ? row.texts()[column] : StoredItem.NOBODY;
    }
}
