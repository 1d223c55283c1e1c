package org.ftqueue.config;

import java.util.Optional;

/**
 * How the SQS listeners name queues.
 *
 * @param region the region in ARNs
 * @param url    scheme, host and port of queue URLs; empty to use those of each request
 */
public record SqsConfig(String region, Optional<String> url) {
    /** The settings of a file without the section {@code sqs}. */
    public static final SqsConfig DEFAULT = new SqsConfig("us-east-1", Optional.empty());

    /**
     * Returns the settings that a user has typed.
     *
     * @throws IllegalArgumentException if a value is invalid, with one line for the user
     */
    public static SqsConfig parse(String region, Optional<String> url) {
        return new SqsConfig(
                parse("region", ValueType.region(), region), url.map(text -> parse("URL", ValueType.baseUrl(), text)));
    }

    private static String parse(String name, ValueType<String> type, String text) {
        return type.parse()
                .apply(text)
                .orElseThrow(() -> new IllegalArgumentException("the " + name + " must be " + type.says()));
    }
}
