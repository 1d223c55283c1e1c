package org.ftqueue.statemachine;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.chat.ChatStateMachine;
import org.ftqueue.statemachine.chat.Unheard;
import org.ftqueue.statemachine.queue.Ignored;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.RandomCommands;
import org.ftqueue.statemachine.queue.view.Traffic;
import org.ftqueue.wire.Founding;
import org.ftqueue.wire.LogEntryCodec;

/** One host, driven entry by entry as an engine drives it. */
public final class Rig {
    final List<Digest> digests = new ArrayList<>();
    final QueueStateMachine queues = new QueueStateMachine(Ignored.CHANGES, Traffic.UNSEEN, Ignored.CHUNKS);
    final ChatStateMachine chat = new ChatStateMachine(Unheard.CHANGES);
    final StateMachineHost host = new StateMachineHost(queues, chat, taken -> digests.add(taken.get()));

    private long index;
    private long stampNanos;
    private boolean hasTimeOfDay;

    /** From level 3 on its entries have a time of day, which goes on like replicated time. */
    Rig withTimeOfDay() {
        hasTimeOfDay = true;
        return this;
    }

    /** Replicated time goes on. */
    Rig after(Duration time) {
        stampNanos += time.toNanos();
        return this;
    }

    List<Outcome> deliver(Envelope... envelopes) {
        long dayMillis =
                hasTimeOfDay && host.takesTimeOfDay() ? RandomCommands.FIRST_DAY_MILLIS + stampNanos / 1_000_000 : 0;
        return deliver(entry(index + 1, stampNanos, dayMillis, List.of(envelopes)));
    }

    List<Outcome> deliver(OrderedEntry entry) {
        index = entry.index();
        stampNanos = Math.max(stampNanos, entry.stampNanos());
        return deliver(host, entry);
    }

    /** Delivers one entry; its outcomes, those that take a while evaluated at the end. */
    public static List<Outcome> deliver(ReplicatedStateMachine state, OrderedEntry entry) {
        Object[] outcomes = new Object[entry.envelopes().size()];
        state.deliver(entry, new ReplicatedStateMachine.Answers() {
            @Override
            public void now(int ordinal, Outcome outcome) {
                outcomes[ordinal] = outcome;
            }

            @Override
            public void later(int ordinal, Supplier<Outcome> evaluation) {
                outcomes[ordinal] = evaluation;
            }
        });
        return Arrays.stream(outcomes)
                .map(each -> each instanceof Supplier<?> later ? (Outcome) later.get() : (Outcome) each)
                .toList();
    }

    /** Replies are arrays, which equal themselves only. */
    static List<Object> comparable(List<Outcome> outcomes) {
        return outcomes.stream()
                .<Object>map(outcome -> outcome instanceof Outcome.Applied applied
                        ? List.of(applied.position(), ByteBuffer.wrap(applied.reply()))
                        : outcome)
                .toList();
    }

    Outcome one(Envelope envelope) {
        return deliver(envelope).get(0);
    }

    Outcome by(Identity caller, Envelope envelope) {
        return one(envelope.by(Optional.of(caller)));
    }

    SessionId open(Identity caller) {
        return new SessionId(((Outcome.Applied) by(caller, Envelope.open())).position());
    }

    /** Opens a session. */
    SessionId open() {
        return new SessionId(((Outcome.Applied) one(Envelope.open())).position());
    }

    Outcome command(SessionId session, long number, long acknowledged, QueueCommand command) {
        return one(request(session, number, acknowledged, command));
    }

    static Envelope request(SessionId session, long number, long acknowledged, QueueCommand command) {
        return Envelope.command(Machine.QUEUE, new RequestId(session, number), acknowledged, QueueOps.encode(command));
    }

    static Envelope request(SessionId session, long number, long acknowledged, ChatCommand command) {
        return Envelope.command(Machine.CHAT, new RequestId(session, number), acknowledged, ChatCodec.encode(command));
    }

    public static Envelope request(SessionId session, long number, long acknowledged, AccessCommand command) {
        return Envelope.command(
                Machine.ACCESS, new RequestId(session, number), acknowledged, AccessCodec.encode(command));
    }

    public static Envelope founding() {
        return Envelope.found(new Founding(new UUID(1, 2), QueueLimits.DEFAULT).encode());
    }

    public static Envelope raiseLevel() {
        return raiseLevel(Level.NEWEST);
    }

    public static Envelope raiseLevel(Level level) {
        return Envelope.raiseLevel(LevelCodec.encode(level));
    }

    public static QueueCommand create(String label) {
        return new QueueCommand.Create(Label.of(label));
    }

    /** An entry without a time of day. */
    static OrderedEntry entry(long index, long stampNanos, List<Envelope> envelopes) {
        return entry(index, stampNanos, 0, envelopes);
    }

    /** An entry as it comes out of the log, with the CRC32C of its bytes. */
    static OrderedEntry entry(long index, long stampNanos, long dayMillis, List<Envelope> envelopes) {
        LogEntryCodec.Builder builder = new LogEntryCodec.Builder().start(stampNanos, dayMillis);
        envelopes.forEach(builder::add);
        LogEntryCodec.LogEntry entry = LogEntryCodec.decode(builder.finish().bytes());
        return new OrderedEntry(index, entry.stampNanos(), entry.dayMillis(), entry.envelopes(), entry.crc());
    }

    byte[] snapshot() {
        return write(host.freeze());
    }

    static byte[] write(ReplicatedStateMachine.Frozen frozen) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try {
            frozen.writeTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Another host that starts from a snapshot. */
    static Rig restored(byte[] snapshot) throws IOException {
        Rig rig = new Rig();
        rig.host.restore(new ByteArrayInputStream(snapshot));
        rig.index = rig.host.deliveredIndex();
        rig.stampNanos = rig.host.stampNanos();
        return rig;
    }
}
