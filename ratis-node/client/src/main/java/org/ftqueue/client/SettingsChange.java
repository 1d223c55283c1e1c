package org.ftqueue.client;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;

/**
 * Changes the named settings of one queue in one step, and leaves the others. Made by {@link FtqClient#settings}; nothing is sent before
 * {@link #apply}. The settings of tenants are in {@link Groups}. For one thread.
 */
public final class SettingsChange {

    private final FtqClient client;
    private final QueueRef queue;
    private QueueOptions.Change options = QueueOptions.Change.NONE;
    private Optional<Boolean> dropExpired = Optional.empty();
    private OptionalLong maxItems = OptionalLong.empty();
    private OptionalLong maxBytes = OptionalLong.empty();
    private Optional<Rate> rate = Optional.empty();
    private OptionalInt maxLeased = OptionalInt.empty();
    private OptionalLong keepDoneMillis = OptionalLong.empty();
    private Optional<Boolean> skipDead = Optional.empty();

    SettingsChange(FtqClient client, QueueRef queue) {
        this.client = client;
        this.queue = queue;
    }

    /** Moves an item to this queue after so many deliveries; 0 for never. */
    public SettingsChange deadLetterAfter(int deliveries, Label deadLetters) {
        Objects.requireNonNull(deadLetters, "deadLetterAfter needs the label of a queue");
        return maxDeliveries(deliveries).deadLetters(deadLetters);
    }

    /** Moves an item to the dead-letter queue after so many deliveries; 0 for never. */
    public SettingsChange maxDeliveries(int deliveries) {
        options = options.withMaxDeliveries(deliveries);
        return this;
    }

    /** Names the dead-letter queue. Earlier dead letters stay in the former one. */
    public SettingsChange deadLetters(Label label) {
        Objects.requireNonNull(label, "deadLetters needs the label of a queue");
        options = options.withDeadLetters(label);
        return this;
    }

    /** Sets whether expired items are deleted, and not dead-lettered. */
    public SettingsChange dropExpired(boolean drop) {
        dropExpired = Optional.of(drop);
        return this;
    }

    /** Limits the number of items; 0 for the cluster's limit. */
    public SettingsChange maxItems(long items) {
        maxItems = OptionalLong.of(items);
        return this;
    }

    /** Limits the size of all items; 0 for the cluster's limit. */
    public SettingsChange maxBytes(long bytes) {
        maxBytes = OptionalLong.of(bytes);
        return this;
    }

    /** Limits the deliveries of all workers together; {@link Rate#NONE} for no limit. */
    public SettingsChange rate(Rate most) {
        Objects.requireNonNull(most, "rate needs a value; use Rate.NONE for no limit");
        rate = Optional.of(most);
        return this;
    }

    /** Limits the number of leased items; 0 for no limit. */
    public SettingsChange maxLeased(int items) {
        maxLeased = OptionalInt.of(items);
        return this;
    }

    /** Keeps acknowledged items and their results for so long. Zero deletes those that are kept. */
    public SettingsChange keepDone(Duration time) {
        Objects.requireNonNull(time, "keepDone needs a duration; use Duration.ZERO to keep nothing");
        keepDoneMillis = OptionalLong.of(time.toMillis());
        return this;
    }

    /** Sets whether an ordered group goes on when one of its items becomes a dead letter. Turning it on frees the held groups. */
    public SettingsChange skipDead(boolean skip) {
        skipDead = Optional.of(skip);
        return this;
    }

    /**
     * Sends the change. The future completes as that of {@link FtqClient#configure}.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public CompletableFuture<Void> apply() {
        return client.configure(new QueueCommand.Configure(
                        queue,
                        Optional.empty(),
                        dropExpired,
                        maxItems,
                        maxBytes,
                        rate,
                        maxLeased,
                        keepDoneMillis,
                        Fairness.Change.NONE,
                        QueueOptions.Change.NONE,
                        skipDead)
                .withOptions(options));
    }
}
