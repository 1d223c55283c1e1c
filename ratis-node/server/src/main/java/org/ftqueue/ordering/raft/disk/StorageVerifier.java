package org.ftqueue.ordering.raft.disk;

import static org.ftqueue.ordering.raft.disk.RaftDirectory.list;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.ordering.raft.disk.VerifyResult.LogExtent;

/**
 * Judges the directory of a stopped node before Ratis opens it. Ratis starts without what it cannot read (a snapshot, the
 * members, a log of which the beginning is gone), and refuses what every crash may leave. Here a crash is told from damage:
 * what it leaves is returned to be cleared away, damage is thrown.
 *
 * <p>Reads the whole log, the newest snapshot and all small files, and writes nothing.
 */
public final class StorageVerifier {
    private final RaftDirectory directory;
    private final Optional<DamagedTail> dropped;
    private final List<CrashLeftover> remains = new ArrayList<>();
    /** Moves a directory in which others may clear something away. */
    private Optional<CrashLeftover> lastOfAll = Optional.empty();

    /** Entries of the log that say who the members are, by their index. */
    private final Map<Long, LogRecord> members = new HashMap<>();

    private Optional<LogRecord> lastRecord = Optional.empty();
    private Optional<DamagedFileException> shortLastSegment = Optional.empty();

    private StorageVerifier(RaftDirectory directory, Optional<DamagedTail> dropped) {
        this.directory = directory;
        this.dropped = dropped;
    }

    /**
     * @param tookPart whether the node is known to have stored entries, so that an empty directory has lost them
     * @throws DamagedFileException if something is wrong that no crash explains
     */
    public static VerifyResult examine(RaftDirectory directory, boolean tookPart) throws IOException {
        return examine(directory, tookPart, Optional.empty());
    }

    /** Judges the directory as it would be with this tail cut off. */
    public static VerifyResult examine(RaftDirectory directory, boolean tookPart, Optional<DamagedTail> dropped)
            throws IOException {
        VerifyResult found = new StorageVerifier(directory, dropped).examine();
        if (tookPart && found.snapshot().isEmpty() && found.log().entries() == 0) {
            throw DamagedFileException.missing(
                    directory.current(), "the node has stored entries, and neither its log nor a snapshot is there");
        }
        return found;
    }

    private VerifyResult examine() throws IOException {
        Path snapshotDirectory = snapshotDirectory();
        List<SnapshotFile> snapshots = SnapshotFile.in(snapshotDirectory);
        List<SegmentFile> segments = withoutPurged(directory.segments(), snapshots);
        if (!Files.exists(directory.metadata())) {
            if (!segments.isEmpty() || !snapshots.isEmpty() || Files.exists(directory.seal())) {
                throw DamagedFileException.missing(
                        directory.metadata(), "the term of this node and its vote are not known without it");
            }
            return VerifyResult.EMPTY;
        }
        findTemporaryFiles(snapshotDirectory);
        Optional<MetadataChecksum> seal = MetadataChecksum.read(directory);
        LogExtent log = read(segments);
        Optional<SnapshotFile> snapshot = loadable(snapshots, log, segments);
        requireApplied(Math.max(log.last(), snapshot.map(SnapshotFile::index).orElse(-1L)), segments);
        TermAndVote vote =
                vote(seal, Math.max(log.term(), snapshot.map(SnapshotFile::term).orElse(0L)));
        boolean superseded = snapshot.isPresent() && isSuperseded(log, snapshot.get());
        if (superseded) {
            members.clear();
        }
        checkMembers(log, snapshot.map(SnapshotFile::index).orElse(-1L), vote, seal);
        if (superseded) {
            // Newest first: if a kill left only segments after the snapshot, the next start would take the gap for
            // damage.
            for (int i = segments.size() - 1; i >= 0; i--) {
                finishPurge(segments.get(i));
            }
        } else if (shortLastSegment.isPresent()) {
            finishTruncation(segments.get(segments.size() - 1), log, vote);
        }
        lastOfAll.ifPresent(remains::add);
        return new VerifyResult(Optional.of(vote), snapshot, superseded ? LogExtent.EMPTY : log, remains);
    }

