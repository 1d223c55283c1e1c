package org.ftqueue.internal.wire.queue;

import static org.ftqueue.internal.cluster.Level.FIRST;
import static org.ftqueue.internal.cluster.Level.SECOND;
import static org.ftqueue.internal.cluster.Level.THIRD;
import static org.ftqueue.internal.wire.QueueFields.items;
import static org.ftqueue.internal.wire.QueueFields.label;
import static org.ftqueue.internal.wire.QueueFields.ref;
import static org.ftqueue.internal.wire.queue.Growth.Kind.KEEPS;
import static org.ftqueue.internal.wire.queue.Growth.always;

import org.ftqueue.api.PushOptions;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.ForgetKey;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.QueueFields;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;

/** The operations that push items. Thread-safe. */
public final class PushOps {
    static final Rows ROWS = new Rows();

    /** A push without options. {@link QueueOps#of(QueueCommand)} chooses this, {@link #PUSH_WITH} or {@link #PUSH_TAGGED}. */
    public static final Op<Push, Long> PUSH = ROWS.command(
            new Op.Id(0x03, "push", FIRST),
            Push.class,
            (out, push) -> items(ref(out, push.queue()), push.items()),
            in -> new Push(ref(in), items(in)),
            Rows.NUMBER,
            PushTable::growth,
            PushTable::plainText);

    public static final Op<Push, Long> PUSH_WITH = ROWS.command(
            new Op.Id(0x08, "push", " with a delay or a key", SECOND),
            Push.class,
            PushOps::write,
            PushOps::readPush,
            Rows.NUMBER,
            PushTable::growth,
            PushTable::plainText);

    public static final Op<Push, Long> PUSH_TAGGED = ROWS.add(new Op<>(
            new Op.Id(0x10, "push", " with attributes, a time of day or a time to live", THIRD),
            Push.class,
            PushTable::write,
            PushOps::readTagged,
            Rows.NUMBER,
            PushTable::growth,
            PushTable::text));

    public static final Op<PushForIds, Pushed> PUSH_FOR_IDS = ROWS.add(new Op<>(
            new Op.Id(0x11, "push", " that answers ids", THIRD),
            PushForIds.class,
            (out, push) -> PushTable.write(out, push.push()),
            (in, level) -> new PushForIds(PushTable.read(in, level)),
            ItemCodec::decodePushed,
            push -> PushTable.growth(push.push()),
            (push, payload) -> PushTable.text(push.push(), payload)));

    public static final Op<ForgetKey, Long> FORGET_KEY = ROWS.command(
            new Op.Id(0x18, "forget-key", THIRD),
            ForgetKey.class,
            (out, forget) -> ref(out, forget.queue()).bytes8(forget.key().utf8()),
            in -> new ForgetKey(ref(in), label(in)),
            Rows.NUMBER,
            always(KEEPS, 0),
            (forget, payload) -> forget.queue() + (payload ? ": '" + forget.key() + "'" : ""));

    private PushOps() {}

    private static void write(WireWriter out, Push push) {
        PushOptions options = push.options();
        QueueFields.ref(out, push.queue()).u64(options.delayMillis());
        QueueFields.optionalLabel(out, options.key()).u64(options.keyMillis());
        QueueFields.items(out, push.items());
    }

    private static Push readPush(WireReader in) {
        QueueRef queue = QueueFields.ref(in);
        PushOptions options = new PushOptions(in.i64("delay"), QueueFields.optionalLabel(in), in.i64("key time"));
        if (options.equals(PushOptions.NONE)) {
            throw new WireException("a push without options has opcode " + PUSH.opcode());
        }
        return new Push(queue, QueueFields.items(in), options);
    }

    /** Each push has one spelling, so that a retry has the same bytes. */
    private static Push readTagged(WireReader in, Level level) {
        Push push = PushTable.read(in, level);
        if (!push.options().needsLevel3()) {
            throw new WireException("a push without attributes, a time of day, a time to live or a group has opcode "
                    + (PushOptions.NONE.equals(push.options()) ? PUSH : PUSH_WITH).opcode());
        }
        return push;
    }
}
