package org.ftqueue.shell.invocation;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.environment.ShutdownHook;

/**
 * Ends a command in order at Ctrl-C or SIGTERM: its work is interrupted, the process waits for it, and only then cleans up. So the work
 * neither starts a process after the clean-up, nor finds its files deleted. In the interactive shell, Ctrl-C interrupts the work anyway.
 *
 * <p>For the thread of the command only.
 */
public final class GracefulShutdown implements AutoCloseable {
    /** For work that ignores its interrupt. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A failure is printed after the command has ended. */
    private static final Duration TIME_TO_PRINT = Duration.ofSeconds(2);

    private final Thread command = Thread.currentThread();
    private final Thread hook = new Thread(this::onSignal, "orderly-end");
    private final CountDownLatch ended = new CountDownLatch(1);
    private final Invocation shell;
    private final CleanUp cleanUp;
    private volatile boolean failed = true;
    private volatile boolean signalled;
    private boolean clean;

    /** The interruptible part of a command. Its output must be printed when it returns. */
    public interface Work {
        ExitCode run() throws IOException, InterruptedException;
    }

    /** Removes the processes and files of a command, on any thread. It may be repeated if it throws. */
    public interface CleanUp {
        void run() throws IOException, InterruptedException;
    }

    /** The clean-up runs at {@link #close}, or at a signal between {@link #run} and the end of {@code close}. */
    public GracefulShutdown(Invocation shell, CleanUp cleanUp) {
        this.shell = shell;
        this.cleanUp = cleanUp;
    }

    /** Runs work that cleans up by itself, and words its own failure after an interrupt. */
    public static ExitCode of(Invocation shell, Work work) throws IOException, InterruptedException {
        try (GracefulShutdown shutdown = new GracefulShutdown(shell, () -> {})) {
            return shutdown.interruptibly(work);
        }
    }

    /** Runs the work; call it once. Any failure after a signal is reported as "interrupted". */
    public ExitCode run(Work work) throws IOException, InterruptedException {
        try {
            return interruptibly(work);
        } catch (IOException | RuntimeException failure) {
            if (signalled) {
                throw Failure.interrupted();
            }
            throw failure;
        }
    }

    private ExitCode interruptibly(Work work) throws IOException, InterruptedException {
        ShutdownHook.add(hook);
        try {
            ExitCode code = work.run();
            failed = false;
            return code;
        } finally {
            ended.countDown();
        }
    }

    private void onSignal() {
        signalled = true;
        synchronized (this) {
            if (ended.getCount() > 0) {
                command.interrupt();
            }
        }
        try {
            boolean hasEnded = ended.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            cleanUpOnce();
            if (hasEnded && failed) {
                shell.report().awaitEnd(TIME_TO_PRINT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** An interrupt that the work has left pending must not cut the clean-up short. */
    private synchronized void cleanUpOnce() {
        boolean interrupted = Thread.interrupted();
        try {
            if (!clean) {
                cleanUp.run();
                clean = true;
            }
        } catch (IOException e) {
            shell.environment()
                    .err()
                    .println("ftq: the clean-up failed: " + Failures.of(e).getMessage());
        } catch (InterruptedException e) {
            interrupted = true;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() {
        try {
            cleanUpOnce();
        } finally {
            ShutdownHook.remove(hook);
        }
    }
}
