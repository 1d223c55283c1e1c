package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;
import static org.ftqueue.edge.sqs.action.SqsError.RESOURCE_NOT_FOUND;

import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Label;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.SqsCancelMove;
import org.ftqueue.api.SqsCommands.SqsStartMove;
import org.ftqueue.internal.queue.SqsReplies.MoveState;
import org.ftqueue.internal.queue.SqsReplies.MoveTask;
import org.ftqueue.internal.wire.queue.SqsOps;

/** The actions that start, cancel and list the tasks which empty dead-letter queues. */
record MoveActions(Call call) {
    private static final Pattern HANDLE = Pattern.compile("([0-9a-f]{16})-(.+)");

    CompletableFuture<Map<String, Object>> start() {
        Label source = source();
        Optional<Label> destination = Optional.of(call.parameters().text("DestinationArn"))
                .filter(arn -> !arn.isEmpty())
                .map(arn -> QueueNames.ofArn("DestinationArn", arn));
        if (QueueNames.isFifo(destination.orElse(source)) != QueueNames.isFifo(source)) {
            throw INVALID_PARAMETER.because("source and destination must be of the same type, standard or FIFO");
        }
        int rate = call.parameters()
                .number("MaxNumberOfMessagesPerSecond", 1, SqsCommands.MAX_MOVE_RATE)
                .orElse(0);
        return Call.missingAs(
                        RESOURCE_NOT_FOUND,
                        call.submit(SqsOps.START_MOVE, new SqsStartMove(source, call.token(), destination, rate)))
                .thenApply(task -> Map.of("TaskHandle", handle(source, task)));
    }

    CompletableFuture<Map<String, Object>> cancel() {
        Matcher handle = HANDLE.matcher(call.parameters().required("TaskHandle"));
        if (!handle.matches()) {
            throw INVALID_PARAMETER.because(
                    "TaskHandle is not valid; ListMessageMoveTasks shows that of a running task");
        }
        SqsCancelMove cancel =
                new SqsCancelMove(QueueNames.unescape(handle.group(2)), HexFormat.fromHexDigitsToLong(handle.group(1)));
        return Call.missingAs(RESOURCE_NOT_FOUND, call.submit(SqsOps.CANCEL_MOVE, cancel))
                .thenApply(moved -> {
                    if (moved < 0) {
                        throw RESOURCE_NOT_FOUND.because(
                                "no task with this handle is running; ListMessageMoveTasks shows how it ended");
                    }
                    return Map.of("ApproximateNumberOfMessagesMoved", moved);
                });
    }

    CompletableFuture<Map<String, Object>> list() {
        Label source = source();
        int most = call.parameters().number("MaxResults", 1, 10).orElse(1);
        return Call.missingAs(RESOURCE_NOT_FOUND, call.describe(source))
                .thenApply(queue -> Map.of(
                        "Results",
                        queue.tasks().stream()
                                .limit(most)
                                .map(task -> fields(source, task))
                                .toList()));
    }

    private Label source() {
        return QueueNames.ofArn("SourceArn", call.parameters().required("SourceArn"));
    }

    private static String handle(Label source, long task) {
        return HexFormat.of().toHexDigits(task) + "-" + QueueNames.escape(source);
    }

    private Map<String, Object> fields(Label source, MoveTask task) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("Status", task.state().name());
        fields.put("SourceArn", call.arn(source));
        task.destination().ifPresent(queue -> fields.put("DestinationArn", call.arn(queue)));
        fields.put("ApproximateNumberOfMessagesMoved", task.moved());
        fields.put("ApproximateNumberOfMessagesToMove", task.toMove());
        fields.put("StartedTimestamp", task.startedMillis());
        if (task.perSecond() > 0) {
            fields.put("MaxNumberOfMessagesPerSecond", task.perSecond());
        }
        if (task.state() == MoveState.RUNNING) {
            fields.put("TaskHandle", handle(source, task.number()));
        } else if (task.state() == MoveState.FAILED) {
            fields.put("FailureReason", task.failure());
        }
        return fields;
    }
}
