package org.ftqueue.shell.command.definitions;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.queue.SettingEffects;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingValues;
import org.ftqueue.records.VisibilityTimeout;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.QueueDefaults;
import org.ftqueue.shell.command.definitions.file.QueueKeys;

/** Plans the queues of a file. It sends only the settings that differ, and removes no queue. */
record QueuePlan(Definitions file, ClusterDefinitions cluster, Plan plan) {

    void add() {
        QueueDefaults defaults = new QueueDefaults(file.queues());
        ClusterDefinitions.Settings settings = cluster.settings(file.queues().keySet());
        Map<Label, SettingValues> current = settings.values();
        file.queues().forEach((label, given) -> {
            SettingValues now = current.get(label);
            if (now != null) {
                SettingValues whole = defaults.of(label).with(given);
                update(
                        label,
                        now,
                        given,
                        settings.createdBySqs().contains(label) ? keepingSkipDead(label, now, given, whole) : whole);
            } else if (plan.require(cluster, Right.READ, label)) {
                // Without that right, a queue that exists would look like a missing one.
                create(label, defaults.of(label).with(given));
            }
        });
        checkCount(file.queues().size() - current.size());
        cluster.queues().forEach((label, queue) -> {
            if (file.scope().isGiven()
                    && !file.queues().containsKey(label)
                    && !defaults.isImplied(label, SettingValues.of(queue))) {
                plan.notes()
                        .add("queue '" + label + "' is not in the file, and stays" + contents(queue)
                                + "; only 'ftq queue destroy' removes a queue");
            }
        });
    }

    /** The cluster turns {@code skipDead} on for SQS programs. So a file that omits the key has not asked to turn it off. */
    private SettingValues keepingSkipDead(Label label, SettingValues now, SettingValues given, SettingValues whole) {
        if (given.has(SettingTable.SKIP_DEAD)
                || !now.value(SettingTable.SKIP_DEAD, Boolean.class).orElseThrow()) {
            return whole;
        }
        plan.notes()
                .add("queue '" + label + "' keeps 'skipDead: true', since SQS has created it;"
                        + " add that key to the file, so that a new cluster gets it too");
        return whole.with(SettingTable.SKIP_DEAD, true);
    }

    private static String contents(QueueDetails queue) {
        long jobs = HarmWarnings.jobsIn(queue);
        return jobs + queue.dead() == 0 ? "" : " with its jobs (" + jobs + " unfinished, " + queue.dead() + " dead)";
    }

    private void checkCount(int added) {
        if (added == 0) {
            return;
        }
        long most = cluster.maxQueues();
        int count = cluster.queueCount() + added;
        if (count > most) {
            plan.refusals()
                    .add("the cluster would have " + count + " queues, and the limit is " + most
                            + "; destroy some, or raise it with 'ftq queue limits --max-queues'");
        }
    }

    private void create(Label label, SettingValues wanted) {
        if (label.toString().contains("*")) {
            plan.warnings()
                    .add("this creates one queue named '" + label
                            + "'; a key under queues is no pattern, so list each queue");
        } else if (label.toString().startsWith("x-")) {
            plan.warnings()
                    .add("this creates a queue named '" + label
                            + "'; a key for anchors belongs at the top level of the file");
        }
        SettingValues differing = wanted.differingFrom(QueueDefaults.OF_NEW_QUEUE);
        Change change = Change.of(Change.Action.ADD, "queue", label.toString(), Map.of(), QueueKeys.written(differing));
        plan.send(Plan.Phase.QUEUE, change, new QueueCommand.Create(label));
        configure(change, label, differing, QueueOptions.DEFAULT, QueueSettings.DEFAULT);
    }

