package org.ftqueue.lab.causal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.RequestId;

/**
 * One data centre: events in, actions out. Pure: no clock but the times handed in, no thread, socket or chance, so that
 * the same events give the same actions. Not safe for use by two threads. The list of actions is valid until the next call.
 *
 * <p>Causal consistency with convergence after COPS (Lloyd et al., SOSP 2011). A dependency is met by the very write, not by
 * a larger version of its key: see {@link Rules}.
 */
public final class CausalReplica {
    private final CausalSettings settings;
    private final Rules rules;
    private final Store store;
    private final Outbox outbox;
    private final Holdings received;
    private final Holdings applied;
    private final AppliedEverywhere everywhere;
    private final RequestCheck check;
    private final Needs needs;
    private final LastPuts lastPuts;
    private final Stalls stalls = new Stalls();
    private final WaitingPuts waiting = new WaitingPuts();
    /** Asked for in an earlier life, until {@link #resume}. */
    private List<Write> unmade;

    /** By the put that a client waits for: its request. */
    private final Map<RequestId, Long> unanswered = new HashMap<>();

    private final List<Action> actions = new ArrayList<>();
    private PeerMessage.Applied lastReport;
    private long time;

    /**
     * Goes on where its logs end; {@link #resume} comes before any event.
     *
     * @param log   the writes of all {@link Action.Keep} so far, in their order; empty for a new data centre
     * @param asked those of all {@link Action.KeepWaiting}
     */
    public CausalReplica(CausalSettings settings, List<Write> log, List<Write> asked, long nowNanos) {
        this(settings, log, asked, nowNanos, new Rules());
    }

    CausalReplica(CausalSettings settings, List<Write> log, List<Write> asked, long nowNanos, Rules rules) {
        this.settings = settings;
        this.rules = rules;
        store = new Store(rules);
        outbox = new Outbox(rules);
        received = new Holdings(settings.dataCentres());
        applied = new Holdings(settings.dataCentres());
        everywhere = new AppliedEverywhere(settings.dataCentres(), rules);
        check = new RequestCheck(settings, applied);
        needs = new Needs(settings.prerequisites(), rules, applied, store);
        lastPuts = new LastPuts(rules);
        for (Write write : log) {
            accept(write);
            settle(write, nowNanos);
        }
        lastReport = new PeerMessage.Applied(applied.through());
        everywhere.report(settings.self(), lastReport.through());
        unmade = WaitingPuts.unmade(asked, log, settings.self());
        unmade.forEach(lastPuts::made);
    }

    /** Takes up the puts that waited. A crash can leave a cause in the log and its effect not made. */
    public List<Action> resume(long nowNanos) {
        actions.clear();
        for (Write asked : unmade) {
            begin(new WaitingPuts.Waiting(asked, "session " + asked.request().session(), nowNanos), nowNanos);
        }
        unmade = List.of();
        return actions;
    }

    /** What was done, or would have been, when the log was written; nothing of it is to be done again. */
    public List<Action> restored() {
        return actions;
    }

    // ---- clients

    /** {@link Answer.Written} follows at once, or after {@link Answer.Waiting} when a prerequisite has come. */
    public List<Action> onPut(Request.Put put, long nowNanos) {
        actions.clear();
        Optional<String> objection = lastPuts.objection(put);
        if (objection.isPresent()) {
            reply(put, new Answer.Refused(objection.get()));
            return actions;
        }
        lastPuts.made(put).ifPresentOrElse(write -> again(put, write), () -> make(put, nowNanos));
        return actions;
    }

    private void again(Request.Put put, Write write) {
        note(new ReplicaEvent.Repeated(put.client(), write));
        if (waiting.of(write.request()).isEmpty() && applied.contains(write.origin(), write.number())) {
            reply(put, new Answer.Written(write));
        } else {
            unanswered.put(write.request(), put.id());
            reply(put, new Answer.Waiting(write, needs.unmet(write)));
        }
    }

    private void make(Request.Put put, long nowNanos) {
        Optional<String> objection = check.objection(put, time).or(() -> check.objection(put.dependencies(), time));
        if (objection.isPresent()) {
            reply(put, new Answer.Refused(objection.get()));
            return;
        }
        Write write = new Write(
                put.key(),
                put.value(),
                new Version(rules.timeOfWrite(time, put.time()), settings.self()),
                received.of(settings.self()).through() + 1,
                put.dependencies().stream()
                        .filter(dependency -> !everywhere.covers(dependency))
                        .toList(),
                put.request());
        unanswered.put(write.request(), put.id());
        List<Need> unmet = needs.unmet(write);
        if (unmet.isEmpty()) {
            bring(write, new ReplicaEvent.ReceivedFromClient(put.client(), write));
            show(write, nowNanos);
            return;
        }
        lastPuts.made(write);
        actions.add(new Action.KeepWaiting(write));
        note(new ReplicaEvent.Waits(put.client(), write, unmet));
        begin(new WaitingPuts.Waiting(write, put.client(), nowNanos), nowNanos);
        reply(put, new Answer.Waiting(write, unmet));
    }

