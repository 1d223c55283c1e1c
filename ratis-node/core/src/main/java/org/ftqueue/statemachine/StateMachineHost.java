package org.ftqueue.statemachine;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Label;
import org.ftqueue.api.LoginId;
import org.ftqueue.api.Machine;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.SetLimits;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Digest;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.internal.wire.LevelCodec;
import org.ftqueue.internal.wire.WireException;
import org.ftqueue.internal.wire.level.CommandLevels;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.internal.wire.queue.TransactionOps;
import org.ftqueue.ordering.Backlog;
import org.ftqueue.ordering.BugGuard;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.ordering.OrderedEntry;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.SpaceOwner;
import org.ftqueue.report.MemoryFigures;
import org.ftqueue.schedule.Step;
import org.ftqueue.statemachine.access.AccessStateMachine;
import org.ftqueue.statemachine.access.Permissions;
import org.ftqueue.statemachine.access.RelayQueues;
import org.ftqueue.statemachine.chat.ChatStateMachine;
import org.ftqueue.statemachine.machine.LevelRule;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.FrozenQueues;
import org.ftqueue.statemachine.queue.QueueStateMachine;
import org.ftqueue.statemachine.queue.state.BacklogCommand;
import org.ftqueue.statemachine.queue.view.SpaceRanking;
import org.ftqueue.wire.Founding;
import org.ftqueue.wire.SessionCodec;

/**
 * The whole replicated state: cluster id, level, replicated time, session table, machines. Decodes, executes each request
 * once, remembers the answer, and keeps a digest of all that it did. Pure: see {@link StateMachine}.
 */
public final class StateMachineHost implements ReplicatedStateMachine {
    static final byte[] NOTHING = new byte[0];

    /** As if it had never been ordered: the node that has the client sends it again, with its caller. */
    private static final Outcome NO_CALLER =
            Outcome.rejected(Reason.NO_LEADER, "access control begins just now; ask again");

    /** More entries than a cluster writes in thirty years. */
    static final long ERA = 1_000_000_000_000L;

    private final QueueStateMachine queues;
    private final ChatStateMachine chat;
    private final AccessStateMachine access = new AccessStateMachine();
    private final SessionTable sessions = new SessionTable();
    private final Consumer<Supplier<Digest>> digests;

    /** One for all requests: without an optimising compiler, each lambda with values of its own costs as much as a push. */
    private final BiFunction<Position, Envelope, Outcome> execution = this::apply;

    private final BiFunction<Position, Envelope, Outcome> refusal = this::refusal;

    private UUID clusterId = new UUID(0, 0);
    private Level level = Level.FIRST;
    private long index;
    private long stampNanos;
    private DigestChain chain = DigestChain.start();

    /** The ordinal of the envelope that is being applied; -1 while the timers run. No part of the state, as the next. */
    private int applying;

    private BugGuard bugs = BugGuard.NONE;

    /** @param digests gets each digest that an entry asked for, to be computed on another thread */
    public StateMachineHost(QueueStateMachine queues, ChatStateMachine chat, Consumer<Supplier<Digest>> digests) {
        this.queues = queues;
        this.chat = chat;
        this.digests = digests;
    }

    @Override
    public void deliver(OrderedEntry entry, Answers answers) {
        applying = -1;
        if (entry.index() <= index) {
            throw new IllegalStateException("entry " + entry.index() + " is delivered after " + index);
        }
        index = entry.index();
        long elapsedBeforeNanos = elapsedNanos();
        stampNanos = Math.max(stampNanos, entry.stampNanos());
        sessions.expire(stampNanos);
        queues.entryBegins(index / ERA, entry.crc(), entry.dayMillis());
        renewOwner();
        queues.countOutage(stampNanos, entry.dayMillis());
        access.entryBegins(stampNanos, elapsedBeforeNanos, elapsedNanos(), level);
        queues.timePasses(stampNanos, access::excusedBeforeNanos);
        queues.runTasks(this::rightsOf);
        chat.timePasses(stampNanos);
        DigestChain.Link link = chain.next(entry);
        List<Envelope> envelopes = entry.envelopes();
        Outcome last = null;
        answers.begin();
        for (int ordinal = 0; ordinal < envelopes.size(); ordinal++) {
            applying = ordinal;
            Position at = new Position(index, ordinal);
            Envelope envelope = envelopes.get(ordinal);
            if (envelope.kind() == Envelope.Kind.READ) {
                Outcome repeated =
                        last == null ? null : RepeatedRead.outcome(at, envelope, envelopes.get(ordinal - 1), last);
                StateMachine.Reading reading =
                        repeated == null ? read(at, envelope) : new StateMachine.Reading.Now(repeated);
                if (reading instanceof StateMachine.Reading.Later later) {
                    answers.later(ordinal, later.evaluation());
                    last = null;
                    continue;
                }
                last = ((StateMachine.Reading.Now) reading).outcome();
            } else {
                last = execute(at, envelope);
            }
            answers.now(ordinal, link.add(last));
        }
        chain = link.close();
    }

