package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;
import org.ftqueue.Slow;
import org.ftqueue.Tier;
import org.ftqueue.env.BlockWriter;
import org.ftqueue.ordering.raft.StoppedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a crash leaves is cleared away; what no crash explains is refused, by file and byte. */
@Slow
class StorageVerifierTest {
    /** The MD5 beside a snapshot: worked out anew before anybody relies on it. */
    private static final int NOT_READ_BYTES = 32;

    private static final int DAMAGES = Integer.getInteger("ftq.damages", 100);

    @TempDir
    Path root;

    private WrittenDirectory written;

    @BeforeEach
    void create() throws IOException {
        written = new WrittenDirectory(root, 1);
    }

    private VerifyResult examine() throws IOException {
        return StorageVerifier.examine(written.directory, true);
    }

    private DamagedFileException refusal() {
        return refusal("refused");
    }

    private DamagedFileException refusal(String what) {
        DamagedFileException refused = catchThrowableOfType(DamagedFileException.class, this::examine);
        assertThat(refused).as(what).isNotNull();
        assertThat(refused.getMessage().lines()).hasSize(1);
        return refused;
    }

    /** Clears everything away, and sees that nothing is left to clear away. */
    private VerifyResult cured() throws IOException {
        VerifyResult found = examine();
        for (CrashLeftover leftover : found.remains()) {
            assertThat(leftover.what()).startsWith(leftover.file().toString());
            leftover.clearing().run();
        }
        VerifyResult after = examine();
        assertThat(after.remains()).isEmpty();
        assertThat(after.log()).isEqualTo(found.log());
        assertThat(after.snapshot().map(SnapshotFile::index))
                .isEqualTo(found.snapshot().map(SnapshotFile::index));
        return found;
    }

    @Test
    void aLongLogLosesOnlyWhatItsSnapshotHoldsAndIsClosed() throws IOException {
        writeNineEntries();
        written.members(3);
        written.snapshot(4);

        assertThat(LongLog.shorten(written.directory, cured(), 9, snapshot -> true))
                .isEqualTo(9);
        assertThat(segmentNames()).containsExactly("log_0-2", "log_3-5", "log_inprogress_6");

        assertThat(LongLog.shorten(written.directory, cured(), 8, snapshot -> true))
                .isEqualTo(6);
        assertThat(segmentNames()).containsExactly("log_3-5", "log_6-8");
        assertThat(examine().remains()).isEmpty();
        assertThat(written.read()).extracting(LogRecord::index).containsExactly(3L, 4L, 5L, 6L, 7L, 8L);
    }

    @Test
    void aLongLogStaysWhileItHasTheOnlyCopyOfStateOrMembers() throws IOException {
        writeNineEntries();
        written.members(3);
        Files.write(written.snapshot(7), new byte[100]);
        assertThat(LongLog.shorten(written.directory, cured(), 1, snapshot -> true))
                .isEqualTo(9);

        written.snapshot(8);
        assertThat(LongLog.shorten(written.directory, cured(), 1, snapshot -> false))
                .isEqualTo(9);

        Files.delete(written.directory.configuration());
        assertThat(LongLog.shorten(written.directory, cured(), 1, snapshot -> true))
                .isEqualTo(9);
    }

    private void writeNineEntries() throws IOException {
        written.closed(10, 10);
        written.closed(10, 10);
        written.killed(10, 10);
    }

    private List<String> segmentNames() throws IOException {
        return written.directory.segments().stream()
                .map(segment -> segment.path().getFileName().toString())
                .toList();
    }

    @Test
    void nothingIsWrongWithANodeThatStopped() throws IOException {
        written.closed(1, 2, 3);
        written.snapshot(2);
        written.open(4, 5);
        MetadataChecksum.of(written.directory).write(written.directory);
        VerifyResult found = examine();
        assertThat(found.remains()).isEmpty();
        assertThat(found.vote()).contains(new TermAndVote(3, "n1"));
        assertThat(found.snapshot()).map(SnapshotFile::index).contains(2L);
        assertThat(found.log().first()).isZero();
        assertThat(found.log().last()).isEqualTo(6);
        assertThat(found.log().entries()).isEqualTo(7);
    }

