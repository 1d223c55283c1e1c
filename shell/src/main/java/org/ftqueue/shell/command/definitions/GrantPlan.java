package org.ftqueue.shell.command.definitions;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.Definitions.Holder;
import org.ftqueue.shell.command.definitions.file.DefinitionsWriter;
import org.ftqueue.shell.command.definitions.file.Written;
import org.ftqueue.statemachine.machine.RelayLabel;

/** Plans the grants of a file. Only an admin changes rights, and no file touches {@code admin}, so an apply cannot lock itself out. */
record GrantPlan(Definitions file, ClusterDefinitions cluster, Plan plan) {

    /** {@code schedules} are those that go on using the rights of their creators. */
    void add(Collection<ScheduleInfo> schedules) {
        if (!cluster.callerIsAdmin()) {
            if (file.grants().isEmpty()) {
                plan.notes().add("rights are not compared, and stay, since that needs the right 'admin'");
            } else {
                plan.refusals()
                        .add(
                                "the file has grants, and only an admin can compare or change them; use an admin's certificate or key");
            }
            return;
        }
        SortedMap<Holder, Rights> current = cluster.grants(file.scope());
        if (!file.ownsGrants()) {
            if (file.scope().isGiven() && !current.isEmpty()) {
                plan.notes().add("rights stay, since the file has no key 'grants'");
            }
            return;
        }
        if (!file.grants().isEmpty() && !cluster.access().enabled()) {
            plan.warnings().add("access control is off, so grants have no effect until 'ftq access enable'");
        }
        Set<Holder> holders = new TreeSet<>(file.grants().keySet());
        current.keySet().stream().filter(this::isOwned).forEach(holders::add);
        List<AccessGrant> all = grantsAfter();
        for (Holder holder : holders) {
            Rights now = current.getOrDefault(holder, Rights.NONE);
            Rights wanted = file.grants().getOrDefault(holder, Rights.NONE);
            Rights extra = now.minus(wanted);
            if (!extra.isEmpty() && !plan.prunes()) {
                plan.notes()
                        .add("client '" + holder.client() + "' keeps " + extra + " on '" + holder.pattern()
                                + "', which is not in the file; --prune revokes it");
            }
            change(holder, now, plan.prunes() ? wanted : wanted.plus(now), all);
        }
        warnOfUnmatched(current.keySet());
        checkCount();
        if (!revoked().isEmpty()) {
            protectCreators(schedules, all);
        }
    }

    /** Returns the grants after the apply, as far as the caller sees them. */
    List<AccessGrant> grantsAfter() {
        return grantsAfter(revoked());
    }

    private Map<Holder, Rights> revoked() {
        Map<Holder, Rights> revoked = new TreeMap<>();
        if (plan.prunes() && file.ownsGrants() && cluster.callerIsAdmin()) {
            cluster.grants(file.scope()).forEach((holder, now) -> {
                Rights extra = now.minus(file.grants().getOrDefault(holder, Rights.NONE));
                if (!extra.isEmpty() && isOwned(holder)) {
                    revoked.put(holder, extra);
                }
            });
        }
        return revoked;
    }

    /** The cluster grants a relay its queue, whose random label the author of a file does not know. */
    private boolean isOwned(Holder holder) {
        return file.grants().containsKey(holder) || (file.scope().isGiven() && !RelayLabel.is(holder.pattern()));
    }

    private void change(Holder holder, Rights now, Rights after, List<AccessGrant> allAfter) {
        if (now.equals(after)) {
            return;
        }
        Change.Action action =
                now.isEmpty() ? Change.Action.ADD : after.isEmpty() ? Change.Action.REMOVE : Change.Action.CHANGE;
        Change change = Change.of(action, "grant", holder.client(), written(holder, now), written(holder, after));
        plan.changes().add(change);
        new HarmWarnings(file, cluster, plan).changesGrant(holder, now.minus(after), allAfter);
        if (!after.minus(now).isEmpty()) {
            plan.send(
                    Plan.Phase.GRANT,
                    change,
                    new AccessCommand.Grant(new AccessGrant(holder.client(), after.minus(now), holder.pattern())));
        }
        if (!now.minus(after).isEmpty()) {
            plan.send(
                    Plan.Phase.REVOKE,
                    change,
                    new AccessCommand.Revoke(holder.client(), now.minus(after), Optional.of(holder.pattern())));
        }
    }

    private static Map<String, Written> written(Holder holder, Rights rights) {
        return rights.isEmpty() ? Map.of() : Map.of(holder.pattern(), DefinitionsWriter.written(rights));
    }

    /** A mistyped label would give no right, and --prune would revoke the one that was meant. */
    private void warnOfUnmatched(Set<Holder> existing) {
        KnownQueues known = new KnownQueues(file, cluster);
        file.grants().forEach((holder, rights) -> {
            if (!rights.isEmpty() && !existing.contains(holder) && !known.anyMatches(holder.pattern())) {
                plan.warnings()
                        .add("the new grant of client '" + holder.client() + "' on '" + holder.pattern()
                                + "' matches no queue of the file or the cluster"
                                + known.suggestion(holder.pattern())
                                        .map(question -> "; " + question)
                                        .orElse(""));
            }
        });
    }

    private void checkCount() {
        int most = grantsAfter(Map.of()).size();
        if (most > AccessRules.MAX_GRANTS) {
            plan.refusals()
                    .add("the cluster would have " + most + " grants before any is revoked, and the limit is "
                            + AccessRules.MAX_GRANTS + "; revoke some first");
        }
    }

    private List<AccessGrant> grantsAfter(Map<Holder, Rights> revoked) {
        Map<Holder, Rights> all = new TreeMap<>(file.grants());
        cluster.access()
                .grants()
                .forEach(grant -> all.merge(new Holder(grant.name(), grant.pattern()), grant.rights(), Rights::plus));
        revoked.forEach((holder, rights) -> all.merge(holder, rights, Rights::minus));
        return all.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .map(each -> new AccessGrant(
                        each.getKey().client(), each.getValue(), each.getKey().pattern()))
                .toList();
    }

    private void protectCreators(Collection<ScheduleInfo> schedules, List<AccessGrant> after) {
        for (ScheduleInfo schedule : schedules) {
            lost(schedule.creator(), Right.PUSH, schedule.definition().queue(), after)
                    .ifPresent(right -> plan.refusals()
                            .add("schedule '" + schedule.definition().name() + "' needs " + right
                                    + "; keep it in the file, or remove the schedule first"));
        }
        for (BatchInfo batch : cluster.unfinishedBatches()) {
            // The creator of an open batch must still close it.
            lost(batch.creator(), Right.PUSH, batch.queue(), after)
                    .or(() -> batch.state() == BatchInfo.State.OPEN
                            ? lost(batch.creator(), Right.DECLARE, batch.queue(), after)
                            : Optional.empty())
                    .ifPresent(right -> plan.refusals()
                            .add("batch '" + batch.name() + "' needs " + right
                                    + "; keep it in the file until the batch has finished"));
        }
    }

    /** Names the right if the client has it now, and would lose it. */
    private Optional<String> lost(String client, Right right, Label queue, List<AccessGrant> after) {
        Predicate<AccessGrant> gives =
                grant -> grant.name().equals(client) && ClusterDefinitions.gives(grant, right, queue);
        return cluster.access().grants().stream().anyMatch(gives)
                        && after.stream().noneMatch(gives)
                ? Optional.of("the right '" + right.word() + "' of client '" + client + "' on queue '" + queue + "'")
                : Optional.empty();
    }
}
