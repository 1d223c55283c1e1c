package org.ftqueue.node.backup;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.ftqueue.env.BlockReader;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ChunkSink;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.statemachine.Replica;
import org.ftqueue.text.StackTraces;

/**
 * A backup whose snapshot is loaded and whose chunks are still to be read. The file is read once, from start to end, so it may be a
 * pipe. Every error about it is one line that begins with its name. Used by one thread.
 */
public final class OpenBackup implements Closeable {
    private final Path file;
    private final BackupHeader header;
    private final BlockReader blocks;

    /** Nobody asks it for digests or listings, so it needs no background thread. */
    private final Replica state = new Replica(task -> {});

    private final ChunkList chunks;

    private OpenBackup(Path file, InputStream bytes) throws IOException {
        this.file = file;
        // No buffer: blocks are read whole, and a buffer would ask a pipe for its position.
        DataInputStream in = new DataInputStream(bytes);
        this.header = BackupHeader.read(in);
        this.blocks = new BlockReader(in, header.encode().length, header.bytes());
        try {
            state.restore(blocks);
            ReplicatedStateMachine.Frozen frozen = state.freeze();
            this.chunks = frozen.chunks();
            if (chunks.names().isEmpty()) {
                blocks.expectEnd();
            }
            if (frozen.index() != header.index() || !Arrays.equals(frozen.contentDigest(), header.content())) {
                throw new IOException("holds a state that does not match its header");
            }
        } catch (NewerVersionException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new IOException(
                    "holds a state that this version cannot load (" + StackTraces.origin(e)
                            + "); use another backup, or the version that wrote it",
                    e);
        }
    }

    /**
     * Reads the header and the snapshot.
     *
     * @throws IOException if the file is no backup, is damaged or cut off, or is of a newer version
     */
    public static OpenBackup of(Path file) throws IOException {
        InputStream bytes = Files.newInputStream(file);
        try {
            return new OpenBackup(file, bytes);
        } catch (IOException e) {
            bytes.close();
            throw named(file, e);
        } catch (RuntimeException e) {
            bytes.close();
            throw e;
        }
    }

    /** Returns what the backup says about itself. */
    public BackupHeader header() {
        return header;
    }

    /** Returns the state, which cannot read its chunks. */
    public Replica state() {
        return state;
    }

    /**
     * Reads the rest of the file, and hands each chunk to the sink after it has checked it. Call it once.
     *
     * @throws IOException if the file is damaged or cut off, or as the sink threw it
     */
    public void readChunks(ChunkSink sink) throws IOException {
        for (ChunkName name : chunks.names()) {
            sink.put(name, read(name));
        }
        try {
            blocks.expectEnd();
        } catch (IOException e) {
            throw named(file, e);
        }
    }

    private byte[] read(ChunkName name) throws IOException {
        byte[] bytes = new byte[name.length()];
        try {
            if (blocks.readNBytes(bytes, 0, bytes.length) < bytes.length) {
                throw new IOException("lacks chunk " + name + ", which its snapshot needs");
            }
            if (!name.matches(bytes)) {
                throw new IOException("has a damaged copy of chunk " + name + ", before byte " + blocks.position());
            }
            return bytes;
        } catch (IOException e) {
            throw named(file, e);
        }
    }

    private static IOException named(Path file, IOException e) {
        String message =
                Objects.requireNonNullElse(e.getMessage(), "holds a state that ends too early; use another backup");
        return message.startsWith(file.toString()) ? e : new IOException(file + ": " + message, e);
    }

    @Override
    public void close() throws IOException {
        blocks.close();
    }
}
