package org.ftqueue.edge.sqs.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ftqueue.edge.sqs.action.SqsError.ACCESS_DENIED;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;
import static org.ftqueue.edge.sqs.action.SqsError.OVER_LIMIT;
import static org.ftqueue.edge.sqs.action.SqsError.QUEUE_DOES_NOT_EXIST;
import static org.ftqueue.edge.sqs.action.SqsError.SERVICE_UNAVAILABLE;
import static org.ftqueue.edge.sqs.action.SqsError.UNSUPPORTED_OPERATION;

import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SqsCommands.SqsDescribe;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.internal.wire.queue.SqsOps;

/** One request, and the cluster that serves it. Its futures fail with {@link SqsException} if the cluster does not apply a command. */
record Call(SqsRequest request, SqsBackend backend) {
    Parameters parameters() {
        return new Parameters(request.parameters());
    }

    /** Returns the queue that {@code QueueUrl} names. */
    Label queue() {
        return QueueNames.ofUrl(parameters().required("QueueUrl"));
    }

    String url(Label queue) {
        return request.endpoint() + "/" + QueueNames.ACCOUNT + "/" + QueueNames.escape(queue);
    }

    String arn(Label queue) {
        return "arn:aws:sqs:" + request.region() + ":" + QueueNames.ACCOUNT + ":" + QueueNames.escape(queue);
    }

    /**
     * Returns the token that all retries of this request share; empty if the caller sent no invocation id. It covers the content, so
     * a caller that uses one id for different requests loses none of them.
     */
    String token() {
        if (request.invocationId().isEmpty()) {
            return "";
        }
        MessageDigest digest = Checksums.digest("SHA-256");
        Map<String, Object> content = new HashMap<>(request.parameters());
        // Its host differs between nodes, and the cluster keeps the tokens of each queue apart.
        content.remove("QueueUrl");
        add(digest, List.of(request.invocationId().get(), request.action(), content));
        return request.invocationId().get().startsWith(SqsSend.CHOSEN_KEY)
                ? SqsSend.CHOSEN_KEY + KeyToken.of(request.invocationId().get(), digest.digest())
                : HexFormat.of().formatHex(digest.digest(), 0, 16);
    }

    private static void add(MessageDigest digest, Object value) {
        if (value instanceof Map<?, ?> map) {
            new TreeMap<Object, Object>(map).forEach((name, each) -> add(digest, List.of(name, each)));
        } else if (value instanceof List<?> list) {
            list.forEach(each -> add(digest, each));
        } else {
            Checksums.addWithLength(digest, value.toString().getBytes(UTF_8));
        }
    }

    <C extends QueueCommand, R> CompletableFuture<R> submit(Op<C, R> op, C command) {
        return backend.submit(command).thenApply(outcome -> op.decodeReply(reply(outcome)));
    }

    <Q extends QueueCommand.Query, R> CompletableFuture<R> query(Op<Q, R> op, Q query) {
        return backend.query(query).thenApply(outcome -> op.decodeReply(reply(outcome)));
    }

    CompletableFuture<Description> describe(Label queue) {
        return query(SqsOps.DESCRIBE, new SqsDescribe(queue));
    }

    /** Returns the reply, or throws the error that stands for the outcome. */
    static byte[] reply(Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            return applied.reply();
        } else if (outcome instanceof Outcome.Rejected rejected) {
            SqsError error = switch (rejected.reason()) {
                case NO_SUCH_QUEUE -> QUEUE_DOES_NOT_EXIST;
                case ACCESS_DENIED -> ACCESS_DENIED;
                case LIMIT_EXCEEDED, NO_SPACE -> OVER_LIMIT;
                case MALFORMED, TOO_LARGE, REQUEST_ID_REUSED -> INVALID_PARAMETER;
                case NOT_YET -> UNSUPPORTED_OPERATION;
                default -> SERVICE_UNAVAILABLE;
            };
            throw error.because(rejected.hint());
        }
        throw SERVICE_UNAVAILABLE.because(
                "the cluster did not answer in time, and may have executed the request; send it again");
    }

    /** Returns the future with another error for a queue that does not exist. */
    static <T> CompletableFuture<T> missingAs(SqsError error, CompletableFuture<T> future) {
        return future.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                failure.getCause() instanceof SqsException e && e.error() == QUEUE_DOES_NOT_EXIST
                        ? error.because(String.valueOf(e.getMessage()))
                        : failure));
    }

    /** Returns a command, or throws this error if one of its values is out of bounds. */
    static <T> T bounded(SqsError error, Supplier<T> construction) {
        try {
            return construction.get();
        } catch (IllegalArgumentException e) {
            throw error.because(String.valueOf(e.getMessage()));
        }
    }
}
