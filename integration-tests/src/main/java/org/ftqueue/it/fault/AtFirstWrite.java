package org.ftqueue.it.fault;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.ftqueue.api.NodeId;
import org.ftqueue.it.process.Debugger;
import org.ftqueue.it.process.NewFile;
import org.ftqueue.it.process.TestCluster;

/**
 * A fault in the middle of the first write of a candidate or a joining node, neither of which appends to its log. A debugger holds the
 * writer before its fsync. Call {@link #arm}, then let the node come to that write, then call {@link #inject} at once.
 */
final class AtFirstWrite implements Fault {
    /** A file, and the method of the JDK with which its fsync begins. Both classes have the file's name in the field {@code path}. */
    enum Write {
        TERM_AND_VOTE("raft-meta\\.tmp", "sun.nio.ch.FileChannelImpl", "force"),
        CHUNKS("chunks\\.\\d+", "java.io.RandomAccessFile", "getFD");

        private final String fileName;
        private final String type;
        private final String method;

        Write(String fileName, String type, String method) {
            this.fileName = fileName;
            this.type = type;
            this.method = method;
        }
    }

    private static final int POLL_MILLIS = 100;

    private final TestCluster cluster;
    private final NodeId node;
    private final Write write;
    private final Consumer<Path> whileHeld;

    /** The same fault for a node that appends to its log. It gives the name and the healing, and is not injected. */
    private final Fault ofLog;

    private Optional<Debugger> armed = Optional.empty();
    private String place = "";

    private AtFirstWrite(TestCluster cluster, NodeId node, Write write, Fault ofLog, Consumer<Path> whileHeld) {
        this.cluster = cluster;
        this.node = node;
        this.write = write;
        this.ofLog = ofLog;
        this.whileHeld = whileHeld;
    }

    /** Returns a power cut after which sectors of the file are missing. */
    static Fault torn(TestCluster cluster, NodeId node, Write write, SplittableRandom random) {
        return new AtFirstWrite(cluster, node, write, new TornWrite(cluster, List.of(node), random), file -> {
            NewFile written = new NewFile(file);
            cluster.cutPower(List.of(node));
            written.storeTorn(random);
        });
    }

    /** Returns a SIGTERM on a stalled disk. The writer is stuck in its next step: the rename, or the table of the chunks. */
    static Fault stopped(TestCluster cluster, NodeId node, Write write) {
        return new AtFirstWrite(cluster, node, write, new StopOnStalledDisk(cluster, List.of(node)), file -> {
            cluster.stallDisk(node);
            cluster.beginTermination(node);
        });
    }

    /** Sets the breakpoint in the running node. The fsyncs of other files may wait until {@link #inject}. */
    void arm() {
        Debugger debugger = Debugger.attach(cluster, node);
        armed = Optional.of(debugger);
        debugger.holdEachAt(debugger.classes(Pattern.compile(Pattern.quote(write.type)))
                .get(0)
                .methodsByName(write.method)
                .get(0)
                .location());
    }

    @Override
    public void inject() {
        try (Debugger debugger = armed.orElseThrow()) {
            Path file = awaitWriter(debugger);
            place = " (" + file.getFileName() + ", " + file.toFile().length() + " bytes, by "
                    + debugger.heldThreadName() + ")";
            whileHeld.accept(file);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a write of " + node, e);
        }
    }

    private Path awaitWriter(Debugger debugger) throws InterruptedException {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() - end < 0) {
            if (debugger.awaitHeld(POLL_MILLIS)) {
                Optional<String> file = debugger.heldField("path").filter(path -> path.matches(".*/" + write.fileName));
                if (file.isPresent()) {
                    return Path.of(file.get());
                }
                debugger.resume();
            }
        }
        throw new IllegalStateException(node + " fsyncs no file named " + write.fileName);
    }

    @Override
    public void heal() {
        ofLog.heal();
    }

    /** After {@link #inject}, names the file and its writer. */
    @Override
    public String toString() {
        return ofLog + place;
    }
}
