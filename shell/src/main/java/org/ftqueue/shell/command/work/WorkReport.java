package org.ftqueue.shell.command.work;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.GroupHoldText;
import org.ftqueue.internal.worker.JobRun;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.StatusLine;

/**
 * What is told while programs run. People see what they print, what failed, and on a terminal a line that says how it goes; a
 * pipe gets what they print; JSON and CSV have a row for each item. Only the methods that say so wait for a reader. Safe for
 * use by many threads.
 */
final class WorkReport implements WorkListener, AutoCloseable {
    private static final int LONGEST_NAME = 40;

    private final Output output;
    private final ErrorLines errors;
    private final Optional<StatusLine> status;

    private final boolean showsBodies;
    private final boolean posts;
    private final Printer out = Printer.start("work-output", this::unwritten);
    private final Printer err = Printer.start("work-errors", this::unwritten);
    private final Map<WorkItem, Long> startNanos = new LinkedHashMap<>();
    private final CompletableFuture<RuntimeException> unread = new CompletableFuture<>();
    private final CompletableFuture<RuntimeException> resultQueueGone = new CompletableFuture<>();
    private long done;
    private long failed;
    private long lost;
    private long dead;
    private boolean titled;

    /**
     * How a run ended.
     *
     * @param counted whether it used up a delivery
     */
    private record End(
            String outcome,
            Optional<Throwable> why,
            Optional<Duration> delay,
            boolean counted,
            Optional<Label> deadLetters) {

        static End of(String outcome) {
            return new End(outcome, Optional.empty(), Optional.empty(), true, Optional.empty());
        }
    }

    /**
     * Starts the threads that print.
     *
     * @param status where somebody watches
     * @param showsBodies whether standard error is a terminal; a log must get no bodies, which can hold secrets
     * @param posts whether jobs go to a route, whose requests cannot be terminated
     */
    WorkReport(Output output, Optional<StatusLine> status, boolean showsBodies, boolean posts) {
        this.showsBodies = showsBodies;
        this.posts = posts;
        this.output = output;
        this.errors = new ErrorLines(output.err());
        this.status = status;
    }

    /** Completes when the output cannot be written, usually because its reader has gone. */
    CompletableFuture<RuntimeException> unread() {
        return unread;
    }

    /** The last line of a worker whose runs did not all succeed. */
    synchronized Optional<String> failures() {
        long all = failed + lost + dead;
        String runs = all + " of " + (done + all) + " runs failed";
        if (dead > 0) {
            return Optional.of(
                    runs + "; " + dead + (dead == 1 ? " item is now a dead letter" : " items are now dead letters"));
        }
        return all == 0 ? Optional.empty() : Optional.of(lost > 0 ? runs : runs + "; their items will be redelivered");
    }

