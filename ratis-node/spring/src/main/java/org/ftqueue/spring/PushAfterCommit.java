package org.ftqueue.spring;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.worker.JobRun;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;

/**
 * Sends the pushes of a transaction while the outbox is switched off. Spring releases the connection only after its last callback, so no request of the
 * application waits here for the cluster. The client keeps the order of a thread's commands, and waits for their answers when it is closed. Thread-safe.
 */
final class PushAfterCommit {
    private static final Log LOG = LogFactory.getLog(FtqTemplate.class);
    private static final int MAX_MIB = 64;

    /** An estimate of what the client holds for a command besides its bytes. */
    private static final long OVERHEAD_BYTES = 1 << 10;

    private final Declarations declarations;
    private final AtomicLong unconfirmedBytes = new AtomicLong();
    private final Executor repeats = new ThreadPoolExecutor(
            0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("ftq-push-after-commit"));

    /** The declared queues that no push has reached yet; null until the first push. */
    private volatile @Nullable Set<Label> unreached;

    PushAfterCommit(Declarations declarations) {
        this.declarations = declarations;
    }

    /** Sends the push if this thread's transaction commits. Throws {@link IllegalStateException} if too many pushes wait. */
    void register(Label queue, QueueCommand.Push push) {
        requireSpace();
        AfterCommit.register("a job for queue '" + queue + "'", () -> send(queue, push));
    }

    /** As {@link #register}, for a callback of a transaction that has ended. */
    void sendNow(Label queue, QueueCommand.Push push) {
        requireSpace();
        send(queue, push);
    }

    private void requireSpace() {
        if (unconfirmedBytes.get() >= MAX_MIB << 20) {
            throw new IllegalStateException(
                    MAX_MIB + " MiB of committed jobs wait for the cluster; try again when it answers");
        }
    }

    private void send(Label queue, QueueCommand.Push push) {
        Set<Label> missing = unreached();
        if (missing.contains(queue)) {
            // The declarations run in the background. A push that was repeated after them would lose its place.
            var unused = declarations.client().create(queue).handle((id, toldByThePush) -> true);
        }
        long bytes = QueueOps.encode(push).length + OVERHEAD_BYTES;
        unconfirmedBytes.addAndGet(bytes);
        var unused = request(push).whenComplete((stored, failure) -> {
            Throwable why = failure instanceof CompletionException ? failure.getCause() : failure;
            if (why instanceof RejectedException refusal && refusal.reason() == Reason.NO_SUCH_QUEUE) {
                repeats.execute(() -> {
                    repeatIfDeclared(queue, push, refusal);
                    unconfirmedBytes.addAndGet(-bytes);
                });
                return;
            }
            unconfirmedBytes.addAndGet(-bytes);
            if (why == null) {
                missing.remove(queue);
            } else {
                lost(queue, why);
            }
        });
    }

    private CompletableFuture<?> request(QueueCommand.Push push) {
        RunningJob job = RunningJob.onThisThread().filter(RunningJob::holdsOnce).orElse(null);
        if (job != null) {
            // A separate transaction has committed inside once, where the client refuses pushes. So this one waits.
            return CompletableFuture.runAsync(
                    () -> JobRun.of(job.item()).states().execute(push), Runnable::run);
        }
        return declarations.client().push(push.queue(), push.items(), push.options());
    }

    private Set<Label> unreached() {
        Set<Label> queues = unreached;
        if (queues == null) {
            queues = ConcurrentHashMap.newKeySet();
            try {
                queues.addAll(declarations.queues());
                unreached = queues;
            } catch (BeansException stillStarting) {
                // A bean pushes while it is created. If the queue is missing, the push is repeated.
            }
        }
        return queues;
    }

    private void repeatIfDeclared(Label queue, QueueCommand.Push push, RejectedException why) {
        try {
            if (declarations.queues().contains(queue)) {
                declarations.declareForUse(queue);
                Blocking.get(request(push));
            } else {
                lost(queue, why);
            }
        } catch (RuntimeException again) {
            lost(queue, again);
        }
    }

    private static void lost(Label queue, Throwable why) {
        LOG.error(
                "a transaction has ended, but its job for queue '" + queue
                        + "' may be lost; a push to the outbox prevents this",
                why);
    }
}
