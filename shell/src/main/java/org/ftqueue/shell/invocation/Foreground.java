package org.ftqueue.shell.invocation;

import org.ftqueue.config.Loopback;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.ShutdownHook;

/** A node or member that is this process: it runs until it stops by itself, or somebody ends the process. */
public final class Foreground {

    private Foreground() {}

    /** Waits for what runs to stop; returns the code that it stopped with, or throws what ended it. */
    public interface Stopped {
        int await() throws InterruptedException;
    }

    /** @param stop stops it, and returns when it has stopped */
    public static ExitCode run(Runnable stop, Stopped stopped) throws InterruptedException {
        Thread stopper = new Thread(
                () -> {
                    stop.run();
                    // A stop that was asked for and worked is a success, not a death by signal.
                    Runtime.getRuntime().halt(ExitCode.APPLIED.code());
                },
                "stop-node");
        ShutdownHook.add(stopper);
        try {
            return ExitCode.ofNode(stopped.await());
        } finally {
            removeHook(stopper);
        }
    }

    private static void removeHook(Thread stopper) throws InterruptedException {
        if (!ShutdownHook.remove(stopper)) {
            // The hook is what stopped it; it ends the process.
            stopper.join();
        }
    }

    /**
     * Refuses to listen where other machines can connect, unless that is asked for.
     *
     * @param name    of the node or member
     * @param missing what would protect it
     */
    public static void requireLoopback(boolean insecure, String name, String bind, String missing) {
        if (!insecure && !Loopback.is(bind)) {
            throw Failure.configuration(name + " would listen on " + bind + ", beyond this machine, without " + missing
                    + "; add --insecure if only machines that you trust can reach it, or bind it to 127.0.0.1");
        }
    }
}
