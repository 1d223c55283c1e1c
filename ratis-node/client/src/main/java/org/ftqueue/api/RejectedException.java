package org.ftqueue.api;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A definite answer: the operation changed nothing, for the {@link Reason} given. */
public final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Null after Java's deserialization. */
    private final transient @Nullable List<RejectionDetail> details;

    public RejectedException(Reason reason, String hint) {
        super(hint);
        this.reason = reason;
        this.details = List.of();
    }

    public RejectedException(Outcome.Rejected rejection) {
        super(rejection.hint());
        this.reason = rejection.reason();
        this.details = rejection.details();
    }

    public Reason reason() {
        return reason;
    }

    /** See {@link Outcome.Rejected#detail()}. */
    public Optional<RejectionDetail> detail() {
        return rejection().detail();
    }

    /** Returns the reason, the hint and all details, without a position. */
    public Outcome.Rejected rejection() {
        return new Outcome.Rejected(
                Optional.empty(), reason, String.valueOf(getMessage()), details == null ? List.of() : details);
    }
}
