package org.ftqueue.api;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * How pushed items are treated.
 *
 * @param delayMillis how long they are not ready
 * @param key         if set, nothing is stored while the queue remembers an earlier push with this key
 * @param keyMillis   how long the key is remembered; 0 without one
 * @param attributes  of each item
 * @param dueAt       the time of day until which they are not ready, at most 366 days ahead; rounded up to a millisecond
 * @param ttlMillis   time to live: how long they may be ready without being delivered; 0 for no limit
 * @param group       of the items of one group, one is leased at a time, in the order of their pushes. In a fair queue it is the
 *                    tenant, whose items may run at once
 * @param unique      if set, nothing is stored while an item with this key waits in the queue for its first delivery
 * @param replace     whether that item gets the body and the attributes of this push; it keeps its time, its place and its group
 * @param batch       of which the items are members
 * @param untilDone   whether the unique key lasts through runs and retries, until the item leaves its queue. From level 10 on
 */
public record PushOptions(
        long delayMillis,
        Optional<Label> key,
        long keyMillis,
        Attributes attributes,
        Optional<Instant> dueAt,
        long ttlMillis,
        Optional<Label> group,
        Optional<Label> unique,
        boolean replace,
        Optional<Label> batch,
        boolean untilDone) {
    /** Longest delay of an item, and longest memory of a key. */
    public static final long MAX_MILLIS = 366L * 24 * 60 * 60 * 1000;

    private static final Instant LAST_TIME = Instant.parse("9999-12-31T23:59:59Z");

    public static final PushOptions NONE = new PushOptions(0, Optional.empty(), 0);

    public PushOptions {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(group, "group");
        Objects.requireNonNull(attributes, "attributes");
        if (delayMillis < 0 || delayMillis > MAX_MILLIS || keyMillis < 0 || keyMillis > MAX_MILLIS) {
            throw new IllegalArgumentException("items are delayed, and keys remembered, for at most 366 days");
        }
        if (key.isPresent() != keyMillis > 0) {
            throw new IllegalArgumentException("a key and how long it is remembered belong together");
        }
        if (ttlMillis < 0 || ttlMillis > MAX_MILLIS) {
            throw new IllegalArgumentException("a time to live is at most 366 days");
        }
        Objects.requireNonNull(batch, "batch");
        if (unique.isEmpty() && replace) {
            throw new IllegalArgumentException("only a push with a unique key can replace an item; give the key");
        }
        if (untilDone && (unique.isEmpty() || replace)) {
            throw new IllegalArgumentException(
                    replace
                            ? "a job that has begun cannot be replaced; give either replace or until done"
                            : "only a unique key can last until done; give the key");
        }
        if (dueAt.isPresent()) {
            if (delayMillis > 0) {
                throw new IllegalArgumentException("a push has a delay or a time of day, not both");
            }
            if (dueAt.get().isBefore(Instant.EPOCH) || dueAt.get().isAfter(LAST_TIME)) {
                throw new IllegalArgumentException("the time of a push is between the years 1970 and 9999");
            }
            dueAt = Optional.of(
                    Instant.ofEpochMilli(dueAt.get().plusNanos(999_999).toEpochMilli()));
        }
    }

    /** Options with only a delay and a key. */
    public PushOptions(long delayMillis, Optional<Label> key, long keyMillis) {
        this(
                delayMillis,
                key,
                keyMillis,
                Attributes.NONE,
                Optional.empty(),
                0,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                false);
    }

    public PushOptions delayedBy(long millis) {
        return new PushOptions(
                millis, key, keyMillis, attributes, dueAt, ttlMillis, group, unique, replace, batch, untilDone);
    }

    public PushOptions onceFor(Label newKey, long millis) {
        return new PushOptions(
                delayMillis,
                Optional.of(newKey),
                millis,
                attributes,
                dueAt,
                ttlMillis,
                group,
                unique,
                replace,
                batch,
                untilDone);
    }

    /** Returns these options with one more attribute for each item. */
    public PushOptions withAttribute(String name, String value) {
        return withAttributes(attributes.with(name, value));
    }

    /** Returns these options with exactly these attributes for each item. */
    public PushOptions withAttributes(Attributes all) {
        return new PushOptions(
                delayMillis, key, keyMillis, all, dueAt, ttlMillis, group, unique, replace, batch, untilDone);
    }

    /** Returns these options for items that are ready from this time of day on; at once if it has passed. */
    public PushOptions at(Instant time) {
        return new PushOptions(
                delayMillis,
                key,
                keyMillis,
                attributes,
                Optional.of(time),
                ttlMillis,
                group,
                unique,
                replace,
                batch,
                untilDone);
    }

    /** Returns these options with a time to live. */
    public PushOptions expiringAfter(long millis) {
        return new PushOptions(
                delayMillis, key, keyMillis, attributes, dueAt, millis, group, unique, replace, batch, untilDone);
    }

    /** Returns these options for items of a group. */
    public PushOptions inGroup(Label name) {
        return new PushOptions(
                delayMillis,
                key,
                keyMillis,
                attributes,
                dueAt,
                ttlMillis,
                Optional.of(name),
                unique,
                replace,
                batch,
                untilDone);
    }

    /** Returns these options for one item that is not stored while another with this key waits for its first attempt. */
    public PushOptions uniqueBy(Label name) {
        return new PushOptions(
                delayMillis,
                key,
                keyMillis,
                attributes,
                dueAt,
                ttlMillis,
                group,
                Optional.of(name),
                replace,
                batch,
                false);
    }

    /** As {@link #uniqueBy}, but the key lasts through runs and retries, until the item leaves its queue. */
    public PushOptions uniqueUntilDone(Label name) {
        return new PushOptions(
                delayMillis,
                key,
                keyMillis,
                attributes,
                dueAt,
                ttlMillis,
                group,
                Optional.of(name),
                replace,
                batch,
                true);
    }

    /** As {@link #uniqueBy}, but the waiting item gets the new body and attributes. With a delay, this is a debounce. */
    public PushOptions replacing(Label name) {
        return new PushOptions(
                delayMillis,
                key,
                keyMillis,
                attributes,
                dueAt,
                ttlMillis,
                group,
                Optional.of(name),
                true,
                batch,
                untilDone);
    }

    /** Returns these options for members of a batch. */
    public PushOptions inBatch(Label name) {
        return new PushOptions(
                delayMillis,
                key,
                keyMillis,
                attributes,
                dueAt,
                ttlMillis,
                group,
                unique,
                replace,
                Optional.of(name),
                untilDone);
    }

    /** Returns these options for items that are members of no batch. */
    public PushOptions withoutBatch() {
        return new PushOptions(
                delayMillis,
                key,
                keyMillis,
                attributes,
                dueAt,
                ttlMillis,
                group,
                unique,
                replace,
                Optional.empty(),
                untilDone);
    }

    /** Returns whether a cluster needs level 3 or more for them. */
    public boolean needsLevel3() {
        return !attributes.isEmpty()
                || dueAt.isPresent()
                || ttlMillis > 0
                || group.isPresent()
                || unique.isPresent()
                || batch.isPresent();
    }
}
