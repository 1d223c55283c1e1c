package org.ftqueue.api;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies an item for its whole life: through retries, dead-lettering and moves. A cluster never gives an id twice, also not
 * after a restore. Programs should treat {@link #toString()} as opaque text.
 *
 * @param queueId of the queue to which the item was pushed
 * @param number  how many items that queue had got before
 * @param era     tells apart the clusters that were restored from one state; 0 in a cluster that was never restored
 */
public record ItemId(int queueId, long number, int era) implements Comparable<ItemId> {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,10})-([0-9]{1,18})(?:\\.([0-9a-fA-F]{1,8}))?");

    /** @throws IllegalArgumentException if no item can have these numbers */
    public ItemId {
        if (queueId < 1 || number < 0) {
            throw new IllegalArgumentException("no item id has the numbers " + queueId + "-" + number);
        }
    }

    /**
     * Parses the text of {@link #toString()}, with or without blanks around it.
     *
     * @throws IllegalArgumentException if it is no id
     */
    public static ItemId parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        long queueId = parts.matches() ? Long.parseLong(parts.group(1)) : 0;
        if (queueId < 1 || queueId > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(
                    "not an item id; one looks like 3-1042, and 'ftq queue items' lists them");
        }
        int era = parts.group(3) == null ? 0 : Integer.parseUnsignedInt(parts.group(3), 16);
        return new ItemId((int) queueId, Long.parseLong(parts.group(2)), era);
    }

    /** Returns the id of the item that was pushed so many places later to the same queue; earlier if negative. */
    public ItemId plus(long places) {
        return places == 0 ? this : new ItemId(queueId, number + places, era);
    }

    /** Returns the {@link QueuedItem#idempotencyKey} of the item with this id and this time of its first push. */
    public String idempotencyKey(Optional<Instant> pushedAt) {
        return this + "@" + pushedAt.map(Instant::toEpochMilli).orElse(0L);
    }

    @Override
    public int compareTo(ItemId other) {
        if (era != other.era) {
            return Integer.compare(era, other.era);
        }
        return queueId != other.queueId ? Integer.compare(queueId, other.queueId) : Long.compare(number, other.number);
    }

    /** Returns the id as text, such as {@code 3-1042} or {@code 3-1042.9f3a1c2e}. */
    @Override
    public String toString() {
        return queueId + "-" + number + (era == 0 ? "" : "." + Integer.toHexString(era));
    }
}
