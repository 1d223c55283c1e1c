package org.ftqueue.ordering.raft.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.ftqueue.env.DurableFiles;

/**
 * Where Ratis keeps what one group needs on one node: {@code current/} with the log, {@code raft-meta} and
 * {@code raft-meta.conf}, {@code sm/} with snapshots, {@code tmp/} with what is being received.
 *
 * @param root named by the id of the group
 */
public record RaftDirectory(Path root) {
    private static final Pattern GROUP = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final String PUT_ASIDE = "put-aside.";

    /** The directory of a group below the {@code raft} directory of a node, whether it exists or not. */
    public static RaftDirectory of(Path raft, UUID group) {
        return new RaftDirectory(raft.resolve(group.toString()));
    }

    /** The directories of all groups below the {@code raft} directory of a node. */
    public static List<RaftDirectory> in(Path raft) throws IOException {
        return list(raft, "").stream()
                .filter(Files::isDirectory)
                .filter(file -> GROUP.matcher(file.getFileName().toString()).matches())
                .map(RaftDirectory::new)
                .toList();
    }

    /** What is in a directory and has a name that begins so, sorted; nothing if there is no such directory. */
    static List<Path> list(Path parent, String beginning) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(parent)) {
            return files.filter(file -> file.getFileName().toString().startsWith(beginning))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Creates the directory of a node that has a snapshot and no log; on return it is on disk.
     *
     * @param members names the members, and the term and the index of the snapshot
     */
    public void create(LogEntryProto members, DurableFiles.Content state) throws IOException {
        Files.createDirectories(current());
        Files.createDirectories(snapshots());
        new TermAndVote(members.getTerm(), "").write(metadata());
        writeMembers(members);
        SnapshotFile.create(snapshots(), members.getTerm(), members.getIndex(), state);
        DurableFiles.forceDirectory(root);
        DurableFiles.forceDirectory(root.getParent());
    }

    /** Moves it below another directory of the same disk; on return that is on disk. */
    public void moveInto(Path raft) throws IOException {
        move(raft.resolve(root.getFileName()));
    }

    /** Keeps it under a name that Ratis does not take for a group; it would take part in each that it finds. */
    public void putAside() throws IOException {
        move(root.resolveSibling(PUT_ASIDE + root.getFileName()));
    }

    private void move(Path target) throws IOException {
        Files.move(root, target, StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(target.getParent());
        DurableFiles.forceDirectory(root.getParent());
    }

    /** The log. No running node creates this directory again. */
    public Path current() {
        return root.resolve("current");
    }

    /** Term and vote. */
    public Path metadata() {
        return current().resolve("raft-meta");
    }

    /** Who belongs to the group, by the last such entry that was applied. */
    Path configuration() {
        return current().resolve("raft-meta.conf");
    }

    /**
     * The entry of the log that made them members; empty if there is none, or its file could not be written.
     *
     * @throws DamagedFileException if the file holds something else
     */
    public Optional<LogEntryProto> members() throws IOException {
        Path file = configuration();
        if (!Files.exists(file) || Files.size(file) == 0) {
            return Optional.empty();
        }
        byte[] bytes = Files.readAllBytes(file);
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(bytes);
            if (entry.hasConfigurationEntry() && Arrays.equals(entry.toByteArray(), bytes)) {
                return Optional.of(entry);
            }
        } catch (InvalidProtocolBufferException e) {
            // the same
        }
        throw DamagedFileException.at(file, 0, "no list of members");
    }

    /** Replaces the stored members; on return they are on disk. The temporary file is not the one that Ratis uses. */
    void writeMembers(LogEntryProto members) throws IOException {
        DurableFiles.replace(
                current().resolve(configuration().getFileName() + ".new.tmp"), configuration(), members::writeTo);
    }

    /** Returns where the chunks are, if there ever was one. Not below {@code sm/}, which Ratis replaces as a whole. */
    public Path chunks() {
        return root.resolve("chunks");
    }

    Path snapshots() {
        return root.resolve("sm");
    }

    /** Whether it is damaged or not. */
    public Optional<SnapshotFile> newestSnapshot() throws IOException {
        return SnapshotFile.in(snapshots()).stream().findFirst();
    }

    /** Returns the snapshots, damaged or not, the newest first. */
    public List<SnapshotFile> allSnapshots() throws IOException {
        return SnapshotFile.in(snapshots());
    }

    Path seal() {
        return root.resolve("seal");
    }

    /** The {@link AppliedMark}. */
    Path applied() {
        return root.resolve("applied");
    }

    /** The {@link TermsFile}. */
    Path terms() {
        return root.resolve("terms");
    }

    /** The {@link CommitsFile}. */
    public Path commits() {
        return root.resolve("commits");
    }

    /** The {@link ForgottenMark}. */
    Path forgotten() {
        return root.resolve("forgotten");
    }

    /** The files of the log in its order; none if there is no log. */
    public List<SegmentFile> segments() throws IOException {
        return SegmentFile.in(current());
    }

    /**
     * Brings the log to disk, and the names of the files. A process that was killed may have written entries that it had no
     * time to force, and Ratis counts all that it finds at its start as stored.
     */
    public void force() throws IOException {
        for (SegmentFile segment : segments()) {
            DurableFiles.force(segment.path());
        }
        if (Files.isDirectory(current())) {
            DurableFiles.forceDirectory(current());
        }
    }

    /** Reads the log from its first entry on. The node must be stopped. */
    public LogReader log() throws IOException {
        return new LogReader(segments());
    }
}