    @Test
    void aNodeThatNeverStoredAnythingMayHaveNothing() throws IOException {
        assertThat(StorageVerifier.examine(written.directory, false).log().entries())
                .isZero();
        assertThat(StorageVerifier.examine(new RaftDirectory(root.resolve("none")), false))
                .isEqualTo(VerifyResult.EMPTY);
        assertThatThrownBy(this::examine).hasMessageContaining("neither its log nor a snapshot is there");
    }

    // ---- what a crash leaves

    @Test
    void aTornEntryAndUnfinishedFilesAreClearedAway() throws IOException {
        written.closed(1);
        Path log = written.killed(50, 50);
        long last = written.read().get(4).position();
        Bytes.resize(log, last + 45);
        Path current = written.directory.current();
        Files.writeString(current.resolve("raft-meta.tmp"), "ter");
        Files.writeString(root.resolve("sm/writing.snapshot.1_3"), "half");
        Files.createDirectories(root.resolve("tmp/snapshot-77/inside"));
        Files.writeString(root.resolve("tmp/snapshot-77/inside/file"), "half");

        VerifyResult found = cured();
        assertThat(found.log().last()).isEqualTo(3);
        assertThat(found.remains())
                .extracting(CrashLeftover::what)
                .contains(log + " ends at byte " + last + " with 45 bytes of an entry that was being written")
                .hasSize(4);
    }

    /** Wherever the last entry was cut, the log is whole afterwards, also by Ratis' own judgement, and has all before it. */
    @Test
    void ratisReadsWhatIsLeftOfALogThatWasCutAnywhere() throws IOException {
        Path log = written.killed(30, 30);
        LogRecord last = written.read().get(2);
        byte[] good = Files.readAllBytes(log);
        for (int cut = last.length() - 1; cut > 0; cut--) {
            Bytes.resize(log, last.position() + cut);
            for (CrashLeftover leftover : examine().remains()) {
                leftover.clearing().run();
            }
            assertThat(entriesByRatis(log)).as("%d bytes left", cut).isEqualTo(2);
            Files.write(log, good, StandardOpenOption.WRITE);
        }
    }

    static int entriesByRatis(Path log) throws IOException {
        return LogSegment.readSegmentFile(
                log.toFile(),
                LogSegmentPath.matchLogSegment(log).getStartEnd(),
                SizeInBytes.valueOf(SegmentReader.MAX_ENTRY_BYTES),
                CorruptionPolicy.EXCEPTION,
                null,
                null);
    }

    @Test
    void aPurgeThatWasInterruptedIsFinished() throws IOException {
        Path first = written.closed(1, 2);
        Path second = written.closed(1, 2);
        written.open(1);
        written.snapshot(5);
        Files.delete(second);
        assertThat(cured().log().first()).isEqualTo(6);
        assertThat(first).doesNotExist();
    }

    /** Ratis deletes the later segments, cuts this one, and renames it. */
    @Test
    void aTruncationThatWasInterruptedIsFinished() throws IOException {
        written.closed(1);
        Path cut = written.closed(1, 2, 3);
        Bytes.resize(cut, written.read().get(4).position());
        assertThat(cured().log().last()).isEqualTo(3);
        assertThat(cut).doesNotExist();
        assertThat(entriesByRatis(cut.resolveSibling("log_2-3"))).isEqualTo(2);
    }

    @Test
    void aShortSegmentThatNoTruncationExplainsIsRefused() throws IOException {
        Path cut = written.closed(1, 2, 3);
        long end = written.read().get(2).position();
        Bytes.resize(cut, end);

        AppliedMark.write(written.directory, 2, false);
        assertThat(refusal("applied entries are never truncated")).hasMessageContaining("had applied entry 2");
        AppliedMark.write(written.directory, 1, false);

        Bytes.resize(cut, end + 100);
        assertThat(refusal("zeros follow")).hasMessageContaining("its last should be 3");
        Bytes.resize(cut, end);

        new TermAndVote(1, "n1").write(written.directory.metadata());
        assertThat(refusal("there was no later leader")).hasMessageContaining("its last should be 3");
    }