    /** Says where {@link #deliver} has just thrown. */
    BrokenState brokenAt(OrderedEntry entry, boolean ordered, Throwable cause) {
        Optional<Envelope> request =
                applying < 0 ? Optional.empty() : Optional.of(entry.envelopes().get(applying));
        List<Label> concerned =
                queues.interruptedQueues(request.map(NamedQueues::of).orElse(List.of()));
        return new BrokenState(entry.index(), ordered, request, queues.interruptedTimer(), concerned, cause);
    }

    void confineBugs(BugGuard guard) {
        bugs = guard;
    }

    /** See {@link Replica#endSourceOf}. */
    void endSourceOf(Envelope request) {
        if (request.kind() == Envelope.Kind.SCHEDULE) {
            String name = Step.decode(request.command()).name();
            queues.apply(Position.NONE, stampNanos, QueueOps.encode(new QueueCommand.RemoveSchedule(name)));
        } else {
            sessions.close(Position.NONE, Envelope.close(request.session()));
        }
    }

    private Outcome execute(Position at, Envelope envelope) {
        if (lacksCaller(envelope)) {
            return NO_CALLER;
        }
        // A command that was executed before gets its first answer, whatever has become of the key.
        Outcome badKey = envelope.kind() == Envelope.Kind.COMMAND ? null : keyRefusal(at, envelope.caller());
        if (badKey != null) {
            return badKey;
        }
        return switch (envelope.kind()) {
            case COMMAND -> sessions.execute(at, stampNanos, envelope, execution, refusal);
            case OPEN -> open(at, envelope);
            case CLOSE ->
                evictsSessions() && SessionCodec.isMarked(envelope)
                        ? sessions.evict(at, stampNanos, envelope, isAdmin(envelope))
                        : sessions.close(at, envelope);
            case KEEP_ALIVE -> sessions.keepAlive(at, stampNanos, envelope);
            case FOUND -> found(at, envelope.command());
            case DIGEST -> digest(at, envelope);
            case RAISE_LEVEL -> raise(at, envelope.command());
            case BACKLOG -> queues.applyToBacklog(at, envelope.command());
            case SCHEDULE -> queues.applyToSchedule(at, envelope.command(), this::rightsOf);
            case CERTIFICATES -> access.noteCertificates(at, dayMillis(), level, envelope.command());
            case READ -> throw new IllegalStateException("reads are answered apart");
        };
    }

    private Permissions rightsOf(Identity creator) {
        return access.permissionsOfCreator(creator, level);
    }

    private Optional<Identity> owner(Envelope request) {
        return access.isEnabled() ? request.caller().map(Identity::withoutKey) : Optional.empty();
    }

    private Outcome open(Position at, Envelope request) {
        Optional<Identity> owner = owner(request);
        return evictsSessions()
                ? sessions.openOrReplace(at, stampNanos, owner, isAdmin(request), SessionCodec.isMarked(request))
                : sessions.open(at, stampNanos, owner);
    }

    private boolean evictsSessions() {
        return LevelRule.SESSION_EVICTION.appliesAt(level);
    }

    private boolean isAdmin(Envelope request) {
        return access.permissions(request.caller()).isAdmin();
    }

