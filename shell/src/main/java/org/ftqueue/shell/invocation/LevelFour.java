package org.ftqueue.shell.invocation;

import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;

/** Requests that need level 4. A node of an earlier version only calls them malformed, so this adds the remedy. All methods block. */
public final class LevelFour {
    /** Lists next to nothing, and needs no right. */
    private static final Query PROBE =
            new Query.ListBatches(Optional.of(Label.of(Character.toString(Character.MAX_CODE_POINT))));

    private LevelFour() {}

    /** Runs a request that needs level 4. */
    public static <T> T required(Operations operations, Supplier<T> request) {
        return requiredIf(true, operations, request);
    }

    /** Runs a request that needs level 4 only with some of its options. */
    public static <T> T requiredIf(boolean needed, Operations operations, Supplier<T> request) {
        try {
            return request.get();
        } catch (Failure failure) {
            if (needed && failure.isRejected(Reason.MALFORMED)) {
                require("this", operations);
            }
            throw failure;
        }
    }

    /** Throws a {@link Failure} that names the feature if the cluster answers that it is below level 4. An outage is no such answer. */
    public static void require(String feature, Operations operations) {
        try {
            operations.readNow(PROBE);
        } catch (Failure failure) {
            if (failure.isRejected(Reason.NOT_YET) || failure.isRejected(Reason.MALFORMED)) {
                throw failure.because(feature + " needs a cluster at level 4; install FTQueue " + Level.FOURTH.since()
                        + " on all nodes, then run 'ftq cluster upgrade'");
            } else if (failure.code() == ExitCode.INTERRUPTED) {
                throw failure;
            }
        }
    }
}
