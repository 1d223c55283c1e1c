package org.ftqueue.env;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** Writing files so that a crash or a power cut leaves the old content or the new one, never a mixture. */
public final class DurableFiles {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int PIECE_BYTES = 1 << 20;

    private DurableFiles() {}

    /** Writes the content of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Writes {@code temporary}, forces it to disk, renames it to {@code file} and forces the directory. When this
     * returns, {@code file} has the new content after any crash. It has the owner, group and permissions of the one before; if
     * there was none, the owner of its directory is the only one who can use it.
     *
     * @param temporary a name in the same directory that readers ignore
     * @throws FileSystemException naming the file, if the disk does not take it
     */
    public static void replace(Path temporary, Path file, Content content) throws IOException {
        replace(temporary, file, content, true);
    }

    /** As {@link #replace}, but only whoever calls it can use the file, though others could use the one before. */
    public static void replaceForOwner(Path temporary, Path file, Content content) throws IOException {
        replace(temporary, file, content, false);
    }

    private static void replace(Path temporary, Path file, Content content, boolean asBefore) throws IOException {
        Files.deleteIfExists(temporary);
        try (FileChannel channel = FileChannel.open(
                temporary,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                FileAccess.ownerOnly(temporary, false))) {
            OutputStream out = new BufferedOutputStream(new InPieces(channel, file), BUFFER_BYTES);
            content.writeTo(out);
            out.flush();
            if (asBefore) {
                FileAccess.resemble(temporary, file);
            }
            channel.force(true);
        }
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        forceDirectory(file.getParent());
    }

    /**
     * Brings a long file to disk piece by piece. Whoever forces another file meanwhile, such as a log, may have to wait for all
     * that is written and not yet on disk.
     */
    private static final class InPieces extends FilterOutputStream {
        private final FileChannel channel;
        private final Path file;
        private int unforced;

        InPieces(FileChannel channel, Path file) {
            super(Channels.newOutputStream(channel));
            this.channel = channel;
            this.file = file;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
                unforced += length;
                if (unforced >= PIECE_BYTES) {
                    channel.force(false);
                    unforced = 0;
                }
            } catch (IOException e) {
                throw named(file, e);
            }
        }
    }

    /** A full disk is told without saying of what. */
    private static FileSystemException named(Path file, IOException failure) {
        FileSystemException named = new FileSystemException(file.toString(), null, failure.getMessage());
        named.initCause(failure);
        return named;
    }

    /** Brings to disk whatever was written to the file, by whomever. */
    public static void force(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Makes created, renamed and deleted names in the directory durable. */
    public static void forceDirectory(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
