package org.ftqueue.statemachine;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.JobCommand.SendOnce;
import org.ftqueue.api.Label;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.ChatCodec;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.wire.Founding;

/**
 * Seeded entries of everything that a log can hold: good requests, repeated ones, wrong ones, nonsense, time, and the raising of
 * the level. It applies them to a state of its own, to learn leases and logins from the answers.
 */
final class Workload {
    /** How many a test tries. */
    static final int SEEDS = 10;

    private static final long MINUTE = 60_000_000_000L;

    /** A restored cluster goes on so many indexes later. */
    private static final long ERA = 1_000_000_000_000L;

    private static final List<Level> LEVELS = List.of(Level.FIRST, Level.SECOND, Level.NEWEST);

    private final Random random;
    private final Level highest;
    private final RandomRequests requests;
    private final Rig state = new Rig();
    private final List<Open> sessions = new ArrayList<>();

    /** The commands of the entry that is being made. */
    private final Map<Envelope, Object> commands = new IdentityHashMap<>();

    /** Each command that was applied, by its kind. */
    final List<Class<?>> applied = new ArrayList<>();

    private long index;
    private long stampNanos;
    private long dayMillis;

    private static final class Open {
        private final SessionId id;
        private final Optional<Identity> caller;
        private final List<Envelope> sent = new ArrayList<>();

        Open(SessionId id, Optional<Identity> caller) {
            this.id = id;
            this.caller = caller;
        }
    }

    /** Small commands of all levels. */
    Workload(long seed) {
        this(seed, Level.NEWEST, false);
    }

    /** @param atLimits as in {@link RandomRequests} */
    Workload(long seed, Level highest, boolean atLimits) {
        // The first numbers of neighbouring seeds are alike.
        this.random = new Random(new Random(seed).nextLong());
        this.highest = highest;
        this.requests = new RandomRequests(random, atLimits);
    }