    /** What the client read is here, so its put waits for nothing but a declared prerequisite. */
    private void begin(WaitingPuts.Waiting put, long nowNanos) {
        needs.prerequisite(put.write().key())
                .ifPresentOrElse(missing -> waiting.add(missing, put), () -> show(made(put, nowNanos), nowNanos));
    }

    /** The write of a put that has waited: later than what it waited for. */
    private Write made(WaitingPuts.Waiting put, long nowNanos) {
        long later = rules.timeOfEffect(time, put.write().version().time());
        Write write = put.made(later, received.of(settings.self()).through() + 1);
        bring(write, new ReplicaEvent.Made(put.client(), write, nowNanos - put.sinceNanos()));
        return write;
    }

    /** Keeps a write that is made here, and tells the others of it. */
    private void bring(Write write, ReplicaEvent how) {
        accept(write);
        note(how);
        outbox.linksUp().forEach(peer -> send(peer, new PeerMessage.Replicate(write)));
    }

    public List<Action> onGet(Request.Get get) {
        return read(
                get, () -> store.get(get.key()).<Answer>map(this::value).orElseGet(() -> new Answer.Absent(get.key())));
    }

    public List<Action> onBoard(Request.Board board) {
        return read(
                board,
                () -> new Answer.Board(store.newest(Answer.Board.MAX_VALUES).stream()
                        .map(this::value)
                        .toList()));
    }

    private List<Action> read(Request request, Supplier<Answer> answer) {
        actions.clear();
        reply(
                request,
                check.objection(request.dependencies(), time)
                        .<Answer>map(Answer.Refused::new)
                        .orElseGet(answer));
        return actions;
    }

    private Answer.Value value(Write write) {
        return new Answer.Value(write, everywhere.covers(write.asDependency()));
    }

    // ---- other data centres

    /** A write came over the link from a peer. What came before is ignored. */
    public List<Action> onReplicate(int from, Write write, long nowNanos) {
        actions.clear();
        if (!isPeer(from)) {
            return actions;
        }
        if (write.origin() != from) {
            complain(from, "server " + from + " sent a write of data centre " + write.origin() + ": " + write);
        } else if (!write.dependencies().stream().allMatch(dependency -> settings.exists(dependency.origin()))) {
            complain(from, write + " depends on a data centre that does not exist: " + write.dependencies());
        } else if (rules.isNew(write, received)) {
            accept(write);
            note(new ReplicaEvent.ReceivedFromServer(write));
            settle(write, nowNanos);
        }
        return actions;
    }

    /** A peer says what it has applied. */
    public List<Action> onApplied(int from, PeerMessage.Applied report) {
        actions.clear();
        if (isPeer(from)) {
            learn(from, report);
        }
        return actions;
    }

    /** What this data centre says first when the link from a peer comes up. */
    public PeerMessage.Greeting greeting(int peer) {
        return new PeerMessage.Greeting(received.of(peer), new PeerMessage.Applied(applied.through()));
    }

    /** A link from a peer is up, and this data centre has greeted it. */
    public List<Action> onGreeted(int peer) {
        actions.clear();
        if (isPeer(peer)) {
            note(new ReplicaEvent.Accepting(peer));
        }
        return actions;
    }

    /**
     * The link to a peer is up, and the peer has greeted this data centre.
     *
     * @throws IllegalStateException if the peer has writes that were made here and are not in the log here: this data
     *                               centre has lost its log, and would give their numbers to others
     */
    public List<Action> onLinkUp(int peer, PeerMessage.Greeting greeting) {
        actions.clear();
        if (!isPeer(peer)) {
            return actions;
        }
        long last = received.of(settings.self()).highest();
        if (greeting.received().highest() > last) {
            throw new IllegalStateException("data centre " + peer + " has write "
                    + greeting.received().highest() + " of data centre " + settings.self()
                    + ", whose own log ends at write " + last + ": the log is incomplete");
        }
        learn(peer, greeting.applied());
        outbox.linkUp(peer, greeting.received()).forEach(write -> send(peer, new PeerMessage.Replicate(write)));
        return actions;
    }

    /** The link to a peer is down. What was on its way may have arrived or not. */
    public List<Action> onLinkDown(int peer) {
        actions.clear();
        outbox.linkDown(peer);
        return actions;
    }

