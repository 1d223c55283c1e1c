package org.ftqueue.shell.command.work;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.ftqueue.shell.local.ProcessTree;

/**
 * One run of the program, on the thread that waits for it. Its output is looked for again and again rather than read to the end: the
 * end comes only when every process that it left behind has ended, too.
 */
final class ProgramRun {
    private static final long LONGEST_PAUSE_MILLIS = 50;

    /** From the request to end to the end. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Process process;
    private final ProcessTree tree;
    private final Runnable ended;

    /** As large as a pipe. */
    private final byte[] buffer = new byte[1 << 16];

    /** Waits for the reader of the worker's output, and so slows the program down. */
    @FunctionalInterface
    interface Reader {
        void await() throws InterruptedException;
    }

    /** What the worker does between two looks at the program. An exception ends the program. */
    @FunctionalInterface
    interface Meanwhile {
        void run() throws InterruptedException, IOException, ProgramFailure;
    }

    /** @param ended called once, when the program itself has ended */
    ProgramRun(Process process, ProcessTree tree, Runnable ended) {
        this.process = process;
        this.tree = tree;
        this.ended = ended;
    }

    /**
     * Returns when the program has ended with 0, and its output is passed on. Nothing of it runs any more, whatever this throws.
     *
     * @throws InterruptedException if the thread was interrupted while the program ran; a later interrupt stays set
     */
    void await(Printed output, Printed errors, Meanwhile meanwhile)
            throws ProgramFailure, IOException, InterruptedException {
        boolean succeeded = false;
        boolean interrupted = false;
        try {
            long pause = 1;
            while (!process.waitFor(pause, TimeUnit.MILLISECONDS)) {
                boolean some = pass(process.getInputStream(), output) | pass(process.getErrorStream(), errors);
                meanwhile.run();
                pause = some ? 0 : Math.min(2 * pause + 1, LONGEST_PAUSE_MILLIS);
            }
            succeeded = process.exitValue() == 0;
        } catch (InterruptedException e) {
            if (!hasEnded()) {
                throw e;
            }
            // It ended by itself while the worker waited for its reader.
            interrupted = true;
            succeeded = process.exitValue() == 0;
        } finally {
            end(succeeded, errors);
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        // Only what its pipes held is left.
        boolean more = true;
        while (more) {
            more = pass(process.getInputStream(), output) | pass(process.getErrorStream(), errors);
        }
        output.end();
        errors.end();
        if (!succeeded) {
            throw ProgramFailure.ofCode(process.exitValue());
        }
    }

    /** Passes on what the program has written to its standard output so far. */
    void catchUp(Printed output) throws IOException, ProgramFailure {
        for (int left = process.getInputStream().available(); left > 0; left -= buffer.length) {
            pass(process.getInputStream(), output);
        }
    }

    /** Returns whether the program itself has ended. */
    boolean hasEnded() {
        return !process.isAlive();
    }

    /** Passes on one piece of what was printed; whether there was something. */
    private boolean pass(InputStream from, Printed to) throws IOException, ProgramFailure {
        int count = Math.min(from.available(), buffer.length);
        if (count > 0) {
            to.add(buffer, from.read(buffer, 0, count));
        }
        return count > 0;
    }

    /** The next delivery must not run beside this one. After a success there is none, and a daemon that it started may stay. */
    private void end(boolean succeeded, Printed errors) throws IOException, ProgramFailure {
        boolean cutShort = !hasEnded();
        if (!succeeded) {
            tree.end(GRACE);
        }
        ended.run();
        if (cutShort) {
            pass(process.getErrorStream(), errors);
            errors.end();
        }
    }
}