    /** The level is raised after a tenth of the entries, and again after three tenths. From level 3 on, two thirds end with a restore. */
    List<OrderedEntry> entries(int count) {
        List<OrderedEntry> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            index += 1 + random.nextInt(3);
            if (i == 2 * count / 3 && level().isAtLeast(Level.THIRD)) {
                index += ERA;
            }
            long nanos = random.nextInt(100) == 0 ? 800 * MINUTE : random.nextInt(1_000_000_000);
            stampNanos += nanos;
            dayMillis = level().isAtLeast(Level.THIRD) ? requests.dayMillisAfter(nanos) : 0;
            Level due =
                    LEVELS.get(i < count / 10 ? 0 : i < 3 * count / 10 ? 1 : 2).orLower(highest);
            entries.add(entry(due.isAbove(level()) ? List.of(Rig.raiseLevel(due)) : envelopes()));
        }
        return entries;
    }

    private Level level() {
        return state.host.level();
    }

    private List<Envelope> envelopes() {
        List<Envelope> envelopes = new ArrayList<>();
        long bytes = 0;
        for (int left = random.nextInt(8); left > 0 && bytes < 1 << 19; left--) {
            Envelope next = envelope(envelopes.size());
            envelopes.add(next);
            bytes += next.command().length;
        }
        return envelopes;
    }

    private OrderedEntry entry(List<Envelope> envelopes) {
        OrderedEntry entry = Rig.entry(index, stampNanos, dayMillis, envelopes);
        List<Outcome> outcomes = state.deliver(entry);
        for (int i = 0; i < envelopes.size(); i++) {
            Envelope envelope = envelopes.get(i);
            Object command = commands.remove(envelope);
            if (command != null && outcomes.get(i) instanceof Outcome.Applied) {
                requests.answered(command, outcomes.get(i));
                applied.add(command.getClass());
            } else if (command != null && isSessionLost(outcomes.get(i))) {
                sessions.removeIf(session -> session.id.equals(envelope.session()));
            }
        }
        commands.clear();
        return entry;
    }

    /** Whether the session has expired, or its next number is not the one that this workload would send. */
    private static boolean isSessionLost(Outcome outcome) {
        return switch (((Outcome.Rejected) outcome).reason()) {
            case SESSION_EXPIRED, OUT_OF_ORDER, WINDOW_FULL, REQUEST_ID_REUSED, NO_LEADER -> true;
            default -> false;
        };
    }

    private Envelope envelope(int ordinal) {
        int dice = random.nextInt(100);
        if (sessions.isEmpty() || dice < 5) {
            Open session = new Open(new SessionId(new Position(index, ordinal)), caller());
            sessions.add(session);
            return Envelope.open().by(session.caller);
        }
        Open session = sessions.get(random.nextInt(sessions.size()));
        return dice < 70 ? next(session) : other(session, dice).by(session.caller);
    }

    /** Callers stand in the log from the second level on. Most are nodes, which may do everything. */
    private Optional<Identity> caller() {
        if (!level().isAbove(Level.FIRST)) {
            return Optional.empty();
        }
        int dice = random.nextInt(8);
        return Optional.of(
                dice < RandomAccessCommands.CLIENTS.size()
                        ? Identity.client(RandomAccessCommands.CLIENTS.get(dice))
                        : Identity.node("n1"));
    }

    private Envelope other(Open session, int dice) {
        if (dice < 78 && !session.sent.isEmpty()) {
            return session.sent.get(random.nextInt(session.sent.size()));
        } else if (dice < 90) {
            return read(dice);
        } else if (dice < 93) {
            return Envelope.keepAlive(session.id);
        } else if (dice < 95) {
            sessions.remove(session);
            return Envelope.close(session.id);
        } else if (dice < 97) {
            return Envelope.digest();
        } else if (dice < 98) {
            return Envelope.found(new Founding(new UUID(1, random.nextInt(9)), QueueLimits.DEFAULT).encode());
        }
        return nonsense(session);
    }

    /** Above the first level, a leader orders only opcodes that it knows. */
    private Envelope nonsense(Open session) {
        Envelope nonsense;
        do {
            byte[] bytes = new byte[random.nextInt(20)];
            random.nextBytes(bytes);
            Machine machine = random.nextBoolean() ? Machine.QUEUE : Machine.CHAT;
            nonsense = Envelope.command(machine, new RequestId(session.id, 1 + random.nextInt(50)), 0, bytes);
        } while (level().isAbove(Level.FIRST) && CommandLevels.of(nonsense) > level().number());
        return nonsense;
    }

    private Envelope read(int dice) {
        if (dice >= 84) {
            return Envelope.read(Machine.CHAT, ChatCodec.encode(requests.chatQuery()));
        }
        QueueCommand.Query query =
                dice < 80 ? new QueueCommand.Query.ListQueues("*", 0, 10) : requests.queueQuery(level());
        return Envelope.read(Machine.QUEUE, QueueOps.encode(query));
    }

    private QueueCommand ofRelay() {
        Label checkpoint = Label.of("ftq.outbox.0123456789abcdef");
        return switch (random.nextInt(5)) {
            case 0, 1 -> new QueueCommand.Create(checkpoint);
            case 2, 3 -> new QueueCommand.OpenOutbox(checkpoint, Label.of("shop"), random.nextBoolean());
            default -> new QueueCommand.ChangeClaims(QueueCommand.ChangeClaims.Change.values()[random.nextInt(2)]);
        };
    }

    /** Sessions use the same numbers, so serials repeat. */
    private Object guarded(Object command, long number) {
        if (command instanceof QueueCommand.Push && number % 6 == 1 && level().isAtLeast(Level.TENTH)) {
            return ofRelay();
        }
        if (!(command instanceof QueueCommand.Push push) || number % 3 != 0 || !level().isAtLeast(Level.SEVENTH)) {
            return command;
        }
        return number % 15 == 0
                ? new SendOnce(number, 0, false)
                : new QueueCommand.Transaction(List.of(new SendOnce(number / 3, 1, number % 2 == 0), push));
    }

    private Envelope next(Open session) {
        long number = session.sent.size() + 1L;
        long acknowledged = random.nextInt(3) == 0 ? number - 1 : Math.max(0, number - 1 - random.nextInt(10));
        Object command = guarded(requests.command(level()), number);
        Envelope request = RandomRequests.envelope(session.id, number, acknowledged, command)
                .by(session.caller);
        session.sent.add(request);
        commands.put(request, command);
        return request;
    }
}
