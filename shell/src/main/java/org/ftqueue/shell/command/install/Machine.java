package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;

/**
 * Where a node is installed, and what runs it. Each method blocks, can be repeated, and throws a {@code Failure} with the remedy if the
 * machine does not allow it.
 */
sealed interface Machine permits PlainDirectory, SystemdMachine {
    /** Returns the absolute directory of the configuration and the certificates. */
    Path configuration();

    /** Returns the absolute directory below which the node keeps its data. */
    Path data() throws IOException;

    /** Creates the two directories, and all else that any node needs here. */
    void prepare() throws IOException, InterruptedException;

    /** Gives a file to the user who runs the node. */
    void giveToNode(Path file) throws IOException;

    /** Stops a node without data for good, because another one takes its place. */
    void retire(NodeId node) throws IOException, InterruptedException;

    /** Arranges hourly backups into this absolute directory. */
    void scheduleBackups(Path directory) throws IOException, InterruptedException;

    /**
     * Starts the node and its backups, or says how to.
     *
     * @param restart whether a running node is restarted
     */
    void start(NodeConfig node, boolean restart) throws IOException, InterruptedException;
}