    @Test
    void aRecoveryTakesAShortSegmentOnlyIfATruncationExplainsIt() throws IOException {
        UUID group = new UUID(1, 1);
        written = new WrittenDirectory(root.resolve(group.toString()), 1);
        Path cut = written.closed(1, 2, 3);
        Bytes.resize(cut, written.read().get(2).position());
        assertThat(StoppedLog.of(root, group).index()).isEqualTo(1);

        AppliedMark.write(written.directory, 2, false);
        assertThatThrownBy(() -> StoppedLog.of(root, group)).hasMessageContaining("its last should be 3");
        AppliedMark.write(written.directory, 1, false);

        new TermAndVote(1, "n1").write(written.directory.metadata());
        assertThatThrownBy(() -> StoppedLog.of(root, group)).hasMessageContaining("its last should be 3");
    }

    /** The node was killed after Ratis had put the snapshot in place, and so was a start that had deleted one segment. */
    @Test
    void aLogThatASnapshotOfTheLeaderSupersedesIsDeleted() throws IOException {
        written.closed(1);
        written.killed(1, 2);
        written.members(2);
        written.snapshot(9);
        examine().remains().get(0).clearing().run();
        assertThat(cured().log().entries()).isZero();
        assertThat(written.directory.segments()).isEmpty();
    }

    @Test
    void aLogThatEndsWithTheSnapshotStaysOnlyIfTheTermsAgree() throws IOException {
        written.open(1, 2);
        Path own = written.snapshot(2);
        assertThat(examine().remains()).isEmpty();
        Files.delete(own);
        SnapshotFile.create(written.directory.snapshots(), 2, 2, out -> out.write(1));
        assertThat(cured().log().entries()).isZero();
    }

    @Test
    void aLongerLogOfAnEarlierTermThanTheSnapshotIsDeleted() throws IOException {
        written.open(1, 2, 3);
        SnapshotFile.create(written.directory.snapshots(), 2, 2, out -> out.write(1));
        assertThat(cured().log().entries()).isZero();
    }

    @Test
    void aStartMayBeKilledAfterEachSegmentOfALongerLogThatItDeletes() throws IOException {
        written.closed(1);
        written.closed(2);
        written.closed(3);
        written.open(4);
        SnapshotFile.create(written.directory.snapshots(), 2, 2, out -> out.write(1));
        while (!examine().remains().isEmpty()) {
            examine().remains().get(0).clearing().run();
        }
        assertThat(written.directory.segments()).isEmpty();
    }

    /** Version 0.2.0 kept the conflicting entry 9, and acknowledged entries after it. */
    @Test
    void aLogThatWentOnAfterAConflictingSnapshotStays() throws IOException {
        written.from(8).closed(1);
        written.open(1);
        SnapshotFile.create(written.directory.snapshots(), 2, 9, out -> out.write(1));
        assertThat(cured().log().last()).isEqualTo(11);
    }

    @Test
    void membersWithoutTheirSnapshotMoveToTheSnapshotOfTheNode() throws IOException {
        written.from(5).open(1);
        written.snapshot(4);
        LogEntryProto sent = membersOfASnapshot(50);
        cured();
        assertThat(written.directory.members())
                .contains(sent.toBuilder().setIndex(4).build());
    }

    /** Ratis does not start with two different configurations at one index. */
    @Test
    void membersWithoutTheirSnapshotGiveWayToThoseOfTheLog() throws IOException {
        written.closed(1);
        written.open(1);
        membersOfASnapshot(2);
        cured();
        assertThat(written.directory.members())
                .as("the log begins with entry 0")
                .isEmpty();

        written.snapshot(2);
        membersOfASnapshot(50);
        cured();
        LogEntryProto stored = written.directory.members().orElseThrow();
        assertThat(stored.getIndex()).isEqualTo(2);
        assertThat(stored.getConfigurationEntry().getPeersCount()).isEqualTo(3);
    }

