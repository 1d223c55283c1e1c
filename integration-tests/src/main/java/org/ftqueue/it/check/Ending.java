package org.ftqueue.it.check;

import java.util.Objects;
import java.util.function.Function;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.Reason;

/** How an operation ended for the client that asked for it. */
public sealed interface Ending {

    /**
     * It was executed.
     *
     * @param returned nanoseconds at which the client had the answer
     * @param position where in the total order the cluster says it was executed
     */
    record Answered(long returned, Position position, Result result) implements Ending {
        public Answered {
            Objects.requireNonNull(position, "position");
            Objects.requireNonNull(result, "result");
        }

        @Override
        public String toString() {
            return result + " @" + position;
        }
    }

    /** It never entered the order and never will. */
    record Refused(long returned, Reason reason) implements Ending {
        public Refused {
            Objects.requireNonNull(reason, "reason");
        }

        @Override
        public String toString() {
            return "refused " + reason;
        }
    }

    /** It may have been executed at any time after it was invoked, or never. */
    record Unknown() implements Ending {
        @Override
        public String toString() {
            return "unknown";
        }
    }

    /**
     * How an operation ended for a client that hears of this outcome.
     *
     * @param returned nanoseconds at which it did
     * @param result   what a history keeps of the reply
     */
    static Ending of(Outcome outcome, long returned, Function<byte[], Result> result) {
        if (outcome instanceof Outcome.Applied applied) {
            return new Answered(returned, applied.position(), result.apply(applied.reply()));
        } else if (outcome instanceof Outcome.Rejected rejected) {
            return rejected.position()
                    .<Ending>map(position -> new Answered(returned, position, new Result.Rejected(rejected.reason())))
                    .orElseGet(() -> new Refused(returned, rejected.reason()));
        }
        return new Unknown();
    }
}
