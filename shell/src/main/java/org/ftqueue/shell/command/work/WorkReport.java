package org.ftqueue.shell.command.work;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.shell.environment.Durations;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;

/**
 * What is told while programs run. People see what they print, what failed, and on a terminal a line that says how it goes; a
 * pipe gets what they print; JSON and CSV have a row for each item. Safe for use by many threads.
 */
final class WorkReport implements WorkListener {
    private static final int LONGEST_NAME = 40;

    private final Output output;
    private final ErrorLines errors;
    private final Optional<StatusLine> status;
    private final Map<WorkItem, Long> startNanos = new LinkedHashMap<>();
    private final CompletableFuture<RuntimeException> unread = new CompletableFuture<>();
    private long done;
    private long failed;
    private boolean titled;

    /** @param status where somebody watches */
    WorkReport(Output output, Optional<StatusLine> status) {
        this.output = output;
        this.errors = new ErrorLines(output.err());
        this.status = status;
    }

    /** Completes when the reader of the output has gone. */
    CompletableFuture<RuntimeException> unread() {
        return unread;
    }

    synchronized long failed() {
        return failed;
    }

    synchronized long ended() {
        return done + failed;
    }

    // ---- from the programs

    synchronized void started(WorkItem item) {
        startNanos.put(item, System.nanoTime());
        show();
    }

    /** What a program printed, unless that is pushed. */
    synchronized void printed(byte[] text) {
        if (output.format().isData()) {
            complained(text);
        } else {
            say(() -> output.write(text));
        }
    }

    /** What a program printed on its standard error. */
    synchronized void complained(byte[] text) {
        say(() -> {
            output.err().write(text, 0, text.length);
            output.err().flush();
        });
    }

    // ---- from the worker

    @Override
    public synchronized void done(WorkItem item) {
        done++;
        row(item, "done", Optional.empty(), Optional.empty());
    }

    @Override
    public synchronized void failed(WorkItem item, Throwable why, Duration delay) {
        failed++;
        String again = delay.isZero() ? "ready again" : "again in " + Durations.format(delay);
        remark(name(item) + " failed: " + reason(why) + "; " + again);
        row(item, "failed", Optional.of(why), Optional.of(delay));
    }

    @Override
    public synchronized void lost(WorkItem item) {
        failed++;
        remark(name(item) + " does not count: its lease was lost, another worker may have it");
        row(item, "lost", Optional.empty(), Optional.empty());
    }

    @Override
    public synchronized void overdue(WorkItem item) {
        remark(name(item) + " runs longer than --limit allows; it is ended");
    }

    @Override
    public synchronized void disconnected(String why) {
        remark(why + "; retrying");
    }

    @Override
    public synchronized void connected() {
        remark("the cluster answers again");
    }

    /** Ctrl-C was pressed. */
    synchronized void finishing() {
        if (!startNanos.isEmpty()) {
            remark("finishing " + startNanos.size() + "; Ctrl-C again ends them and gives their items back");
        }
    }

    /** For people, when all has ended. */
    synchronized void summary() {
        status.ifPresent(line -> {
            line.close();
            output.remark(done + " done, " + failed + " failed");
        });
    }

    // ---- lines and rows

    private void remark(String line) {
        say(() -> errors.failure(line));
    }

    private void say(Runnable print) {
        status.ifPresent(StatusLine::clear);
        try {
            print.run();
        } catch (Output.ReaderGone gone) {
            unread.complete(gone);
        }
    }

    private void row(WorkItem item, String outcome, Optional<Throwable> why, Optional<Duration> delay) {
        Long began = startNanos.remove(item);
        show();
        if (!output.format().isData()) {
            return;
        }
        long millis = began == null ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        Result row = Result.one(
                Field.everywhere("item", item.bytes()),
                Field.everywhere("outcome", outcome),
                Field.onlyData("lease", item.lease().toString()),
                Field.onlyData("delivery", item.lease().delivery()),
                Field.onlyData("millis", millis),
                Field.onlyData("exitCode", exitCode(outcome, why)),
                Field.onlyData("reason", why.map(WorkReport::reason)),
                Field.onlyData("delayMillis", delay.map(Duration::toMillis)));
        say(() -> {
            if (titled) {
                output.printNext(row);
            } else {
                titled = true;
                output.print(row);
            }
        });
    }

    private static OptionalLong exitCode(String outcome, Optional<Throwable> why) {
        if (outcome.equals("done")) {
            return OptionalLong.of(0);
        }
        return why.isPresent()
                        && why.get() instanceof ProgramFailure failure
                        && failure.code().isPresent()
                ? OptionalLong.of(failure.code().getAsInt())
                : OptionalLong.empty();
    }

    private static String reason(Throwable why) {
        return why instanceof InterruptedException ? "it was ended" : String.valueOf(why.getMessage());
    }

    private void show() {
        status.ifPresent(line -> line.show(text()));
    }

    private String text() {
        String running = startNanos.isEmpty() ? "waiting for items" : startNanos.size() + " running";
        StringBuilder text = new StringBuilder(running + ", " + done + " done, " + failed + " failed");
        startNanos
                .keySet()
                .forEach(
                        item -> text.append(text.indexOf(":") < 0 ? ": " : ", ").append(name(item)));
        return text.toString();
    }

    private static String name(WorkItem item) {
        String text = item.text();
        return "'" + (text.length() > LONGEST_NAME ? text.substring(0, LONGEST_NAME - 1) + "…" : text) + "'";
    }
}
