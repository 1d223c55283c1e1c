package org.ftqueue.ordering.raft.guard;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.ftqueue.ordering.raft.disk.DamagedFileException;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.TermAndVote;
import org.jspecify.annotations.Nullable;

/** Checks the file with a node's term and vote, which one of the {@link ElectionThreads} can overwrite with older values. Any thread. */
final class VoteFile {
    private VoteFile() {}

    /**
     * Makes sure that the file has the current term, and that no election thread is left to undo that. Takes the division's monitor.
     *
     * @param granted a vote that the file must have too, unless its term is over; null if there is none
     * @throws IOException if an election thread is alive, or the file cannot be written
     */
    static void settle(RaftServer.Division division, @Nullable TermAndVote granted) throws IOException {
        synchronized (division) {
            ElectionThreads.requireAtMost(0, division);
            RaftStorageMetadata written = division.getRaftLog().loadMetadata();
            TermAndVote newest = Stream.of(
                            new TermAndVote(division.getInfo().getCurrentTerm(), ""),
                            new TermAndVote(
                                    written.getTerm(), written.getVotedFor().toString()),
                            granted)
                    .filter(Objects::nonNull)
                    .max(Comparator.comparingLong(TermAndVote::promises))
                    .orElseThrow();
            // Only one of the two may write: the seal takes other bytes for the same term and vote as damage.
            if (!isStored(newest, division)) {
                division.getRaftLog()
                        .persistMetadata(
                                RaftStorageMetadata.valueOf(newest.term(), RaftPeerId.valueOf(newest.votedFor())));
                // Ratis keeps a copy of what it wrote last, and skips a write that equals the copy.
                if (!isStored(newest, division)) {
                    newest.write(file(division));
                }
            }
        }
    }

    private static boolean isStored(TermAndVote wanted, RaftServer.Division division) throws IOException {
        return read(division)
                .filter(stored -> stored.promises() >= wanted.promises())
                .isPresent();
    }

    /** Returns the contents of the file; empty if a failed or concurrent write has left it unreadable. */
    static Optional<TermAndVote> read(RaftServer.Division division) throws IOException {
        Path file = file(division);
        try {
            return Optional.of(TermAndVote.parse(file, Files.readAllBytes(file)));
        } catch (DamagedFileException e) {
            return Optional.empty();
        }
    }

    private static Path file(RaftServer.Division division) {
        return new RaftDirectory(
                        division.getRaftStorage().getStorageDir().getRoot().toPath())
                .metadata();
    }
}
