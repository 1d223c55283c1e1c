package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.text.ShellWord;

/**
 * The empty file {@code forgotten}: this node has applied entries that the other nodes have lost. It keeps the node from starting, and
 * tells a recovery which log to use.
 */
public final class ForgottenMark {
    private ForgottenMark() {}

    /** Returns whether the directory has the mark. */
    public static boolean isIn(RaftDirectory directory) {
        return Files.exists(directory.forgotten());
    }

    /** Creates the mark; on return it is on disk. */
    public static void write(RaftDirectory directory) throws IOException {
        Files.write(directory.forgotten(), new byte[0]);
        DurableFiles.forceDirectory(directory.root());
    }

    /** Returns cause and remedy in one line, for the operator of the node that has this directory. */
    public static String explanation(RaftDirectory directory) {
        Path data = directory.root().toAbsolutePath().resolve("../..").normalize();
        return "the other nodes have forgotten committed entries, as after a disk was restored from an older copy, and "
                + data + " may have the only copy; keep it, stop all nodes, and run 'ftq recover " + ShellWord.of(data)
                + " --apply', which leaves out what the others have accepted since";
    }
}
