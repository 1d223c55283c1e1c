package org.ftqueue.ordering.raft.chunk;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.ftqueue.ordering.ChunkBytes;

/** Numbered files in one directory. Every method may block. Nothing is durable before it is forced. Thread-safe. */
public interface ChunkDisk {

    /** Returns the numbers of the files in ascending order; none if there is no directory. */
    List<Long> files() throws IOException;

    /** Returns the length of a file in bytes. */
    long size(long file) throws IOException;

    /**
     * Returns a part of a file.
     *
     * @throws CannotOpenException for example without permission, or with too many open files
     * @throws IOException also if the file ends before the part does
     */
    byte[] read(long file, long offset, int length) throws IOException;

    /** Reads as {@link #read} does, but may keep the file open until {@link #closeKeptFiles}, and miss that it was removed. */
    default byte[] readAndKeepOpen(long file, long offset, int length) throws IOException {
        return read(file, offset, length);
    }

    /** Closes the files that {@link #readAndKeepOpen} has left open. */
    default void closeKeptFiles() {}

    /** Opens a file for one thread to write; creates it, and the directory, if necessary. */
    Output write(long file) throws IOException;

    /** Returns whether a file has a hard link elsewhere, as after a recovery, so that deleting it frees nothing. */
    default boolean isLinked(long file) {
        return false;
    }

    /** Deletes a file if it exists. */
    void delete(long file) throws IOException;

    /** Makes the names of the files durable, and that of the directory. */
    void forceDirectory() throws IOException;

    /** Returns the name of a file for people. */
    String describe(long file);

    /** Says that a file may exist and cannot be opened, so nothing is known about its bytes. */
    final class CannotOpenException extends IOException {
        private static final long serialVersionUID = 1;

        CannotOpenException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /** A file that is open for writing. */
    interface Output extends Closeable {
        /** Writes the bytes at this offset. */
        void write(long offset, byte[] bytes) throws IOException;

        /** Writes a chunk at this offset. Only for the one thread that appends chunks, which must not be interrupted. */
        default void write(long offset, ChunkBytes bytes) throws IOException {
            write(offset, bytes.joined());
        }

        /** Cuts the file off at this length. */
        void truncate(long length) throws IOException;

        /** Makes what was written durable. */
        void force() throws IOException;
    }
}
