package org.ftqueue.lab.sequencer;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The few lines that a member of a sequencer group says: who it is, whom it waits for, who is silent. Thread-safe. */
public final class GroupLog {
    private static final Logger LOG = LoggerFactory.getLogger("org.ftqueue.member");
    private static final int MAX_OBJECTIONS = 64;
    private static final long MILLI = 1_000_000;

    private final int self;
    private final Consumer<String> lines;
    private final Set<String> objections = new HashSet<>();
    private String waitingFor = "";

    /** Says it in the log. */
    public GroupLog(int self) {
        this(self, LOG::info);
    }

    public GroupLog(int self, Consumer<String> lines) {
        this.self = self;
        this.lines = lines;
    }

    /** @param receiveBufferBytes what the system granted */
    public void started(String group, String address, int receiveBufferBytes, int wantedBytes) {
        say("of group " + group + " listens on udp " + address);
        if (receiveBufferBytes < wantedBytes) {
            say("has a receive buffer of " + (receiveBufferBytes >> 10) + " KiB, not " + (wantedBytes >> 10)
                    + ": datagrams get lost sooner under load (Linux: sysctl net.core.rmem_max)");
        }
    }

    /** Says it again only when it has changed. */
    public synchronized void waitingFor(String whom) {
        if (!whom.isEmpty() && !whom.equals(waitingFor)) {
            say("is " + whom);
        }
        waitingFor = whom;
    }

    public void running(long epoch, int members) {
        say("heard all " + members + " members and runs, epoch " + Long.toHexString(epoch));
    }

    /** @param who joins through this member */
    public void joining(String who) {
        say("lets " + who + " join");
    }

    public void givenUp(String who, String why) {
        say("no longer waits for " + who + " to join: " + why);
    }

    /** A member has come or gone; it may be this one. */
    public void changed(boolean comes, int member) {
        if (member != self) {
            say(comes ? "sees that member " + member + " has joined" : "sees that member " + member + " has left");
        } else if (comes) {
            say("has joined the group");
        }
    }

    public void left() {
        say("has left the group");
    }

    public void silent(int member, long quietNanos, boolean itsTurn) {
        say("has not heard from member " + member + " for " + quietNanos / MILLI + " ms"
                + (itsTurn
                        ? ", whose turn it is: requests wait until it is back"
                        : "; requests will wait when its turn comes"));
    }

    public void back(int member, long quietNanos) {
        say("hears from member " + member + " again, after " + quietNanos / MILLI + " ms");
    }

    /** Somebody who does not belong here. Says each thing once; a flood of them ends in silence, which is said too. */
    public synchronized void turnedAway(String line) {
        if (objections.size() < MAX_OBJECTIONS && objections.add(line)) {
            lines.accept("member " + self + ": " + line);
            if (objections.size() == MAX_OBJECTIONS) {
                say("has logged " + MAX_OBJECTIONS + " such warnings, and logs no further ones");
            }
        }
    }

    public void refused(String hint) {
        say("is refused: " + hint);
    }

    /** @param cause may be null; its stack trace is for debugging only */
    public void halting(String why, Throwable cause) {
        LOG.error("member {} halts: {}{}", self, why, cause == null ? "" : ": " + cause);
        LOG.debug("member {} halts", self, cause);
    }

    /** Logs one step of the protocol, for a member that was started with a trace. */
    public void event(String what) {
        say(what);
    }

    public void stopped() {
        say("stopped");
    }

    private void say(String what) {
        lines.accept("member " + self + " " + what);
    }
}