    /** Waits for the readers of both streams. Always throws if the thread is interrupted. */
    void awaitWritten() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        isWrittenWithin(Long.MAX_VALUE);
    }

    /** Waits at most so many milliseconds for the reader of each stream. */
    boolean isWrittenWithin(long millis) throws InterruptedException {
        return out.await(millis) && err.await(millis);
    }

    // ---- from the programs

    synchronized void started(WorkItem item) {
        startNanos.put(item, System.nanoTime());
        show();
    }

    /** Takes what a program printed, unless that is pushed. The future completes when it is written, and never if that fails. */
    CompletableFuture<Void> printed(byte[] text) {
        CompletableFuture<Void> written = new CompletableFuture<>();
        boolean data = output.format().isData();
        say(data ? err : out, () -> {
            if (data) {
                writeError(text);
            } else {
                output.write(text);
            }
            written.complete(null);
        });
        return written;
    }

    /** What a program printed on its standard error. */
    void complained(byte[] text) {
        say(err, () -> writeError(text));
    }

    private void writeError(byte[] text) {
        output.err().write(text, 0, text.length);
        output.err().flush();
    }

    // ---- from the worker

    @Override
    public synchronized void done(WorkItem item) {
        done++;
        row(item, End.of("done"));
    }

    @Override
    public synchronized void failed(WorkItem item, Throwable why, Duration delay) {
        failed++;
        remark(name(item) + " failed: " + reason(why) + "; " + again(delay));
        row(item, new End("failed", Optional.of(why), Optional.of(delay), true, Optional.empty()));
    }

    @Override
    public synchronized void returned(WorkItem item, Throwable why, Duration delay) {
        failed++;
        remark(name(item) + " goes back uncounted: " + reason(why) + "; " + again(delay));
        row(item, new End("failed", Optional.of(why), Optional.of(delay), false, Optional.empty()));
        // A route names its own queues, so one wrong job must not end the worker.
        if (!posts && why instanceof RejectedException refusal && refusal.reason() == Reason.NO_SUCH_QUEUE) {
            resultQueueGone.complete(refusal);
        }
    }

    /** Completes with the rejection when the queue of {@code --to} was destroyed. Every further run would be in vain. */
    CompletableFuture<RuntimeException> resultQueueGone() {
        return resultQueueGone;
    }

    @Override
    public synchronized void dead(WorkItem item, Throwable why, Optional<Label> deadLetters) {
        dead++;
        String where = deadLetters.map(label -> " in '" + label + "'").orElse("");
        remark(name(item) + " failed: " + reason(why) + "; it is now a dead letter" + where
                + GroupHoldText.afterDeath(item.groupHold()));
        row(item, new End("dead", Optional.of(why), Optional.empty(), true, deadLetters));
    }

    @Override
    public synchronized void lost(WorkItem item) {
        lost++;
        remark(name(item)
                + " does not count: its lease was lost; the item was delivered again, dead-lettered, deleted or"
                + " purged");
        row(item, End.of("lost"));
    }

    @Override
    public synchronized void stopped(WorkItem item) {
        remark(name(item) + " has stopped, and goes on from its checkpoints");
        row(item, new End("stopped", Optional.empty(), Optional.of(Duration.ZERO), false, Optional.empty()));
    }

    @Override
    public synchronized void cancelled(WorkItem item) {
        remark(name(item) + JobRun.of(item).cancellation());
        row(item, End.of("cancelled"));
    }

    @Override
    public void checkpointBlocked(WorkItem item, String name, Throwable why) {
        waits(item, "checkpoint '" + name + "' of " + name(item) + " cannot be stored yet: ", why);
    }

    @Override
    public void blocked(WorkItem item, Throwable why) {
        waits(item, name(item) + " is done, but its result cannot be pushed: ", why);
    }

    private void waits(WorkItem item, String what, Throwable why) {
        remark(what + why.getMessage() + "; the worker keeps the lease and tries again (queue " + item.queue() + ")");
    }

    @Override
    public void queueHeldBack(String why, boolean forSpace) {
        remark(why);
    }

    @Override
    public void leftInQueue(String why) {
        remark(why);
    }

    @Override
    public void deploymentBroken(String why, Throwable fault) {
        remark(why + ": " + reason(fault));
    }

    @Override
    public void resultNotKept(WorkItem item, String why) {
        remark(name(item) + " is done, but its " + (posts ? "result" : "output") + " is not kept: " + why);
    }

    @Override
    public void unsettled(WorkItem item) {
        remark(name(item) + " may be delivered again"
                + (posts ? " when its lease expires" : ": the cluster has not confirmed its settlement"));
    }

    @Override
    public void overdue(WorkItem item) {
        if (!posts) {
            remark(name(item) + " runs longer than --timeout allows; it is terminated");
        }
    }

    @Override
    public void disconnected(String why) {
        remark(why + "; retrying");
    }

    @Override
    public void stalled(String why) {
        remark(why);
    }

    @Override
    public void connected() {
        remark("the cluster answers again");
    }

    @Override
    public void workerFailed(RuntimeException why) {
        // The command ends with it.
    }

    /** Ctrl-C was pressed. */
    synchronized void finishing() {
        if (!startNanos.isEmpty()) {
            remark("finishing " + startNanos.size() + "; Ctrl-C again "
                    + (posts
                            ? "exits, and delays their items until after their deadlines"
                            : "terminates them and releases their items"));
        }
    }

    /** When all has ended. People get a summary. */
    @Override
    public synchronized void close() {
        out.close();
        err.close();
        status.ifPresent(line -> {
            line.close();
            output.remark(counts());
        });
    }

    // ---- lines and rows

    void remark(String line) {
        say(err, () -> errors.failure(line));
    }

    private void say(Printer printer, Runnable print) {
        printer.add(() -> {
            status.ifPresent(StatusLine::clear);
            print.run();
        });
    }

    private void unwritten(Throwable why) {
        unread.complete(why instanceof RuntimeException gone ? gone : Failures.of(why));
    }

    private void row(WorkItem item, End end) {
        Long began = startNanos.remove(item);
        show();
        if (!output.format().isData()) {
            return;
        }
        long millis = began == null ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        Result row = Result.one(
                Field.everywhere("item", item.bytes()),
                Field.everywhere("outcome", end.outcome()),
                Field.onlyData("lease", item.lease().toString()),
                Field.onlyData("delivery", item.deliveries()),
                Field.onlyData("millis", millis),
                Field.onlyData("exitCode", posts ? OptionalInt.empty() : exitCode(end)),
                Field.onlyData("reason", end.why().map(WorkReport::reason)),
                Field.onlyData("delayMillis", end.delay().map(Duration::toMillis)),
                Field.onlyData("id", item.id()),
                Field.onlyData("queue", JobRun.of(item).queue()),
                Field.onlyData("counted", end.counted()),
                Field.onlyData("deadLetters", end.deadLetters()),
                Field.onlyJson("idempotencyKey", item.idempotencyKey()));
        say(out, titled ? () -> output.printNext(row) : () -> output.print(row));
        titled = true;
    }

    private static OptionalInt exitCode(End end) {
        if (end.outcome().equals("done")) {
            return OptionalInt.of(0);
        }
        return end.why()
                .flatMap(WorkReport::ofProgram)
                .map(ProgramFailure::code)
                .orElse(OptionalInt.empty());
    }

    private static Optional<ProgramFailure> ofProgram(Throwable why) {
        return Stream.of(why, why.getCause())
                .filter(ProgramFailure.class::isInstance)
                .map(ProgramFailure.class::cast)
                .findFirst();
    }

    /** Without the program's standard error, which was shown already. */
    static String reason(Throwable why) {
        return why instanceof InterruptedException
                ? "it was terminated"
                : ofProgram(why).map(ProgramFailure::getMessage).orElse(String.valueOf(why.getMessage()));
    }

    /** The last digits of a delay with jitter tell nothing. */
    private static String again(Duration delay) {
        long millis = delay.toMillis();
        long unit = millis < 1_000 ? 1 : millis < 120_000 ? 1_000 : 60_000;
        return millis == 0
                ? "ready again"
                : "again in " + Durations.format(Duration.ofMillis((millis + unit / 2) / unit * unit));
    }

    private String counts() {
        return done + " done, " + (failed + lost) + " failed" + (dead == 0 ? "" : ", " + dead + " dead");
    }

    private void show() {
        status.ifPresent(line -> line.show(text()));
    }

    private String text() {
        String running = startNanos.isEmpty() ? "waiting for items" : startNanos.size() + " running";
        StringBuilder text = new StringBuilder(running + ", " + counts());
        startNanos
                .keySet()
                .forEach(
                        item -> text.append(text.indexOf(":") < 0 ? ": " : ", ").append(body(item)));
        return text.toString();
    }

    private String name(WorkItem item) {
        return "item " + item.id() + (showsBodies ? " (" + body(item) + ")" : "");
    }

    private static String body(WorkItem item) {
        String text = item.text();
        return "'" + (text.length() > LONGEST_NAME ? text.substring(0, LONGEST_NAME - 1) + "…" : text) + "'";
    }
}