    /**
     * Tells the peers what was applied since the last report, if anything was. Nobody waits for it but what is to be
     * forgotten, so one report for many events is enough: whoever runs the replica asks for it when a batch of them is done.
     */
    public List<Action> report() {
        actions.clear();
        PeerMessage.Applied report = new PeerMessage.Applied(applied.through());
        if (!report.equals(lastReport)) {
            lastReport = report;
            everywhere.report(settings.self(), report.through());
            outbox.forgetThrough(everywhere.through(settings.self()));
            settings.peers().forEach(peer -> send(peer, report));
        }
        return actions;
    }

    private boolean isPeer(int id) {
        boolean exists = settings.exists(id) && id != settings.self();
        if (!exists) {
            complain(id, "there is no other data centre " + id + "; there are 1 to " + settings.dataCentres());
        }
        return exists;
    }

    /** What was believed wrongly here would be forgotten before the peer has it. */
    private void learn(int from, PeerMessage.Applied report) {
        long last = received.of(settings.self()).highest();
        if (!report.through().keySet().stream().allMatch(settings::exists)) {
            complain(from, "server " + from + " reports on a data centre that does not exist: " + report.through());
        } else if (report.through().getOrDefault(settings.self(), 0L) > last) {
            complain(
                    from,
                    "server " + from + " has applied more than the " + last + " writes that were made here: "
                            + report.through());
        } else {
            everywhere.report(from, report.through());
            outbox.forgetThrough(everywhere.through(settings.self()));
        }
    }

    // ---- what is shown, and when

    private void accept(Write write) {
        if (!received.add(write.origin(), write.number())) {
            throw new IllegalStateException(
                    "the log has write " + write.number() + " of data centre " + write.origin() + " twice");
        }
        time = Math.max(time, write.version().time());
        if (write.origin() == settings.self()) {
            outbox.add(write);
            lastPuts.made(write);
        }
        actions.add(new Action.Keep(write));
    }

    private void settle(Write write, long nowNanos) {
        List<Need> unmet = needs.unmet(write);
        if (unmet.isEmpty()) {
            show(write, nowNanos);
        } else {
            note(new ReplicaEvent.Stalled(write, unmet));
            stalls.add(unmet.get(0), new Stalls.Stall(write, nowNanos));
        }
    }

    /** One write may release many, and each of them more: a queue, since a call within a call for each would be too deep. */
    private void show(Write first, long nowNanos) {
        Deque<Write> ready = new ArrayDeque<>(List.of(first));
        while (!ready.isEmpty()) {
            Write write = ready.poll();
            boolean wins = store.offer(write);
            if (rules.countsAsApplied(wins)) {
                applied.add(write.origin(), write.number());
            }
            actions.add(new Action.Show(write, wins));
            note(new ReplicaEvent.Shown(write, wins));
            Long request = write.origin() == settings.self() ? unanswered.remove(write.request()) : null;
            if (request != null) {
                actions.add(new Action.Reply(request, new Answer.Written(write)));
            }
            waiting.wake(write.key()).forEach(put -> ready.add(made(put, nowNanos)));
            for (Stalls.Stall stall : stalls.wake(write)) {
                List<Need> unmet = needs.unmet(stall.write());
                if (unmet.isEmpty()) {
                    note(new ReplicaEvent.Released(stall.write(), nowNanos - stall.sinceNanos()));
                    ready.add(stall.write());
                } else {
                    stalls.add(unmet.get(0), stall);
                }
            }
        }
    }

    private void send(int peer, PeerMessage message) {
        actions.add(new Action.Send(peer, message));
    }

    private void reply(Request request, Answer answer) {
        actions.add(new Action.Reply(request.id(), answer));
    }

    private void note(ReplicaEvent event) {
        actions.add(new Action.Note(event));
    }

    private void complain(int peer, String why) {
        actions.add(new Action.Complain(peer, why));
    }

    // ---- for whoever looks in

    /** Lamport time: that of the latest write that came here or was made here. */
    public long time() {
        return time;
    }

    /** What each key shows. */
    public Map<String, Write> contents() {
        return store.contents();
    }

    /** Where this data centre stands. */
    public Figures figures() {
        return new Figures(time, stalls.size() + waiting.size(), outbox.size(), applied.through());
    }

    /**
     * @param time    Lamport time
     * @param stalled writes that are here and not shown
     * @param unsure  writes made here that some data centre is not known to have applied
     * @param applied of each origin, the number up to which all is applied
     */
    public record Figures(long time, int stalled, int unsure, Map<Integer, Long> applied) {}
}
