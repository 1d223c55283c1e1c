package org.ftqueue.it.load.work;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.Answer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.load.KnownOutcomes;

/** A process that has work or does it: writes down each operation, with its outcome. One thread at a time but for {@link #close}. */
public final class WorkClient implements RecordedWork {
    private final WorkRecorder recorder;
    private final FtqClient client;
    private final KnownOutcomes outcomes;
    private final UnaryOperator<Outcome> asRecorded;
    private final int number;
    private long operations;

    WorkClient(ClientOptions options, WorkRecorder recorder) {
        this(FtqClient.connect(options), recorder, UnaryOperator.identity());
    }

    /**
     * Uses a client, and closes it in the end.
     *
     * @param asRecorded turns each outcome into the one that the history gets
     */
    public WorkClient(FtqClient client, WorkRecorder recorder, UnaryOperator<Outcome> asRecorded) {
        this.recorder = recorder;
        this.client = client;
        this.asRecorded = asRecorded;
        this.outcomes = new KnownOutcomes(client);
        this.number = recorder.nextClient();
    }

    @Override
    public CompletableFuture<Ending> send(WorkOperation operation) {
        long invoked = recorder.now();
        if (operation instanceof WorkOperation.Read read) {
            return recordOutcome(
                    read, invoked, client.read(WorkTranslation.query(read)).thenApply(Answer::outcome));
        }
        return record(operation, invoked, client.submit(WorkTranslation.command(operation)));
    }

    /** What there was to take; waits so long for something. Attempts on the way that found nothing are not in the history. */
    @Override
    public List<Result.Delivery> take(WorkOperation.Take take, Duration wait) {
        long invoked = recorder.now();
        QueueCommand command = WorkTranslation.command(take);
        CompletableFuture<Answer> submitted = command instanceof QueueCommand.TakeItems withRecords
                ? client.takeWaiting(withRecords, wait)
                : client.takeWaiting((QueueCommand.Take) command, wait);
        Ending ending = record(take, invoked, submitted).join();
        return ending instanceof Ending.Answered answered && answered.result() instanceof Result.Given given
                ? given.deliveries()
                : List.of();
    }

    /** Performs an operation without which the history cannot be judged. */
    public void require(WorkOperation operation) {
        Ending ending = perform(operation);
        if (!(ending instanceof Ending.Answered answered) || answered.result() instanceof Result.Rejected) {
            throw new IllegalStateException("'" + operation + "' was not applied: " + ending);
        }
    }

    /** Returns the listed items; none if the listing got no answer. */
    List<Result.Row> list(WorkOperation.ListItems list) {
        return perform(list) instanceof Ending.Answered answered && answered.result() instanceof Result.Listed listed
                ? listed.rows()
                : List.of();
    }

    private CompletableFuture<Ending> record(
            WorkOperation operation, long invoked, CompletableFuture<Answer> submitted) {
        return recordOutcome(operation, invoked, outcomes.of(WorkTranslation.command(operation), submitted));
    }

    private CompletableFuture<Ending> recordOutcome(
            WorkOperation operation, long invoked, CompletableFuture<Outcome> known) {
        long id = ++operations;
        return known.thenApply(outcome -> {
            Ending ending = Ending.of(
                    asRecorded.apply(outcome), recorder.now(), reply -> WorkTranslation.result(operation, reply));
            recorder.record(new WorkEvent(number, id, invoked, operation, ending));
            return ending;
        });
    }

    public FtqClient library() {
        return client;
    }

    /** Drops the connection without a word, as a process that is killed does. What is on its way is recorded as unknown. */
    @Override
    public void close() {
        outcomes.giveUp();
        client.abort();
    }
}
