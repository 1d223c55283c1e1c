package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.RejectionDetail;
import org.ftqueue.api.RequestId;

/** A command that cannot give its answer: one line for the person, one code for the script. */
public final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode code;
    private final transient Optional<RequestId> request;
    private final transient Optional<Step> step;

    /**
     * Where a command of several requests has stopped.
     *
     * @param line    for the person
     * @param command that asks for the request of this step, without {@code ftq}
     */
    public record Step(String line, List<String> command) {}

    public Failure(ExitCode code, String message) {
        this(code, message, Optional.empty(), null);
    }

    public Failure(ExitCode code, String message, Optional<RequestId> request, Throwable cause) {
        this(code, message, request, Optional.empty(), cause);
    }

    private Failure(ExitCode code, String message, Optional<RequestId> request, Optional<Step> step, Throwable cause) {
        super(message, cause);
        this.code = code;
        this.request = request;
        this.step = step;
    }

    /** The same for another reason. */
    public Failure because(String reason) {
        return new Failure(code, reason, request, step, getCause());
    }

    /** The same in this step of the command. */
    public Failure at(Step where) {
        return new Failure(code, getMessage(), request, Optional.of(where), getCause());
    }

    /** Returns the same with a line on how far the command came. For a failure without a {@link #request}. */
    public Failure at(String line) {
        return at(new Step(line, List.of()));
    }

    /** Returns the same without the advice to ask for its request again. */
    public Failure withoutRequest() {
        return new Failure(code, getMessage(), Optional.empty(), step, getCause());
    }

    /** Returns whether it is a plain refusal or outage: no interruption, and no request in doubt. */
    public boolean isDefinite() {
        return request.isEmpty() && code != ExitCode.INTERRUPTED && code != ExitCode.UNKNOWN;
    }

    /** Returns the failure for a signal or Ctrl-C while no request is in flight. */
    public static Failure interrupted() {
        return new Failure(ExitCode.INTERRUPTED, "interrupted");
    }

    /** Something on the command line is wrong. */
    public static Failure usage(String message) {
        return new Failure(ExitCode.USAGE, message);
    }

    /** A file, a directory or a port is not as it must be. */
    public static Failure configuration(String message) {
        return new Failure(ExitCode.CONFIGURATION, message);
    }

    /** A file of the state directory cannot be written. */
    static Failure notKept(Path file, IOException why) {
        return configuration("cannot write " + file + " (" + Failures.fileLine(why)
                + "); set XDG_STATE_HOME to a directory that can be written");
    }

    /** A directory stands where a file is to be read. */
    public static void refuseDirectory(Path file) {
        if (Files.isDirectory(file)) {
            throw configuration(file + ": is a directory, not a file");
        }
    }

    public ExitCode code() {
        return code;
    }

    /** Whether the cluster refused the request, and for this reason. */
    public boolean isRejected(Reason reason) {
        return getCause() instanceof RejectedException rejected && rejected.reason() == reason;
    }

    /** Returns the detail of the cluster's rejection, if it has one of this kind. */
    public <T extends RejectionDetail> Optional<T> detail(Class<T> kind) {
        return getCause() instanceof RejectedException rejected
                ? rejected.rejection().detail(kind)
                : Optional.empty();
    }

    /** The request whose outcome is unknown, or whose answer was lost. */
    public Optional<RequestId> request() {
        return request;
    }

    /** Empty if the whole command was one step. */
    public Optional<Step> step() {
        return step;
    }
}
