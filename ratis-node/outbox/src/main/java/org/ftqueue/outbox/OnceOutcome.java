package org.ftqueue.outbox;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.JsonScanner;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.client.JobRun;
import org.ftqueue.wire.WireReader;
import org.ftqueue.wire.WireWriter;
import org.ftqueue.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * The column {@code outcome} of {@code ftq_once}. {@code docs/internals/storage.md} has its layout, which all languages share.
 *
 * @param value JSON text
 * @param batch of which the job was a member when its effect ran
 * @param forOtherJobs whether the job that ran the effect owes these commands in a row of its own, and must not replay them
 */
record OnceOutcome(String value, Optional<Label> batch, JobRun.Output output, boolean forOtherJobs) {
    private static final int MAX_LEVELS = 500;
    private static final int FORMAT = 1;
    /** The same layout. A worker of 0.6.0 refuses it, and so does not push twice. */
    private static final int FORMAT_FOR_OTHER_JOBS = 2;

    private static final int MAX_VALUE_BYTES = 1 << 20;

    /** Returns an effect's value as it is stored, or throws {@link IllegalArgumentException}. */
    static String json(@Nullable String value) {
        if (value == null) {
            return "null";
        } else if (value.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("the value of once has at most 1 MiB of JSON; return an id instead");
        }
        new JsonScanner(value, "the value of once must be null or JSON, such as 7 or \"text\" with its quotes")
                .requireValue(MAX_LEVELS);
        return value;
    }

    byte[] encode() {
        WireWriter out = new WireWriter()
                .u8(forOtherJobs ? FORMAT_FOR_OTHER_JOBS : FORMAT)
                .text32(value)
                .text8(batch.map(Label::toString).orElse(""));
        out.flag(output.result().isPresent());
        output.result().ifPresent(out::bytes32);
        out.u16(output.commands().size());
        output.commands().forEach(command -> out.bytes32(QueueOps.encode(command)));
        if (output.serial() != 0) {
            out.u64(output.serial());
        }
        return out.toByteArray();
    }

    /** Throws {@link org.ftqueue.wire.WireException} or {@link IllegalArgumentException} for any other bytes. */
    static OnceOutcome decode(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        int format = in.u8("format");
        if (format != FORMAT && format != FORMAT_FOR_OTHER_JOBS) {
            throw new IllegalArgumentException("it has the format " + format);
        }
        String value = in.text32("value", MAX_VALUE_BYTES);
        Optional<Label> batch =
                Optional.of(in.text8("batch")).filter(name -> !name.isEmpty()).map(Label::of);
        Optional<byte[]> result =
                in.flag("result") ? Optional.of(in.bytes32("result", bytes.length)) : Optional.empty();
        List<QueueCommand> commands =
                in.list(in.u16("commands"), each -> command(each.bytes32("command", bytes.length)));
        long serial = commands.isEmpty() || in.remaining() == 0 ? 0 : in.i64("serial");
        in.expectEnd("outcome");
        return new OnceOutcome(
                value, batch, new JobRun.Output(commands, result, serial), format == FORMAT_FOR_OTHER_JOBS);
    }

    /** A row must not make the worker use its right to take items. */
    private static QueueCommand command(byte[] bytes) {
        QueueCommand command = QueueOps.decodeCommand(bytes);
        if (command instanceof QueueCommand.PushForIds forIds) {
            return forIds.push();
        } else if (command instanceof QueueCommand.Push
                || command instanceof QueueCommand.OpenBatch
                || command instanceof QueueCommand.CloseBatch) {
            return command;
        }
        throw new IllegalArgumentException("it has the command " + QueueOps.operationName(bytes));
    }

    /** Returns the output for a job that is now in this batch. Its earlier batch may have ended, and would refuse members for ever. */
    JobRun.Output outputFor(Optional<Label> now) {
        return batch.isEmpty() || batch.equals(now)
                ? output
                : new JobRun.Output(
                        output.commands().stream()
                                .map(command -> inBatch(command, now))
                                .toList(),
                        output.result(),
                        output.serial());
    }

    private QueueCommand inBatch(QueueCommand command, Optional<Label> now) {
        if (command instanceof QueueCommand.Push push && push.options().batch().equals(batch)) {
            return new QueueCommand.Push(
                    push.queue(),
                    push.items(),
                    now.map(push.options()::inBatch).orElseGet(push.options()::withoutBatch));
        } else if (command instanceof QueueCommand.OpenBatch open
                && open.batch().parent().equals(batch)) {
            return new QueueCommand.OpenBatch(now.map(open.batch()::inBatch).orElseGet(open.batch()::withoutParent));
        }
        return command;
    }
}
