package org.ftqueue.shell.command.work;

import java.util.OptionalInt;

/** A program did not do its work. */
final class ProgramFailure extends Exception {
    private static final long serialVersionUID = 1L;

    /** What shells answer for a program that they cannot run, and for one that they cannot find. */
    private static final int NOT_RUN = 126;

    private static final int NOT_FOUND = 127;

    /** The exit codes after SIGINT and SIGTERM. */
    private static final int INTERRUPTED = 130;

    private static final int TERMINATED = 143;

    private final transient OptionalInt code;
    private final String errors;

    private ProgramFailure(OptionalInt code, String message, String errors) {
        // The stack of the shell says nothing about the program, and would be stored with the item.
        super(message, null, true, false);
        this.code = code;
        this.errors = errors;
    }

    static ProgramFailure ofCode(int code) {
        return new ProgramFailure(OptionalInt.of(code), "exit code " + code, "");
    }

    /** It was ended, or what it printed cannot be taken. */
    static ProgramFailure of(String message) {
        return new ProgramFailure(OptionalInt.empty(), message, "");
    }

    /** The same, with the end of the program's standard error. */
    ProgramFailure withErrors(String end) {
        return new ProgramFailure(code, getMessage(), end);
    }

    OptionalInt code() {
        return code;
    }

    /** Whether the program, or one that it calls, could not be run. */
    boolean isNotRunnable() {
        return code.orElse(0) == NOT_RUN || code.orElse(0) == NOT_FOUND;
    }

    /** Whether a signal ended it that also stops a worker. */
    boolean isStopSignal() {
        return code.orElse(0) == INTERRUPTED || code.orElse(0) == TERMINATED;
    }

    /** As it is stored with the item. */
    @Override
    public String toString() {
        return errors.isEmpty() ? getMessage() : getMessage() + ": " + errors;
    }
}