    private SessionAdmin sessionAdmin(Position at, Optional<Identity> caller) {
        return new SessionAdmin(sessions, level, at, stampNanos, access.permissions(caller));
    }

    /** Whether it was on its way while access control was enabled, so that nobody knows any more who sent it. */
    private boolean lacksCaller(Envelope envelope) {
        return access.isEnabled()
                && envelope.caller().isEmpty()
                && !envelope.kind().isOfLeader();
    }

    private StateMachine.Reading read(Position at, Envelope request) {
        Outcome refused = lacksCaller(request) ? NO_CALLER : beyondLevel(at, request);
        return refused == null
                ? read(at, request.machine(), request.command(), request.caller())
                : new StateMachine.Reading.Now(refused);
    }

    private StateMachine.Reading read(Position at, Machine machine, byte[] query, Optional<Identity> caller) {
        try {
            StateMachine.Reading reading = readMachine(at, machine, query, caller);
            return reading instanceof StateMachine.Reading.Later later
                    ? new StateMachine.Reading.Later(bugs.around(at, later.evaluation()))
                    : reading;
        } catch (RuntimeException bug) {
            return new StateMachine.Reading.Now(bugs.failedRead(at, bug));
        }
    }

    /** Switches over machines, here and below, so that adding one shows every place that must know it. */
    private StateMachine.Reading readMachine(Position at, Machine machine, byte[] query, Optional<Identity> caller) {
        Outcome badKey = keyRefusal(at, caller);
        if (badKey != null) {
            return new StateMachine.Reading.Now(badKey);
        }
        return switch (machine) {
            case QUEUE -> queues.read(at, query, access.permissions(caller));
            case CHAT -> {
                Outcome denied = chatRefusal(at, caller);
                yield denied == null
                        ? chat.read(at, query, rightsOnAccounts(caller))
                        : new StateMachine.Reading.Now(denied);
            }
            case ACCESS -> {
                Envelope request = Envelope.read(machine, query);
                yield new StateMachine.Reading.Now(
                        AccessCodec.isAboutSessions(request)
                                ? sessionAdmin(at, caller).list(request)
                                : isUnknownAtThisLevel(request)
                                        ? access.unknownRequest(at, caller, request)
                                        : access.read(at, elapsedNanos(), caller, query));
            }
        };
    }

    private Outcome apply(Position at, Envelope request) {
        Outcome beyond = beyondLevel(at, request);
        if (beyond != null) {
            return beyond;
        }
        Outcome badKey = keyRefusal(at, request.caller());
        if (badKey != null) {
            return badKey;
        }
        byte[] command = request.command();
        return switch (request.machine()) {
            case QUEUE -> applyToQueues(at, command, access.permissions(request.caller()));
            case CHAT -> {
                Outcome denied = chatRefusal(at, request.caller());
                yield denied == null ? chat.apply(at, stampNanos, command, rightsOnAccounts(request.caller())) : denied;
            }
            case ACCESS ->
                AccessCodec.isAboutSessions(request)
                        ? sessionAdmin(at, request.caller()).close(request)
                        : isUnknownAtThisLevel(request)
                                ? access.unknownRequest(at, request.caller(), request)
                                : access.apply(at, elapsedNanos(), request.caller(), command);
        };
    }

    private Outcome applyToQueues(Position at, byte[] command, Permissions caller) {
        Label label = LevelRule.CREATOR_GETS_RELAY_QUEUE.appliesAt(level) ? queues.createdBy(command) : null;
        return label != null && RelayQueues.needsGrant(caller, label)
                ? access.createRelayQueue(at, caller, label, () -> queues.apply(at, stampNanos, command))
                : queues.apply(at, stampNanos, command, caller);
    }

    /** Below level 9, every client that may chat may use each account. */
    private Permissions rightsOnAccounts(Optional<Identity> caller) {
        return LevelRule.CHAT_ACCOUNTS_HAVE_OWNERS.appliesAt(level) ? access.permissions(caller) : Permissions.ALL;
    }

    private boolean isUnknownAtThisLevel(Envelope request) {
        if (AccessCodec.isAboutNarrowRights(request)) {
            return !LevelRule.NARROW_RIGHTS.appliesAt(level);
        }
        return (AccessCodec.isAboutCertificates(request) || AccessCodec.isAboutChat(request))
                && !LevelRule.REVOCATIONS_AND_CHAT_RIGHT.appliesAt(level);
    }

