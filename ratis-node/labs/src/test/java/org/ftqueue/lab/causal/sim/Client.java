package org.ftqueue.lab.causal.sim;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.ftqueue.api.Position;
import org.ftqueue.api.RequestId;
import org.ftqueue.api.SessionId;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.ClientContext;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Request;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.check.Operation;
import org.ftqueue.lab.causal.check.Violation;

/**
 * Reads, writes and waits at its home, one after the other, and asks again when its home crashed or the answer was lost on
 * the way.
 */
final class Client {
    private static final List<String> RING = List.of("lost", "found", "glad");
    private static final long RETRY_NANOS = Conditions.SECOND;

    private final Simulation simulation;
    private final DataCentre home;
    private final SplittableRandom random;
    private final int id;
    private final ClientContext context;
    private final Set<Version> sinceLastWrite = new HashSet<>();
    private final Set<RequestId> made = new HashSet<>();
    private Request asked;
    private long puts;

    Client(Simulation simulation, int id, DataCentre home, SplittableRandom random) {
        this.simulation = simulation;
        this.id = id;
        this.home = home;
        this.random = random;
        this.context = simulation.build().context();
    }

    private String name() {
        return "c" + id;
    }

    /** False if it cannot do anything now. */
    boolean act() {
        if (!home.isUp() || asked != null) {
            return false;
        }
        String key = "k" + random.nextInt(simulation.conditions().keys());
        int chance = random.nextInt(20);
        if (context.isLong()) {
            simulation.tally("long contexts");
            put(key);
        } else if (chance == 0) {
            context.advance(1 + random.nextInt(9));
        } else if (chance == 1) {
            ask(new Request.Board(simulation.nextRequest(), context.dependencies()));
        } else if (chance < 10) {
            ask(new Request.Get(simulation.nextRequest(), key, context.dependencies()));
        } else if (chance < 18) {
            put(key);
        } else {
            put(RING.get(random.nextInt(RING.size())));
        }
        return true;
    }

    void put(String key) {
        RequestId request = new RequestId(new SessionId(new Position(id, 0)), ++puts);
        ask(new Request.Put(
                simulation.nextRequest(),
                request,
                name(),
                key,
                name() + "." + puts,
                context.time(),
                context.dependencies()));
    }

    private void ask(Request request) {
        asked = request;
        home.ask(this, request);
    }

    /** Its home has made the write, whether or not it is shown yet. */
    void made(Write write) {
        Violation.unless(made.add(write.request()), "put %s is made twice: %s", write.request(), write);
        simulation.history().add(Operation.write(name(), write.key(), write.version()));
        Violation.unless(
                write.version().time() > context.time(),
                "%s is not later than its client, who was at %s",
                write,
                context.time());
        for (Dependency dependency : write.dependencies()) {
            Violation.unless(
                    sinceLastWrite.contains(dependency.version()),
                    "%s depends on %s, which is not near: %s",
                    write,
                    dependency,
                    sinceLastWrite);
        }
        simulation.tally("nearest dependencies", write.dependencies().size());
        sinceLastWrite.clear();
        sinceLastWrite.add(write.version());
    }

    void answered(Answer answer) {
        Request request = asked;
        asked = null;
        if (answer instanceof Answer.Written written) {
            context.wrote(written.write());
        } else if (answer instanceof Answer.Value value) {
            read(value);
        } else if (answer instanceof Answer.Board board) {
            board.values().forEach(this::read);
        } else if (answer instanceof Answer.Absent absent) {
            simulation.history().add(Operation.read(name(), absent.key(), null));
        } else {
            throw new Violation("nothing should be refused: " + request + " " + answer);
        }
    }

    private void read(Answer.Value value) {
        context.read(value);
        Write write = value.write();
        simulation.history().add(Operation.read(name(), write.key(), write.version()));
        sinceLastWrite.add(write.version());
    }

    /** There will be no answer to what it asked. */
    void connectionLost() {
        simulation.time().after(RETRY_NANOS, this::askAgain);
    }

    private void askAgain() {
        simulation.tally("asked again");
        if (home.isUp()) {
            home.ask(this, asked);
        } else {
            connectionLost();
        }
    }
}
