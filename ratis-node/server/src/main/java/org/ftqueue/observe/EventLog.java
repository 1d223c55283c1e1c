package org.ftqueue.observe;

import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.report.Leadership;
import org.ftqueue.report.RaftTransport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The few lines that a node logs when nothing is wrong: who it is, who leads, why it stops. Thread-safe. */
public final class EventLog {
    private static final Logger LOG = LoggerFactory.getLogger("org.ftqueue.node");

    /** Enough to tell in which part of the node. */
    private static final int FRAMES = 12;

    private final NodeId self;
    private final IntConsumer exit;
    private final BugLog bugs = new BugLog();
    private Leadership last = Leadership.NONE;

    public EventLog(NodeId self) {
        this(self, Runtime.getRuntime()::halt);
    }

    /** @param exit ends the node at once with an exit code, and does not return normally */
    public EventLog(NodeId self, IntConsumer exit) {
        this.self = self;
        this.exit = exit;
    }

    public void started(String cluster, Endpoints endpoints, Optional<String> sqs, RaftTransport transport) {
        LOG.info(
                "node {} of cluster {} started: raft {} binary {}{}{}{}{} transport {}",
                self,
                cluster,
                endpoints.raft(),
                endpoints.binary(),
                endpoints.grpc().map(address -> " grpc " + address).orElse(""),
                endpoints.line().map(address -> " line " + address).orElse(""),
                endpoints.http().map(address -> " http " + address).orElse(""),
                sqs.map(address -> " sqs " + address).orElse(""),
                transport);
    }

    /** One line for each change of the role of this node or of the leader. */
    public synchronized void leadership(Leadership now, boolean accepting) {
        boolean leads = now.leader().equals(Optional.of(self));
        if (now.equals(last) || leads && !accepting) {
            return;
        }
        last = now;
        if (leads) {
            LOG.info("node {} leads term {}", self, now.term());
        } else if (now.leader().isPresent()) {
            LOG.info("node {} follows {} in term {}", self, now.leader().get(), now.term());
        } else {
            LOG.info("node {} knows no leader in term {}", self, now.term());
        }
    }

    /** Returns the line, for those who do not read the log. */
    public String waitsToBeAdded(String binaryAddress) {
        String line = self + " waits to be added: 'ftq cluster add " + ShellWord.of(binaryAddress)
                + "', or in place of another node 'ftq cluster replace OLD " + ShellWord.of(binaryAddress) + "'";
        notice(line);
        return line;
    }

    /** Anything else that somebody who runs the node should know, in a line that names who it is about. */
    public void notice(String line) {
        LOG.info("{}", line);
    }

    /** Something that the operator has to fix, while the node goes on. */
    public void warning(String line) {
        LOG.warn("{}", line);
    }

    /** @param address who called the port of the other nodes, and does not speak as they do */
    public void stranger(String address) {
        LOG.warn(
                "node {}: {} connected to the Raft port with another protocol; if it is a node, give both"
                        + " the same raft.throughGrpc",
                self,
                address);
    }

    /** @param shortage what there is too little of; empty if there is enough again */
    public void room(Optional<String> shortage) {
        shortage.ifPresentOrElse(LOG::warn, () -> LOG.info("node {} has free space again", self));
    }

    /** @param index of the last entry in the snapshot */
    public void snapshotInstalled(long index, long bytes) {
        LOG.info("node {} installed a snapshot from the leader: through entry {}, {} bytes", self, index, bytes);
    }

    public void snapshotPostponed(String why) {
        LOG.warn("node {}: {}; it will be retried", self, why);
    }

    /** @param what one line about a chunk that is damaged or missing, or about its file */
    public void chunkLost(String what) {
        LOG.warn("node {}: {}", self, what);
    }

    /** @param what one line about a chunk that is missing no more */
    public void chunkFound(String what) {
        LOG.info("node {}: {}", self, what);
    }

    /** @param what one line about a file that a crash left unfinished */
    public void clearedAway(String what) {
        LOG.warn("node {} was not shut down cleanly: {}; cleaned up", self, what);
    }

    /**
     * Logs the node's last line, and ends the node.
     *
     * @param cause may be null; its stack trace is for debugging only
     */
    public void halt(String why, @Nullable Throwable cause, int exitCode) {
        LOG.error("node {} halts: {}{}", self, why, cause == null ? "" : ": " + root(cause));
        LOG.debug("node {} halts", self, cause);
        exit.accept(exitCode);
    }

    /** Logs the report of a halt at an exception. The cause's messages may quote a body, so they are for debugging only. */
    public void haltReport(String why, String report, Throwable cause) {
        LOG.error("node {} halts: {}\n{}", self, why, report);
        LOG.debug("node {} halts", self, cause);
    }

    /** Ends the node at once. */
    public void exit(int exitCode) {
        exit.accept(exitCode);
    }

    /** Returns the log of the exceptions that the node survives. */
    public BugLog bugs() {
        return bugs;
    }

    /** Ratis wraps what the disk said in what it was doing. */
    private static Throwable root(Throwable thrown) {
        Throwable root = thrown;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        return root;
    }

    /** The process ends as if killed. @param where the thread that closes stands */
    public void leftClosing(int seconds, StackTraceElement[] where) {
        LOG.warn(
                "node {} did not shut down within {} s and exits anyway, which loses no data; it waits in {}",
                self,
                seconds,
                Stream.of(where).limit(FRAMES).map(StackTraceElement::toString).collect(Collectors.joining(" < ")));
    }

    public void stopped() {
        LOG.info("node {} stopped", self);
    }
}
