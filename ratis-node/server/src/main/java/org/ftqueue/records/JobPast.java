package org.ftqueue.records;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.SeenJob;
import org.ftqueue.text.Excerpts;
import org.jspecify.annotations.Nullable;

/** What a record says of its job beside the fields of a push. The texts are not checked, since most imports ignore them. */
public final class JobPast {
    private final Map<RecordField, String> texts = new EnumMap<>(RecordField.class);
    private @Nullable String failedAt;

    void set(RecordField field, String text) {
        texts.put(field, text);
    }

    void setFailedAt(String text) {
        failedAt = text;
    }

    boolean isIn(ItemState state) {
        return state.word().equals(texts.get(RecordField.STATE));
    }

    /** Returns whether it is a dead letter. */
    public boolean isDead() {
        return isIn(ItemState.DEAD);
    }

    /** Returns whether it was cancelled. */
    public boolean isCancelled() {
        return QueuedItem.Failure.CANCELLED.equals(texts.get(RecordField.STATE));
    }

    /** Returns whether a worker may have had it. */
    public boolean hasRun() {
        return texts.containsKey(RecordField.FAILURE)
                || isIn(ItemState.LEASED)
                || isIn(ItemState.DONE)
                || hasCheckpoints()
                || !texts.getOrDefault(RecordField.DELIVERIES, "0").equals("0");
    }

    /** Returns whether it has checkpoints. */
    public boolean hasCheckpoints() {
        return !texts.getOrDefault(RecordField.CHECKPOINTS, "{}").equals("{}");
    }

    /** Returns whether it has a time at which it expires. */
    public boolean expires() {
        return texts.containsKey(RecordField.EXPIRES_AT);
    }

    /** Returns the name of its batch. */
    public Optional<String> batch() {
        return Optional.ofNullable(texts.get(RecordField.BATCH));
    }

    /** Returns the label of its queue. */
    public Optional<String> queue() {
        return Optional.ofNullable(texts.get(RecordField.QUEUE));
    }

    /**
     * Returns the dead letter that was exported. An export of 0.6.0 has the two parts of the idempotency key instead of the key.
     *
     * @throws IllegalArgumentException if the record does not name one
     */
    public SeenJob seen() {
        String id = texts.get(RecordField.ID);
        if (id == null || !(isDead() || texts.containsKey(RecordField.FAILURE))) {
            throw new IllegalArgumentException("the record has no " + (id == null ? "id" : "failure"));
        }
        String key = texts.get(RecordField.IDEMPOTENCY_KEY);
        if (key == null) {
            return new SeenJob(ItemId.parse(id), millis(texts.get(RecordField.PUSHED_AT)), millis(failedAt));
        } else if (!key.startsWith(id + "@")) {
            throw new IllegalArgumentException("id and idempotencyKey name different jobs");
        }
        return SeenJob.parse(key + "/" + millis(failedAt));
    }

    private static long millis(@Nullable String time) {
        try {
            return time == null ? 0 : Instant.parse(time).toEpochMilli();
        } catch (DateTimeParseException | ArithmeticException other) {
            throw new IllegalArgumentException(
                    Excerpts.quote(String.valueOf(time)) + " is not a time as an export writes it", other);
        }
    }
}
