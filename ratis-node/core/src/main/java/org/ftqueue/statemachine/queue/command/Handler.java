package org.ftqueue.statemachine.queue.command;

import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.Op;
import org.ftqueue.statemachine.access.Permissions;
import org.jspecify.annotations.Nullable;

/**
 * Says which rights one operation needs, and what it does.
 *
 * @param <C> the operation's record in {@link QueueCommand}
 */
public record Handler<C>(Op<C, ?> op, Rule<C> rule, Effect<C> effect) {

    /** The rights of an operation: its row in {@code docs/operating/access.md}. Not asked while access control is off. */
    @FunctionalInterface
    public interface Rule<C> {
        /** Returns what the caller lacks, as {@link QueueAccess} words it, or null if it may do this. Changes nothing. */
        @Nullable
        String lacking(QueueAccess access, C operation);
    }

    /** The effect of an operation. It must be deterministic, and must leave the state as it was if it rejects. */
    @FunctionalInterface
    public interface Effect<C> {
        Result apply(Call call, C operation);
    }

    /**
     * The circumstances of one request.
     *
     * @param stampNanos replicated time
     */
    public record Call(long stampNanos, Permissions caller, RunningJobs running) {
        /** Of a request that is no transaction. */
        public Call(long stampNanos, Permissions caller) {
            this(stampNanos, caller, RunningJobs.NONE);
        }
    }

    public @Nullable String lacking(QueueAccess access, Object operation) {
        return rule.lacking(access, op.type().cast(operation));
    }

    Result apply(Call call, Object operation) {
        return effect.apply(call, op.type().cast(operation));
    }
}
