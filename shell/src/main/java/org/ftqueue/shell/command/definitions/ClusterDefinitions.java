package org.ftqueue.shell.command.definitions;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.queue.SqsReplies.Description;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.queue.GroupOps;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.records.VisibilityTimeout;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.Scope;
import org.ftqueue.shell.command.queue.QueueDescriptions;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.AccessState;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.statemachine.machine.Glob;

/**
 * The queues, schedules and grants of a cluster, as far as the caller may see them. Several strict reads make it, so it is no snapshot.
 *
 * @param queues    those that the scope allows
 * @param schedules also those outside the scope, since names are unique in the cluster
 * @param nodes     reads the names of the nodes, whose certificates have all rights; blocks
 * @param operations for the reads that only some plans need; the methods that use it block
 */
record ClusterDefinitions(
        Map<Label, QueueDetails> queues,
        SortedMap<String, ScheduleInfo> schedules,
        AccessRules access,
        Supplier<List<String>> nodes,
        Operations operations) {
    private static final int READS_AT_ONCE = 500;

    /** All settings of some queues, and which of those queues SQS has created. */
    record Settings(SortedMap<Label, SettingValues> values, Set<Label> createdBySqs) {}

    static ClusterDefinitions read(Invocation shell, Scope scope) {
        shell.clusterFor("'ftq definitions'");
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("'ftq definitions' needs no --request-id; just run it again");
        }
        Operations operations = new Operations(shell);
        SortedMap<Label, QueueDetails> queues = new TreeMap<>();
        for (String pattern : scope.isGiven() ? scope.patterns() : List.of("*")) {
            QueueDescriptions.matching(operations, pattern)
                    .forEach(queue -> queues.put(queue.summary().label(), queue));
        }
        SortedMap<String, ScheduleInfo> schedules = new TreeMap<>();
        operations
                .readWaiting(FtqClient::schedules)
                .forEach(schedule -> schedules.put(schedule.definition().name(), schedule));
        AccessRules access = AccessCodec.decodeRules(
                AccessState.readRules(operations).applied().reply());
        return new ClusterDefinitions(
                queues,
                schedules,
                access,
                () -> shell.view().members().stream()
                        .map(member -> member.name())
                        .toList(),
                operations);
    }

    /** Returns all settings of those of these queues that exist. No listing has the visibility timeouts, so many are read at once. */
    Settings settings(Collection<Label> labels) {
        List<QueueDetails> existing =
                labels.stream().map(queues::get).filter(Objects::nonNull).toList();
        Settings all = new Settings(new ConcurrentSkipListMap<>(), ConcurrentHashMap.newKeySet());
        for (int first = 0; first < existing.size(); first += READS_AT_ONCE) {
            List<QueueDetails> some = existing.subList(first, Math.min(existing.size(), first + READS_AT_ONCE));
            operations.readWaiting(client -> CompletableFuture.allOf(
                    some.stream().map(queue -> readInto(all, queue, client)).toArray(CompletableFuture<?>[]::new)));
        }
        return all;
    }

    private static CompletableFuture<Void> readInto(Settings all, QueueDetails queue, FtqClient client) {
        Label label = queue.summary().label();
        return client.read(new SqsCommands.SqsDescribe(label)).thenAccept(answer -> {
            if (answer.outcome() instanceof Outcome.Applied applied) {
                Description described = SqsOps.DESCRIBE.decodeReply(applied.reply());
                if (described.definition().createdMillis() != 0) {
                    all.createdBySqs().add(label);
                }
                all.values()
                        .put(
                                label,
                                SettingValues.of(queue)
                                        .with(
                                                VisibilityTimeout.ROW,
                                                VisibilityTimeout.of(described).millis()));
            } else if (!(answer.outcome() instanceof Outcome.Rejected refusal
                    && refusal.reason() == Reason.NO_SUCH_QUEUE)) {
                throw Failures.of(answer.request(), answer.outcome());
            }
        });
    }

    /** Counts the queues, also those outside the scope. */
    int queueCount() {
        return QueueDescriptions.allQueues(operations).size();
    }

    long maxQueues() {
        return Replies.limits(operations.readNow(new Query.Limits()).applied()).maxQueues();
    }

    /** Returns the batches whose follow-up is still to be pushed. */
    List<BatchInfo> unfinishedBatches() {
        return operations.readWaiting(client -> client.batches().list()).stream()
                .filter(batch -> batch.state() != BatchInfo.State.FINISHED)
                .toList();
    }

    /** Returns whether a fair queue has a group with items, overrides or a pause. */
    boolean hasGroups(Label queue) {
        return !operations
                .readWaiting(client -> client.query(
                        GroupOps.LIST_GROUPS, new Query.ListGroups(QueueRef.of(queue), 1, Optional.empty())))
                .groups()
                .isEmpty();
    }

    /** Returns the grants that the scope allows, without the rights on the cluster. */
    SortedMap<Definitions.Holder, Rights> grants(Scope scope) {
        SortedMap<Definitions.Holder, Rights> grants = new TreeMap<>();
        for (AccessGrant grant : access.grants()) {
            Rights rights = grant.rights().minus(Rights.OF_CLUSTER);
            if (!rights.isEmpty() && scope.allowsPattern(grant.pattern())) {
                grants.put(new Definitions.Holder(grant.name(), grant.pattern()), rights);
            }
        }
        return grants;
    }

    /** Access control always has an admin, and any other caller sees only its own grants. */
    boolean callerIsAdmin() {
        return !access.enabled()
                || access.grants().stream().anyMatch(grant -> grant.rights().has(Right.ADMIN));
    }

    boolean callerHas(Right right, Label queue) {
        return callerIsAdmin() || access.grants().stream().anyMatch(grant -> gives(grant, right, queue));
    }

    /** Returns whether the listings can have left out nothing in the scope. */
    boolean callerReadsAll(Scope scope) {
        return callerIsAdmin()
                || scope.patterns().stream()
                        .map(Glob::new)
                        .allMatch(pattern -> access.grants().stream()
                                .anyMatch(grant ->
                                        grant.rights().has(Right.READ) && new Glob(grant.pattern()).covers(pattern)));
    }

    static boolean gives(AccessGrant grant, Right right, Label queue) {
        return grant.rights().has(Right.ADMIN)
                || (grant.rights().allow(right) && new Glob(grant.pattern()).matches(queue.toString()));
    }
}
