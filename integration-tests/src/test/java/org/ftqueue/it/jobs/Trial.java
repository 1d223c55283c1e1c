package org.ftqueue.it.jobs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.jobs.JobCase.Cause;
import org.ftqueue.it.jobs.JobCase.Fault;
import org.ftqueue.it.jobs.JobCase.Sequel;
import org.ftqueue.it.jobs.ProgramModel.Excuse;
import org.ftqueue.it.jobs.Violation.Kind;

/** Takes the job of one {@link JobCase} through its runs, in a queue of its own, and checks it after each. Its phases block, and run in turn. */
final class Trial {
    private final JobSite site;
    private final JobCase plan;
    private final String label;
    private final QueueRef queue;
    private final ItemId id;
    private final List<Excuse> excuses = new ArrayList<>();
    private final List<Cause> causes = new ArrayList<>();
    private final List<String> history = new ArrayList<>();
    private final Set<Violation> violations = Collections.synchronizedSet(new LinkedHashSet<>());
    private boolean ready = true;
    private boolean done;
    private boolean readyInBackup;

    /** The number of pushes that the queue had after the restore. */
    private int restored;

    /** The pushes of once that the restore has lost. Their functions do not run again, so they must not come back. */
    private List<String> lost = List.of();

    private List<String> beforeRestore = List.of();

    Trial(JobSite site, JobCase plan) {
        this.site = site;
        this.plan = plan;
        this.label = site.newQueue();
        this.queue = QueueRef.of(Label.of(label));
        this.id = site.client()
                .pushForIds(queue, List.of(Item.of(program().text())), PushOptions.NONE)
                .join()
                .ids()
                .get(0);
    }

    void beforeBackup() {
        if (plan.sequel() != Sequel.RESTORE_UNSTARTED) {
            plan.faults().forEach(fault -> run(Optional.of(fault)));
        }
        if (!ready) {
            return;
        }
        switch (plan.sequel()) {
            case RETRY -> run(Optional.empty());
            case RETRY_FROM_START -> {
                reject();
                site.client().retryFromStart(queue, List.of(id)).join();
                excuses.add(Excuse.RESTARTED);
                run(Optional.empty());
            }
            case CANCEL -> cancel();
            case DEAD_LETTER -> reject();
            case DELETE -> site.client().delete(queue, List.of(id)).join();
            case RESTORE_UNSTARTED, RESTORE_STARTED -> readyInBackup = true;
        }
    }

    /** Only such a job has the two later phases. */
    boolean isReadyInBackup() {
        return readyInBackup;
    }

    void afterBackup() {
        history.add("backup");
        finish(fault -> true);
    }

    void afterRestore() {
        history.add("restore");
        ready = true;
        restored = pushes().size();
        lost = beforeRestore.stream()
                .skip(restored)
                .filter(program()::isPushOfOnce)
                .toList();
        finish(fault -> !fault.cause().cancels());
    }

    private void finish(Predicate<Fault> strikes) {
        if (plan.sequel() == Sequel.RESTORE_UNSTARTED) {
            plan.faults().stream().filter(strikes).forEach(fault -> run(Optional.of(fault)));
        }
        run(Optional.empty());
    }

    private void run(Optional<Fault> fault) {
        if (!ready) {
            return;
        }
        Delivery run = Delivery.start(site, this, fault);
        String thrown = run.awaitEnd();
        QueuedItem item = site.client().status(queue, id).join();
        done = item.state() == ItemState.DONE;
        ready = item.state() == ItemState.READY || item.state() == ItemState.DELAYED;
        if (item.state() == ItemState.DELAYED) {
            site.client().retry(queue, List.of(id)).join();
        }
        boolean mustFinish = run.cause().isEmpty() || run.met(Cause.LOST_ANSWER, Cause.OVERTAKEN);
        if (!done && (mustFinish || !(ready || item.cancelled()))) {
            report(new Violation(
                    Kind.STUCK,
                    item.failure()
                            .map(failure -> failure.reason().split("\n")[0])
                            .orElse(thrown)));
        }
        note(run);
        ProgramModel.Traces traces = traces();
        history.add("run with " + run.cause().map(Cause::name).orElse("no fault") + ": " + item.stateWord() + ", "
                + traces + " " + thrown);
        // The relay of a later worker may move the missing pushes.
        program().check(traces, excuses).stream()
                .filter(found -> found.kind() != Kind.MISSING)
                .forEach(this::report);
    }

    private void note(Delivery run) {
        run.cause().ifPresent(causes::add);
        if (run.met(Cause.LOST_LEASE, Cause.OVERTAKEN, Cause.CANCEL, Cause.NOTICED_CANCEL)) {
            excuses.add(Excuse.LOST_LEASE);
        }
        if (run.met(Cause.OVERTAKEN)) {
            excuses.add(Excuse.OVERLAPPED);
        }
    }

    void cancel() {
        site.client().cancel(queue, List.of(id)).join();
    }

    private void reject() {
        Lease lease = site.client()
                .take(List.of(queue), 1, Waits.TIMEOUT, Duration.ZERO)
                .join()
                .get(0)
                .lease();
        site.client().settle(new QueueCommand.Reject(lease)).join();
    }

    /** Checks the job when the outbox is empty. */
    void conclude() {
        ProgramModel.Traces traces = traces();
        history.add("with an empty outbox: " + traces);
        violations.addAll(program().check(traces, excuses));
        beforeRestore = traces.pushes();
    }

    private ProgramModel.Traces traces() {
        List<String> pushes = new ArrayList<>(pushes());
        pushes.addAll(restored, lost);
        return new ProgramModel.Traces(site.database().writes(label), pushes, done);
    }

    private List<String> pushes() {
        return site
                .client()
                .items(QueueRef.of(Label.of(label + "-out")), ItemFilter.ALL, Optional.empty(), 200)
                .join()
                .items()
                .stream()
                .map(item -> Item.text(item.body()))
                .toList();
    }

    String label() {
        return label;
    }

    ProgramModel program() {
        return plan.program();
    }

    /** Returns the causes of the faults that have struck. */
    List<Cause> causes() {
        return causes;
    }

    /** Any thread may call it. */
    void report(Violation violation) {
        violations.add(violation);
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }

    @Override
    public String toString() {
        return violations + " in " + label + ", item " + id + ", " + plan + String.join("\n", history) + "\n";
    }
}