    private void update(Label label, SettingValues now, SettingValues given, SettingValues whole) {
        if (now.equals(whole)) {
            return;
        }
        QueueDetails queue = Objects.requireNonNull(cluster.queues().get(label));
        boolean used = queue.summary().pushed() > 0;
        // An interrupted apply can leave a new queue without its settings.
        boolean isNew = !used && now.equals(QueueDefaults.OF_NEW_QUEUE);
        SettingValues differing = (plan.prunes() || isNew ? whole : given).differingFrom(now);
        QueueCommand.Configure command = command(label, differing);
        // The end of fairness also lifts the limits of groups.
        SettingValues after = now.with(differing)
                .with(SettingTable.values(command.optionsAfter(queue.options()), command.appliedTo(queue.settings())));
        QueueKeys.written(after.differingFrom(whole))
                .forEach((key, value) -> plan.notes()
                        .add("queue '" + label + "' keeps '" + key + ": " + value.yaml()
                                + "', which is not in the file; --prune resets it"));
        Set<String> reset =
                QueueKeys.written(differing.differingFrom(now.with(given))).keySet();
        if (!isNew && !reset.isEmpty()) {
            plan.warnings()
                    .add("--prune resets " + String.join(", ", reset) + " of queue '" + label
                            + "'; if an application declares such a setting, add it to the file");
        }
        if (!after.equals(now)) {
            configure(
                    Change.of(
                            Change.Action.CHANGE,
                            "queue",
                            label.toString(),
                            QueueKeys.written(now),
                            QueueKeys.written(after)),
                    label,
                    differing,
                    queue.options(),
                    queue.settings());
            new HarmWarnings(file, cluster, plan).changes(label);
            checkEffects(label, new SettingEffects(queue, command), used);
        }
    }

    private void checkEffects(Label label, SettingEffects effects, boolean used) {
        String queue = "queue '" + label + "'";
        plan.warnings().addAll(effects.warnings());
        if (effects.dropsResults()) {
            plan.losses().add("a shorter keepDone drops results of " + queue);
        }
        if (effects.freesHeldGroups()) {
            plan.losses().add("the held groups of " + queue + " skip their dead letters, and so run out of order");
        }
        if (effects.endsStrictOrder() && used) {
            plan.losses()
                    .add("strict order ends in " + queue
                            + ": in a fair queue, items of one group can run at the same time");
        } else if (effects.endsFairness() && effects.items() > 0) {
            plan.refusals()
                    .add(queue
                            + " has items, and fairness ends only while it is empty; drain it, or write 'fair: true'");
        } else if (effects.endsFairness() && cluster.hasGroups(label)) {
            plan.losses().add("the end of fairness removes the overrides and pauses of the groups of " + queue);
        }
    }

    private void configure(
            Change change, Label label, SettingValues differing, QueueOptions before, QueueSettings settings) {
        plan.changes().add(change);
        QueueCommand.Configure command = command(label, differing);
        boolean removesJobs = command.appliedTo(settings).removalAfter(settings).isPresent();
        plan.require(cluster, removesJobs ? Right.MANAGE : Right.DECLARE, label);
        if (differing.has(SettingTable.DEAD_LETTERS)) {
            QueueOptions after = command.optionsAfter(before);
            after.deadLetters().ifPresent(target -> plan.require(cluster, Right.PUSH, target));
            Optional<Label> target = after.deadLettersOf(label);
            if (!target.equals(before.deadLettersOf(label)) && !target.equals(Optional.of(label))) {
                plan.require(cluster, Right.TAKE, label);
            }
        }
        if (SettingTable.rows().stream().anyMatch(differing::has)) {
            plan.send(Plan.Phase.QUEUE, change, command);
        }
        differing
                .number(VisibilityTimeout.ROW)
                .ifPresent(millis -> plan.send(
                        Plan.Phase.QUEUE,
                        change,
                        VisibilityTimeout.ofMillis(millis).commandFor(label)));
    }

    private static QueueCommand.Configure command(Label label, SettingValues values) {
        return SettingTable.change(QueueRef.of(label), Optional.empty(), values);
    }
}
