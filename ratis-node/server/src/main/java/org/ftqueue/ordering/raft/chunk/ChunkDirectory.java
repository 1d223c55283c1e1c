package org.ftqueue.ordering.raft.chunk;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.env.FileAccess;
import org.ftqueue.ordering.ChunkBytes;

/**
 * The files {@code chunks.NUMBER} of a real directory. Readers use no channels: an interrupt would close them, and each thread would keep
 * a direct buffer. A deletion closes the files that are kept open, so that it frees its space at once.
 */
final class ChunkDirectory implements ChunkDisk {
    private static final String PREFIX = "chunks.";
    private static final Pattern NAME = Pattern.compile("chunks\\.[1-9]\\d{0,17}");

    private final Path directory;
    private final KeptFiles kept = new KeptFiles();
    private final GatheringBuffer buffer = new GatheringBuffer();

    ChunkDirectory(Path directory) {
        this.directory = directory;
    }

    @Override
    public List<Long> files() throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(NAME.asMatchPredicate())
                    .map(name -> Long.valueOf(name.substring(PREFIX.length())))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public long size(long file) throws IOException {
        return Files.size(path(file));
    }

    @Override
    public boolean isLinked(long file) {
        try {
            return (int) Files.getAttribute(path(file), "unix:nlink") > 1;
        } catch (IOException | UnsupportedOperationException unknown) {
            return false;
        }
    }

    @Override
    public byte[] read(long file, long offset, int length) throws IOException {
        try (RandomAccessFile in = open(file)) {
            return readFrom(in, offset, length);
        }
    }

    @Override
    public byte[] readAndKeepOpen(long file, long offset, int length) throws IOException {
        RandomAccessFile idle = kept.take(file);
        RandomAccessFile in = idle == null ? open(file) : idle;
        try {
            return readFrom(in, offset, length);
        } finally {
            kept.keep(file, in);
        }
    }

    @Override
    public void closeKeptFiles() {
        kept.closeAll();
    }

    private RandomAccessFile open(long file) throws IOException {
        try {
            return new RandomAccessFile(path(file).toFile(), "r");
        } catch (FileNotFoundException e) {
            throw Files.notExists(path(file)) ? e : new CannotOpenException(e);
        }
    }

    private static byte[] readFrom(RandomAccessFile in, long offset, int length) throws IOException {
        try {
            byte[] bytes = new byte[length];
            in.seek(offset);
            in.readFully(bytes);
            return bytes;
        } catch (EOFException e) {
            throw new IOException("the file ends before byte " + (offset + length), e);
        }
    }

    @Override
    public Output write(long file) throws IOException {
        FileAccess.createDirectory(directory);
        if (!Files.exists(path(file))) {
            FileAccess.give(Files.createFile(path(file)), directory);
        }
        RandomAccessFile out = new RandomAccessFile(path(file).toFile(), "rw");
        return new Output() {
            @Override
            public void write(long offset, byte[] bytes) throws IOException {
                out.seek(offset);
                out.write(bytes);
            }

            @Override
            public void write(long offset, ChunkBytes bytes) throws IOException {
                buffer.write(out.getChannel(), offset, bytes);
            }

            @Override
            public void truncate(long length) throws IOException {
                out.setLength(length);
            }

            @Override
            public void force() throws IOException {
                out.getFD().sync();
            }

            @Override
            public void close() throws IOException {
                out.close();
            }
        };
    }

    @Override
    public void delete(long file) throws IOException {
        Files.deleteIfExists(path(file));
        kept.closeAll();
    }

    @Override
    public void forceDirectory() throws IOException {
        // If somebody has removed it, its chunks are missing, and the reads that find this have them repaired.
        FileAccess.createDirectory(directory);
        DurableFiles.forceDirectory(directory);
        DurableFiles.forceDirectory(
                Objects.requireNonNull(directory.toAbsolutePath().getParent()));
    }

    @Override
    public String describe(long file) {
        return path(file).toString();
    }

    private Path path(long file) {
        return directory.resolve(PREFIX + file);
    }
}
