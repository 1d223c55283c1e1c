package org.ftqueue.it.fault;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.Debugger;
import org.ftqueue.it.process.OpenSegment;
import org.ftqueue.it.process.Operator;
import org.ftqueue.it.process.TestCluster;

/**
 * A power cut after which the disks have a random subset of the sectors of the last write to the log. To know that write, the log
 * writer is held at two fsyncs in a row: what it wrote between them was never fsynced, and all before it was. Healed when the nodes
 * run again, after {@code ftq log repair} for each node whose start names that command.
 */
final class TornWrite implements Fault {
    private static final String LOG_WRITER = "SegmentedRaftLogWorker";
    private static final Pattern FILE_CHANNEL = Pattern.compile("sun\\.nio\\.ch\\.FileChannelImpl");

    /** Writers that are held commit nothing, so a node may never get another entry. */
    private static final int NEXT_FSYNC_MILLIS = 1_000;

    private final TestCluster cluster;
    private final List<NodeId> nodes;
    private final SplittableRandom random;
    private final List<NodeId> torn = new ArrayList<>();
    private final List<NodeId> repaired = new ArrayList<>();

    TornWrite(TestCluster cluster, List<NodeId> nodes, SplittableRandom random) {
        this.cluster = cluster;
        this.nodes = List.copyOf(nodes);
        this.random = random;
    }

    /** The log writer of one node, and its segment at the last two fsyncs at which it was held. */
    private final class Writer {
        final NodeId node;
        final Debugger debugger;
        Optional<OpenSegment> synced = Optional.empty();
        Optional<OpenSegment> written = Optional.empty();

        Writer(NodeId node, Debugger debugger) {
            this.node = node;
            this.debugger = debugger;
            debugger.holdAt(
                    debugger.classes(FILE_CHANNEL)
                            .get(0)
                            .methodsByName("force")
                            .get(0)
                            .location(),
                    LOG_WRITER);
        }

        /** Lets the fsync at which it is held happen, if there is one. */
        void runToNextFsync() {
            synced = written;
            written = Optional.empty();
            debugger.resume();
        }

        void awaitFsync() throws InterruptedException {
            if (debugger.awaitHeld(NEXT_FSYNC_MILLIS)) {
                written = OpenSegment.of(cluster, node);
            }
        }

        /** False also when the writer has begun a new segment, or has truncated the log. */
        boolean hasAppended() {
            return synced.isPresent() && written.isPresent() && written.get().isAppendedTo(synced.get());
        }
    }

    @Override
    public void inject() {
        Map<NodeId, Debugger> debuggers = new LinkedHashMap<>();
        try (LogFiller filler = new LogFiller(cluster, random.nextInt(500, 10_000))) {
            filler.awaitLogged(1);
            nodes.forEach(node -> debuggers.put(node, Debugger.attach(cluster, node)));
            List<Writer> writers = debuggers.entrySet().stream()
                    .map(attached -> new Writer(attached.getKey(), attached.getValue()))
                    .toList();
            holdAfterAnAppend(writers);
            cluster.cutPower(nodes);
            for (Writer writer : writers) {
                if (writer.hasAppended()) {
                    writer.written.orElseThrow().storeTorn(writer.synced.orElseThrow(), random);
                    torn.add(writer.node);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while tearing a write", e);
        } finally {
            debuggers.values().forEach(Debugger::close);
        }
    }

    /** Steps all writers from fsync to fsync, until more than half of them are held after an append. */
    private void holdAfterAnAppend(List<Writer> writers) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (2 * writers.stream().filter(Writer::hasAppended).count() <= writers.size()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException(nodes + " do not append to their logs");
            }
            writers.forEach(Writer::runToNextFsync);
            for (Writer writer : writers) {
                writer.awaitFsync();
            }
        }
    }

    @Override
    public void heal() {
        repaired.addAll(new Operator(cluster).restartAndRepair(nodes));
        nodes.forEach(cluster::awaitCaughtUp);
    }

    /** After {@link #heal}, names the nodes whose write was torn, and those that needed a repair. */
    @Override
    public String toString() {
        return "no power for " + nodes + " during a write"
                + (torn.isEmpty() ? "" : "; torn on " + torn + ", repaired by hand on " + repaired);
    }
}
