package org.ftqueue.it.campaign;

import java.util.Objects;
import org.ftqueue.it.fault.FaultChoice;
import org.ftqueue.it.fault.FaultKind;

/**
 * A fault that was there. All times are nanoseconds of the clock of the history.
 *
 * @param what    to whom, in words
 * @param begun   when it began to be injected
 * @param there   when it was fully there
 * @param healing when it began to be healed
 * @param healed  when the cluster was as before
 */
public record FaultInterval(FaultChoice choice, String what, long begun, long there, long healing, long healed) {
    private static final String BETWEEN = "\t";

    public FaultInterval {
        Objects.requireNonNull(choice, "choice");
        Objects.requireNonNull(what, "what");
    }

    /** Returns the kind of the fault. */
    public FaultKind kind() {
        return choice.kind();
    }

    /** {@link #parse} reads it. */
    @Override
    public String toString() {
        return String.join(
                BETWEEN,
                choice.toString(),
                Long.toString(begun),
                Long.toString(there),
                Long.toString(healing),
                Long.toString(healed),
                what);
    }

    static FaultInterval parse(String line) {
        String[] parts = line.split(BETWEEN, 6);
        return new FaultInterval(
                FaultChoice.parse(parts[0]),
                parts[5],
                Long.parseLong(parts[1]),
                Long.parseLong(parts[2]),
                Long.parseLong(parts[3]),
                Long.parseLong(parts[4]));
    }
}
