package org.ftqueue.ordering.leader;

import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.ordering.BugGuard;

/**
 * The time and the threads of the leader's services.
 *
 * @param submitter  fills and submits entries, one task at a time
 * @param pager      runs the pager, one task at a time
 * @param background evaluates answers that take a while
 * @param afterNanos runs a task that does not block after a delay
 * @param parkNanos  pauses the submitter until it is unparked, at most so long; may return at once
 * @param fatal      told of a bug after which the node cannot go on
 * @param bugs       confines the bugs after which it can
 */
public record LeaderRuntime(
        Clock clock,
        Executor submitter,
        Executor pager,
        Executor background,
        ObjLongConsumer<Runnable> afterNanos,
        LongConsumer parkNanos,
        BiConsumer<String, Throwable> fatal,
        BugGuard bugs) {
    /** Creates a runtime that confines no bug. */
    public LeaderRuntime(
            Clock clock,
            Executor submitter,
            Executor pager,
            Executor background,
            ObjLongConsumer<Runnable> afterNanos,
            LongConsumer parkNanos,
            BiConsumer<String, Throwable> fatal) {
        this(clock, submitter, pager, background, afterNanos, parkNanos, fatal, BugGuard.NONE);
    }
}
