package org.ftqueue.shell.command.definitions;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.statemachine.machine.Glob;
import org.ftqueue.wire.ImportKeys;

/** Warns of changes that may harm another team, waiting jobs, or an operator's work. No warning stops an apply. */
record HarmWarnings(Definitions file, ClusterDefinitions cluster, Plan plan) {
    private static final int MOST_NAMED = 3;
    private static final String NOT_LISTED =
            ", which the file does not list; check that no other team and no running program needs it";

    /** Returns the number of ready, leased and delayed jobs. */
    static long jobsIn(QueueDetails queue) {
        return queue.summary().size() + queue.leased() + queue.delayed();
    }

    /** Checks a change of a queue's settings, schedules or rights. */
    void changes(Label label) {
        QueueDetails queue = cluster.queues().get(label);
        if (queue != null && queue.settings().paused()) {
            plan.warnings()
                    .add(
                            "queue '" + label
                                    + "' is paused, and this changes its settings, schedules or rights; check that it undoes no work of an operator");
        }
    }

    /** Checks the removal of a schedule. */
    void removes(ScheduleDefinition schedule) {
        changes(schedule.queue());
        if (!file.queues().containsKey(schedule.queue())) {
            plan.warnings()
                    .add("--prune removes schedule '" + schedule.name() + "' of queue '" + schedule.queue() + "'"
                            + NOT_LISTED);
        }
    }

    /** Checks the change of a grant that loses {@code revoked}. A right that one of the grants {@code after} still gives is not lost. */
    void changesGrant(Definitions.Holder holder, Rights revoked, List<AccessGrant> after) {
        Glob pattern = new Glob(holder.pattern());
        List<AccessGrant> own = after.stream()
                .filter(grant -> grant.name().equals(holder.client()))
                .toList();
        List<String> unlisted = new ArrayList<>();
        List<String> waiting = new ArrayList<>();
        cluster.queues().forEach((label, queue) -> {
            if (!pattern.matches(label.toString())) {
                return;
            }
            changes(label);
            List<Right> lost = revoked.list().stream()
                    .filter(right -> own.stream().noneMatch(grant -> ClusterDefinitions.gives(grant, right, label)))
                    .toList();
            if (!lost.isEmpty() && !isListed(label)) {
                unlisted.add("'" + label + "'");
            }
            if (lost.contains(Right.TAKE) && jobsIn(queue) > 0) {
                waiting.add("'" + label + "' (" + jobsIn(queue) + ")");
            }
        });
        String client = " of client '" + holder.client() + "'";
        if (!unlisted.isEmpty()) {
            plan.warnings().add("--prune revokes a right" + client + " on " + named(unlisted) + NOT_LISTED);
        }
        if (!waiting.isEmpty()) {
            plan.warnings()
                    .add("--prune revokes take" + client + " while jobs wait in " + named(waiting)
                            + "; the client's workers end, so prune when the jobs are done");
        }
    }

    /** The queues for the dead letters and import keys of a listed queue count as listed. */
    private boolean isListed(Label label) {
        String name = label.toString();
        return Stream.of("", ".dead", ImportKeys.SUFFIX)
                .filter(suffix -> name.endsWith(suffix) && !name.equals(suffix))
                .anyMatch(suffix ->
                        file.queues().containsKey(Label.of(name.substring(0, name.length() - suffix.length()))));
    }

    private static String named(List<String> queues) {
        int shown = Math.min(queues.size(), MOST_NAMED);
        return (shown == 1 ? "queue " : "queues ")
                + String.join(", ", queues.subList(0, shown))
                + (shown < queues.size() ? " and " + (queues.size() - shown) + " more" : "");
    }
}
