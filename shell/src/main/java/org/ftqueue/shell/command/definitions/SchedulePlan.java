package org.ftqueue.shell.command.definitions;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.Right;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.schedule.CronDays;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.ScheduleKeys;
import org.ftqueue.shell.command.definitions.file.Written;
import org.jspecify.annotations.Nullable;

/** Plans the schedules of a file. The cluster marks those that a file has declared, and only those are ever removed. */
record SchedulePlan(Definitions file, ClusterDefinitions cluster, Plan plan) {

    /** Returns the schedules that are neither replaced nor removed, and so go on using the rights of their creators. */
    Collection<ScheduleInfo> add(List<AccessGrant> grantsAfter) {
        Map<String, ScheduleInfo> untouched = new TreeMap<>(cluster.schedules());
        Set<String> denied = withoutRight(grantsAfter);
        int count = untouched.size();
        for (ScheduleDefinition written : file.schedules().values()) {
            ScheduleInfo now = cluster.schedules().get(written.name());
            ScheduleDefinition wanted = spelledLike(now, written);
            if (now != null && now.paused()) {
                plan.notes()
                        .add("schedule '" + wanted.name() + "' stays paused; to end that, run: ftq schedule resume "
                                + ShellWord.operands(wanted.name()));
            }
            if (now == null) {
                count++;
                declare(Change.Action.ADD, Map.of(), wanted);
            } else if (!now.fromFile() || !now.definition().equals(wanted)) {
                untouched.remove(wanted.name());
                replace(now, wanted);
            } else if (denied.contains(wanted.name())) {
                untouched.remove(wanted.name());
                send(
                        Change.of(
                                Change.Action.CHANGE,
                                "schedule",
                                wanted.name(),
                                Map.of("creator", new Written(now.creator(), true)),
                                Map.of("creator", new Written("(you)", false))),
                        wanted);
            }
        }
        for (ScheduleInfo other : cluster.schedules().values()) {
            ScheduleDefinition omitted = other.definition();
            if (!file.scope().isGiven()
                    || !file.scope().allows(omitted.queue())
                    || file.schedules().containsKey(omitted.name())
                    || Definitions.isPeriodicTask(omitted)) {
                continue;
            }
            if (other.fromFile() && plan.prunes()) {
                remove(
                        other,
                        count-- > ScheduleDefinition.MAX_SCHEDULES
                                ? Plan.Phase.FREE_SCHEDULE
                                : Plan.Phase.REMOVE_SCHEDULE);
                untouched.remove(omitted.name());
            } else {
                plan.notes()
                        .add("schedule '" + omitted.name() + "' is not in the file, and " + stays(other)
                                + (other.fromFile() ? "; --prune removes it" : ", since no file has declared it"));
                successorOf(omitted)
                        .ifPresent(next -> plan.warnings()
                                .add("schedules '" + next.name() + "' and '" + omitted.name()
                                        + "' will both push; if the first replaces the second, run: ftq schedule remove "
                                        + ShellWord.operands(omitted.name())));
            }
        }
        if (!file.scope().isGiven()) {
            noteWithoutScope(untouched.values());
        }
        if (count > ScheduleDefinition.MAX_SCHEDULES) {
            plan.refusals()
                    .add("the cluster would have " + count + " schedules, and the limit is "
                            + ScheduleDefinition.MAX_SCHEDULES + "; remove some first");
        }
        return untouched.values();
    }

    /** Returns the names of the file's schedules that could not push. Those of nodes, and from before access control, need no grant. */
    private Set<String> withoutRight(List<AccessGrant> grants) {
        List<ScheduleInfo> lacking = cluster.schedules().values().stream()
                .filter(each -> file.schedules().containsKey(each.definition().name()))
                .filter(each -> !each.creator().isEmpty() && creatorCannotPush(each, grants))
                .toList();
        List<String> nodes = lacking.isEmpty() ? List.of() : cluster.nodes().get();
        return lacking.stream()
                .filter(each -> !nodes.contains(each.creator()))
                .map(each -> each.definition().name())
                .collect(Collectors.toSet());
    }

    /** Only an admin sees the grants of others. Any other caller goes by the last run. */
    private boolean creatorCannotPush(ScheduleInfo schedule, List<AccessGrant> grants) {
        boolean granted = grants.stream()
                .anyMatch(grant -> grant.name().equals(schedule.creator())
                        && ClusterDefinitions.gives(
                                grant, Right.PUSH, schedule.definition().queue()));
        boolean denied = schedule.last()
                .filter(run -> run.failure().endsWith("(" + Reason.ACCESS_DENIED + ")"))
                .isPresent();
        return cluster.access().enabled() && !granted && (denied || cluster.callerIsAdmin());
    }

