package org.ftqueue.outbox.once;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.text.JsonScanner;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * The column {@code outcome} of {@code ftq_once}. {@code docs/internals/storage.md} has its layout, which all languages share.
 *
 * @param value JSON text
 * @param commands only rows of earlier releases have any; see {@link StoredPushes}
 */
public record OnceOutcome(String value, Optional<byte[]> result, Commands commands) {
    private static final int MAX_LEVELS = 500;
    private static final int FORMAT = 1;
    /** The same layout. The commands are a copy of those in a row of their own. */
    private static final int FORMAT_WITH_COPY = 2;

    private static final int MAX_VALUE_BYTES = 1 << 20;

    /**
     * Pushes and the commands of batches, in their order.
     *
     * @param batch of which the job was a member when its effect ran
     * @param copied whether a row of their own has them too
     */
    record Commands(List<QueueCommand> list, long serial, Optional<Label> batch, boolean copied) {}

    /** Returns an effect's value as it is stored, or throws {@link IllegalArgumentException}. */
    public static String json(@Nullable String value) {
        if (value == null) {
            return "null";
        } else if (value.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_BYTES) {
            throw new IllegalArgumentException("the value of once has at most 1 MiB of JSON; return an id instead");
        }
        new JsonScanner(value, "the value of once must be null or JSON, such as 7 or \"text\" with its quotes")
                .requireValue(MAX_LEVELS);
        return value;
    }

    static byte[] encode(String value, Optional<byte[]> result) {
        WireWriter out = new WireWriter().u8(FORMAT).text32(value).text8("");
        out.flag(result.isPresent());
        result.ifPresent(out::bytes32);
        out.u16(0);
        return out.toByteArray();
    }

    /** Throws {@link org.ftqueue.internal.wire.WireException} or {@link IllegalArgumentException} for any other bytes. */
    static OnceOutcome decode(byte[] bytes) {
        WireReader in = new WireReader(bytes);
        int format = in.u8("format");
        if (format != FORMAT && format != FORMAT_WITH_COPY) {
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
        return new OnceOutcome(value, result, new Commands(commands, serial, batch, format == FORMAT_WITH_COPY));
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
}
