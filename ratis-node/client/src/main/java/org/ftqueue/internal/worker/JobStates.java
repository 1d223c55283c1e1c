package org.ftqueue.internal.worker;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.connection.Answers;
import org.ftqueue.internal.connection.ClientAttachments;
import org.ftqueue.internal.connection.ClientAttachments.Seen;
import org.ftqueue.internal.connection.Requests;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.queue.SentReport;
import org.ftqueue.internal.wire.queue.TransactionOps;

/** Asks the cluster about its jobs and its identity. For FTQueue's own libraries, not for applications. Thread-safe. */
public final class JobStates {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Requests client;

    JobStates(Requests client) {
        this.client = client;
    }

    /** Asks for an item's status. The future completes on the client's thread, and never exceptionally. */
    public CompletableFuture<Answer> of(Label queue, ItemId id) {
        return client.read(new QueueCommand.Query.Status(QueueRef.of(queue), id));
    }

    /** Returns whether the application has closed the client. */
    public boolean isClosed() {
        return client.dispatcher().isClosed();
    }

    /** Returns the state of this type that another module keeps for the client. */
    public <T> T attachment(Class<T> type, Supplier<T> first) {
        return type.cast(shared().byType.computeIfAbsent(type, absent -> first.get()));
    }

    /** Asks which of up to 1,000 serials are sent. Blocks, and throws the client's exceptions. */
    public SentReport sent(List<Long> serials) {
        return report(client.read(new QueueCommand.Query.Sent(serials)).join());
    }

    /** Returns a recent report without serials. Blocks and throws as {@link #sent} only if it has none. */
    public SentReport recentReport() {
        Seen seen = shared().seen;
        long nowNanos = Clock.system().monotonicNanos();
        if (seen == null) {
            return remember(askForReport().join());
        } else if (nowNanos - seen.atNanos() > FRESH_NANOS) {
            shared().seen = new Seen(seen.report(), nowNanos);
            if (seen.report().setId() == 0) {
                return askForReport()
                        .thenApply(this::remember)
                        .exceptionally(away -> seen.report())
                        .join();
            }
            var unused = askForReport().thenAccept(this::remember);
        }
        return seen.report();
    }

    /** Returns the {@link SentReport#setId} of a {@link #recentReport}; 0 in a sequencer group, which has none. */
    public long setId() {
        try {
            return recentReport().setId();
        } catch (RejectedException e) {
            if (e.reason() != Reason.NOT_YET) {
                throw e;
            }
            return 0;
        }
    }

    /** As {@link #recentReport}, and gives the cluster's set an id if it has none. */
    public SentReport namedReport() {
        SentReport known = recentReport();
        if (known.setId() != 0) {
            return known;
        }
        execute(new SendOnce(1 + (Randomness.system().bits64() >>> 2), 0, false));
        return remember(askForReport().join());
    }

    /** Executes a command. Blocks, and throws the client's exceptions. */
    public void execute(QueueCommand command) {
        Answers.applied(client.submit(command).join());
    }

    Requests client() {
        return client;
    }

    private CompletableFuture<Answer> askForReport() {
        return client.read(new QueueCommand.Query.Sent(List.of()));
    }

    private SentReport remember(Answer answer) {
        SentReport report = report(answer);
        shared().seen = new Seen(report, Clock.system().monotonicNanos());
        return report;
    }

    private static SentReport report(Answer answer) {
        return TransactionOps.SENT.decodeReply(Answers.applied(answer).reply());
    }

    private ClientAttachments shared() {
        return client.dispatcher().session().ofJobs();
    }
}
