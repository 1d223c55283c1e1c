package org.ftqueue.shell.command.work;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkerFaultException;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.internal.worker.RemoteWork;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.RunSocket;

/**
 * Runs the program for an item: the item is its standard input, exit code 0 means that the work is done.
 *
 * @param rejectOn the exit codes that make a dead letter at once
 */
record ItemProgram(Program program, OutputUse use, Set<Integer> rejectOn, WorkReport report, StopSignals signals)
        implements RemoteWork.Handler {

    /**
     * A supervisor may signal the worker and its programs together. So a failure waits this long for the worker's own signal, after
     * which it does not count; longer if the signal itself ended the program.
     */
    private static final long SIGNAL_MILLIS = 50;

    private static final long LIKELY_SIGNAL_MILLIS = 1_000;

    private static final String UNREAD = "the output of 'ftq work' is not read";

    @Override
    public void handle(WorkItem item) throws ProgramFailure {
        Results results = use.newResults();
        ErrorTail errors = new ErrorTail(new WholeLines(report::complained), program.secrets());
        ReaderWaits waits = new ReaderWaits(System::nanoTime);
        AtomicReference<CompletableFuture<Void>> lastWrite = new AtomicReference<>();
        try (RunSocket socket = program.newSocket()) {
            Printed output = use.target(results, new WholeLines(text -> lastWrite.set(report.printed(text))));
            ProgramRun run = start(item, waits, socket);
            run.await(output, errors, () -> {
                Optional<List<String>> request = socket.poll();
                if (request.isPresent()) {
                    run.catchUp(output);
                }
                waits.await(report::awaitWritten);
                request.ifPresent(words -> socket.answer(serve(words, item, results)));
            });
            awaitLastOutput(Optional.ofNullable(lastWrite.get()));
        } catch (ProgramFailure failure) {
            fail(item, failure.withErrors(errors.text()), waits);
        } catch (InterruptedException ended) {
            if (waits.heldUpTheRun()) {
                throw new WorkerFaultException(UNREAD).intermittent();
            }
            throw ProgramFailure.of("it was terminated").withErrors(errors.text());
        } catch (IOException ownFault) {
            throw new WorkerFaultException(Failures.of(ownFault).getMessage());
        }
        // The program has finished by itself, so an interrupt that came meanwhile has cut nothing short.
        Thread.interrupted();
        use.addTo(item, results);
    }

    /** Returns the answer to a request of the program. An exception ends the program while it waits for that answer. */
    private String serve(List<String> words, WorkItem item, Results results) {
        if (words.size() >= 3 && words.size() % 2 == 1 && words.get(0).equals(RunSocket.CHECKPOINT)) {
            if (report.unread().isDone()) {
                throw new WorkerFaultException(UNREAD).intermittent();
            }
            use.addSoFar(item, results);
            for (int i = 3; i < words.size(); i += 2) {
                item.push(words.get(i), words.get(i + 1));
            }
            item.checkpoint(words.get(1), words.get(2));
        } else if (words.size() == 4 && words.get(0).equals(RunSocket.PROGRESS)) {
            item.progress(Long.parseLong(words.get(1)), Long.parseLong(words.get(2)), words.get(3));
        } else {
            return "'ftq work' does not know this request; use the same version of ftq in its program";
        }
        return RunSocket.ACCEPTED;
    }

    /**
     * Delays the acknowledgement until the output is written. Standard output that is only in the backlog would be lost with the
     * worker, so then the item goes back.
     *
     * @param lastWrite of the run's standard output; empty if none was to be written
     */
    private void awaitLastOutput(Optional<CompletableFuture<Void>> lastWrite) {
        try {
            report.awaitWritten();
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        // The last write may have succeeded after an earlier one failed.
        if (lastWrite.isPresent()
                && (!lastWrite.get().isDone() || report.unread().isDone())) {
            throw new WorkerFaultException(UNREAD).intermittent();
        }
    }

    private ProgramRun start(WorkItem item, ReaderWaits waits, RunSocket socket) throws IOException {
        try {
            // Without a backlog this does not look for an interrupt, which the run will then find.
            waits.await(() -> report.isWrittenWithin(Long.MAX_VALUE));
        } catch (InterruptedException ended) {
            throw new WorkerFaultException(UNREAD).intermittent();
        }
        Map<String, String> variables = ItemVariables.of(
                item.id(),
                item.idempotencyKey(),
                item.deliveries(),
                JobRun.of(item).queue(),
                item.group(),
                item.batch(),
                item.attributes());
        variables.put(RunSocket.LEASE_VARIABLE, item.lease().toString());
        variables.put(ItemVariables.CHECKPOINTS, new Checkpoints(item.checkpoints()).toJson());
        variables.put(RunSocket.VARIABLE, socket.file().toString());
        ProgramRun run = program.start(item.bytes(), variables);
        report.started(item);
        return run;
    }

    private void fail(WorkItem item, ProgramFailure failure, ReaderWaits waits) throws ProgramFailure {
        if (rejectOn.contains(failure.code().orElse(0))) {
            throw new PermanentFailureException(failure.toString(), failure);
        }
        // A program may have a timeout of its own, and any exit code for it.
        boolean heldUp = failure.code().isPresent() && waits.heldUpTheRun();
        if (heldUp) {
            throw new WorkerFaultException(UNREAD + "; " + failure, failure).intermittent();
        }
        if (failure.isNotRunnable()) {
            throw new WorkerFaultException(failure.toString(), failure);
        }
        signals.await(failure.isStopSignal() ? LIKELY_SIGNAL_MILLIS : SIGNAL_MILLIS);
        throw failure;
    }
}