    // ---- the log

    /** A purge does not fsync its deletions, so a power cut can leave a gap among the segments that a snapshot holds. */
    private List<SegmentFile> withoutPurged(List<SegmentFile> segments, List<SnapshotFile> snapshots) {
        long held = snapshots.isEmpty() ? -1 : snapshots.get(0).index();
        for (int i = segments.size() - 1; i > 0; i--) {
            long before = segments.get(i - 1).last().orElse(Long.MAX_VALUE);
            if (before < segments.get(i).first() - 1 && segments.get(i).first() <= held + 1) {
                segments.subList(0, i).forEach(this::finishPurge);
                return segments.subList(i, segments.size());
            }
        }
        return segments;
    }

    private void finishPurge(SegmentFile purged) {
        remains.add(new CrashLeftover(
                purged.path(),
                purged.path() + " was to be deleted, since snapshots hold its entries",
                () -> delete(purged.path())));
    }

    /**
     * Ratis puts a snapshot of the leader in place, and then closes and deletes the log that ends before it. After a kill in
     * between it would keep the open segment, and fail to append the entry after the snapshot to it.
     *
     * <p>Version 0.2.0 also kept a longer log that conflicts with the snapshot. Such a log stays once it has reached the snapshot's
     * term: its end may then be acknowledged entries.
     */
    private static boolean isSuperseded(LogExtent log, SnapshotFile snapshot) {
        return log.entries() > 0
                && (log.last() < snapshot.index()
                        || log.term() < snapshot.term()
                        || log.last() == snapshot.index() && log.term() != snapshot.term());
    }

    /** Only the leader of a later term makes a node truncate its log, and the node stores that term first. */
    private void finishTruncation(SegmentFile cut, LogExtent log, TermAndVote vote) throws DamagedFileException {
        if (vote.term() <= log.term()) {
            throw shortLastSegment.orElseThrow();
        }
        Path renamed = cut.path().resolveSibling("log_" + cut.first() + "-" + log.last());
        remains.add(new CrashLeftover(
                cut.path(), cut.path() + " was truncated after entry " + log.last() + " and not yet renamed", () -> {
                    Files.move(cut.path(), renamed, StandardCopyOption.ATOMIC_MOVE);
                    DurableFiles.forceDirectory(directory.current());
                }));
    }

    private LogExtent read(List<SegmentFile> segments) throws IOException {
        long bytes = 0;
        LogRecord first = null;
        LogRecord last = null;
        try (LogReader reader = new LogReader(segments, dropped)) {
            for (Optional<LogRecord> next = reader.next(); next.isPresent(); next = reader.next()) {
                last = next.get();
                first = first == null ? last : first;
                bytes += last.length();
                if (last.body() instanceof LogRecord.Members) {
                    members.put(last.index(), last);
                }
            }
            reader.tornTail()
                    .ifPresent(torn -> remains.add(new CrashLeftover(
                            torn.file(),
                            torn.file() + " ends at byte " + torn.position() + " with " + torn.bytes()
                                    + " bytes of an entry that was being written",
                            torn::remove)));
            shortLastSegment = reader.shortLastSegment();
        }
        lastRecord = Optional.ofNullable(last);
        return last == null
                ? LogExtent.EMPTY
                : new LogExtent(segments.size(), first.index(), last.index(), last.term(), bytes);
    }

    /** An applied entry was fsynced: if it is torn or missing, the disk has lost it. */
    private void requireApplied(long stored, List<SegmentFile> segments) throws IOException {
        long applied = AppliedMark.read(directory);
        if (applied <= stored || dropped.isPresent()) {
            return;
        }
        String what = "the log ends before entry " + (stored + 1) + ", but this node had applied entry " + applied;
        if (segments.isEmpty()) {
            throw DamagedFileException.missing(directory.current().resolve("log_inprogress_" + (stored + 1)), what);
        }
        Path file = segments.get(segments.size() - 1).path();
        long end = lastRecord
                .filter(record -> record.file().equals(file))
                .map(record -> record.position() + record.length())
                .orElse(Math.min(Files.size(file), SegmentReader.HEADER.length));
        throw DamagedFileException.at(file, end, what);
    }

