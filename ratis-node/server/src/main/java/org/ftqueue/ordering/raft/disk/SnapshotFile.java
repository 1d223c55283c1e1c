package org.ftqueue.ordering.raft.disk;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.util.MD5FileUtil;
import org.ftqueue.env.BlockReader;
import org.ftqueue.env.BlockWriter;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.ordering.ChunkList;

/**
 * A snapshot: the whole replicated state after one entry, {@code snapshot.TERM_INDEX}, and its MD5 beside it. It is cut into
 * blocks with a CRC32C each, which is quick to check and gives damage a place; the MD5 is for Ratis, which checks with it what it
 * receives, and is worked out anew for that.
 *
 * @param index of the last entry in it
 */
public record SnapshotFile(Path path, long term, long index) {
    private static final Pattern NAME = Pattern.compile("snapshot\\.(\\d{1,18})_(\\d{1,18})");
    private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32} \\*(.+)\n");
    private static final int MD5_DIGITS = 32;

    private static final long BLOCK_BYTES = Integer.BYTES + BlockWriter.BLOCK_BYTES;

    /** Snapshots that are being written begin so, and Ratis does not take them for one. */
    public static final String UNFINISHED = "writing.";

    private static final String PUT_ASIDE = "damaged.";

    /** Loads a state. */
    @FunctionalInterface
    public interface Loading {
        void from(InputStream state) throws IOException;
    }

    /** The snapshots in a directory, the newest first. */
    public static List<SnapshotFile> in(Path directory) throws IOException {
        return RaftDirectory.list(directory, "snapshot.").stream()
                .flatMap(file -> of(file).stream())
                .sorted(Comparator.comparingLong(SnapshotFile::index).reversed())
                .toList();
    }

    private static Optional<SnapshotFile> of(Path file) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        return name.matches()
                ? Optional.of(new SnapshotFile(file, Long.parseLong(name.group(1)), Long.parseLong(name.group(2))))
                : Optional.empty();
    }

    /** Writes what a snapshot of this state is. */
    public static void write(DurableFiles.Content state, OutputStream out) throws IOException {
        BlockWriter blocks = new BlockWriter(out);
        state.writeTo(blocks);
        blocks.finish();
    }

    /** Writes a snapshot and its MD5 into a directory that no node uses; on return both are on disk. */
    static void create(Path directory, long term, long index, DurableFiles.Content state) throws IOException {
        String name = "snapshot." + term + "_" + index;
        Path file = directory.resolve(name);
        DurableFiles.replace(directory.resolve(UNFINISHED + name), file, out -> write(state, out));
        new SnapshotFile(file, term, index).writeMd5(MD5FileUtil.computeMd5ForFile(file.toFile()));
    }

    /** Writes the MD5 file in Ratis' format, whole or not at all; on return it is on disk. */
    public void writeMd5(MD5Hash digest) throws IOException {
        String line = digest + " *" + path.getFileName() + "\n";
        DurableFiles.replace(
                path.resolveSibling("md5.tmp"), md5(), out -> out.write(line.getBytes(StandardCharsets.US_ASCII)));
    }

    /** Returns whether the MD5 file is as Ratis' own method leaves it on a full disk. */
    boolean hasEmptyMd5() throws IOException {
        return Files.exists(md5()) && Files.size(md5()) == 0;
    }

    /** @throws IOException one line with the file, and the place if it is damaged */
    public static void load(Path file, Loading loading) throws IOException {
        try (BlockReader blocks = BlockReader.of(file)) {
            loading.from(blocks);
            blocks.expectEnd();
        } catch (EOFException e) {
            // Its blocks are whole, so it was written like this.
            throw new IOException(file + ": it is shorter than this version expects; check which version wrote it", e);
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the chunks that its state needs. Reads and checks only the blocks that list them.
     *
     * @throws IOException one line with the file
     */
    public ChunkList chunks() throws IOException {
        try (BlockReader blocks = BlockReader.of(path)) {
            return ChunkList.ofSnapshot(blocks);
        } catch (IOException e) {
            throw new IOException(path + ": " + e.getMessage(), e);
        }
    }

    private Path md5() {
        return path.resolveSibling(path.getFileName() + ".md5");
    }

    /** Reads the whole file, and returns whether a start would accept it. False also if it cannot be read. */
    public boolean isIntact() {
        try {
            return damage().isEmpty();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Reads the whole file and says what is wrong with it. */
    Optional<DamagedFileException> damage() throws IOException {
        if (!Files.exists(md5())) {
            return Optional.of(DamagedFileException.missing(md5(), "the snapshot beside it was not finished"));
        }
        String stored = Files.readString(md5(), StandardCharsets.ISO_8859_1);
        Matcher line = MD5.matcher(stored);
        if (!line.matches() || !line.group(1).equals(path.getFileName().toString())) {
            return Optional.of(DamagedFileException.at(md5(), 0, "not the MD5 of the snapshot beside it"));
        }
        try (BlockReader blocks = BlockReader.of(path)) {
            try {
                blocks.transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                return Optional.of(DamagedFileException.at(
                        path, blocks.position(), "a block whose CRC32C does not match begins there"));
            }
        }
        // The last block is shorter than the others, but for one file in 65,536: this may be one that was cut off
        // behind a block.
        return Files.size(path) % BLOCK_BYTES == 0 && !hasMd5(stored.substring(0, MD5_DIGITS))
                ? Optional.of(DamagedFileException.at(
                        path,
                        0,
                        "its blocks are intact but do not match its MD5 file: the snapshot is truncated,"
                                + " or the MD5 file is wrong"))
                : Optional.empty();
    }

    private boolean hasMd5(String digits) throws IOException {
        return MD5FileUtil.computeMd5ForFile(path.toFile()).toString().equals(digits);
    }

    /** Keeps it under a name that nobody loads. */
    void putAside() throws IOException {
        Files.deleteIfExists(md5());
        Files.move(path, path.resolveSibling(PUT_ASIDE + path.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        DurableFiles.forceDirectory(path.getParent());
    }
}
