package org.ftqueue.edge.sqs;

import java.util.Map;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.sqs.action.SqsError;

/** One of the two encodings of SQS. Thread-safe. */
interface Encoding {
    /** Returns the encoding of a request with these header fields. */
    static Encoding of(Map<String, String> fields) {
        return fields.containsKey(JsonEncoding.TARGET)
                        || fields.getOrDefault("content-type", "").contains("json")
                ? new JsonEncoding()
                : new QueryEncoding();
    }

    /** Returns the Content-Type of answers. */
    String contentType();

    /**
     * Reads the action and its parameters.
     *
     * @throws SqsException if the request is malformed or exceeds a bound of {@link DecodedRequest}
     */
    DecodedRequest decode(HttpRequest request);

    /** Writes the result of a known action; {@code result} has the shape of the JSON answer. */
    HttpBody result(String action, Map<String, Object> result, String requestId);

    /** Writes an error. */
    HttpBody error(SqsError error, String message, String requestId);
}
