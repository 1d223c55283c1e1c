package org.ftqueue.it.protocol;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.client.NodeAddress;

/**
 * An {@link HttpConnection} that speaks the JSON encoding of SQS, for loads that cannot afford the CPU time of an SDK. It has one
 * request in flight at most, and its signature is a dummy. Callbacks must not block.
 */
public final class SqsConnection implements AutoCloseable {
    private final HttpConnection connection;
    private final String headers;

    /** Begins to connect, over TLS if the address has an identity. A failure is reported by the first call. */
    public SqsConnection(NodeAddress server) {
        headers = "POST / HTTP/1.1\r\nHost: " + server.host() + ":" + server.port()
                + "\r\nContent-Type: application/x-amz-json-1.0\r\nX-Amz-Date: 20260101T000000Z"
                + "\r\nAuthorization: AWS4-HMAC-SHA256 Credential=dummy/20260101/us-east-1/sqs/aws4_request,"
                + " SignedHeaders=host;x-amz-date, Signature=" + "0".repeat(64);
        connection = new HttpConnection(server);
    }

    /** Sends a request whose {@code json} is ASCII. The future fails if the connection does; it has no timeout. */
    public CompletableFuture<HttpConnection.Response> call(String action, String json, UUID invocationId) {
        String request = headers + "\r\nX-Amz-Target: AmazonSQS." + action + "\r\namz-sdk-invocation-id: "
                + invocationId + "\r\nContent-Length: " + json.length() + "\r\n\r\n" + json;
        return connection.send(request);
    }

    /** As {@link #call}, for a push of the JSON API. */
    public CompletableFuture<HttpConnection.Response> push(String queue, String json, UUID idempotencyKey) {
        return connection.send("POST /v1/queues/" + queue + "/jobs HTTP/1.1\r\nHost: localhost\r\nIdempotency-Key: "
                + idempotencyKey + "\r\nContent-Length: " + json.length() + "\r\n\r\n" + json);
    }

    /** Begins to close the connection, which fails a request in flight. */
    /** Reads from the JSON API. */
    public CompletableFuture<HttpConnection.Response> get(String target) {
        return connection.send("GET " + target + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }

    @Override
    public void close() {
        connection.close();
    }
}