    /** Even without a scope, a renamed schedule must not run twice in silence. */
    private void noteWithoutScope(Collection<ScheduleInfo> untouched) {
        untouched.stream()
                .filter(ScheduleInfo::fromFile)
                .filter(other -> file.queues().containsKey(other.definition().queue())
                        && !file.schedules().containsKey(other.definition().name()))
                .forEach(other -> plan.notes()
                        .add("schedule '" + other.definition().name() + "' is not in the file, and " + stays(other)
                                + "; with a scope, --prune removes it"));
    }

    /** Times that stay keep the cluster's spelling. New ones must have one reading. */
    private ScheduleDefinition spelledLike(@Nullable ScheduleInfo now, ScheduleDefinition written) {
        if (now != null && CronDays.stored(now.definition().timetable()).equals(CronDays.stored(written.timetable()))) {
            return CronDays.withTimes(written, now.definition().timetable());
        }
        CronDays.doubt(written.timetable())
                .ifPresent(doubt -> plan.refusals().add("schedule '" + written.name() + "': " + doubt));
        return written;
    }

    private static String stays(ScheduleInfo schedule) {
        return schedule.paused() ? "stays paused" : "keeps running";
    }

    private void replace(ScheduleInfo now, ScheduleDefinition wanted) {
        ScheduleDefinition old = now.definition();
        String schedule = "schedule '" + old.name() + "'";
        if (!file.scope().allows(old.queue())) {
            plan.refusals()
                    .add(
                            schedule + " exists for queue '" + old.queue()
                                    + "', which is outside the scope, and all teams share these names; choose another name, or remove that schedule if it is yours, since it keeps running");
        } else if (Definitions.isPeriodicTask(old)) {
            plan.refusals()
                    .add(
                            schedule
                                    + " is a periodic task of a Python application; choose another name, or remove it there first");
        } else {
            if (!now.fromFile() && !old.equals(wanted)) {
                plan.losses()
                        .add("the file replaces a different " + schedule
                                + ", which an application or a command has added");
            } else if (!file.scope().isGiven() && !file.queues().containsKey(old.queue())) {
                plan.losses()
                        .add("the file replaces " + schedule + " of queue '" + old.queue()
                                + "', which may belong to another file");
            }
            plan.require(cluster, Right.DECLARE, old.queue());
            declare(now.fromFile() ? Change.Action.CHANGE : Change.Action.ADOPT, ScheduleKeys.written(old), wanted);
        }
    }

    private void declare(Change.Action action, Map<String, Written> before, ScheduleDefinition wanted) {
        send(Change.of(action, "schedule", wanted.name(), before, ScheduleKeys.written(wanted)), wanted);
    }

    private void send(Change change, ScheduleDefinition wanted) {
        plan.changes().add(change);
        new HarmWarnings(file, cluster, plan).changes(wanted.queue());
        plan.require(cluster, Right.DECLARE, wanted.queue());
        plan.require(cluster, Right.PUSH, wanted.queue());
        plan.send(
                Plan.Phase.ADD_SCHEDULE,
                change,
                new QueueCommand.AddSchedule(wanted, change.action() != Change.Action.ADD, true));
    }

    private void remove(ScheduleInfo listed, Plan.Phase phase) {
        ScheduleDefinition schedule = listed.definition();
        Change change =
                Change.of(Change.Action.REMOVE, "schedule", schedule.name(), ScheduleKeys.written(schedule), Map.of());
        plan.changes().add(change);
        new HarmWarnings(file, cluster, plan).removes(schedule);
        plan.require(cluster, listed.paused() ? Right.MANAGE : Right.DECLARE, schedule.queue());
        plan.send(phase, change, new QueueCommand.RemoveSchedule(schedule.name()));
        if (listed.paused()) {
            plan.warnings()
                    .add("--prune removes the paused schedule '" + schedule.name()
                            + "'; a schedule that takes its place is not paused");
        }
        successorOf(schedule)
                .ifPresent(other -> plan.warnings()
                        .add("schedule '" + other.name() + "' replaces '" + schedule.name()
                                + "'; a due time during the apply can be "
                                + (phase == Plan.Phase.FREE_SCHEDULE ? "skipped" : "pushed twice")));
    }

    private Optional<ScheduleDefinition> successorOf(ScheduleDefinition old) {
        return file.schedules().values().stream()
                .filter(other -> isNewNameOf(old, other))
                .findFirst();
    }

    private boolean isNewNameOf(ScheduleDefinition old, ScheduleDefinition other) {
        return !cluster.schedules().containsKey(other.name())
                && other.queue().equals(old.queue())
                && (Arrays.equals(other.item(), old.item()) || other.timetable().equals(old.timetable()));
    }
}