    @Test
    void membersOfASnapshotNeedNotAgreeWithTheLogThatItSupersedes() throws IOException {
        written.closed(1);
        written.open(1);
        written.snapshot(9);
        LogEntryProto sent = membersOfASnapshot(2);
        assertThat(cured().log().entries()).isZero();
        assertThat(written.directory.members()).contains(sent);
    }

    /** Stores and seals two members without a term. The log names three. */
    private LogEntryProto membersOfASnapshot(long index) throws IOException {
        written.members(index);
        LogEntryProto.Builder entry =
                written.directory.members().orElseThrow().toBuilder().clearTerm();
        entry.getConfigurationEntryBuilder().removePeers(2);
        written.directory.writeMembers(entry.build());
        MetadataChecksum.of(written.directory).write(written.directory);
        return entry.build();
    }

    /** A node that is killed twice before it has written the MD5 of the same snapshot. */
    @Test
    void aSnapshotWithoutItsMd5IsPutAsideEachTime() throws IOException {
        written.open(1, 2);
        for (int kill = 0; kill < 2; kill++) {
            Path snapshot = written.snapshot(2);
            Path unfinished = Files.move(Path.of(snapshot + ".md5"), Path.of(snapshot + ".md5.tmp"));
            assertThat(cured().snapshot()).isEmpty();
            assertThat(unfinished).doesNotExist();
        }
    }

    @Test
    void aHoleThatNoSnapshotCoversIsRefused() throws IOException {
        written.closed(1, 2);
        Path second = written.closed(1, 2);
        Path last = written.open(1);
        written.snapshot(4);
        Files.delete(second);
        assertThat(refusal()).hasMessageContaining("begins with entry 6, but entry 3 is next");
        assertThat(refusal().file()).isEqualTo(last);
    }

    @Test
    void theSnapshotsThatWereToBeReplacedComeBack() throws IOException {
        written.from(5).open(1);
        written.snapshot(4);
        Files.writeString(root.resolve("sm/writing.snapshot.1_5"), "half");
        Files.move(root.resolve("sm"), root.resolve("sm.tmp20261217"));
        assertThat(cured().snapshot()).map(SnapshotFile::index).contains(4L);
    }

    // ---- snapshots

    @Test
    void aDamagedSnapshotIsReplacedByTheOneBeforeIfTheLogGoesOnFromThere() throws IOException {
        written.from(3);
        written.snapshot(2);
        written.open(1, 2, 3);
        Path newest = written.snapshot(5);
        Bytes.flip(newest, 17, 1);
        assertThat(cured().snapshot()).map(SnapshotFile::index).contains(2L);
        assertThat(newest).doesNotExist();
        assertThat(newest.resolveSibling("damaged." + newest.getFileName())).exists();
    }

    /** Every block that is left is whole. */
    @Test
    void aSnapshotThatIsCutOffBehindABlockIsDamaged() throws IOException {
        written.open(1, 2, 3);
        Path snapshot = written.snapshot(9, 2 * BlockWriter.BLOCK_BYTES);
        assertThat(examine().snapshot()).map(SnapshotFile::index).contains(9L);
        for (long blocks = 1; blocks >= 0; blocks--) {
            Bytes.resize(snapshot, blocks * (Integer.BYTES + BlockWriter.BLOCK_BYTES));
            assertThat(refusal().file()).isEqualTo(snapshot);
        }
    }

    @Test
    void aDamagedSnapshotIsRefusedIfTheLogBeginsLater() throws IOException {
        written.from(3);
        written.snapshot(1);
        written.open(1, 2, 3);
        Path newest = written.snapshot(5);
        Bytes.flip(newest, 17, 1);
        assertThat(refusal().file()).isEqualTo(newest);
    }

