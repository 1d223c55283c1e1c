package org.ftqueue.client;

import static org.ftqueue.client.Answers.isRefused;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.env.EventThread;

/** Sends the checkpoints and the progress of a {@link HeldItem}. Confined to the client's thread, but for the methods of the holder. */
final class ItemSaves implements JobSteps.Holder {
    private final WorkLoop loop;
    private final HeldItem held;
    private final EventThread thread;
    private final int cluster;
    private final ProgressReports progress;

    /** The handler waits for it unless it is done. */
    private CompletableFuture<Void> waiting = CompletableFuture.completedFuture(null);

    /** The entries of the saves that are owed or certainly not stored, once {@link #inFlight} is done. */
    private final List<PendingOutput.Entry> notSaved = new ArrayList<>();

    /** So many of them, from the first, are in the last request. */
    private int inRequest;

    private CompletableFuture<Void> inFlight = CompletableFuture.completedFuture(null);
    private String name = "";
    private boolean advanced;
    /** The handler has heard of each save that the cluster may have stored. */
    private boolean knowsSerials = true;

    private boolean ended;

    ItemSaves(WorkLoop loop, HeldItem held, int cluster) {
        this.loop = loop;
        this.held = held;
        this.thread = loop.client().dispatcher().thread();
        this.cluster = cluster;
        this.progress = new ProgressReports(loop.client(), held.item().lease(), cluster, this::reported);
    }

    @Override
    public CompletableFuture<Void> save(JobSteps.Save save) {
        thread.execute(() -> notSaved.addAll(save.entries()));
        SplitRequest request = SplitRequest.of(held.item(), save.request());
        return unlessEnded(() -> {
            if (held.beginSave(request)) {
                name = save.name();
                inRequest = save.entries().size();
                waiting = new CompletableFuture<>();
                send(request);
            }
        });
    }

    @Override
    public CompletableFuture<Void> fail(Throwable why) {
        return unlessEnded(() -> held.failed(why));
    }

    @Override
    public CompletableFuture<Void> handOver() {
        return unlessEnded(held::handOver);
    }

    @Override
    public CompletableFuture<Void> restartTimeout() {
        return unlessEnded(held::restartTimeoutUnlessOverdue);
    }

    @Override
    public boolean isStopping() {
        return loop.isStopped();
    }

    @Override
    public void report(Progress newest) {
        progress.report(newest);
    }

    private CompletableFuture<Void> unlessEnded(Runnable action) {
        if (thread.isCurrent()) {
            JobInterruptedError why =
                    new JobInterruptedError("a checkpoint blocks, so a callback of the client must not store one");
            if (!ended) {
                held.failed(why);
            }
            throw why;
        }
        return CompletableFuture.completedFuture(action)
                .thenComposeAsync(
                        onClientThread -> {
                            if (!ended) {
                                onClientThread.run();
                            }
                            return waiting;
                        },
                        thread);
    }

    boolean isWaiting() {
        return !waiting.isDone();
    }

    /** Returns the name of the last checkpoint. */
    String name() {
        return name;
    }

    /** Returns whether this run has stored a checkpoint. */
    boolean hasAdvanced() {
        return advanced;
    }

    ProgressReports progress() {
        return progress;
    }

    /** Makes the checkpoint that waits, and all later ones, throw this unchecked exception or error. */
    void end(Throwable why) {
        ended = true;
        held.item().run().end(why);
        waiting.complete(null);
    }

    void end() {
        end(new JobInterruptedError("this delivery of the job has ended"));
    }

    /** Sends the waiting checkpoint, also after a refusal. Its lease stays valid, so a second execution would repeat its pushes. */
    void send(SplitRequest split) {
        if (!ended) {
            QueueCommand request = split.current();
            boolean part = split.isPart();
            inFlight = (request instanceof QueueCommand.Transaction && !part
                            ? loop.requests().sendAtMostOnce(request, cluster)
                            : loop.requests().send(request, cluster))
                    .thenAccept(outcome -> answered(outcome, part))
                    .exceptionally(loop::broken);
        }
    }

    /** Sends the pushes of the effects that the run has committed, since a later run may not reach them. After the run's end. */
    CompletableFuture<Void> pushCommitted(LastPushes.Job job) {
        PendingOutput output = held.item().run().output();
        if (notSaved.stream().noneMatch(PendingOutput.Entry::isCommitted)
                && output.entries(PendingOutput.Entry::isCommitted).isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        inFlight = inFlight.thenCompose(answered -> {
            synchronized (output) {
                notSaved.addAll(output.entries(PendingOutput.Entry::isCommitted));
                output.remove(PendingOutput.Entry::isCommitted);
            }
            notSaved.removeIf(entry -> !entry.isCommitted());
            LastPushes.Refusals refusals =
                    (lost, answer) -> loop.log(() -> LoggedWork.notPushed(held.item(), lost, Answers.failure(answer)));
            return new LastPushes(loop.requests(), refusals, held.item(), cluster, job, notSaved).send(knowsSerials);
        });
        return inFlight;
    }

    private void answered(Outcome outcome, boolean part) {
        if (!part && !(outcome instanceof Outcome.Rejected)) {
            boolean applied = outcome instanceof Outcome.Applied;
            notSaved.subList(0, inRequest).removeIf(entry -> applied || !entry.isOwed());
            knowsSerials &= applied && !ended;
        }
        if (ended) {
            return;
        }
        if (outcome instanceof Outcome.Applied && part) {
            held.partStored();
        } else if (outcome instanceof Outcome.Applied) {
            advanced = true;
            loop.loneRuns().endTurn(held);
            held.restartTimeout();
            waiting.complete(null);
        } else if (!(outcome instanceof Outcome.Rejected refusal)) {
            held.interrupted(new JobInterruptedError(
                    "it is unknown whether checkpoint '" + name + "' is stored; the next delivery will know"));
        } else if (refusal.reason() == Reason.LEASE_LOST) {
            held.leaseLost(refusal);
        } else {
            held.refused(refusal);
        }
    }

    private void reported(Outcome outcome) {
        if (isRefused(outcome, Reason.LEASE_LOST)) {
            held.leaseLost(outcome);
        }
    }
}
