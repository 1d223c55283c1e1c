package org.ftqueue.wire;

/** The worker names under which SQS consumers hold their leases. Stored items have these names. Thread-safe. */
public final class SqsConsumers {
    private static final String PREFIX = "sqs ";

    private SqsConsumers() {}

    /** Returns the worker name of the consumer at this network address. */
    public static String workerAt(String address) {
        return PREFIX + address;
    }

    /** Returns whether a worker name is that of an SQS consumer. */
    public static boolean isOne(String worker) {
        return worker.startsWith(PREFIX);
    }
}
