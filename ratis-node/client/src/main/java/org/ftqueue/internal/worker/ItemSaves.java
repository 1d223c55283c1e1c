package org.ftqueue.internal.worker;

import static org.ftqueue.internal.connection.Answers.isRefused;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.client.JobInterruptedError;
import org.ftqueue.internal.env.EventThread;

/** Sends the checkpoints and the progress of a {@link HeldItem}. Confined to the client's thread, but for the methods of the holder. */
final class ItemSaves implements JobSteps.Holder {
    private final WorkLoop loop;
    private final HeldItem held;
    private final EventThread thread;
    private final int cluster;
    private final ProgressReports progress;

    /** The handler waits for it unless it is done. */
    private CompletableFuture<Void> waiting = CompletableFuture.completedFuture(null);

    private String name = "";
    private boolean advanced;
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
        return unlessEnded(() -> {
            if (held.beginSave(save.request())) {
                name = save.name();
                waiting = new CompletableFuture<>();
                send(save.request());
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
    void send(QueueCommand request) {
        if (!ended) {
            var unused = (request instanceof QueueCommand.Transaction
                            ? loop.requests().sendAtMostOnce(request, cluster)
                            : loop.requests().send(request, cluster))
                    .thenAccept(this::answered)
                    .exceptionally(loop::broken);
        }
    }

    private void answered(Outcome outcome) {
        if (ended) {
            return;
        }
        if (outcome instanceof Outcome.Applied) {
            advanced = true;
            loop.loneRuns().endLimit(held);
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
