package org.ftqueue.shell.app;

/** Hears what the programs of {@code app start} do. Calls come from any thread, in order for each program, and must not block. */
public interface ProgramListener {
    /** Why a program has exited. */
    enum Cause {
        /** A command has killed, stopped or restarted it, or its shell has ended. */
        COMMAND,
        /** It exited by itself with code 0. */
        FINISHED,
        /** It exited by itself with an error, which fails the script. */
        FAILED,
        /** It exited by itself with an error, and is restarted. */
        FAILED_AND_RESTARTS
    }

    /** Tells that a program was started or restarted. */
    default void started(String name, long pid) {}

    /** Tells a line of a program's standard output or error, without its end. A line can have control characters. */
    default void printed(String name, String line) {}

    /** Tells that a program has exited, after its last line. The code after a signal is 128 plus the signal's number. */
    default void exited(String name, int code, Cause cause) {}
}
