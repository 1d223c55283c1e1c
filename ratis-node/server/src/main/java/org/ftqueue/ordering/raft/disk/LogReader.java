package org.ftqueue.ordering.raft.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Reads the log of a stopped node, entry by entry through all its files, and believes nothing: every checksum, index and
 * term is checked. What a crash left of an entry at the very end is the end of the log, and told by {@link #tornTail}.
 * Changes no file. Not thread-safe.
 */
public final class LogReader implements Closeable {
    private final Iterator<SegmentFile> segments;
    private final Optional<DamagedTail> dropped;
    private SegmentFile segment;
    private SegmentReader reader;
    private LogRecord previous;
    private Optional<TornTail> tornTail = Optional.empty();
    private Optional<DamagedFileException> shortLastSegment = Optional.empty();

    /**
     * @param segments in the order of the log; if the first are left out, reading begins later
     */
    public LogReader(List<SegmentFile> segments) {
        this(segments, Optional.empty());
    }

    /** Reads the log as it would be with this tail cut off. */
    public LogReader(List<SegmentFile> segments, Optional<DamagedTail> dropped) {
        this.segments = segments.iterator();
        this.dropped = dropped;
    }

    /**
     * The next entry, empty after the last.
     *
     * @throws DamagedFileException if there is none where one should be; nothing can be read after it
     */
    public Optional<LogRecord> next() throws IOException {
        while (reader != null || segments.hasNext()) {
            if (reader == null) {
                open(segments.next());
            }
            Optional<LogRecord> record = read();
            if (record.isPresent()) {
                check(record.get());
                previous = record.get();
                return record;
            }
            endOfSegment();
        }
        return Optional.empty();
    }

    private void open(SegmentFile next) throws IOException {
        if (segment != null && next.first() != nextIndex()) {
            throw DamagedFileException.at(
                    next.path(), 0, "it begins with entry " + next.first() + ", but entry " + nextIndex() + " is next");
        }
        segment = next;
        reader = new SegmentReader(next);
    }

    private long nextIndex() {
        return previous == null ? segment.first() : previous.index() + 1;
    }

    private Optional<LogRecord> read() throws IOException {
        try {
            return reader.next();
        } catch (DamagedFileException damage) {
            if (dropped.isPresent()
                    && dropped.get().file().equals(damage.file())
                    && dropped.get().position() == damage.position()) {
                return Optional.empty();
            }
            if (segment.open() && !segments.hasNext() && damage.position() >= SegmentReader.HEADER.length) {
                tornTail = TornTail.at(segment.path(), damage.position(), nextIndex());
            }
            if (tornTail.isEmpty()) {
                throw damage;
            }
            return Optional.empty();
        }
    }

    private void check(LogRecord record) throws DamagedFileException {
        if (record.index() != nextIndex()) {
            throw DamagedFileException.at(
                    record.file(),
                    record.position(),
                    "found entry " + record.index() + " where entry " + nextIndex() + " was expected");
        }
        if (previous != null && record.term() < previous.term()) {
            throw DamagedFileException.at(
                    record.file(),
                    record.position(),
                    "entry " + record.index() + " has term " + record.term() + ", less than the one before it");
        }
    }

    private void endOfSegment() throws IOException {
        long end = reader.position();
        close();
        if (segment.last().isPresent() && nextIndex() != segment.last().getAsLong() + 1) {
            DamagedFileException damage = DamagedFileException.at(
                    segment.path(),
                    end,
                    "it ends before entry " + nextIndex() + ", but its last should be "
                            + segment.last().getAsLong());
            boolean cutBetweenEntries = nextIndex() > segment.first()
                    && nextIndex() <= segment.last().getAsLong()
                    && end == Files.size(segment.path());
            if (segments.hasNext() || !cutBetweenEntries) {
                throw damage;
            }
            shortLastSegment = Optional.of(damage);
        }
    }

    /**
     * Present if the last segment is closed and has fewer entries than its name says. That is damage, unless Ratis was
     * truncating the log: it cuts the segment first, and then renames it. Known once all is read.
     */
    Optional<DamagedFileException> shortLastSegment() {
        return shortLastSegment;
    }

    /**
     * Refuses a {@linkplain #shortLastSegment short last segment} that no truncation explains, for a reader that does not run the
     * {@link StorageVerifier}. Call it once all is read.
     */
    public void requireNoLostEnd(RaftDirectory directory) throws IOException {
        if (shortLastSegment.isPresent()) {
            long stored = Math.max(
                    previous.index(),
                    directory.newestSnapshot().map(SnapshotFile::index).orElse(-1L));
            TermAndVote vote = TermAndVote.parse(directory.metadata(), Files.readAllBytes(directory.metadata()));
            if (AppliedMark.read(directory) > stored || vote.term() <= previous.term()) {
                throw shortLastSegment.get();
            }
        }
    }

    /** What is left of an entry that was being written when the node was killed. Known once all is read. */
    public Optional<TornTail> tornTail() {
        return tornTail;
    }

    @Override
    public void close() throws IOException {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
