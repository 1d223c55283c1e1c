package org.ftqueue.edge.sqs.json;

import java.util.HashMap;
import java.util.Map;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpResponse;

/** An error of the JSON API. It has no stack trace. */
public final class JsonError extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final String UNKNOWN = "UNKNOWN";

    private final int status;
    private final String reason;

    /** For status 405, the right methods. */
    private final String allowed;

    private JsonError(int status, String reason, String hint, String allowed) {
        super(hint, null, false, false);
        this.status = status;
        this.reason = reason;
        this.allowed = allowed;
    }

    /** Returns the error for a request that the port refuses with this status, without asking the cluster. */
    public static JsonError ofPort(int status, String hint) {
        String reason = switch (status) {
            case 401, 403 -> Reason.ACCESS_DENIED.name();
            case 408, 503 -> Reason.BUSY.name();
            case 413 -> Reason.TOO_LARGE.name();
            case 500 -> UNKNOWN;
            default -> Reason.MALFORMED.name();
        };
        return new JsonError(status, reason, hint, "");
    }

    static JsonError wrongMethod(String allowed) {
        return new JsonError(405, Reason.MALFORMED.name(), "this path takes only " + allowed, allowed);
    }

    static JsonError of(Reason reason, String hint) {
        int status = switch (reason) {
            case MALFORMED -> 400;
            case ACCESS_DENIED -> 403;
            case NO_SUCH_QUEUE, NO_SUCH_ITEM, ITEM_GONE, NO_SUCH_BATCH -> 404;
            case BATCH_CLOSED, BATCH_CONFLICT, QUEUE_NOT_EMPTY -> 409;
            case TOO_LARGE -> 413;
            case REQUEST_ID_REUSED -> 422;
            case LIMIT_EXCEEDED, NO_SPACE -> 429;
            case NOT_YET -> 501;
            default -> 503;
        };
        return new JsonError(
                status,
                reason.name(),
                reason == Reason.NO_SUCH_QUEUE
                        ? hint + "; 'ftq queue create' or PUT /v1/queues/LABEL creates it"
                        : hint,
                "");
    }

    /**
     * Returns the outcome if it was applied, and otherwise throws its error.
     *
     * @param repeatable whether a second execution of the request does no harm
     */
    static Outcome.Applied unlessApplied(Outcome outcome, boolean repeatable) {
        if (outcome instanceof Outcome.Applied applied) {
            return applied;
        } else if (outcome instanceof Outcome.Rejected rejected) {
            throw of(rejected.reason(), rejected.hint());
        }
        throw repeatable
                ? new JsonError(503, UNKNOWN, "the cluster did not answer in time; send the same request again", "")
                : new JsonError(
                        504,
                        UNKNOWN,
                        "the cluster did not answer in time, and may have executed the request; look before you repeat it, and give a push an Idempotency-Key",
                        "");
    }

    /** Returns its answer; with {@code last} the connection ends after it. */
    public HttpResponse response(boolean last) {
        Map<String, String> fields = new HashMap<>(JobAnswers.FIELDS);
        switch (status) {
            case 401 -> fields.put("WWW-Authenticate", "Bearer");
            case 405 -> fields.put("Allow", allowed);
            case 429, 503 -> fields.put("Retry-After", "1");
            default -> {}
        }
        HttpBody body = JobAnswers.object(json -> {
            json.writeStringField("reason", reason);
            json.writeStringField("hint", getMessage());
        });
        return new HttpResponse(status, fields, body, last);
    }
}
