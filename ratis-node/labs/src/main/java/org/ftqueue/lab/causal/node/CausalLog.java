package org.ftqueue.lab.causal.node;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a causal data centre says, a line an event. Thread-safe if where the lines go is. */
public final class CausalLog {
    private static final Logger LOG = LoggerFactory.getLogger("org.ftqueue.server");
    private static final int MAX_OBJECTIONS = 64;

    private final int self;
    private final Consumer<String> lines;
    private final Set<String> objections = new HashSet<>();

    /** Says it in the log. */
    public CausalLog(int self) {
        this(self, LOG::info);
    }

    public CausalLog(int self, Consumer<String> lines) {
        this.self = self;
        this.lines = lines;
    }

    /** @param writes that its log brought back */
    public void started(String run, String address, int writes) {
        say("of run " + run + " listens on " + address
                + (writes == 0 ? "" : ", with the " + writes + " writes of its log"));
    }

    /** @param time Lamport time */
    public void event(long time, String what) {
        say("at time " + time + ": " + what);
    }

    public void link(int to, String what) {
        say("link to server " + to + " " + what);
    }

    /** Somebody who does not belong here. Says each thing once; a flood of them ends in silence, which is said too. */
    public synchronized void turnedAway(String line) {
        if (objections.size() < MAX_OBJECTIONS && objections.add(line)) {
            say(line);
            if (objections.size() == MAX_OBJECTIONS) {
                say("has logged " + MAX_OBJECTIONS + " such warnings, and logs no further ones");
            }
        }
    }

    /** @param cause may be null; its stack trace is for debugging only */
    public void halting(String why, Throwable cause) {
        say("halts: " + why);
        LOG.debug("server {} halts", self, cause);
    }

    public void stopped() {
        say("stopped");
    }

    /** A line about the data centre itself. */
    public void say(String what) {
        lines.accept("server " + self + " " + what);
    }
}
