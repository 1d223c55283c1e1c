package org.ftqueue.internal.wire.queue;

import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/**
 * One row of {@link QueueOps}: everything that client and node must know about a queue operation, except what it does. Immutable.
 *
 * @param <C> its record in {@link QueueCommand}
 * @param <R> its reply; {@link Void} if that is empty
 */
public final class Op<C, R> {
    /**
     * Identifies an operation.
     *
     * @param opcode  stored in logs, so it never changes its meaning
     * @param name    one word, for metrics and {@code ftq log dump}; released names stay
     * @param variant words that tell it from an older operation of the same name, with a leading blank; otherwise empty
     * @param level   from which a cluster accepts it
     */
    record Id(int opcode, String name, String variant, Level level) {
        Id(int opcode, String name, Level level) {
            this(opcode, name, "", level);
        }
    }

    /** Describes the fields of a command for {@code ftq log dump}. */
    @FunctionalInterface
    interface Text<C> {
        /** Returns one line; {@code payload} says whether items and keys, which may be secret, are shown. */
        String of(C command, boolean payload);
    }

    private final Id id;
    private final Class<C> type;
    private final boolean query;
    private final BiConsumer<WireWriter, C> write;
    private final BiFunction<WireReader, Level, C> read;
    private final Function<byte[], R> reply;
    private final Function<C, Growth> growth;
    private final Text<C> text;

    Op(
            Id id,
            Class<C> type,
            BiConsumer<WireWriter, C> write,
            Function<WireReader, C> read,
            Function<byte[], R> reply,
            Function<C, Growth> growth,
            Text<C> text) {
        this(id, type, write, (in, level) -> read.apply(in), reply, growth, text);
    }

    /** For an operation with tags or steps, of which a replica reads only those of its cluster's level. */
    Op(
            Id id,
            Class<C> type,
            BiConsumer<WireWriter, C> write,
            BiFunction<WireReader, Level, C> read,
            Function<byte[], R> reply,
            Function<C, Growth> growth,
            Text<C> text) {
        this.id = id;
        this.type = type;
        this.query = QueueCommand.Query.class.isAssignableFrom(type);
        this.write = write;
        this.read = read;
        this.reply = reply;
        this.growth = growth;
        this.text = text;
    }

    /** Returns its first byte, from 1 to 255. */
    public int opcode() {
        return id.opcode();
    }

    /** Returns its name in metrics and pages. Two operations may share one. */
    public String name() {
        return id.name();
    }

    /** Returns its name in quotes, and the words that tell it from an older operation of that name. */
    public String title() {
        return "'" + id.name() + "'" + id.variant();
    }

    /** Returns the level from which a cluster accepts it. */
    public Level level() {
        return id.level();
    }

    /** Returns its record in {@link QueueCommand}. */
    public Class<C> type() {
        return type;
    }

    /** Returns whether it only reads. Its record decides that, and its opcode does not. */
    public boolean isQuery() {
        return query;
    }

    /** Returns whether these bytes begin with its opcode. */
    public boolean begins(byte[] bytes) {
        return bytes.length > 0 && (bytes[0] & 0xFF) == id.opcode();
    }

    /**
     * Decodes its reply.
     *
     * @throws WireException if the bytes are no such reply
     */
    public R decodeReply(byte[] bytes) {
        return reply.apply(bytes);
    }

    byte[] encode(Object command) {
        WireWriter out = new WireWriter(64).u8(id.opcode());
        write.accept(out, type.cast(command));
        return out.toByteArray();
    }

    /** Reads the fields after the opcode. */
    C read(WireReader in, Level level) {
        return read.apply(in, level);
    }

    Growth growth(Object command) {
        return growth.apply(type.cast(command));
    }

    String describe(Object command, boolean payload) {
        String fields = text.of(type.cast(command), payload);
        return fields.isEmpty() ? id.name() : id.name() + " " + fields;
    }

    @Override
    public String toString() {
        return title();
    }
}
