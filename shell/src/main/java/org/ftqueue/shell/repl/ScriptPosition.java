package org.ftqueue.shell.repl;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.ShutdownHook;
import org.ftqueue.shell.render.ErrorLines;
import org.jspecify.annotations.Nullable;

/**
 * Knows how far a script has come, and says so once when it stops early, also at a signal. After a signal, no command starts.
 * One thread runs the script; the shutdown hook runs on another.
 */
final class ScriptPosition implements AutoCloseable {
    /** How long a signal waits for the outcome of the running command. */
    private static final long OUTCOME_MILLIS = 1_500;

    private final String source;
    private final boolean isFile;
    private final BooleanSupplier resumable;
    private final ScriptErrors err;
    private final Thread hook = new Thread(this::onSignal, "script-position");
    private final Semaphore idle = new Semaphore(1);
    private volatile boolean signalled;
    private ScriptLines.@Nullable Line line;
    private int command;
    private boolean succeeded;
    private boolean reported;

    /** Watches for signals until it is closed. A script is {@code resumable} if {@code --from-line} can continue it. */
    ScriptPosition(String source, boolean isFile, BooleanSupplier resumable, ScriptErrors err) {
        this.isFile = isFile;
        this.source = source;
        this.resumable = resumable;
        this.err = err;
        try {
            ShutdownHook.add(hook);
        } catch (IllegalStateException shuttingDown) {
            signalled = true;
        }
    }

    /** Returns whether a signal has come, or Ctrl-C at the prompt. */
    boolean isInterrupted() {
        return signalled || Thread.currentThread().isInterrupted();
    }

    /** Runs the statement with this index, unless the script is interrupted. Returns its exit code. */
    int run(ScriptLines.Line next, int index, IntSupplier statement) {
        idle.acquireUninterruptibly();
        try {
            if (isInterrupted()) {
                return ExitCode.INTERRUPTED.code();
            }
            begin(next, index);
            int code = statement.getAsInt();
            end(code);
            return code;
        } finally {
            idle.release();
        }
    }

    private synchronized void begin(ScriptLines.Line next, int index) {
        line = next;
        command = index + 1;
        succeeded = false;
        String place = source + ", line " + next.first() + (next.statements().size() > 1 ? ", command " + command : "");
        // The first command of -e is as plain as one on the command line.
        err.moveTo(isFile || next.first() > 1 || command > 1 ? place : "");
    }

    private synchronized void end(int code) {
        succeeded = code == 0;
    }

    /** Prints where the script has stopped and how to continue, unless that was printed or no command has begun. */
    synchronized void reportStop() {
        if (reported || line == null) {
            return;
        }
        reported = true;
        String onward = "--from-line " + (line.last() + 1) + " continues after it";
        String remedy = succeeded && command == line.statements().size()
                ? onward
                : "--from-line " + line.first() + " repeats the whole line, and " + onward;
        boolean advises = resumable.getAsBoolean();
        if (advises || succeeded || err.isUnreported()) {
            new ErrorLines(err)
                    .failure("the script stopped " + (succeeded ? "after" : "in") + " this command"
                            + (advises ? "; " + remedy : ""));
        }
    }

    private void onSignal() {
        signalled = true;
        try {
            if (idle.tryAcquire(OUTCOME_MILLIS, TimeUnit.MILLISECONDS)) {
                idle.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        reportStop();
    }

    @Override
    public void close() {
        ShutdownHook.remove(hook);
    }
}
