package org.ftqueue.api;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What became of a request. A caller is never told "failed" when it may have happened: there are exactly three ends.
 */
public sealed interface Outcome {

    /** It was executed at this position, on stable storage at a majority. */
    record Applied(Position position, byte[] reply) implements Outcome {
        public Applied {
            Objects.requireNonNull(position, "position");
            Objects.requireNonNull(reply, "reply");
        }

        @Override
        public String toString() {
            return "applied at " + position;
        }
    }

    /**
     * It changed nothing and never will.
     *
     * @param position where the state machine decided so; empty if the request never entered the order
     * @param hint     one line for a person: what was wrong and what would be right
     * @param details  what the rejection says to a program beyond its reason
     */
    record Rejected(Optional<Position> position, Reason reason, String hint, List<RejectionDetail> details)
            implements Outcome {
        public Rejected {
            Objects.requireNonNull(position, "position");
            Objects.requireNonNull(reason, "reason");
            Objects.requireNonNull(hint, "hint");
            details = List.copyOf(details);
        }

        /** Creates a rejection without details, as replicas store it. */
        public Rejected(Optional<Position> position, Reason reason, String hint) {
            this(position, reason, hint, List.of());
        }

        /** Returns what the rejection says about its cause, such as that an empty queue is stalled; empty if nothing. */
        public Optional<RejectionDetail> detail() {
            for (RejectionDetail detail : details) {
                if (!(detail instanceof RejectionDetail.RefusedStep)) {
                    return Optional.of(detail);
                }
            }
            return Optional.empty();
        }

        /** Returns the detail of this kind, if the rejection has one. */
        public <T extends RejectionDetail> Optional<T> detail(Class<T> kind) {
            return details.stream().filter(kind::isInstance).map(kind::cast).findFirst();
        }

        /** Returns the rejection of a transaction as that of its refused step alone; any other rejection is unchanged. */
        public Rejected withoutStep() {
            return detail(RejectionDetail.RefusedStep.class)
                    .filter(step -> hint.startsWith(step.prefix()))
                    .map(step -> new Rejected(
                            position,
                            reason,
                            hint.substring(step.prefix().length()),
                            details.stream()
                                    .filter(other -> !other.equals(step))
                                    .toList()))
                    .orElse(this);
        }

        @Override
        public String toString() {
            return reason + ": " + hint;
        }
    }

    /** It may or may not have happened, or may still happen; ask again under the same request id. */
    record Unknown(String cause) implements Outcome {
        public Unknown {
            Objects.requireNonNull(cause, "cause");
        }

        @Override
        public String toString() {
            return "unknown: " + cause;
        }
    }

    /** Decided by the state machine at a position of the order. */
    static Outcome rejected(Position position, Reason reason, String hint) {
        return new Rejected(Optional.of(position), reason, hint);
    }

    /** Turned away before it entered the order. */
    static Outcome rejected(Reason reason, String hint) {
        return new Rejected(Optional.empty(), reason, hint);
    }
}
