package org.ftqueue.shell.command.labs.causal.client;

import java.util.Optional;
import org.ftqueue.api.OutcomeUnknownException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.lab.causal.client.RefusedException;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;

/** What it means to a person that a data centre did not do what it was asked. */
public final class ClientFailure {

    private ClientFailure() {}

    /** @param who did not do it, as the line begins if that one was silent */
    public static Failure of(String who, Throwable thrown) {
        Failure failure = of(thrown);
        return failure.code() == ExitCode.UNAVAILABLE
                ? new Failure(failure.code(), who + " does not answer: " + failure.getMessage())
                : failure;
    }

    static Failure of(Throwable thrown) {
        if (thrown instanceof RefusedException) {
            return new Failure(ExitCode.REJECTED, thrown.getMessage(), Optional.empty(), thrown);
        }
        if (thrown instanceof UnavailableException) {
            return new Failure(ExitCode.UNAVAILABLE, thrown.getMessage());
        }
        if (thrown instanceof OutcomeUnknownException) {
            return new Failure(ExitCode.UNKNOWN, "it may have been written or not: " + thrown.getMessage());
        }
        return Failures.of(thrown);
    }
}
