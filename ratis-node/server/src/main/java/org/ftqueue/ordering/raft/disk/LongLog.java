package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ftqueue.env.DurableFiles;

/**
 * Lets a small heap open a log that was written by an earlier version, or with a larger heap.
 *
 * <p>Ratis indexes every entry on disk, and never evicts the open segment. So the segments before the newest snapshot are purged, and
 * the open segment is closed. A running node takes the same steps, so every version can start after a crash between them.
 */
public final class LongLog {
    private LongLog() {}

    /**
     * Shortens the log if it has more than so many entries. Call it before Ratis opens the log.
     *
     * @param verified what the directory holds; its leftovers must be cleared away, and its files fsynced
     * @param loads tries the snapshot; if that fails, the log stays, since a recovery needs it
     * @return the number of entries in the log afterwards
     */
    public static long shorten(
            RaftDirectory directory, VerifyResult verified, long mostEntries, Predicate<SnapshotFile> loads)
            throws IOException {
        if (verified.log().entries() <= mostEntries) {
            return verified.log().entries();
        }
        if (hasMembersWithoutLog(directory) && verified.snapshot().filter(loads).isPresent()) {
            purgeBefore(directory, verified.snapshot().orElseThrow().index());
        }
        List<SegmentFile> kept = directory.segments();
        SegmentFile last = kept.get(kept.size() - 1);
        if (last.open()) {
            close(last);
        }
        DurableFiles.forceDirectory(directory.current());
        return verified.log().last() - kept.get(0).first() + 1;
    }

    /** After a crash, the file of the members can be missing or older than its seal. The next start then needs the log. */
    private static boolean hasMembersWithoutLog(RaftDirectory directory) throws IOException {
        Optional<MetadataChecksum> seal = MetadataChecksum.read(directory);
        return directory
                .members()
                .filter(members -> seal.isEmpty() || seal.get().allowsMembers(members, false))
                .isPresent();
    }

    private static void purgeBefore(RaftDirectory directory, long index) throws IOException {
        for (SegmentFile segment : directory.segments()) {
            if (segment.last().orElse(Long.MAX_VALUE) < index) {
                Files.delete(segment.path());
            }
        }
    }

    private static void close(SegmentFile open) throws IOException {
        Optional<LogRecord> last = Optional.empty();
        try (SegmentReader reader = new SegmentReader(open)) {
            for (Optional<LogRecord> next = reader.next(); next.isPresent(); next = reader.next()) {
                last = next;
            }
        }
        if (last.isPresent()) {
            // A closed segment has no preallocated zeros.
            SegmentFile.truncate(open.path(), last.get().position() + last.get().length());
            String name = "log_" + open.first() + "-" + last.get().index();
            Files.move(open.path(), open.path().resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
