package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.ftqueue.internal.env.DaemonThreads;

/**
 * Keeps the {@link MetadataChecksum} of a running node. What Ratis has written and this has not yet seen when the node is killed is
 * recognised as newer, not as damage.
 */
public final class MetadataChecksumWriter implements AutoCloseable {
    private static final long LOOK_MILLIS = 100;

    private final RaftDirectory directory;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("raft-seal"));

    private MetadataChecksum written;

    /** The bytes of the two files when there was last nothing to write. Parsing them at each look was a fifth of an idle node's work. */
    private List<ByteBuffer> settled = List.of();

    /** For a directory that was examined, whether there is anything in it or not. */
    public MetadataChecksumWriter(RaftDirectory directory) {
        this.directory = directory;
        thread.scheduleWithFixedDelay(this::look, 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    synchronized void look() {
        try {
            renew();
        } catch (IOException e) {
            // No room, or no file because the node is being removed. The older seal holds until the next look.
        }
    }

    private void renew() throws IOException {
        if (!Files.exists(directory.metadata())) {
            return;
        }
        List<ByteBuffer> files = List.of(bytes(directory.metadata()), bytes(directory.configuration()));
        if (files.equals(settled)) {
            return;
        }
        MetadataChecksum now = MetadataChecksum.of(directory);
        MetadataChecksum next = written == null ? now : written.renewed(now);
        if (next.equals(written)) {
            settled = files;
        } else {
            settled = List.of();
            next.write(directory);
            written = next;
        }
    }

    /** None of a file that is not there. */
    private static ByteBuffer bytes(Path file) throws IOException {
        try {
            return ByteBuffer.wrap(Files.readAllBytes(file));
        } catch (NoSuchFileException notYet) {
            return ByteBuffer.allocate(0);
        }
    }

    /** For the last time. The node has stopped: nobody writes here any more. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            thread.awaitTermination(1, TimeUnit.MINUTES);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        look();
    }
}