    /**
     * Null if the caller may have the first answer to a request that was executed before access control began. From level 3 on, the
     * refusal is not ACCESS_DENIED, which would say that the request was not executed.
     */
    private Outcome refusal(Position at, Envelope request) {
        Outcome denied = denial(at, request);
        if (denied == null && LevelRule.EARLIER_ANSWERS_PROTECTED.appliesAt(level)) {
            // Whichever machine is named: the fingerprint of a request does not cover that.
            denied = queues.refusalOfPast(at, request.command(), access.permissions(request.caller()));
        }
        return denied == null || !LevelRule.EARLIER_ANSWERS_PROTECTED.appliesAt(level)
                ? denied
                : Outcome.rejected(
                        at,
                        Reason.SESSION_EXPIRED,
                        "session " + request.session() + " is from before access control, and this caller may not read"
                                + " the answer to its request " + request.number());
    }

    /** Null if the caller may do it. */
    private Outcome denial(Position at, Envelope request) {
        Permissions caller = access.permissions(request.caller());
        return switch (request.machine()) {
            case QUEUE -> queues.refusal(at, request.command(), caller);
            case CHAT -> access.chat().missingRight(at, caller);
            case ACCESS -> caller.adminRefusal(at);
        };
    }

    /**
     * Null for what the cluster can do. At the first level anything may have been ordered, by a leader of the first release,
     * whose replicas call it malformed; so must this one. Later leaders order only what every replica knows.
     */
    private Outcome beyondLevel(Position at, Envelope request) {
        int begins = CommandLevels.of(request);
        if (begins <= level.number()) {
            return null;
        }
        if (LevelRule.LEADER_ORDERS_KNOWN_COMMANDS.appliesAt(level)) {
            if (request.machine() == Machine.ACCESS) {
                // A leader of the second release orders every request for access control; the answer is its replicas'.
                return null;
            }
            if (request.machine() == Machine.QUEUE && TransactionOps.TRANSACTION.begins(request.command())) {
                // It also orders every transaction, whatever its steps are; the machine calls later ones malformed.
                return null;
            }
            throw new NewerVersionException("entry " + at.index() + " has a request that is not known at level "
                    + level.number() + ": " + CommandLevels.unknown(request));
        }
        // The machine finds out by itself what nobody knows.
        return begins == CommandLevels.UNKNOWN
                ? null
                : Outcome.rejected(at, Reason.MALFORMED, CommandLevels.unknown(request));
    }

