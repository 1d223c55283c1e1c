package org.ftqueue.shell.command.queue.load;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;

/**
 * Keeps checked records in a temporary file, so that what is pushed is what was checked, also from a pipe or from a file that changes.
 * The file has no name while it is open, so even {@code kill -9} leaves nothing behind. For one thread: write all, then read.
 */
final class Spool implements AutoCloseable {
    private static final int BUFFER = 1 << 16;
    private static final int BLOCK_RECORDS = 1_000;
    private static final int HEAD = Long.BYTES + Integer.BYTES;

    /**
     * The push or the repair of one record.
     *
     * @param bytes that it takes in a transaction
     */
    record Entry(long line, QueueCommand command, int bytes) {
        Push push() {
            return (Push) command;
        }
    }

    private final Path directory;
    private final FileChannel file;
    private final OutputStream out;
    private final DataInputStream in;
    private final ByteBuffer head = ByteBuffer.allocate(HEAD);
    private long written;
    private long read;
    private Iterator<Entry> block = Collections.emptyIterator();

    /** Another thread decodes it while the cluster works on a step. */
    private CompletableFuture<List<Entry>> nextBlock = new CompletableFuture<>();

    Spool(Path directory) {
        this.directory = directory;
        try {
            file = FileChannel.open(
                    Files.createTempFile(directory, "ftq-import-", ""),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            throw notWritten(e);
        }
        out = new BufferedOutputStream(Channels.newOutputStream(file), BUFFER);
        in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(file), BUFFER));
    }

    /** Appends the encoded command of the record in this line. */
    void add(long line, byte[] push) {
        try {
            out.write(head.clear().putLong(line).putInt(push.length).array());
            out.write(push);
            written++;
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    /** Ends the writing. */
    void rewind() {
        try {
            out.flush();
            file.position(0);
            readAhead(written);
        } catch (IOException e) {
            throw notWritten(e);
        }
    }

    /** Returns the number of records that were added. */
    long size() {
        return written;
    }

    boolean hasNext() {
        return read < written;
    }

    Entry next() {
        if (!block.hasNext()) {
            List<Entry> entries = nextBlock.join();
            block = entries.iterator();
            readAhead(written - read - entries.size());
        }
        read++;
        return block.next();
    }

    private void readAhead(long left) {
        nextBlock = CompletableFuture.supplyAsync(() -> readBlock(Math.min(left, BLOCK_RECORDS)));
    }

    private List<Entry> readBlock(long most) {
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        try {
            while (entries.size() < most && bytes < QueueCommand.MAX_BATCH_BYTES) {
                Entry entry = readEntry();
                entries.add(entry);
                bytes += entry.bytes();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return entries;
    }

    private Entry readEntry() throws IOException {
        in.readFully(head.array());
        byte[] push = new byte[head.getInt(Long.BYTES)];
        in.readFully(push);
        return new Entry(head.getLong(0), QueueOps.decodeCommand(push), Integer.BYTES + push.length);
    }

    private Failure notWritten(IOException cause) {
        return Thread.currentThread().isInterrupted()
                ? Failure.interrupted()
                : Failure.configuration("cannot write a temporary copy of the records to " + directory + " ("
                        + Failures.of(cause).getMessage() + "); set TMPDIR to a directory with free space");
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