    /** A snapshot of the leader reaches further than the log; what it held is known to be stored here. */
    @Test
    void aDamagedSnapshotIsRefusedIfTheLogEndsBefore() throws IOException {
        written.open(1, 2, 3);
        Path newest = written.snapshot(9);
        assertThat(examine().snapshot()).map(SnapshotFile::index).contains(9L);
        Bytes.flip(newest, 17, 1);
        assertThat(refusal().file()).isEqualTo(newest);
    }

    @Test
    void aMissingSnapshotIsRefused() throws IOException {
        written.from(3).open(1);
        assertThat(refusal()).hasMessageContaining("no snapshot holds those from 0 on");
        Files.delete(root.resolve("sm"));
        assertThat(refusal().file()).isEqualTo(root.resolve("sm"));
    }

    // ---- any byte of any file

    /** Of a node that stopped in order, every byte counts: any that changes is found, by its file. */
    @Test
    void anyChangedByteIsFound() throws IOException {
        written.from(10);
        written.snapshot(9);
        written.closed(0, 300, 10);
        written.closed(5);
        written.open(700, 1, 40);
        MetadataChecksum.of(written.directory).write(written.directory);
        List<Path> files = files();
        Random random = new Random(Tier.seedOr(42));
        for (int i = 0; i < DAMAGES; i++) {
            Path file = files.get(i % files.size());
            long from = file.toString().endsWith(".md5") ? NOT_READ_BYTES : 0;
            long at = from + (long) (random.nextDouble() * (Files.size(file) - from));
            int bits = 1 + random.nextInt(255);
            Bytes.flip(file, at, bits);
            DamagedFileException refused = refusal("byte " + at + " of " + file + " by " + bits);
            assertThat(refused.file()).isEqualTo(file);
            assertThat(refused.position())
                    .as("byte %d of %s by %d: %s", at, file, bits, refused.getMessage())
                    .isLessThanOrEqualTo(at);
            Bytes.flip(file, at, bits);
        }
        assertThat(examine().remains()).isEmpty();
    }

    /** A node that is killed may have given a vote, or a term, that its seal does not know. */
    @Test
    void whatWasPromisedAfterTheSealIsNoDamage() throws IOException {
        written.open(1);
        MetadataChecksum.of(written.directory).write(written.directory);
        Path meta = written.directory.metadata();
        for (String newer : List.of("term=4\nvotedFor=\n", "term=4\nvotedFor=n2\n")) {
            Files.writeString(meta, newer);
            assertThat(examine().vote()).isPresent();
        }
        MetadataChecksum.of(written.directory).write(written.directory);
        for (String older : List.of("term=4\nvotedFor=n1\n", "term=4\nvotedFor=\n", "term=3\nvotedFor=n2\n")) {
            Files.writeString(meta, older);
            assertThat(refusal(older).file()).isEqualTo(meta);
            assertThat(refusal(older)).hasMessageContaining("the term and vote are not this node's latest");
        }
    }

    /** Ratis writes the members of each entry that it applies, after a restart those of old ones again. */
    @Test
    void membersAreThoseOfTheSealOrOfTheLog() throws IOException {
        written.from(5);
        written.snapshot(4);
        written.closed(1);
        written.open(1);
        written.members(7);
        MetadataChecksum.of(written.directory).write(written.directory);
        written.members(5);
        assertThat(examine().remains()).isEmpty();
        written.members(4);
        assertThat(refusal().file()).isEqualTo(written.directory.configuration());
    }

    /** Ratis leaves an empty file, or goes on with the old one; a term that nobody has reached promises enough. */
    @Test
    void aTermThatAFullDiskDidNotTakeIsLeftBehind() throws IOException {
        written.from(35);
        written.snapshot(34);
        written.open(1);
        written.members(35);
        Path meta = written.directory.metadata();
        assertThat(refusal()).hasMessageContaining("term 3, but there are entries of term 4");

        MetadataChecksum.of(written.directory).write(written.directory);
        assertThat(cured().vote()).contains(new TermAndVote(1_000_004, ""));
        assertThat(Files.readString(meta)).isEqualTo("term=1000004\nvotedFor=\n");

        Files.write(meta, new byte[0]);
        Files.write(written.directory.configuration(), new byte[0]);
        assertThat(cured().vote()).contains(new TermAndVote(1_000_004, ""));
        assertThat(written.directory.configuration()).doesNotExist();
    }

