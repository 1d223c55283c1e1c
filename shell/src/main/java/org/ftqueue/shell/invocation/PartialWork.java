package org.ftqueue.shell.invocation;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.ShutdownHook;
import org.ftqueue.shell.environment.StandardOutput;
import org.ftqueue.shell.render.Output;

/**
 * Runs the requests of a command that has several, so that an error or a signal reports how far it came and how to go on.
 *
 * <p>A signal interrupts the command's thread, as Ctrl-C at the prompt does. That thread then waits briefly for the request in flight,
 * sends no other, and fails with its position. Used once, on the thread that created it.
 */
public final class PartialWork {
    /** After this, the command's thread is taken to be blocked in a stream. */
    private static final long BLOCKED_MILLIS = 300;

    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(10);

    /** Work that may block. */
    @FunctionalInterface
    public interface Work<T> {
        /** Does the work, and returns its result. */
        T run() throws IOException, InterruptedException;
    }

    private final Invocation shell;
    private final Thread command = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);

    /** Has a permit while the position cannot change. The shutdown hook keeps it, so that no request follows its report. */
    private final Semaphore atRest = new Semaphore(0);

    private volatile boolean failed;

    public PartialWork(Invocation shell) {
        this.shell = shell;
    }

    /** Returns operations for the requests of {@link #run}. They leave signals to it. */
    public Operations operations() {
        return new Operations(shell, true);
    }

    /**
     * Runs the work, and returns its result.
     *
     * @param position adds to a failure what was done, and how to go on. After a signal, another thread may call it during {@link
     *     #blocking}, or when the work is complete
     * @throws Failure as {@code position} returns it, whatever ended the work
     */
    public <T> T run(UnaryOperator<Failure> position, Work<T> work) {
        Thread hook = new Thread(() -> onSignal(position), "interrupted");
        try {
            ShutdownHook.add(hook);
            return work.run();
        } catch (IOException | InterruptedException | RuntimeException thrown) {
            Failure failure = failureOf(thrown);
            failed = true;
            throw position.apply(failure);
        } finally {
            ShutdownHook.remove(hook);
            atRest.release();
            ended.countDown();
        }
    }

    /** An interrupt closes channels, and their exceptions would hide the cause. */
    private Failure failureOf(Exception thrown) {
        if (Thread.interrupted() && !(thrown instanceof Failure)) {
            return Failure.interrupted();
        } else if (thrown instanceof Output.ReaderGone gone) {
            return StandardOutput.lost(shell.environment().out()).orElseThrow(() -> gone);
        }
        return Failures.of(thrown);
    }

    /** Within {@link #run}, reads or writes a stream, which may block and ignore interrupts. It must not change the position. */
    public <T> T blocking(Work<T> transfer) {
        atRest.release();
        try {
            if (Thread.interrupted()) {
                throw Failure.interrupted();
            }
            return transfer.run();
        } catch (IOException | InterruptedException e) {
            throw failureOf(e);
        } finally {
            atRest.acquireUninterruptibly();
        }
    }

    /**
     * Returns the failure of a command that can safely be run again. It has no request id, since nobody needs to ask for one.
     *
     * @param done what the command has done, such as {@code 7 items were retried}
     */
    public static Failure repeatable(Failure failure, String done) {
        return failure.withoutRequest().at(done + "; run the command again for the rest");
    }

    /** As {@link #repeatable(Failure, String)}, but a definite failure before any work stays as it is. */
    public static Failure repeatable(Failure failure, long count, String noun, String participle) {
        return count == 0 && failure.isDefinite()
                ? failure
                : repeatable(failure, counted(count, noun) + " " + participle + " before");
    }

    /** Returns a subject with its verb, such as {@code 1 item was} or {@code 2 items were}. */
    public static String counted(long count, String noun) {
        return count + " " + noun + (count == 1 ? " was" : noun.endsWith("ch") ? "es were" : "s were");
    }

    private void onSignal(UnaryOperator<Failure> position) {
        command.interrupt();
        try {
            if (!ended.await(BLOCKED_MILLIS, TimeUnit.MILLISECONDS)
                    && !atRest.tryAcquire(REPORT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                shell.output().remark("ftq: interrupted; part of the work may have been done");
            } else if (failed) {
                shell.report().awaitEnd(REPORT_TIMEOUT);
            } else {
                shell.report().ofExecution(position.apply(Failure.interrupted()), shell.options());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
