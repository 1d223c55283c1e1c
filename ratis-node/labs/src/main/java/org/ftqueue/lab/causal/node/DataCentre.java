package org.ftqueue.lab.causal.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.internal.env.EventThread;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.internal.env.Sockets;
import org.ftqueue.lab.causal.Action;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.CausalReplica;
import org.ftqueue.lab.causal.CausalSettings;
import org.ftqueue.lab.causal.PeerMessage;
import org.ftqueue.lab.causal.Prerequisites;
import org.ftqueue.lab.causal.ReplicaEvent;
import org.ftqueue.lab.causal.Request;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.lab.causal.log.WriteLog;
import org.ftqueue.lab.causal.record.RunRecord;
import org.ftqueue.lab.causal.wire.CausalCodec;
import org.ftqueue.lab.causal.wire.DataCentreStatus;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.ftqueue.lab.causal.wire.ToDataCentre;

/**
 * The replica between its disk, its links and its clients. Confined to the event thread.
 *
 * <p>Events of one turn of the thread are one batch: the replica takes them one by one, what it wants kept is forced to
 * disk once, and only then is anything said to anybody, in the order in which the replica wanted it.
 */
final class DataCentre {
    private final CausalConfig config;
    private final int id;
    private final Clock clock;
    private final WriteLog disk;
    private final RunRecord record;
    private final CausalLog log;
    private final Sockets sockets;
    private final EventThread thread;
    private final ConnectionLimits limits;
    private final Consumer<String> halted;
    private final EventRecorder recorder;
    private final CausalReplica replica;
    private final ConnectionRegistry registry;
    private final Map<Integer, OutgoingLink> links = new TreeMap<>();
    private final Map<Long, Asked> asked = new HashMap<>();
    private List<Runnable> effects = new ArrayList<>();
    private boolean batchIsOpen;
    private long lastRequest;
    private boolean ended;

    /** A request that the replica has not answered. */
    private record Asked(ClientSession client, ToDataCentre frame) {}

    /** @param halted told once, and why, when this data centre can go on no longer */
    DataCentre(
            CausalConfig config,
            int id,
            Clock clock,
            WriteLog disk,
            RunRecord record,
            CausalLog log,
            Sockets sockets,
            ConnectionLimits limits,
            Consumer<String> halted) {
        this.config = config;
        this.id = id;
        this.clock = clock;
        this.disk = disk;
        this.record = record;
        this.log = log;
        this.recorder = new EventRecorder(log, record);
        this.sockets = sockets;
        this.thread = sockets.nextThread();
        this.limits = limits;
        this.halted = halted;
        int dataCentres = config.dataCentres().size();
        this.replica = new CausalReplica(
                new CausalSettings(id, dataCentres, new Prerequisites(config.prerequisites())),
                disk.writes(),
                disk.waiting(),
                nowNanos());
        this.registry = new ConnectionRegistry(this, config, id);
        for (DataCentreConfig peer : config.dataCentres()) {
            if (peer.id() != id) {
                // A seed of its own for each link, so that what is drawn for one does not depend on the others.
                Randomness chance = Randomness.seeded(config.seed() * 10_007 + id * 101L + peer.id());
                links.put(
                        peer.id(), new OutgoingLink(this, peer, new DelayLine<>(config.delay(id, peer.id()), chance)));
            }
        }
        record.started(
                replica.time(), config.name(), id, dataCentres, disk.writes().size(), config.prerequisites());
        record.restored(replica.time(), id, disk.writes(), replica.restored());
        record.flush();
    }

    void start() {
        thread.execute(guardedTask(() -> {
            perform(replica.resume(nowNanos()));
            links.values().forEach(OutgoingLink::connect);
        }));
    }

    // ---- for the connections

    EventThread thread() {
        return thread;
    }

    Sockets sockets() {
        return sockets;
    }

    CausalLog log() {
        return log;
    }

    ConnectionLimits limits() {
        return limits;
    }

