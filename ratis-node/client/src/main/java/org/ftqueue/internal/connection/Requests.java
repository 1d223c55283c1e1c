package org.ftqueue.internal.connection;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Machine;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.RequestId;
import org.ftqueue.client.Answer;
import org.ftqueue.internal.wire.ClientFrame;
import org.ftqueue.internal.wire.queue.OpIndex;

/**
 * Sends single requests. Workers and waits use it in place of the client, which depends on them. Thread-safe; its futures complete on the
 * client's thread, and never exceptionally.
 */
public record Requests(Dispatcher dispatcher) {
    /** Executes a command as the next request of the session. */
    public CompletableFuture<Answer> submit(QueueCommand command) {
        return dispatcher.submit(Machine.QUEUE, OpIndex.encode(command));
    }

    /** Sends a command with a lease of this {@link Session#cluster}. In a later cluster, the lease is lost. */
    public CompletableFuture<Answer> submit(QueueCommand command, int cluster) {
        return dispatcher.submit(Machine.QUEUE, OpIndex.encode(command), cluster);
    }

    /** The same for an acknowledgement that may wait for the next log entry. */
    CompletableFuture<Answer> submitLazily(QueueCommand acknowledgement, int cluster) {
        return dispatcher.submit(Machine.QUEUE, OpIndex.encode(acknowledgement), cluster, true);
    }

    /** Makes a strict read. */
    public CompletableFuture<Answer> read(QueueCommand.Query query) {
        return read(Machine.QUEUE, OpIndex.encode(query));
    }

    public CompletableFuture<Answer> read(Machine machine, byte[] query) {
        Envelope envelope = Envelope.read(machine, query);
        return sendRead(correlation -> new ClientFrame.Submit(correlation, envelope));
    }

    /** Reads what the connected node has applied. */
    public CompletableFuture<Answer> staleRead(Machine machine, byte[] query) {
        return sendRead(correlation -> new ClientFrame.StaleRead(correlation, machine, query));
    }

    /** Asks the connected node for its status. Not for a sequencer group. */
    public CompletableFuture<Answer> status() {
        return sendRead(ClientFrame.AskStatus::new);
    }

    private CompletableFuture<Answer> sendRead(LongFunction<ClientFrame> frame) {
        Operation operation = Operation.read(frame, dispatcher.deadlineNanos());
        dispatcher.unnumbered(operation);
        return operation.future();
    }

    /** Asks for the outcome of a request of any session, and executes it if it was not executed yet. */
    public CompletableFuture<Answer> ask(RequestId id, QueueCommand command) {
        return ask(Machine.QUEUE, id, OpIndex.encode(command));
    }

    public CompletableFuture<Answer> ask(Machine machine, RequestId id, byte[] command) {
        Envelope envelope = Envelope.command(machine, id, 0, command);
        Operation operation = new Operation(
                command.length,
                correlation -> new ClientFrame.Submit(correlation, envelope),
                dispatcher.deadlineNanos());
        operation.assignId(id);
        dispatcher.unnumbered(operation);
        return operation.future();
    }
}
