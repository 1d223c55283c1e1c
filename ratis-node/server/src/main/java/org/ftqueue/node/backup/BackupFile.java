package org.ftqueue.node.backup;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.env.BlockWriter;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.statemachine.Replica;

/** Writes and reads backups; {@code docs/internals/storage.md} specifies the bytes. */
public final class BackupFile {
    private BackupFile() {}

    /** Gives a state piece by piece. */
    @FunctionalInterface
    public interface Source {
        /** The next piece, empty at the end. */
        byte[] next() throws IOException, InterruptedException;
    }

    /**
     * Writes a backup. When this returns, the file survives a power cut; when it does not, there is no file of this name,
     * or still the one that was there. Only whoever writes it can read it, since all passwords are in it.
     */
    public static void write(Path file, BackupHeader header, Source state) throws IOException, InterruptedException {
        Path target = file.toAbsolutePath();
        Path temporary = target.resolveSibling(target.getFileName() + ".part");
        temporary.toFile().deleteOnExit();
        try {
            DurableFiles.replaceForOwner(temporary, target, out -> writeTo(out, header, state));
        } catch (Interruption e) {
            throw (InterruptedException) e.getCause();
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    private static void writeTo(OutputStream out, BackupHeader header, Source state) throws IOException {
        out.write(header.encode());
        BlockWriter blocks = new BlockWriter(out);
        long written = 0;
        try {
            for (byte[] piece = state.next(); piece.length > 0; piece = state.next()) {
                blocks.write(piece);
                written += piece.length;
            }
        } catch (InterruptedException e) {
            throw new Interruption(e);
        }
        if (written != header.bytes()) {
            throw new IOException("the state has " + written + " bytes instead of " + header.bytes());
        }
        blocks.finish();
    }

    /** Carries an interrupt through a method that knows none. */
    private static final class Interruption extends IOException {
        private static final long serialVersionUID = 1L;

        Interruption(InterruptedException cause) {
            super(cause);
        }
    }

    /**
     * Reads only the header of a backup.
     *
     * @throws IOException if the file has no intact header
     */
    public static BackupHeader header(Path file) throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(file))) {
            return BackupHeader.read(in);
        }
    }

    /** A state that was read from a backup, without its chunks, and what the backup says about it. */
    public record Loaded(BackupHeader header, Replica state) {}

    /**
     * Reads and checks all of a backup.
     *
     * @throws IOException one line that begins with the file: it is none, damaged, cut off or of a newer version
     */
    public static Loaded load(Path file) throws IOException {
        try (OpenBackup backup = OpenBackup.of(file)) {
            backup.readChunks((name, bytes) -> {});
            return new Loaded(backup.header(), backup.state());
        }
    }
}