    ConnectionRegistry registry() {
        return registry;
    }

    long nowNanos() {
        return clock.monotonicNanos();
    }

    ToDataCentre.LinkHello linkHello(int peer) {
        return new ToDataCentre.LinkHello(
                CausalCodec.VERSION, config.name(), config.dataCentres().size(), id, peer, disk.id());
    }

    /**
     * Runs part of an event. Whatever goes wrong in it, be it memory, ends the data centre: its state is not to be trusted
     * any more, and one that lives on and does nothing looks well from outside.
     */
    void guarded(Runnable event) {
        if (ended) {
            return;
        }
        try {
            event.run();
        } catch (IllegalStateException e) {
            halt(e.getMessage(), e);
        } catch (RuntimeException | Error e) {
            halt(e.toString(), e);
        }
    }

    /** A task of the event thread, now or later. */
    Runnable guardedTask(Runnable task) {
        return () -> guarded(task);
    }

    // ---- events

    void put(ClientSession client, ToDataCentre.Put put) {
        long request = ask(client, put);
        perform(replica.onPut(
                new Request.Put(
                        request, put.id(), client.name(), put.key(), put.value(), put.time(), put.dependencies()),
                nowNanos()));
    }

    void get(ClientSession client, ToDataCentre.Get get) {
        perform(replica.onGet(new Request.Get(ask(client, get), get.key(), get.dependencies())));
    }

    void board(ClientSession client, ToDataCentre.Board board) {
        perform(replica.onBoard(new Request.Board(ask(client, board), board.dependencies())));
    }

    private long ask(ClientSession client, ToDataCentre frame) {
        asked.put(++lastRequest, new Asked(client, frame));
        return lastRequest;
    }

    /** What was asked is done all the same. */
    void gone(ClientSession client) {
        asked.values().removeIf(request -> request.client() == client);
        registry.gone(client);
    }

    void replicated(int from, Write write) {
        perform(replica.onReplicate(from, write, nowNanos()));
    }

    void applied(int from, PeerMessage.Applied report) {
        perform(replica.onApplied(from, report));
    }

    /**
     * The link to a peer is up.
     *
     * @param known the log that the peer has writes of this data centre from
     */
    void linkUp(int peer, PeerMessage.Greeting greeting, long known) {
        if (known != disk.id()) {
            throw new IllegalStateException("data centre " + peer
                    + " has writes from an earlier log of this data centre, and that log was lost; restore"
                    + " it, or start the whole run again on empty directories");
        }
        log.link(peer, "is up");
        perform(replica.onLinkUp(peer, greeting));
    }

    /** @param wasUp whether anybody noticed */
    void linkDown(int peer, boolean wasUp) {
        if (wasUp) {
            log.link(peer, "is down");
        }
        perform(replica.onLinkDown(peer));
    }

    void serverConnected(IncomingLink link) {
        recorder.happened(replica.time(), new ReplicaEvent.ServerConnected(link.peer(), link.address()));
        record.serverConnected(replica.time(), link.peer(), link.address());
        // As it is now: what comes while the effects of this batch are performed is not on disk when they are.
        PeerMessage.Greeting greeting = replica.greeting(link.peer());
        afterForce(() -> greet(link, greeting));
        perform(replica.onGreeted(link.peer()));
    }

    private void greet(IncomingLink link, PeerMessage.Greeting greeting) {
        boolean hasWrites = greeting.received().highest() > 0;
        long known = hasWrites ? disk.peers().of(link.peer()).orElse(link.log()) : link.log();
        try {
            disk.peers().remember(link.peer(), known);
        } catch (IOException e) {
            halt("its disk cannot be written: " + e.getMessage(), e);
            return;
        }
        link.greet(greeting, known);
    }

    void clientConnected(ClientSession client) {
        recorder.happened(replica.time(), new ReplicaEvent.ClientConnected(client.name(), client.address()));
        record.clientConnected(replica.time(), client.session(), client.address());
    }

