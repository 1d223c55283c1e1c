package org.ftqueue.shell.environment;

/** What a process does when it is ended from outside, by Ctrl-C for example. */
public final class ShutdownHook {

    private ShutdownHook() {}

    /**
     * Registers a hook.
     *
     * @throws Failure if the process is ending, so that no further work begins
     */
    public static void add(Thread hook) {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException shuttingDown) {
            throw Failure.interrupted();
        }
    }

    /** Returns whether the process has begun to run its hooks. */
    public static boolean isEnding() {
        return !remove(new Thread(() -> {}, "no-hook"));
    }

    /** Returns false if the process is ending: the hook runs already, or is about to. */
    public static boolean remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            return true;
        } catch (IllegalStateException shuttingDown) {
            return false;
        }
    }
}
