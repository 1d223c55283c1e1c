package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.text.ShellWord;

/**
 * The file {@code forgotten}: this node has applied entries that the other nodes have lost. It keeps the node from starting, and
 * tells a recovery which log to use. It has the term and the index at which the log ended, as two numbers of 8 bytes.
 */
public final class ForgottenMark {
    private static final int BYTES = 2 * Long.BYTES;

    private ForgottenMark() {}

    /** Returns whether the directory has the mark. */
    public static boolean isIn(RaftDirectory directory) {
        return Files.exists(directory.forgotten());
    }

    /**
     * Returns whether the directory has the mark of a log that ends here. Releases before 0.5.0 ignore the mark and follow the other
     * nodes; it means nothing after that. One that a full disk has left without numbers holds for any log.
     */
    public static boolean holdsFor(RaftDirectory directory, long term, long index) throws IOException {
        if (!isIn(directory) || Files.size(directory.forgotten()) != BYTES) {
            return isIn(directory);
        }
        ByteBuffer end = ByteBuffer.wrap(Files.readAllBytes(directory.forgotten()));
        long markedTerm = end.getLong();
        return term == markedTerm ? index <= end.getLong() : term < markedTerm;
    }

    /** Deletes a mark that no longer holds. */
    public static void delete(RaftDirectory directory) throws IOException {
        Files.delete(directory.forgotten());
    }

    /** Creates the mark of a log that ends here; on return it is on disk. */
    public static void write(RaftDirectory directory, long term, long index) throws IOException {
        Files.write(
                directory.forgotten(),
                ByteBuffer.allocate(BYTES).putLong(term).putLong(index).array());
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
