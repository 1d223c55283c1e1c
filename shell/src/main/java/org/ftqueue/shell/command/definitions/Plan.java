package org.ftqueue.shell.command.definitions;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Right;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;

/**
 * The difference between a file and a cluster, and the requests that remove it. The plans for queues, schedules and grants fill the lists.
 * Each request sets values, and none depends on an earlier run, so a new plan completes an interrupted one. For one thread.
 *
 * @param prunes   whether settings, schedules and rights that the file omits are removed
 * @param notes    what stays although the file omits it
 * @param warnings what the changes leave behind or may harm
 * @param losses   effects that need {@code --force}
 * @param refusals reasons why the file cannot be applied
 */
record Plan(
        boolean prunes,
        List<Change> changes,
        List<Request> requests,
        List<String> notes,
        List<String> warnings,
        List<String> losses,
        List<String> refusals) {

    /** The order of requests. Rights come first and go last, and a renamed schedule exists before its former name goes. */
    enum Phase {
        GRANT,
        QUEUE,
        FREE_SCHEDULE,
        ADD_SCHEDULE,
        REMOVE_SCHEDULE,
        REVOKE
    }

    /** One ordinary command of a change; {@code send} blocks. */
    record Request(Phase phase, Change change, Consumer<Operations> send) {}

    /** Reads the cluster, and changes nothing. Blocks. */
    static Plan of(Definitions file, Invocation shell, boolean prunes) {
        ClusterDefinitions cluster = ClusterDefinitions.read(shell, file.scope());
        Plan plan = new Plan(
                prunes,
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>());
        plan.warnings.addAll(file.warnings());
        if (prunes && !cluster.callerReadsAll(file.scope())) {
            plan.refusals.add(
                    "--prune needs the right 'read' on the whole scope; ask an admin for it, or narrow the scope");
        }
        new QueuePlan(file, cluster, plan).add();
        GrantPlan grants = new GrantPlan(file, cluster, plan);
        Collection<ScheduleInfo> untouched = new SchedulePlan(file, cluster, plan).add(grants.grantsAfter());
        grants.add(untouched);
        plan.requests.sort(Comparator.comparing(Request::phase));
        return plan;
    }

    void send(Phase phase, Change change, QueueCommand command) {
        requests.add(new Request(phase, change, operations -> operations.change(command)));
    }

    void send(Phase phase, Change change, AccessCommand command) {
        requests.add(new Request(phase, change, operations -> operations.change(command)));
    }

    /** Returns whether the caller has a right, and refuses the plan if not. */
    boolean require(ClusterDefinitions cluster, Right right, Label queue) {
        boolean has = cluster.callerHas(right, queue);
        if (!has) {
            refusals.add("you need the right '" + right.word() + "' on queue '" + queue + "'; ask an admin for it");
        }
        return has;
    }
}
