package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.FileAccess;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.raft.StoppedLog;
import org.ftqueue.ordering.raft.disk.CrashLeftover;
import org.ftqueue.ordering.raft.disk.DamagedFileException;
import org.ftqueue.ordering.raft.disk.DamagedTail;
import org.ftqueue.ordering.raft.disk.ForgottenMark;
import org.ftqueue.ordering.raft.disk.LogReader;
import org.ftqueue.ordering.raft.disk.LongLog;
import org.ftqueue.ordering.raft.disk.MetadataChecksumWriter;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.StorageVerifier;
import org.ftqueue.ordering.raft.disk.VerifyResult;
import org.ftqueue.ordering.space.LogBudget;

/** What a node has stored, before anything runs on it and after everything has stopped. */
public final class Storage implements AutoCloseable {
    private final Path data;
    private final RaftDirectory directory;
    private final NodeIdentity identity;
    private volatile MetadataChecksumWriter keeper;

    public Storage(Path directory, NodeIdentity identity) {
        this.data = directory;
        this.directory = RaftDirectory.of(directory.resolve("raft"), identity.group());
        this.identity = identity;
    }

    /**
     * Reads everything that the node would start from. A member that knows its cluster has stored at least its founding.
     *
     * @throws NodeStartException if something is damaged; naming the file, the byte and what to do
     */
    public VerifyResult examineOrRefuse() throws IOException {
        try {
            return StorageVerifier.examine(directory, tookPart());
        } catch (DamagedFileException e) {
            String repair = repairableTail().isEmpty()
                    ? ""
                    : "; or cut the tail of the log with 'ftq log repair " + ShellWord.of(data)
                            + "', which first says what that risks";
            throw new NodeStartException(e.getMessage() + "; " + remedy() + repair, e);
        }
    }

    /** Returns the damaged tail of the log, if it is the only reason why the node cannot start. */
    public Optional<DamagedTail> repairableTail() throws IOException {
        Optional<DamagedTail> tail = DamagedTail.in(directory);
        try {
            if (tail.isPresent()) {
                StorageVerifier.examine(directory, tookPart(), tail);
            }
            return tail;
        } catch (DamagedFileException elsewhere) {
            return Optional.empty();
        }
    }

    private boolean tookPart() {
        return identity.clusterId().isPresent() && identity.member();
    }

    public RaftDirectory raftDirectory() {
        return directory;
    }

    /**
     * Makes sure that the node can start: clears away what a crash left, reports it, and forces the rest to the disk. Earlier
     * versions let every user of the machine look into the directory; from now on none but its owner and group can.
     */
    void prepare(EventLog events) throws IOException {
        if (ForgottenMark.isIn(directory)) {
            if (StoppedLog.of(data.resolve("raft"), identity.group()).forgotten()) {
                throw new NodeStartException(
                        "node " + identity.id() + " does not start: " + ForgottenMark.explanation(directory));
            }
            ForgottenMark.delete(directory);
        }
        FileAccess.closeToOthers(data);
        VerifyResult verified = examineOrRefuse();
        for (CrashLeftover leftover : verified.remains()) {
            leftover.clearing().run();
            events.clearedAway(leftover.what());
        }
        RecoveryLeftovers.clearAway(data, directory, events);
        directory.force();
        fitLogToHeap(verified, events);
        keeper = new MetadataChecksumWriter(directory);
    }

    private void fitLogToHeap(VerifyResult verified, EventLog events) throws IOException {
        long mostEntries = LogBudget.ofProcess().logEntries();
        long entries = LongLog.shorten(directory, verified, mostEntries, SnapshotTrial::loads);
        if (entries > mostEntries) {
            events.warning("the log has " + entries + " entries, and this heap is meant for " + mostEntries
                    + "; the next snapshots shorten the log. If the node runs out of memory before that,"
                    + " give it a larger heap with -Xmx in FTQ_NODE_OPTS");
        }
    }

    /** The log from the file on that holds this entry; others may come before it. */
    public LogReader log(long from) throws IOException {
        return new LogReader(directory.segments().stream()
                .filter(segment -> segment.last().orElse(Long.MAX_VALUE) >= from)
                .toList());
    }

    /** The log and the snapshots, before anybody writes there. */
    StoppedLog stopped() throws IOException {
        return StoppedLog.of(data.resolve("raft"), identity.group());
    }

    /**
     * Returns the stored members, without their index; the founders if none are stored. Reads the whole log, before anybody writes there.
     *
     * @throws NodeStartException if something is damaged
     */
    Membership membership(List<NodeConfig> configured) {
        try {
            examineOrRefuse();
            List<Member> stored = stopped().members();
            return new Membership(
                    identity.group(),
                    -1,
                    false,
                    stored.isEmpty() ? identity.raftMember(configured).founders() : stored);
        } catch (IOException e) {
            throw NodeIdentity.unusable(data, e);
        }
    }

    private String remedy() {
        return "restore that file, or start " + identity.id()
                + " on an empty directory with --join and then 'ftq cluster" + " replace " + identity.id()
                + " ADDRESS'";
    }

    /** The node has stopped: nobody writes here any more. */
    @Override
    public void close() {
        if (keeper != null) {
            keeper.close();
        }
    }
}
