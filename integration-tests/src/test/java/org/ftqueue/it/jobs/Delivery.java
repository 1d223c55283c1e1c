package org.ftqueue.it.jobs;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.harness.Waits;
import org.ftqueue.it.jobs.Interpreter.Order;
import org.ftqueue.it.jobs.JobCase.Cause;
import org.ftqueue.it.jobs.JobCase.Fault;

/**
 * One run of a job on a new worker, with at most one fault. A kill is simulated: the worker loses its link for good, and each of its
 * threads throws at its next point, which rolls back as a crash does. Thread-safe.
 */
final class Delivery implements Interpreter.Director {
    private final JobSite site;
    private final Trial job;
    private final Optional<Fault> fault;
    private final WorkerLink link;
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    /** For the thread at the point of the fault. */
    private final Queue<Order> orders = new ConcurrentLinkedQueue<>();

    private final Set<String> calledAfterInterrupt = ConcurrentHashMap.newKeySet();
    private volatile Optional<Delivery> rival = Optional.empty();
    private volatile Lease lease;
    private volatile boolean struck;
    private volatile boolean interrupted;

    private Delivery(JobSite site, Trial job, Optional<Fault> fault) {
        this.site = site;
        this.job = job;
        this.fault = fault;
        this.link = site.newLink();
    }

    /** The job must be ready. Does not block. */
    static Delivery start(JobSite site, Trial job, Optional<Fault> fault) {
        Delivery run = new Delivery(site, job, fault);
        boolean graceful =
                fault.filter(planned -> planned.cause() == Cause.STOP_NOW).isEmpty();
        var unused = site.interpreter()
                .start(run.link.address(), job.label(), graceful, run)
                .thenAccept(run.ended::complete);
        return run;
    }

    /** Returns what the handler has thrown, when this run and any that has overtaken it can change nothing more. */
    String awaitEnd() {
        try (link) {
            String thrown = ended.orTimeout(Waits.SECONDS, TimeUnit.SECONDS).join();
            if (met(Cause.KILL)) {
                site.database().awaitWriter(job.label());
                endLease();
            }
            return thrown + rival.map(other -> " / " + other.awaitEnd()).orElse("");
        }
    }

    /** Returns the cause of the fault, if the run has reached its point. */
    Optional<Cause> cause() {
        return fault.filter(planned -> struck).map(Fault::cause);
    }

    boolean met(Cause... causes) {
        return cause().filter(List.of(causes)::contains).isPresent();
    }

    @Override
    public Order at(String name, Lease held) {
        lease = held;
        ProgramModel.Point point = job.program().point(name);
        if (fault.isPresent() && fault.get().point().equals(name)) {
            if (!struck) {
                orders.addAll(strike(fault.get().cause(), point));
                struck = true;
            }
            if (!orders.isEmpty()) {
                return orders.remove();
            }
            interrupted = met(Cause.STOP_NOW, Cause.NOTICED_CANCEL);
        }
        if (met(Cause.KILL)) {
            ended.complete("killed");
            return Order.DIE;
        }
        watchOnce(point);
        return Order.GO_ON;
    }

    private void watchOnce(ProgramModel.Point point) {
        if (point.place() == ProgramModel.Place.BEFORE_ONCE) {
            if (interrupted) {
                calledAfterInterrupt.add(point.once());
            }
        } else if (calledAfterInterrupt.remove(point.once())) {
            job.report(new Violation(Violation.Kind.ONCE_AFTER_INTERRUPT, point.once()));
        }
    }

    /** Does the part of a fault that is outside the worker, and returns the rest. */
    private List<Order> strike(Cause cause, ProgramModel.Point point) {
        return switch (cause) {
            case EXCEPTION -> List.of(Order.THROW);
            case STOP -> List.of(Order.STOP);
            case STOP_NOW -> List.of(Order.STOP, Order.AWAIT_INTERRUPT);
            case KILL -> after(link::close);
            case LOST_LEASE -> after(this::endLease);
            case OVERTAKEN -> after(() -> overtake(point));
            case LOST_ANSWER -> after(link::loseNextAnswer);
            case LOST_COMMIT_ANSWER -> List.of(Order.LOSE_COMMIT_ANSWER);
            case CANCEL -> after(job::cancel);
            case NOTICED_CANCEL -> after(job::cancel, Order.AWAIT_INTERRUPT);
        };
    }

    private static List<Order> after(Runnable action, Order... orders) {
        action.run();
        return List.of(orders);
    }

    private void overtake(ProgramModel.Point point) {
        endLease();
        Delivery next = start(site, job, Optional.empty());
        rival = Optional.of(next);
        if (!point.isInTransaction()) {
            next.awaitEnd();
        }
    }

    /** Saves the wait for its expiry. */
    private void endLease() {
        site.client().settle(new QueueCommand.Release(lease, 0)).join();
    }
}