    private Outcome found(Position at, byte[] bytes) {
        if (clusterId().isPresent()) {
            return Outcome.rejected(at, Reason.ALREADY_FOUNDED, "the cluster was founded as " + clusterId);
        }
        try {
            Founding founding = Founding.decode(bytes);
            clusterId = founding.clusterId();
            if (founding.accessControl()) {
                // The leader's earlier request for the level may have been turned away.
                raiseTo(Level.NINTH);
                access.beginWith(Founding.ADMIN);
            }
            renewOwner();
            return queues.apply(at, stampNanos, QueueOps.encode(new SetLimits(founding.limits())));
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
    }

    private Outcome raise(Position at, byte[] bytes) {
        Level next;
        try {
            next = LevelCodec.decode(bytes);
        } catch (WireException e) {
            return Outcome.rejected(at, Reason.MALFORMED, e.getMessage());
        }
        if (next.isAbove(Level.NEWEST)) {
            throw NewerVersionException.of("the cluster", next);
        }
        raiseTo(next);
        renewOwner();
        return new Outcome.Applied(at, LevelCodec.encode(level));
    }

    private void renewOwner() {
        if ((clusterId.getMostSignificantBits() | clusterId.getLeastSignificantBits()) != 0) {
            queues.renewOwner(clusterId, index / ERA, stampNanos);
        }
    }

    /** Raises the level outside any entry, and returns whether it was lower. The new state depends on the old one alone. */
    boolean raiseRestored(Level next) {

        queues.restored().noteEra(index / ERA, Long.hashCode(index));
        return raiseTo(next);
    }

    /** Returns whether the level was lower. */
    private boolean raiseTo(Level next) {
        if (!LevelRule.REVOCATIONS_AND_CHAT_RIGHT.appliesAt(level)
                && LevelRule.REVOCATIONS_AND_CHAT_RIGHT.appliesAt(next)) {
            access.chat().begin(access.isEnabled() && chat.accountCount() > 0);
        }
        boolean raised = next.isAbove(level);
        level = raised ? next : level;
        queues.setLevel(level);
        return raised;
    }

    private Outcome digest(Position at, Envelope request) {
        Outcome refused = access.permissions(request.caller()).adminRefusal(at);
        if (refused != null) {
            return refused;
        }
        byte[] chainSoFar = chain.value();
        Frozen content = freeze();
        digests.accept(() -> new Digest(at, chainSoFar, content.contentDigest()));
        return new Outcome.Applied(at, NOTHING);
    }

    /** Answers a query from the state as it is, outside the order; the outcome carries the last delivered index. */
    StateMachine.Reading readNow(Machine machine, byte[] query, Optional<Identity> caller) {
        return read(new Position(index, 0), machine, query, caller);
    }

    /** Null if the caller may chat. */
    Outcome chatRefusal(Position at, Optional<Identity> caller) {
        return access.chat().refusal(at, access.permissions(caller));
    }

    /** Returns false if the account of this login belongs to another identity. */
    boolean mayUse(LoginId login, Identity caller) {
        return chat.admits(login.accountId(), rightsOnAccounts(Optional.of(caller)));
    }

    AccessStateMachine access() {
        return access;
    }

    /** Null unless the caller has shown an access key that is not good any more. */
    Outcome keyRefusal(Position at, Optional<Identity> caller) {
        return access.keyRefusal(at, elapsedNanos(), caller);
    }

    /** The id of the cluster, once it is founded. */
    public Optional<UUID> clusterId() {
        return clusterId.equals(new UUID(0, 0)) ? Optional.empty() : Optional.of(clusterId);
    }

    public Level level() {
        return level;
    }

    public int sessionCount() {
        return sessions.size();
    }

    @Override
    public long deliveredIndex() {
        return index;
    }

    @Override
    public long stampNanos() {
        return stampNanos;
    }

    /** Returns the time by which access keys expire. */
    long elapsedNanos() {
        return queues.elapsedNanos(stampNanos);
    }

    @Override
    public boolean countsOutages() {
        return LevelRule.OUTAGES_COUNT.appliesAt(level);
    }

    @Override
    public long dayMillis() {
        return queues.dayMillis();
    }

    @Override
    public boolean takesTimeOfDay() {
        return LevelRule.TIME_OF_DAY.appliesAt(level);
    }

    @Override
    public boolean needsTime() {
        return sessions.size() > 0 || needsExactTime();
    }

    @Override
    public boolean needsExactTime() {
        return queues.needsTime() || chat.loginCount() > 0 || access.needsTime(elapsedNanos());
    }

    @Override
    public long nextDueNanos() {
        return queues.nextDueNanos();
    }

    /**
     * Makes this the state with which another cluster begins. Its positions begin a new era, at the next multiple of a
     * million millions: what the old cluster did after this state has positions too, and clients know them as ids of
     * sessions and requests, which must never mean something else here.
     */
    void refound(UUID newClusterId) {
        clusterId = newClusterId;
        index = (index / ERA + 1) * ERA;
        access.refound();
    }

    @Override
    public long heldBytes() {
        return queues.heldBytes() + chat.heldBytes() + sessions.heldBytes() + access.heldBytes();
    }

    @Override
    public Backlog backlog() {
        return queues.backlog();
    }

    @Override
    public Optional<Backlog.Skip> skippedBy(Envelope request) {
        boolean runs = request.kind() == Envelope.Kind.COMMAND
                && request.machine() == Machine.QUEUE
                && !lacksCaller(request)
                && !wasExecuted(request)
                && keyRefusal(new Position(index, 0), request.caller()) == null;
        return runs ? queues.skippedBy(request.command(), access.permissions(request.caller())) : Optional.empty();
    }

    @Override
    public Usage usage() {
        return new Usage(
                heldBytes(),
                sessions.heldBytes(),
                queues.tokenBytes(),
                sessions.size(),
                queues.longestItemBytes(),
                evictsSessions(),
                queues.backlog().memory());
    }

    @Override
    public boolean isEviction(Envelope request) {
        return request.kind() == Envelope.Kind.BACKLOG && BacklogCommand.isEviction(request.command());
    }

    @Override
    public Share shareOfCaller(Envelope request) {
        Optional<Identity> owner = owner(request);
        return owner.isEmpty() ? new Share(0, 0) : sessions.shareOf(owner);
    }

    @Override
    public boolean wasExecuted(Envelope command) {
        return sessions.wasExecuted(command);
    }

    @Override
    public boolean isRetryByToken(Envelope command) {
        return command.machine() == Machine.QUEUE
                && queues.isSqsRetry(command.command(), access.permissions(command.caller()));
    }

    @Override
    public long acknowledgedBytes(Envelope command) {
        return sessions.acknowledgedBytes(command);
    }

    @Override
    public List<Claim> claims(Envelope request) {
        return queues.claims(request);
    }

    @Override
    public long addedBytes(Envelope request) {
        return queues.addedBytes(request);
    }

    @Override
    public Supplier<SpaceOwner.Largest> largestOwners() {
        Supplier<Stream<SpaceOwner>> owners = owners();
        return () -> SpaceRanking.of(owners.get());
    }

    /** Returns a computation for any thread, which lists the owners of all {@link #heldBytes} as they are now. */
    Supplier<Stream<SpaceOwner>> owners() {
        Supplier<Stream<SpaceOwner>> ofQueues = queues.owners();
        List<SpaceOwner> others = List.of(
                SpaceOwner.shared(SpaceOwner.Kind.SESSIONS, sessions.heldBytes()),
                SpaceOwner.shared(SpaceOwner.Kind.CHAT, chat.heldBytes()),
                SpaceOwner.shared(SpaceOwner.Kind.ACCESS, access.heldBytes()));
        return () -> Stream.concat(ofQueues.get(), others.stream());
    }

    @Override
    public boolean mayKnow(Envelope request, Label queue) {
        return !access.permissions(request.caller()).on(queue).isEmpty();
    }

    @Override
    public Supplier<List<SessionId>> idleSessions(long keepBytes, int most) {
        return sessions.idle(stampNanos, keepBytes, most);
    }

    MemoryFigures memoryFigures() {
        return new MemoryFigures(heldBytes(), sessions.heldBytes(), sessions.mostOfOneIdentity(), sessions.evicted());
    }

    // ---- snapshots

    @Override
    public Frozen freeze() {
        FrozenQueues frozenQueues = queues.freeze();
        List<StateMachine.Frozen> parts = new ArrayList<>(List.of(sessions.freeze(level), frozenQueues, chat.freeze()));
        if (LevelRule.ACCESS_CONTROL.appliesAt(level)) {
            parts.add(access.freeze(level));
        }
        return new HostSnapshot(index, chain.value(), level, stampNanos, clusterId, parts, frozenQueues);
    }

    @Override
    public void restore(InputStream snapshot) throws IOException {
        CheckedInputStream checked = new CheckedInputStream(snapshot, new CRC32C());
        DataInputStream in = new DataInputStream(checked);
        level = HostSnapshot.readLevel(in);
        queues.setLevel(level);
        index = in.readLong();
        chain = DigestChain.of(in.readNBytes(Digest.BYTES));
        stampNanos = in.readLong();
        clusterId = new UUID(in.readLong(), in.readLong());
        sessions.restore(in, level);
        queues.restore(in);
        queues.restoreTime(stampNanos);
        chat.restore(in);
        if (LevelRule.ACCESS_CONTROL.appliesAt(level)) {
            access.restore(in, level);
        } else {
            access.clear();
        }
        long expected = checked.getChecksum().getValue();
        if (in.readLong() != expected) {
            throw new IOException("snapshot is damaged: its CRC32C does not match");
        }
    }
}
