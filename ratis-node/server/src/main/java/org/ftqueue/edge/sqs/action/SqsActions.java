package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.INVALID_ACTION;
import static org.ftqueue.edge.sqs.action.SqsError.UNSUPPORTED_OPERATION;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Executes the 23 actions of SQS. Thread-safe. */
public final class SqsActions {
    private SqsActions() {}

    /**
     * Executes a request; neither blocks nor throws.
     *
     * @return the answer in the shape of the JSON encoding. It fails with {@link SqsException}, or with another exception for a bug
     */
    public static CompletableFuture<Map<String, Object>> answer(SqsRequest request, SqsBackend backend) {
        try {
            return start(new Call(request, backend));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static CompletableFuture<Map<String, Object>> start(Call call) {
        String action = call.request().action();
        return switch (action) {
            case "SendMessage" -> Sends.of(call).single(call.parameters());
            case "SendMessageBatch" -> Sends.of(call).batch(call.parameters());
            case "ReceiveMessage" -> new Receive(call).start();
            case "DeleteMessage" -> Settlements.deletes(call).single(call.parameters());
            case "DeleteMessageBatch" -> Settlements.deletes(call).batch(call.parameters());
            case "ChangeMessageVisibility" ->
                Settlements.changesOfVisibility(call).single(call.parameters());
            case "ChangeMessageVisibilityBatch" ->
                Settlements.changesOfVisibility(call).batch(call.parameters());
            case "CreateQueue" -> new QueueActions(call).create();
            case "DeleteQueue" -> new QueueActions(call).clear(true);
            case "PurgeQueue" -> new QueueActions(call).clear(false);
            case "GetQueueUrl" -> new QueueActions(call).url();
            case "ListQueues" -> new QueueActions(call).list();
            case "ListDeadLetterSourceQueues" -> new QueueActions(call).sources();
            case "GetQueueAttributes" -> new QueueActions(call).attributes();
            case "SetQueueAttributes" -> new QueueActions(call).setAttributes();
            case "TagQueue" -> new QueueActions(call).tag();
            case "UntagQueue" -> new QueueActions(call).untag();
            case "ListQueueTags" -> new QueueActions(call).tags();
            case "StartMessageMoveTask" -> new MoveActions(call).start();
            case "CancelMessageMoveTask" -> new MoveActions(call).cancel();
            case "ListMessageMoveTasks" -> new MoveActions(call).list();
            case "AddPermission", "RemovePermission" ->
                throw UNSUPPORTED_OPERATION.because(
                        "FTQueue does not support " + action + "; use 'ftq access grant' and 'ftq access revoke'");
            default -> throw INVALID_ACTION.because(Parameters.quote(action) + " is not an action of SQS");
        };
    }
}