    /** @throws IllegalArgumentException if there is no such link, with a line that says which there are */
    void change(int to, LinkChange change) {
        OutgoingLink link = links.get(to);
        if (link == null) {
            throw new IllegalArgumentException("no link leads from data centre " + id + " to " + to + "; "
                    + (links.isEmpty() ? "it is the only one" : "links lead to " + links.keySet()));
        }
        String words;
        if (change instanceof LinkChange.Delay delay) {
            link.delay(delay.delay());
            words = "delay " + delay.delay();
        } else if (change instanceof LinkChange.Cut) {
            link.cut();
            words = "cut";
        } else {
            link.heal();
            words = "heal";
        }
        log.link(to, "is changed by an operator: " + words);
        record.link(replica.time(), to, words);
        record.flush();
    }

    DataCentreStatus status() {
        return new DataCentreStatus(
                config.name(),
                id,
                config.dataCentres().size(),
                replica.figures(),
                links.values().stream().map(OutgoingLink::status).toList(),
                registry.linksUp(),
                registry.clients());
    }

    // ---- what follows

    private void perform(List<Action> actions) {
        long time = replica.time();
        for (Action action : actions) {
            if (action instanceof Action.Keep keep) {
                disk.append(keep.write());
            } else if (action instanceof Action.KeepWaiting keep) {
                disk.appendWaiting(keep.asked());
            } else {
                afterForce(() -> perform(action, time));
            }
        }
        openBatch();
    }

    /** Says something to somebody once all that happened before is on disk. */
    void afterForce(Runnable effect) {
        effects.add(effect);
        openBatch();
    }

    private void openBatch() {
        if (!batchIsOpen) {
            batchIsOpen = true;
            thread.execute(guardedTask(this::closeBatch));
        }
    }

    private void closeBatch() {
        perform(replica.report());
        batchIsOpen = false;
        try {
            disk.force();
        } catch (IOException e) {
            halt("its log cannot be written: " + e.getMessage(), e);
            return;
        }
        List<Runnable> batch = effects;
        effects = new ArrayList<>();
        for (Runnable effect : batch) {
            if (ended) {
                return;
            }
            effect.run();
        }
        record.flush();
    }

    private void perform(Action action, long time) {
        if (action instanceof Action.Send send) {
            send(send.peer(), send.message(), time);
        } else if (action instanceof Action.Reply reply) {
            Optional.ofNullable(asked.get(reply.request())).ifPresent(request -> reply(request, reply, time));
        } else if (action instanceof Action.Note note) {
            recorder.happened(time, note.event());
        } else if (action instanceof Action.Complain complaint) {
            log.turnedAway(complaint.why());
        }
    }

    private void send(int peer, PeerMessage message, long time) {
        if (message instanceof PeerMessage.Replicate replicate) {
            if (links.get(peer).send(replicate.write())) {
                record.sent(time, replicate.write(), peer);
            }
        } else if (message instanceof PeerMessage.Applied report) {
            registry.linkFrom(peer).ifPresent(link -> link.tell(report));
        }
    }

    private void reply(Asked request, Action.Reply reply, long time) {
        Answer answer = reply.answer();
        if (!(answer instanceof Answer.Waiting)) {
            asked.remove(reply.request());
        }
        recorder.answered(time, request.client().session(), request.frame(), answer);
        request.client().answered(answer);
    }

    // ---- the end

    private void halt(String why, Throwable cause) {
        try {
            log.halting(why, cause);
            end("data centre " + id + " halts");
        } finally {
            halted.accept(why);
        }
    }

    boolean hasEnded() {
        return ended;
    }

    /** Idempotent. */
    void end(String why) {
        if (!ended) {
            ended = true;
            effects.clear();
            links.values().forEach(OutgoingLink::close);
            registry.closeAll(why);
            record.stopped(replica.time());
            record.close();
            try {
                disk.close();
            } catch (IOException e) {
                log.say("could not close its log: " + e.getMessage());
            }
        }
    }
}
