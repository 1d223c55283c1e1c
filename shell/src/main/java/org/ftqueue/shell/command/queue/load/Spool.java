package org.ftqueue.shell.command.queue.load;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.wire.queue.QueueOps;

/**
 * Keeps checked records in a temporary file, so that what is pushed is what was checked, also from a pipe or from a file that changes.
 * The file has no name while it is open, so even {@code kill -9} leaves nothing behind. For one thread: write all, then read.
 */
final class Spool implements AutoCloseable {
    private static final int BUFFER = 1 << 16;
    private static final int HEAD = Long.BYTES + Integer.BYTES;

    /**
     * The push of one record.
     *
     * @param bytes that it takes in a transaction
     */
    record Entry(long line, Push push, int bytes) {}

    private final Path directory;
    private final FileChannel file;
    private final OutputStream out;
    private final DataInputStream in;
    private final ByteBuffer head = ByteBuffer.allocate(HEAD);
    private long written;
    private long read;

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

    /** Appends the encoded push of the record in this line. */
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

    Entry next() throws IOException {
        in.readFully(head.array());
        byte[] push = new byte[head.getInt(Long.BYTES)];
        in.readFully(push);
        read++;
        return new Entry(head.getLong(0), (Push) QueueOps.decodeCommand(push), Integer.BYTES + push.length);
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
