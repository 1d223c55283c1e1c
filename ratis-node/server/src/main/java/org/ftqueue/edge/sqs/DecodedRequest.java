package org.ftqueue.edge.sqs;

import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.edge.sqs.action.SqsError;
import org.ftqueue.edge.sqs.action.SqsException;

/** The parameters of one request while they are decoded, with their bounds. Not thread-safe. */
final class DecodedRequest {
    /** The deepest valid request has six levels in JSON, and seven parts in a name of a form. */
    static final int MAX_DEPTH = 8;

    /** A full batch has fewer than 1,000. */
    static final int MAX_VALUES = 4_096;

    static final int MAX_NAME_CHARS = 1_024;

    /** Above 1 MiB in base64. */
    static final int MAX_CHARS = 3 << 19;

    private static final int VALUE_HEAP_BYTES = 128;

    private final Map<String, Object> values = new LinkedHashMap<>();
    private String action = "";
    private int count;
    private int chars;

    /** Returns the mutable top level, in the shape of {@link org.ftqueue.edge.sqs.action.SqsRequest#parameters}. */
    Map<String, Object> values() {
        return values;
    }

    /** Returns the action; empty until it is known. */
    String action() {
        return action;
    }

    void setAction(String name) {
        action = counted(name);
    }

    /** Counts one string, list or map; throws {@link SqsException} if there are too many. */
    void countValue() {
        if (++count > MAX_VALUES) {
            throw malformed("it has more than " + MAX_VALUES + " values");
        }
    }

    /** Counts and returns a text that stays in memory; throws {@link SqsException} if all together are too long. */
    String counted(String text) {
        chars += text.length();
        if (chars > MAX_CHARS) {
            throw tooLong();
        }
        return text;
    }

    /** Returns an estimate of the heap that the counted values take. */
    int heapBytes() {
        return 2 * chars + count * VALUE_HEAP_BYTES;
    }

    /** Returns the error that the action itself gives for too many bytes. */
    SqsException tooLong() {
        return (action.equals("SendMessageBatch") ? SqsError.BATCH_TOO_LONG : SqsError.INVALID_PARAMETER)
                .because("The request is too long. A message or a batch has at most 1048576 bytes.");
    }

    /** Returns the error for a request that cannot be decoded; {@code why} must not quote it. */
    static SqsException malformed(String why) {
        return SqsError.INVALID_PARAMETER.because("The request cannot be read: " + why + ".");
    }
}
