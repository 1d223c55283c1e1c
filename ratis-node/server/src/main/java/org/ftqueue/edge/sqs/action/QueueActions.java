package org.ftqueue.edge.sqs.action;

import static org.ftqueue.edge.sqs.action.SqsError.INVALID_ATTRIBUTE_NAME;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_ATTRIBUTE_VALUE;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;
import static org.ftqueue.edge.sqs.action.SqsError.MISSING_PARAMETER;
import static org.ftqueue.edge.sqs.action.SqsError.QUEUE_NAME_EXISTS;

import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.SqsAttribute;
import org.ftqueue.api.SqsCommands.SqsClear;
import org.ftqueue.api.SqsCommands.SqsList;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.internal.queue.SqsReplies.Definition;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.wire.queue.SqsOps;

/** The actions that create, change, describe and list queues. */
record QueueActions(Call call) {
    private static final String FIFO = "FifoQueue";

    CompletableFuture<Map<String, Object>> create() {
        Parameters given = call.parameters();
        Label queue = QueueNames.ofNew(given.required("QueueName"));
        Map<String, String> attributes = given.object("Attributes").asTexts();
        attributes.putIfAbsent(FIFO, "false");
        return set(queue, true, attributes, given.object("tags").asTexts(), List.of())
                .thenApply(differing -> {
                    if (!differing.isEmpty()) {
                        throw QUEUE_NAME_EXISTS.because("queue '" + queue + "' exists with another value of "
                                + differing + "; SetQueueAttributes changes it");
                    }
                    return Map.of("QueueUrl", call.url(queue));
                });
    }

    CompletableFuture<Map<String, Object>> setAttributes() {
        return change("Attributes", call.parameters().object("Attributes").asTexts(), Map.of(), List.of());
    }

    CompletableFuture<Map<String, Object>> tag() {
        return change("Tags", Map.of(), call.parameters().object("Tags").asTexts(), List.of());
    }

    CompletableFuture<Map<String, Object>> untag() {
        return change("TagKeys", Map.of(), Map.of(), call.parameters().texts("TagKeys"));
    }

    private CompletableFuture<Map<String, Object>> change(
            String parameter, Map<String, String> attributes, Map<String, String> tags, List<String> untagged) {
        if (attributes.isEmpty() && tags.isEmpty() && untagged.isEmpty()) {
            throw MISSING_PARAMETER.because("the request must contain the parameter " + parameter);
        }
        return set(call.queue(), false, attributes, tags, untagged).thenApply(nothing -> Map.of());
    }

    private CompletableFuture<String> set(
            Label queue,
            boolean create,
            Map<String, String> attributes,
            Map<String, String> tags,
            List<String> untagged) {
        String fifo = attributes.get(FIFO);
        if (!create && Boolean.parseBoolean(fifo) && !QueueNames.isFifo(queue)) {
            throw INVALID_ATTRIBUTE_NAME.because(
                    "a standard queue has no attribute FifoQueue; the name of a FIFO queue ends in .fifo");
        } else if (fifo != null && !fifo.equalsIgnoreCase(Boolean.toString(QueueNames.isFifo(queue)))) {
            throw (create ? INVALID_PARAMETER : INVALID_ATTRIBUTE_VALUE)
                    .because("FifoQueue must be true if, and only if, the name of the queue ends in .fifo");
        }
        Map<String, String> stored = new HashMap<>(attributes);
        stored.remove(FIFO);
        Optional<QueueOptions> redrive =
                Optional.ofNullable(stored.remove(Policies.REDRIVE)).map(policy -> Policies.redrive(queue, policy));
        stored.replaceAll((name, value) -> canonical(queue, name, value));
        SqsSetQueue command = Call.bounded(
                INVALID_PARAMETER, () -> new SqsSetQueue(queue, call.token(), create, stored, redrive, tags, untagged));
        return redrive.flatMap(QueueOptions::deadLetters)
                .map(target -> requireAccepts(target, queue))
                .orElse(CompletableFuture.completedFuture(null))
                .thenCompose(
                        accepted -> submit(command, Policies.targetArn(attributes.getOrDefault(Policies.REDRIVE, ""))));
    }

    /** Stores the ARN too, if it has another region or account. */
    private CompletableFuture<String> submit(SqsSetQueue set, String targetArn) {
        if (targetArn.equals(
                set.redrive().flatMap(QueueOptions::deadLetters).map(call::arn).orElse(""))) {
            return call.submit(SqsOps.SET_QUEUE, set);
        }
        SqsSetQueue withArn = Call.bounded(
                INVALID_PARAMETER,
                () -> new SqsSetQueue(
                        set.queue(),
                        set.token(),
                        set.create(),
                        set.attributes(),
                        set.redrive(),
                        set.tags(),
                        set.untagged(),
                        targetArn));
        return call.submit(SqsOps.SET_QUEUE_WITH_ARN, withArn);
    }

    private CompletableFuture<Void> requireAccepts(Label deadLetters, Label source) {
        return Call.missingAs(INVALID_PARAMETER, call.describe(deadLetters)).thenAccept(target -> {
            if (!Policies.allows(
                    SqsAttribute.REDRIVE_ALLOW_POLICY.in(target.definition().attributes()), source)) {
                throw INVALID_PARAMETER.because("the RedriveAllowPolicy of queue '" + deadLetters + "' does not allow '"
                        + source + "' as a source");
            }
        });
    }

