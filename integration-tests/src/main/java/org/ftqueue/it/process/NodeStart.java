package org.ftqueue.it.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * One start of a node's process. With its ports open, a node still loads the classes of Raft and replays its log. For that it gets at
 * most as long again as it took so far, which adapts to the load of the machine. Thread-safe, and never waits for the process.
 */
final class NodeStart {
    /** A node logs this when it has opened its storage and its ports. */
    static final String STARTED = " started: ";

    private final Process process;
    private final Path log;
    private final long earlierBytes;
    private final long begunNanos = System.nanoTime();
    private OptionalLong lastsNanos = OptionalLong.empty();

    /** Takes the length that the log had before this start as {@code earlierBytes}. */
    NodeStart(Process process, Path log, long earlierBytes) {
        this.process = process;
        this.log = log;
        this.earlierBytes = earlierBytes;
    }

    /** Notes that the node has caught up with a leader, which ends its start. */
    synchronized void finish() {
        lastsNanos = OptionalLong.of(0);
    }

    /** Returns whether the process has finished starting, and has not exited. Call it often, since it times the start. */
    synchronized boolean isUp() {
        long elapsed = System.nanoTime() - begunNanos;
        if (lastsNanos.isEmpty() && hasOpenedPorts()) {
            lastsNanos = OptionalLong.of(2 * elapsed);
        }
        return elapsed >= lastsNanos.orElse(Long.MAX_VALUE) && process.isAlive();
    }

    private boolean hasOpenedPorts() {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(earlierBytes);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).contains(STARTED);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
