package org.ftqueue.it.process;

import static org.ftqueue.it.process.NewFile.SECTOR_BYTES;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import org.ftqueue.api.NodeId;

/** The content that the open segment of a log had at one moment. Immutable. */
public final class OpenSegment {
    private final Path file;
    private final byte[] content;

    OpenSegment(Path file, byte[] content) {
        this.file = file;
        this.content = content.clone();
    }

    /** Reads the open segment of a node whose log writer stands still; empty if there is none. */
    public static Optional<OpenSegment> of(TestCluster cluster, NodeId node) {
        return LogSegments.open(cluster.dataOf(node)).map(file -> {
            try {
                return new OpenSegment(file, Files.readAllBytes(file));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Returns whether this is the same file with the same entries as {@code earlier}, and more after them. */
    public boolean isAppendedTo(OpenSegment earlier) {
        int used = earlier.usedBytes();
        return file.equals(earlier.file)
                && usedBytes() > used
                && Arrays.equals(content, 0, used, earlier.content, 0, used);
    }

    /** Without the zeros that are reserved for later entries. */
    private int usedBytes() {
        int used = content.length;
        while (used > 0 && content[used - 1] == 0) {
            used--;
        }
        return used;
    }

    /**
     * Writes and fsyncs the file as a disk may have it after a power cut: each sector is either this one's or that of {@code synced}.
     * The node must be down.
     *
     * @param synced the content at the last fsync that returned; this one {@link #isAppendedTo} it
     */
    public void storeTorn(OpenSegment synced, SplittableRandom random) {
        byte[] torn = Arrays.copyOf(synced.content, content.length);
        double kept = random.nextDouble(0.3, 1);
        for (int at = synced.usedBytes() / SECTOR_BYTES * SECTOR_BYTES; at < content.length; at += SECTOR_BYTES) {
            if (random.nextDouble() < kept) {
                System.arraycopy(content, at, torn, at, Math.min(SECTOR_BYTES, content.length - at));
            }
        }
        try {
            Files.write(file, torn, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
