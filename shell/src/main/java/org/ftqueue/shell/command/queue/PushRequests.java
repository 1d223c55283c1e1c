package org.ftqueue.shell.command.queue;

import java.util.Optional;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.Fallback;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Format;
import org.ftqueue.wire.queue.PushOps;
import org.ftqueue.wire.queue.QueueOps;

/** Sends the steps of one push. It asks for the ids of the items if they will be printed and the cluster has ids. For one thread. */
final class PushRequests {
    private final Operations operations;
    private final Format format;
    private final boolean toGroup;
    private final PushedIds ids = new PushedIds();
    private boolean asksAgain;
    private boolean withIds;
    private long ready;

    /** @param unique whether the push has a unique key; a duplicate names the waiting item in every format */
    PushRequests(Invocation shell, Operations operations, boolean unique) {
        this.operations = operations;
        this.format = shell.output().format();
        this.toGroup = operations.toGroup();
        this.asksAgain = shell.options().requestId().isPresent();
        this.withIds = unique || format == Format.JSON || format == Format.TABLE;
    }

    /** Sends one step and blocks until it is answered. The first is the one that {@code --request-id} names. */
    Operations.Done send(QueueCommand.Push push) {
        Fallback.Sent<Operations.Done> either = either(push);
        asksAgain = false;
        withIds &= either.newer();
        if (either.newer()) {
            Pushed pushed =
                    PushOps.PUSH_FOR_IDS.decodeReply(either.result().applied().reply());
            ready = pushed.ready();
            ids.add(pushed.ids());
        } else {
            ready = either.result().number();
        }
        return either.result();
    }

    private Fallback.Sent<Operations.Done> either(QueueCommand.Push push) {
        var forIds = new QueueCommand.PushForIds(push);
        // Asking for ids takes a byte, which the largest item of a sequencer group does not leave.
        withIds = withIds && !(toGroup && QueueOps.encode(forIds).length > operations.maxCommandBytes());
        if (asksAgain) {
            return operations.askAgainInEitherForm(forIds, withIds);
        }
        return withIds
                ? Fallback.send(forIds, operations::changeAnew)
                : new Fallback.Sent<>(operations.changeAnew(push), false);
    }

    /** Returns the ready items of the queue after the last step, or {@link QueueCommand#STORED_BEFORE}. */
    long ready() {
        return ready;
    }

    /** Returns the only id, or the first and the last; empty unless every step returned its ids. */
    Optional<String> briefIds() {
        return ids.brief().filter(any -> withIds);
    }

    /** Returns the ids of all steps; null in JSON unless every step returned them. */
    Field ids() {
        Optional<String> brief = briefIds();
        return format != Format.JSON && brief.isPresent()
                ? Field.notPlain("ids", brief)
                : Field.onlyJson("ids", withIds ? new Cell.Sequence(ids) : Cell.ABSENT);
    }
}
