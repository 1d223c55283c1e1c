package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.EMPTY_BATCH;
import static org.ftqueue.edge.sqs.action.SqsError.ENTRY_IDS_NOT_DISTINCT;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_ENTRY_ID;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_RECEIPT_HANDLE;
import static org.ftqueue.edge.sqs.action.SqsError.OVER_LIMIT;
import static org.ftqueue.edge.sqs.action.SqsError.SERVICE_UNAVAILABLE;
import static org.ftqueue.edge.sqs.action.SqsError.TOO_MANY_ENTRIES;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.internal.queue.SqsReplies.Status;

/**
 * An action that exists for one entry and for a batch. The valid entries of a batch go to the cluster as one command, and each entry
 * fails alone, unless its error {@linkplain SqsException#failsBatch fails the batch}.
 *
 * @param parse   checks one entry; may throw {@link SqsException}
 * @param execute returns one result for each entry
 * @param answer  returns the fields of one entry's answer; may throw {@link SqsException}
 */
record Entries<E, R>(
        Function<Parameters, E> parse,
        Function<List<E>, CompletableFuture<List<R>>> execute,
        BiFunction<E, R, Map<String, Object>> answer) {
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,80}");

    CompletableFuture<Map<String, Object>> single(Parameters request) {
        E entry = parse.apply(request);
        return execute.apply(List.of(entry)).thenApply(results -> answer.apply(entry, results.get(0)));
    }

    CompletableFuture<Map<String, Object>> batch(Parameters request) {
        List<String> ids = new ArrayList<>();
        List<E> valid = new ArrayList<>();
        List<Object> failed = new ArrayList<>();
        for (Parameters entry : entries(request)) {
            try {
                valid.add(parse.apply(entry));
                ids.add(entry.text("Id"));
            } catch (SqsException e) {
                if (e.failsBatch()) {
                    throw e;
                }
                failed.add(failure(entry.text("Id"), e));
            }
        }
        CompletableFuture<List<R>> executed =
                valid.isEmpty() ? CompletableFuture.completedFuture(List.of()) : execute.apply(valid);
        return executed.thenApply(results -> {
            List<Object> successful = new ArrayList<>();
            for (int i = 0; i < valid.size(); i++) {
                try {
                    Map<String, Object> fields = new LinkedHashMap<>(answer.apply(valid.get(i), results.get(i)));
                    fields.put("Id", ids.get(i));
                    successful.add(fields);
                } catch (SqsException e) {
                    failed.add(failure(ids.get(i), e));
                }
            }
            // Programs test whether the field Failed exists.
            Map<String, Object> lists = new LinkedHashMap<>();
            lists.put("Successful", successful);
            lists.put("Failed", failed);
            lists.values().removeIf(List.of()::equals);
            return lists;
        });
    }

    private static List<Parameters> entries(Parameters request) {
        List<Parameters> entries = request.objects("Entries");
        if (entries.isEmpty() || entries.size() > SqsCommands.MAX_BATCH) {
            throw (entries.isEmpty() ? EMPTY_BATCH : TOO_MANY_ENTRIES)
                    .because("a batch has 1 to " + SqsCommands.MAX_BATCH + " entries, not " + entries.size());
        }
        Set<String> ids = new HashSet<>();
        for (Parameters entry : entries) {
            String id = entry.text("Id");
            if (!ID.matcher(id).matches()) {
                throw INVALID_ENTRY_ID.because("the Id " + Parameters.quote(id)
                        + " must have 1 to 80 letters, digits, hyphens or underscores");
            } else if (!ids.add(id)) {
                throw ENTRY_IDS_NOT_DISTINCT.because("two entries have the Id '" + id + "'; give each its own");
            }
        }
        return entries;
    }

    private static Map<String, Object> failure(String id, SqsException e) {
        return Map.of(
                "Id",
                id,
                "Code",
                e.error().code(),
                "SenderFault",
                e.error().isSenderFault(),
                "Message",
                String.valueOf(e.getMessage()));
    }

    /** Throws the error that stands for a status, unless it is {@link Status#DONE}. */
    static void requireDone(Status status) {
        SqsException error = switch (status) {
            case DONE -> null;
            case TOO_LARGE ->
                INVALID_PARAMETER.because(
                        "the message is longer than the queue's MaximumMessageSize; shorten it, or raise that attribute");
            case NO_DEDUPLICATION_ID ->
                INVALID_PARAMETER.because(
                        "the message has no MessageDeduplicationId; give it one, or enable the queue's ContentBasedDeduplication");
            case QUEUE_FULL ->
                OVER_LIMIT.because(
                        "the queue has reached its limit on items, bytes or delayed items, or the message's group its limit on items; see 'ftq queue show' and 'ftq queue limits'");
            case TOO_MANY_IDS ->
                SERVICE_UNAVAILABLE.because(
                        "the cluster cannot remember more deduplication ids; send FIFO messages more slowly");
            case FOREIGN_LEASE ->
                INVALID_RECEIPT_HANDLE.because(
                        "the receipt handle is of another queue or cluster; use it with the queue that delivered it");
            case LEASE_LOST ->
                INVALID_PARAMETER.because(
                        "the receipt handle has expired: the message was deleted, moved or received again");
            case OUTLASTS_RETENTION ->
                INVALID_PARAMETER.because(
                        "the queue's MessageRetentionPeriod would delete the message before this wait ends; shorten the wait, or raise or remove that attribute");
        };
        if (error != null) {
            throw error;
        }
    }
}