    // ---- snapshots

    /** Ratis replaces the whole directory by one that it received, in two steps. */
    private Path snapshotDirectory() throws IOException {
        Path usual = directory.snapshots();
        if (Files.isDirectory(usual) || !Files.isDirectory(directory.root())) {
            return usual;
        }
        List<Path> replaced = list(directory.root(), usual.getFileName() + ".");
        if (replaced.size() != 1) {
            return usual;
        }
        lastOfAll = Optional.of(new CrashLeftover(
                replaced.get(0),
                replaced.get(0)
                        + " was to be replaced by a snapshot from the leader, whose installation did not finish",
                () -> {
                    Files.move(replaced.get(0), usual);
                    DurableFiles.forceDirectory(directory.root());
                }));
        return replaced.get(0);
    }

    /** The newest snapshot without damage, if the log goes on from there and holds all that a damaged one held. */
    private Optional<SnapshotFile> loadable(List<SnapshotFile> snapshots, LogExtent log, List<SegmentFile> segments)
            throws IOException {
        Optional<SnapshotFile> good = Optional.empty();
        DamagedFileException damage = null;
        for (int i = 0; i < snapshots.size() && good.isEmpty(); i++) {
            SnapshotFile snapshot = snapshots.get(i);
            Optional<DamagedFileException> wrong = snapshot.damage();
            if (wrong.isEmpty()) {
                good = Optional.of(snapshot);
                continue;
            }
            damage = damage == null ? wrong.get() : damage;
            if (log.last() < snapshot.index()) {
                throw damage;
            }
            remains.add(new CrashLeftover(
                    snapshot.path(),
                    wrong.get().getMessage() + "; the log still holds all its entries",
                    snapshot::putAside));
        }
        long next = good.map(SnapshotFile::index).orElse(-1L) + 1;
        for (SnapshotFile older : snapshots) {
            // Ratis reads the MD5 of every snapshot, and loads none if one is empty.
            if (older.index() < next - 1 && older.hasEmptyMd5()) {
                remains.add(new CrashLeftover(
                        older.path(), older.path() + " was not finished, as on a full disk", older::putAside));
            }
        }
        if (log.first() > next) {
            throw damage != null
                    ? damage
                    : DamagedFileException.missing(
                            directory.snapshots(),
                            "the log begins with entry " + log.first() + " in "
                                    + segments.get(0).path() + ", and no snapshot holds those from " + next + " on");
        }
        return good;
    }

    // ---- small files

    private void findTemporaryFiles(Path snapshots) throws IOException {
        List<Path> temporary = new ArrayList<>(list(directory.root(), "seal."));
        if (snapshots.equals(directory.snapshots())) {
            temporary.addAll(list(directory.root(), snapshots.getFileName() + "."));
        }
        for (Path parent : List.of(directory.current(), snapshots)) {
            list(parent, "").stream()
                    .filter(file -> file.toString().endsWith(".tmp"))
                    .forEach(temporary::add);
        }
        temporary.addAll(list(snapshots, SnapshotFile.UNFINISHED));
        temporary.addAll(list(directory.root().resolve("tmp"), ""));
        for (Path file : temporary) {
            remains.add(new CrashLeftover(file, file + " was being written", () -> delete(file)));
        }
    }

