package org.ftqueue.outbox.once;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.worker.JobStates;

/**
 * Deletes the rows of {@code ftq_once} whose jobs had ended at two checks, with the row's {@code keep_ms} between them. The second check
 * finds a job that a restore has brought back. A row that names another cluster stays. Any number of workers may do so at once.
 *
 * @param problems gets the reason for each row whose jobs cannot be looked up; such a row stays
 */
record OnceCleanup(OnceDatabase database, JobStates states, Consumer<String> problems) {
    private static final int ROUND_ROWS = 500;

    /** An answer has the job's body, and shares its connection with the worker's acknowledgements. */
    private static final int MAX_IN_FLIGHT = 64;

    private enum State {
        ENDED,
        MAY_RUN,
        NO_ANSWER
    }

    /** Checks some due rows. Returns whether more are due, and no other worker is checking the same ones. Blocks. */
    boolean round() throws SQLException {
        long setId = states.setId();
        List<OnceTable.Due> due = database.autoCommitted(table -> table.due(setId, ROUND_ROWS));
        Semaphore window = new Semaphore(MAX_IN_FLIGHT);
        List<CompletableFuture<State>> answers = due.stream()
                .map(row -> row.jobs().namesOtherClusterThan(setId)
                        ? CompletableFuture.completedFuture(State.MAY_RUN)
                        : ask(row.jobs(), window))
                .toList();
        Map<OnceTable.Verdict, List<OnceTable.Due>> changes = new LinkedHashMap<>();
        for (int i = 0; i < due.size(); i++) {
            OnceTable.Due row = due.get(i);
            verdict(row, answers.get(i).join())
                    .ifPresent(verdict -> changes.computeIfAbsent(verdict, change -> new ArrayList<>())
                            .add(row));
        }
        if (changes.isEmpty() && !due.isEmpty()) {
            problems.accept("the cluster does not tell the status of their jobs");
        }
        int changed = 0;
        for (Map.Entry<OnceTable.Verdict, List<OnceTable.Due>> change : changes.entrySet()) {
            changed += database.autoCommitted(table -> table.apply(change.getKey(), change.getValue()));
        }
        return due.size() == ROUND_ROWS && changed >= ROUND_ROWS / 2;
    }

    private static Optional<OnceTable.Verdict> verdict(OnceTable.Due row, State state) {
        return switch (state) {
            case ENDED -> Optional.of(row.ended() ? OnceTable.Verdict.DELETE : OnceTable.Verdict.MARK_ENDED);
            case MAY_RUN -> Optional.of(OnceTable.Verdict.CHECK_AGAIN);
            case NO_ANSWER -> Optional.empty();
        };
    }

    private CompletableFuture<State> ask(RowJobs jobs, Semaphore window) {
        CompletableFuture<State> all = CompletableFuture.completedFuture(State.ENDED);
        try {
            for (RowJobs.Job job : jobs.list()) {
                window.acquireUninterruptibly();
                CompletableFuture<State> one = states.of(job.queue(), job.id()).thenApply(answer -> {
                    window.release();
                    return stateOf(job, answer.outcome());
                });
                all = all.thenCombine(one, (earlier, next) -> earlier == State.ENDED ? next : earlier);
            }
            return all;
        } catch (IllegalArgumentException e) {
            problems.accept("the column jobs cannot be read: " + e.getMessage());
            return CompletableFuture.completedFuture(State.MAY_RUN);
        }
    }

    private State stateOf(RowJobs.Job job, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            QueuedItem item = JobOps.STATUS.decodeReply(applied.reply());
            return item.state() != ItemState.DONE
                            && !item.cancelled()
                            && item.idempotencyKey().equals(job.idempotencyKey())
                    ? State.MAY_RUN
                    : State.ENDED;
        } else if (outcome instanceof Outcome.Rejected refusal) {
            return switch (refusal.reason()) {
                case ITEM_GONE, NO_SUCH_ITEM, NO_SUCH_QUEUE ->
                    refusal.detail().orElse(null) instanceof RejectionDetail.Moved ? State.MAY_RUN : State.ENDED;
                case ACCESS_DENIED, NOT_YET, MALFORMED, UNKNOWN -> {
                    problems.accept("the status of jobs in queue '" + job.queue() + "' is refused: " + refusal.hint());
                    yield State.MAY_RUN;
                }
                default -> State.NO_ANSWER;
            };
        }
        return State.NO_ANSWER;
    }
}
