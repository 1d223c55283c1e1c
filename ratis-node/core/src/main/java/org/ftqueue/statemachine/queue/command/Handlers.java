package org.ftqueue.statemachine.queue.command;

import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.queue.state.Bookkeeping;
import org.ftqueue.statemachine.queue.state.QueueTable;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Handler} of each row of {@link QueueOps}, and runs it. */
public final class Handlers {
    private final @Nullable Handler<?>[] byOpcode = new Handler<?>[256];
    private final QueueTable queues;
    private final Bookkeeping bookkeeping;
    private final RelayRequests relays;

    public Handlers(QueueTable queues, Bookkeeping bookkeeping) {
        this.queues = queues;
        this.bookkeeping = bookkeeping;
        this.relays = new RelayRequests(queues, this);
    }

    /**
     * Sets all handlers; to be called once.
     *
     * @throws IllegalStateException unless every row has exactly one
     */
    public void set(List<List<Handler<?>>> groups) {
        for (Handler<?> handler : Stream.concat(groups.stream().flatMap(List::stream), relays.handlers().stream())
                .toList()) {
            if (byOpcode[handler.op().opcode()] != null) {
                throw new IllegalStateException("the queue operation " + handler.op() + " has two handlers");
            }
            byOpcode[handler.op().opcode()] = handler;
        }
        QueueOps.all().forEach(op -> of(op.opcode()));
    }

    /** Returns the handler of a command. */
    public Handler<?> of(QueueCommand command) {
        return of(QueueOps.of(command).opcode());
    }

    /** Returns the handler of bytes that were decoded without an error. */
    public Handler<?> of(byte[] operation) {
        return of(operation[0] & 0xFF);
    }

    private Handler<?> of(int opcode) {
        Handler<?> handler = byOpcode[opcode];
        if (handler == null) {
            throw new IllegalStateException("the queue operation with opcode " + opcode + " has no handler");
        }
        return handler;
    }

    /** Applies a command if the caller may do it, and then does the bookkeeping. */
    public Result execute(Handler<?> handler, Handler.Call call, QueueCommand command) {
        bookkeeping.beginCommand();
        Result refusal = denial(handler, call.caller(), command);
        refusal = refusal == null ? relays.refusal(handler, command) : refusal;
        return finish(refusal == null ? handler.apply(call, command) : refusal);
    }

    /** Applies a step of a transaction, and then does the bookkeeping, so that the next step finds each queue's next item. */
    Result executeStep(Handler.Call call, QueueCommand step) {
        // An earlier step can create a dead-letter queue, whose id needed no right when the transaction began.
        Result result =
                queues.follows(LevelRule.RIGHTS_CHECKED_AT_EACH_STEP) ? run(of(step), call, step) : apply(call, step);
        if (result instanceof Result.Rejected) {
            bookkeeping.afterRejection();
        } else {
            bookkeeping.afterStep();
        }
        return result;
    }

    private Result finish(Result result) {
        if (result instanceof Result.Rejected) {
            bookkeeping.afterRejection();
        } else {
            bookkeeping.afterChange();
        }
        return result;
    }

    /** Answers a query if the caller may ask it. */
    public Result answer(Handler<?> handler, Handler.Call call, QueueCommand.Query query) {
        return run(handler, call, query);
    }

    private Result run(Handler<?> handler, Handler.Call call, Object operation) {
        Result denial = denial(handler, call.caller(), operation);
        return denial == null ? handler.apply(call, operation) : denial;
    }

    /** Applies a command as a part of another one, whose rights were checked. */
    public Result apply(Handler.Call call, QueueCommand part) {
        return of(part).apply(call, part);
    }

    /** Returns null if the caller may do it. */
    public Result.@Nullable Rejected denial(Handler<?> handler, Permissions caller, Object operation) {
        if (caller.isAdmin()) {
            return null;
        }
        QueueAccess access = new QueueAccess(queues, caller);
        return access.denial(handler.lacking(access, operation));
    }
}