    private static String canonical(Label queue, String name, String value) {
        SqsAttribute attribute = SqsAttribute.titled(name)
                .filter(known -> !known.isOfFifo() || QueueNames.isFifo(queue))
                .orElseThrow(() -> INVALID_ATTRIBUTE_NAME.because(
                        Parameters.quote(name) + " is not an attribute that can be set on a "
                                + (QueueNames.isFifo(queue) ? "FIFO" : "standard") + " queue"));
        if (attribute == SqsAttribute.REDRIVE_ALLOW_POLICY) {
            Policies.allows(value, queue);
        } else if (attribute == SqsAttribute.POLICY && !value.isEmpty()) {
            Policies.requireOnlyAllows(value);
        } else if (attribute == SqsAttribute.KMS_KEY && !value.isEmpty()) {
            throw INVALID_ATTRIBUTE_VALUE.because(
                    name
                            + " is not supported, since FTQueue does not encrypt messages; leave it empty, and encrypt the nodes' disks");
        }
        return Call.bounded(INVALID_ATTRIBUTE_VALUE, () -> attribute.canonical(value));
    }

    CompletableFuture<Map<String, Object>> clear(boolean destroy) {
        return call.submit(SqsOps.CLEAR, new SqsClear(call.queue(), call.token(), destroy))
                .thenApply(found -> {
                    if (found == 0) {
                        throw SqsError.QUEUE_DOES_NOT_EXIST.because("there is no queue "
                                + Parameters.quote(call.queue().toString()));
                    }
                    return Map.of();
                });
    }

    // ---- queries

    CompletableFuture<Map<String, Object>> url() {
        Label queue = QueueNames.of(call.parameters().required("QueueName"));
        return call.describe(queue).thenApply(exists -> Map.of("QueueUrl", call.url(queue)));
    }

    CompletableFuture<Map<String, Object>> tags() {
        return call.describe(call.queue())
                .thenApply(queue -> unlessEmpty("Tags", queue.definition().tags()));
    }

    private static Map<String, Object> unlessEmpty(String field, Map<String, String> values) {
        return values.isEmpty() ? Map.of() : Map.of(field, values);
    }

    CompletableFuture<Map<String, Object>> attributes() {
        Label queue = call.queue();
        Set<String> asked = new HashSet<>(call.parameters().texts("AttributeNames"));
        boolean asksAll = asked.remove("All");
        return call.describe(queue).thenApply(description -> {
            Map<String, String> all = allAttributes(queue, description);
            for (String name : asked) {
                if (!all.containsKey(name)) {
                    throw INVALID_ATTRIBUTE_NAME.because(
                            Parameters.quote(name) + " is not an attribute of queues; 'All' asks for all of them");
                }
            }
            all.entrySet().removeIf(each -> each.getValue().isEmpty() || !(asksAll || asked.contains(each.getKey())));
            return unlessEmpty("Attributes", all);
        });
    }

    /** An attribute that the queue does not have is empty. */
    private Map<String, String> allAttributes(Label queue, Description description) {
        Definition definition = description.definition();
        boolean fifo = QueueNames.isFifo(queue);
        Map<String, String> all = new LinkedHashMap<>();
        all.put("QueueArn", call.arn(queue));
        all.put("ApproximateNumberOfMessages", Long.toString(description.ready()));
        all.put("ApproximateNumberOfMessagesNotVisible", Long.toString(description.leased()));
        all.put("ApproximateNumberOfMessagesDelayed", Long.toString(description.delayed()));
        all.put("CreatedTimestamp", Long.toString(definition.createdMillis() / 1_000));
        all.put("LastModifiedTimestamp", Long.toString(definition.modifiedMillis() / 1_000));
        all.put(FIFO, fifo ? "true" : "");
        all.put(Policies.REDRIVE, Policies.redrive(call, queue, description));
        for (SqsAttribute attribute : SqsAttribute.values()) {
            all.put(attribute.title(), attribute.isOfFifo() && !fifo ? "" : attribute.in(definition.attributes()));
        }
        return all;
    }

    CompletableFuture<Map<String, Object>> list() {
        return page("QueueUrls", call.parameters().text("QueueNamePrefix"), Optional.empty());
    }

    CompletableFuture<Map<String, Object>> sources() {
        return page("queueUrls", "", Optional.of(call.queue()));
    }

    private CompletableFuture<Map<String, Object>> page(String field, String prefix, Optional<Label> sourcesOf) {
        OptionalInt asked = call.parameters().number("MaxResults", 1, QueueCommand.Query.MAX_PAGE);
        int rows = asked.orElse(QueueCommand.Query.MAX_PAGE);
        SqsList list = Call.bounded(INVALID_PARAMETER, () -> new SqsList(prefix, after(), rows + 1, sourcesOf, false));
        return call.query(SqsOps.LIST, list).thenApply(labels -> {
            Map<String, Object> page = new LinkedHashMap<>();
            // SQS leaves out an empty list of queues, but not an empty list of sources.
            if (!labels.isEmpty() || sourcesOf.isPresent()) {
                page.put(field, labels.stream().limit(rows).map(call::url).toList());
            }
            if (asked.isPresent() && labels.size() > rows) {
                page.put(
                        "NextToken",
                        HexFormat.of().formatHex(labels.get(rows - 1).utf8()));
            }
            return page;
        });
    }

    private Optional<Label> after() {
        String token = call.parameters().text("NextToken");
        try {
            return token.isEmpty()
                    ? Optional.empty()
                    : Optional.of(Label.ofUtf8(HexFormat.of().parseHex(token)));
        } catch (IllegalArgumentException malformed) {
            throw INVALID_PARAMETER.because("NextToken is not valid; use the one of the previous page");
        }
    }
}