    /**
     * On a full disk Ratis leaves an empty file for a new term, or the old one, and stores entries of that term. It has
     * answered no vote that it could not write; so a term that nobody can have reached, without a vote, promises enough.
     *
     * @param reached the highest term of any entry
     */
    private TermAndVote vote(Optional<MetadataChecksum> seal, long reached) throws IOException {
        Path file = directory.metadata();
        boolean empty = Files.size(file) == 0;
        if (!empty) {
            TermAndVote vote = TermAndVote.parse(file, Files.readAllBytes(file));
            MetadataChecksum found = MetadataChecksum.of(directory);
            if (seal.isPresent() && !seal.get().allowsVote(found)) {
                throw DamagedFileException.at(
                        file, 0, "the term and vote are not this node's latest, according to " + directory.seal());
            }
            if (vote.term() >= reached) {
                return vote;
            }
            if (seal.isEmpty() || seal.get().vote() != found.vote()) {
                throw DamagedFileException.at(
                        file, 0, "term " + vote.term() + ", but there are entries of term " + reached);
            }
        }
        long known = Math.max(reached, VoteLimit.sealedTerm(seal));
        TermAndVote next = new TermAndVote(known + VoteLimit.TERMS, "");
        remains.add(new CrashLeftover(
                file,
                file + " could not be written, as on a full disk; the node continues in term " + next.term(),
                () -> next.write(file)));
        return next;
    }

    /**
     * Ratis takes the members from here until it meets a change in the log, and nobody if it cannot read it. It writes the
     * file anew whenever it applies such an entry, also those from before a restart, and with a snapshot, then without a term.
     */
    private void checkMembers(LogExtent log, long snapshotIndex, TermAndVote vote, Optional<MetadataChecksum> seal)
            throws IOException {
        Path file = directory.configuration();
        Optional<LogEntryProto> stored = directory.members();
        if (stored.isEmpty()) {
            if (log.first() > 0 && members.isEmpty()) {
                throw DamagedFileException.missing(file, "the members of the cluster are not known without it");
            }
            if (Files.exists(file)) {
                remains.add(
                        new CrashLeftover(file, file + " could not be written, as on a full disk", () -> delete(file)));
            }
            return;
        }
        LogEntryProto entry = stored.get();
        LogRecord inLog = members.get(entry.getIndex());
        boolean logged = inLog != null && inLog.body().equals(SegmentReader.members(entry.getConfigurationEntry()));
        boolean withoutSnapshot = entry.getTerm() == 0 && entry.getIndex() > snapshotIndex && !logged;
        if (inLog != null && !logged && !withoutSnapshot) {
            throw DamagedFileException.at(
                    file,
                    0,
                    "these are not the members that the log had at that entry; if 'ftq node readdress' was"
                            + " interrupted, run it again");
        }
        boolean rightTerm = entry.getTerm() == 0
                || (inLog == null ? entry.getTerm() <= vote.term() : entry.getTerm() == inLog.term());
        if (!rightTerm || seal.isPresent() && !seal.get().allowsMembers(entry, inLog != null)) {
            throw DamagedFileException.at(
                    file, 0, "the members are not those that this node knew, according to " + directory.seal());
        }
        if (withoutSnapshot) {
            remains.add(new CrashLeftover(
                    file,
                    file + " names members at entry " + entry.getIndex() + ", which neither log nor snapshot holds",
                    () -> moveMembers(entry, snapshotIndex)));
        }
    }

    /**
     * Members that came with a snapshot of the leader are stored before it is installed. Ratis would drop them with the next entry
     * below their index, and fall back to the founders. At the index of the node's own snapshot no entry removes them, and those in
     * the log count before them. Without a snapshot the log has every configuration.
     */
    private void moveMembers(LogEntryProto stored, long snapshotIndex) throws IOException {
        MetadataChecksum.remove(directory);
        LogRecord inLog = members.get(snapshotIndex);
        if (snapshotIndex < 0) {
            delete(directory.configuration());
        } else if (inLog != null) {
            directory.writeMembers(MemberRewrite.read(inLog));
        } else {
            directory.writeMembers(stored.toBuilder().setIndex(snapshotIndex).build());
        }
    }

    private static void delete(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            for (Path inside : list(file, "")) {
                delete(inside);
            }
        }
        Files.deleteIfExists(file);
        DurableFiles.forceDirectory(file.getParent());
    }
}
