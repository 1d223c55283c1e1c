package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.env.DurableFiles;

/**
 * An unreadable or missing end of the log that may hold acknowledged entries. Only an operator may drop it, whereas the start
 * removes a {@link TornTail} by itself.
 *
 * @param file     the last segment
 * @param position offset after its last readable entry
 * @param bytes    how many bytes follow, without trailing zeros
 * @param first    index of the first entry that a cut drops
 * @param last     the highest index of which a trace is left; unreadable entries may follow it
 * @param applied  index of the {@link AppliedMark}, -1 if there is none
 */
public record DamagedTail(Path file, long position, long bytes, long first, long last, long applied) {

    /**
     * Examines the last segment of a stopped node, and no other part of the log. Changes nothing.
     *
     * @return empty if the start accepts the end of the log, or if the damage is not in the tail
     */
    public static Optional<DamagedTail> in(RaftDirectory directory) throws IOException {
        List<SegmentFile> segments = directory.segments();
        if (segments.isEmpty()) {
            return Optional.empty();
        }
        SegmentFile segment = segments.get(segments.size() - 1);
        long next = segment.first();
        try (SegmentReader reader = new SegmentReader(segment)) {
            try {
                for (Optional<LogRecord> read = reader.next(); read.isPresent(); read = reader.next()) {
                    next = read.get().index() + 1;
                }
            } catch (DamagedFileException damage) {
                // A closed segment and a header were fsynced before anything else was written.
                if (!segment.open() || damage.position() < SegmentReader.HEADER.length) {
                    return Optional.empty();
                }
            }
            return at(directory, segment.path(), reader.position(), next);
        }
    }

    private static Optional<DamagedTail> at(RaftDirectory directory, Path file, long position, long first)
            throws IOException {
        long applied = AppliedMark.read(directory);
        long inSnapshot = directory.newestSnapshot().map(SnapshotFile::index).orElse(-1L);
        boolean lostApplied = applied >= first && applied > inSnapshot;
        try (FileWindow in = new FileWindow(file)) {
            TailBytes tail = new TailBytes(in, position, first);
            if (!lostApplied
                    && (tail.length() == 0 || TornTail.at(file, position, first).isPresent())) {
                return Optional.empty();
            }
            TailBytes.IntactEntries intact = tail.intactEntries();
            boolean inTail = intact.firstPosition().isEmpty()
                    || (applied < first
                            && tail.fitsOneWrite()
                            && tail.hasBlankSectorBefore(intact.firstPosition().getAsLong()));
            return inTail
                    ? Optional.of(new DamagedTail(
                            file, position, tail.length(), first, Math.max(intact.lastIndex(), applied), applied))
                    : Optional.empty();
        }
    }

    /** Tells whether the node had applied some of the entries, which proves that they were committed. */
    public boolean holdsCommitted() {
        return applied >= first;
    }

    /**
     * Copies the segment and then cuts it; on return both are on disk. If the process is killed in between, the log is
     * either as it was or cut, and the repair can be repeated. The caller holds the lock of the data directory.
     *
     * @param copy a file that does not exist, in a directory that is on disk
     */
    public void cut(RaftDirectory directory, Path copy) throws IOException {
        DurableFiles.replace(copy.resolveSibling(copy.getFileName() + ".tmp"), copy, out -> Files.copy(file, out));
        SegmentFile.truncate(file, position);
        if (holdsCommitted()) {
            AppliedMark.write(directory, first - 1, true);
        }
    }
}
