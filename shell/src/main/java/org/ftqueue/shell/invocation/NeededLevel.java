package org.ftqueue.shell.invocation;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.Label;
import org.ftqueue.api.Level;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectionDetail.UnknownOperation;
import org.ftqueue.client.Fallback;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.wire.WireException;
import org.ftqueue.wire.queue.Op;
import org.ftqueue.wire.queue.QueueOps;

/** Adds the level and the remedy to the refusal of an earlier version, which only calls a later request malformed. Methods block. */
public final class NeededLevel {
    /** Begins at level 4, lists next to nothing, and needs no right. */
    private static final Query PROBE =
            new Query.ListBatches(Optional.of(Label.of(Character.toString(Character.MAX_CODE_POINT))));

    /** Begins at level 5. Only an earlier version calls its operation unknown, so the queue need not exist. */
    private static final Query FIFTH_PROBE = new Query.ListGroups(QueueRef.of(1), 1, Optional.of(Label.of("probe")));

    /** Has a field of level 6, which only a lower level calls malformed. No queue has its id. */
    private static final Query SIXTH_PROBE = new Query.Items(
            QueueRef.of(Integer.MAX_VALUE), ItemFilter.ALL.inGroup(Label.of("probe")), Optional.empty(), 1, 0);

    private final Consumer<Query> read;

    /** @param read makes a strict read, and throws its {@link Failure} as it is */
    NeededLevel(Consumer<Query> read) {
        this.read = read;
    }

    /** Runs the request that sends this command. */
    <T> T of(QueueCommand command, Supplier<T> request) {
        try {
            return explaining(() -> QueueOps.encode(command), request);
        } catch (Failure failure) {
            boolean makesFair = command instanceof QueueCommand.Configure change
                    && change.fairness().fair().orElse(false);
            if (makesFair && failure.isRejected(Reason.QUEUE_NOT_EMPTY)) {
                throw failure.because(
                        remedy("--fair on for a queue with items", Level.SIXTH) + " (" + Reason.QUEUE_NOT_EMPTY + ")");
            }
            throw failure;
        }
    }

    /** Runs the request that sends this query. */
    public <T> T of(Query query, Supplier<T> request) {
        return explaining(() -> QueueOps.encode(query), request);
    }

    private <T> T explaining(Supplier<byte[]> bytes, Supplier<T> request) {
        try {
            return request.get();
        } catch (Failure failure) {
            Level needed = failure.isRejected(Reason.MALFORMED) ? lowestFor(bytes.get()) : Level.FIRST;
            // An unknown option has no detail, so the cluster is asked for its level.
            if (needed.isAbove(Level.FIRST)
                    && (failure.detail(UnknownOperation.class).isPresent()
                            || (needed.isAtLeast(Level.FOURTH)
                                    && refusedProbe(needed).isPresent()))) {
                throw failure.because(remedy("this", needed) + " (" + Reason.MALFORMED + ")");
            }
            throw failure;
        }
    }

    /** Throws a {@link Failure} that names the feature if the cluster answers that it is below level 4. An outage is no such answer. */
    public void requireResults(String feature) {
        Optional<Failure> refusal = refusedProbe(Level.FOURTH);
        if (refusal.isPresent()) {
            throw refusal.get().because(remedy(feature, Level.FOURTH));
        }
    }

    private Optional<Failure> refusedProbe(Level level) {
        try {
            read.accept(level.isAbove(Level.FIFTH) ? SIXTH_PROBE : level.isAbove(Level.FOURTH) ? FIFTH_PROBE : PROBE);
            return Optional.empty();
        } catch (Failure failure) {
            if (failure.code() == ExitCode.INTERRUPTED) {
                throw failure;
            }
            // The probe of level 5 is also malformed for a queue that is not fair.
            return Optional.of(failure)
                    .filter(
                            level.equals(Level.FIFTH)
                                    ? refusal -> refusal.detail(UnknownOperation.class)
                                            .isPresent()
                                    : Fallback::isTooNew);
        }
    }

    static String remedy(String feature, Level level) {
        return feature + " needs a cluster at level " + level.number() + "; install FTQueue " + level.since()
                + " on all nodes, then run 'ftq cluster upgrade'";
    }

    /** Returns the first level if no level accepts the request. */
    private static Level lowestFor(byte[] request) {
        return Level.KNOWN.stream()
                .filter(level -> accepts(level, request))
                .findFirst()
                .orElse(Level.FIRST);
    }

    private static boolean accepts(Level level, byte[] request) {
        Op<?, ?> op = QueueOps.findNewest(request);
        if (op == null || op.level().isAbove(level)) {
            return false;
        }
        try {
            if (op.isQuery()) {
                QueueOps.decodeQuery(request, level);
            } else {
                QueueOps.decodeCommand(request, level);
            }
            return true;
        } catch (WireException laterOption) {
            return false;
        }
    }
}