    /** Ratis leaves a file that it could not write empty, and so does the mark. All others leave an empty temporary file. */
    @Test
    void everyCombinationOfFailedWritesOfSmallFilesStarts() throws IOException {
        List<String> files = List.of(
                "current/raft-meta", "current/raft-meta.conf", "sm/snapshot.1_2.md5", "sm/snapshot.1_4.md5", "applied");
        List<String> temporary =
                List.of("seal.tmp", "sm/md5.tmp", "current/raft-meta.tmp", "current/raft-meta.conf.new.tmp");
        for (int failed = 0; failed < 1 << files.size(); failed++) {
            Path group = root.resolve("case" + failed);
            written = new WrittenDirectory(group, 1);
            written.open(1, 2, 3, 4, 5);
            written.snapshot(2);
            written.snapshot(4);
            written.members(0);
            MetadataChecksum.of(written.directory).write(written.directory);
            for (int i = 0; i < files.size(); i++) {
                if ((failed & 1 << i) != 0) {
                    Files.write(group.resolve(files.get(i)), new byte[0]);
                }
            }
            Files.createFile(group.resolve(temporary.get(failed % temporary.size())));

            VerifyResult found = cured();

            assertThat(found.log().last()).isEqualTo(5);
            assertThat(found.vote())
                    .contains(failed % 2 == 0 ? new TermAndVote(3, "n1") : new TermAndVote(3 + VoteLimit.TERMS, ""));
            for (SnapshotFile snapshot : SnapshotFile.in(written.directory.snapshots())) {
                assertThat(MD5FileUtil.readStoredMd5ForFile(snapshot.path().toFile()))
                        .isNotNull();
            }
        }
    }

    @Test
    void aTermThatWasWrittenAgainAgreesWithTheSealUnlessItDropsAVote() throws IOException {
        written.open(1);
        Path meta = written.directory.metadata();
        MetadataChecksum.of(written.directory).write(written.directory);
        new TermAndVote(3, "").write(meta);
        assertThat(refusal()).hasMessageContaining("not this node's latest");

        Files.writeString(meta, "#\nvotedFor=\nterm=4\n");
        MetadataChecksum.of(written.directory).write(written.directory);
        new TermAndVote(4, "").write(meta);

        assertThat(examine().vote()).contains(new TermAndVote(4, ""));
    }

    /** A node that voted before it stored anything has a seal. */
    @Test
    void aLostVoteIsRefusedEvenWithoutALog() throws IOException {
        MetadataChecksum.of(written.directory).write(written.directory);
        Files.delete(written.directory.metadata());
        assertThat(refusal()).hasMessageContaining("raft-meta is missing");
    }

    /** As after a first start that was killed at once. */
    @Test
    void withoutASealTheSmallFilesAreReadStrictly() throws IOException {
        written.open(1);
        Path meta = written.directory.metadata();
        for (String bad : List.of(
                "term=3\n",
                "votedFor=n1\n",
                "term=3\nvotedFor=n1",
                "term=x\nvotedFor=n1\n",
                "term=3\nvotedFor=m1\n",
                "term=0\nvotedFor=n1\n",
                "term=3\nvotedFor=n1\nzerm=3\n",
                "#\u0001\nterm=3\nvotedFor=\n")) {
            Files.writeString(meta, bad);
            assertThat(refusal().file()).as(bad).isEqualTo(meta);
        }
        Files.delete(meta);
        assertThat(refusal()).hasMessageContaining("raft-meta is missing");
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> tree = Files.walk(root)) {
            return tree.filter(Files::isRegularFile).sorted().toList();
        }
    }
}
