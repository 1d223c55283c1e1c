package org.ftqueue.shell.command.top;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.shell.command.top.ListedQueues.Held;

/**
 * One queue. Its rates are means since it was listed before, empty the first time.
 *
 * @param growth items more a second, negative if it shrinks; unlike the other two it also counts what is purged
 */
record QueueRow(
        int id,
        String label,
        long size,
        long bytes,
        OptionalDouble pushesPerSecond,
        OptionalDouble popsPerSecond,
        OptionalDouble growth,
        Held held) {

    double traffic() {
        return pushesPerSecond.orElse(0) + popsPerSecond.orElse(0);
    }

    Optional<Diagnosis> diagnosis() {
        return held.diagnosis();
    }

    boolean isStuck() {
        return diagnosis().filter(Diagnosis::isStuck).isPresent();
    }

    /** Returns one of the outcomes. */
    OptionalLong outcome(ToLongFunction<QueueOutcomes> number) {
        return held(all -> number.applyAsLong(all.outcomes()));
    }

    /** One number of what is held. */
    OptionalLong held(ToLongFunction<Held> number) {
        return OptionalLong.of(number.applyAsLong(held));
    }

    /** Returns one of {@link Held#times} by its name in JSON; empty if it is not known. */
    OptionalLong time(String name) {
        return held.times().getOrDefault(name, OptionalLong.empty());
    }
}
