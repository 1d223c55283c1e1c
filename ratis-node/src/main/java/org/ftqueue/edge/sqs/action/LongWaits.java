package org.ftqueue.edge.sqs.action;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;

/**
 * Submits entries of which some may wait longer than Amazon allows. A listener does not know the cluster's level. Below level 8 the
 * cluster rejects the whole command, so the other entries are submitted again, and each long one fails alone.
 *
 * @param isLong  whether an entry needs level 8
 * @param command returns the command for one or more entries; may throw {@link SqsException}
 * @param results decodes its reply into one result for each entry; may throw {@link SqsException}
 */
record LongWaits<E, R>(
        Predicate<E> isLong, Function<List<E>, QueueCommand> command, Function<byte[], List<R>> results) {
    /** Returns the error for an entry whose parameter exceeds Amazon's bound below level 8. */
    static SqsException needsUpgrade(String parameter, int seconds, int mostSeconds) {
        return SqsError.INVALID_PARAMETER.because(
                parameter + " is '" + seconds + "'; it must be from 0 to " + mostSeconds
                        + " below level 8; once all nodes run FTQueue 0.9.0 or later, 'ftq cluster upgrade' lifts this bound");
    }

    /** Returns the result of each entry, which is empty if the cluster's level is too low for it. Fails as {@link Call} does. */
    CompletableFuture<List<Optional<R>>> submit(Call call, List<E> entries) {
        return call.backend().submit(command.apply(entries)).thenCompose(outcome -> {
            boolean tooNew = outcome instanceof Outcome.Rejected rejected
                    && rejected.reason().mayMeanLowerLevel()
                    && entries.stream().anyMatch(isLong);
            return tooNew
                    ? submitOthers(call, entries)
                    : CompletableFuture.completedFuture(results.apply(Call.reply(outcome)).stream()
                            .map(Optional::of)
                            .toList());
        });
    }

    private CompletableFuture<List<Optional<R>>> submitOthers(Call call, List<E> entries) {
        List<E> others = entries.stream().filter(isLong.negate()).toList();
        CompletableFuture<List<Optional<R>>> submitted =
                others.isEmpty() ? CompletableFuture.completedFuture(List.of()) : submit(call, others);
        return submitted.thenApply(ofOthers -> {
            Iterator<Optional<R>> next = ofOthers.iterator();
            List<Optional<R>> all = new ArrayList<>();
            for (E entry : entries) {
                all.add(isLong.test(entry) ? Optional.empty() : next.next());
            }
            return all;
        });
    }
}
