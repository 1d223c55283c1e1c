package org.ftqueue.api;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The attributes that an SQS program can store with a queue. Its redrive policy is stored as {@link QueueOptions} instead.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public enum SqsAttribute {
    VISIBILITY_TIMEOUT("VisibilityTimeout", 0, 43_200, "30"),
    DELAY_SECONDS("DelaySeconds", 0, 900, "0"),
    WAIT_TIME_SECONDS("ReceiveMessageWaitTimeSeconds", 0, 20, "0"),
    MAXIMUM_MESSAGE_SIZE("MaximumMessageSize", 1_024, Item.MAX_BYTES, "1048576"),
    /** Its default is shown, but only a stored value is enforced. */
    RETENTION_PERIOD("MessageRetentionPeriod", 60, 1_209_600, "345600"),
    REDRIVE_ALLOW_POLICY("RedriveAllowPolicy"),
    POLICY("Policy"),
    KMS_KEY("KmsMasterKeyId"),
    KMS_REUSE_SECONDS("KmsDataKeyReusePeriodSeconds", 60, 86_400, ""),
    MANAGED_ENCRYPTION("SqsManagedSseEnabled", "false", "true"),
    CONTENT_BASED_DEDUPLICATION("ContentBasedDeduplication", "false", "true"),
    DEDUPLICATION_SCOPE("DeduplicationScope", "queue", "messageGroup"),
    FIFO_THROUGHPUT_LIMIT("FifoThroughputLimit", "perQueue", "perMessageGroupId");

    /** Longest value, in characters. */
    public static final int MAX_LENGTH = 20_480;

    private final String title;
    private final int least;
    private final int most;
    private final List<String> choices;
    private final String byDefault;

    /** A number. */
    SqsAttribute(String title, int least, int most, String byDefault) {
        this.title = title;
        this.least = least;
        this.most = most;
        this.choices = List.of();
        this.byDefault = byDefault;
    }

    /** One of the choices, by default the first; any text if there are none. */
    SqsAttribute(String title, String... choices) {
        this.title = title;
        this.least = 0;
        this.most = 0;
        this.choices = List.of(choices);
        this.byDefault = choices.length == 0 ? "" : choices[0];
    }

    /** Returns the attribute that SQS calls so. */
    public static Optional<SqsAttribute> titled(String title) {
        return Arrays.stream(values()).filter(each -> each.title.equals(title)).findFirst();
    }

    /** Returns its name in SQS, which is also stored. */
    public String title() {
        return title;
    }

    /** Returns its stored value or else its default; empty if it has neither. */
    public String in(Map<String, String> stored) {
        return stored.getOrDefault(title, byDefault);
    }

    /** Returns whether only FIFO queues have it. */
    public boolean isOfFifo() {
        return this == CONTENT_BASED_DEDUPLICATION || this == DEDUPLICATION_SCOPE || this == FIFO_THROUGHPUT_LIMIT;
    }

    /** Returns whether these attributes ask for an access policy or for encryption, neither of which has an effect. */
    public static boolean anyIgnored(Map<String, String> stored) {
        return Stream.of(POLICY, KMS_KEY, MANAGED_ENCRYPTION)
                .anyMatch(each -> !each.in(stored).equals(each.byDefault));
    }

    /**
     * Returns the one spelling of a value that is stored. The empty value, which removes the attribute, is always allowed.
     *
     * @throws IllegalArgumentException if the value is not allowed
     */
    public String canonical(String value) {
        if (value.isEmpty()) {
            return value;
        } else if (most > 0) {
            int number = value.matches("[0-9]{1,9}") ? Integer.parseInt(value) : -1;
            if (number < least || number > most) {
                throw new IllegalArgumentException(title + " must be a whole number from " + least + " to " + most);
            }
            return Integer.toString(number);
        } else if (!choices.isEmpty()) {
            return choices.stream()
                    .filter(value::equalsIgnoreCase)
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException(title + " must be " + String.join(" or ", choices)));
        } else if (value.length() > MAX_LENGTH) {
            throw new IllegalArgumentException(title + " must have at most " + MAX_LENGTH + " characters");
        }
        return value;
    }
}
