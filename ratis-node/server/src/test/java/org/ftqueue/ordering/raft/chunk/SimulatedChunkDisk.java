package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * A disk in memory. A power cut leaves any subset of the unforced sectors, any length between the forced and the written one, and any
 * subset of the unforced changes of the directory. Thread-safe.
 */
public final class SimulatedChunkDisk implements ChunkDisk {
    private static final int SECTOR_BYTES = 64;

    private final Map<Long, File> files = new TreeMap<>();
    private final Map<Long, File> durableFiles = new TreeMap<>();
    private volatile Hook beforeChange = (what, file) -> {};
    private volatile Hook beforeRead = (what, file) -> {};
    private final Map<Long, BitSet> unreadable = new TreeMap<>();
    private long readBytes;
    private long writtenBytes;

    /** Called outside the disk's lock, so it may block. What it throws, the operation throws instead of taking place. */
    public interface Hook {
        void at(String operation, long file) throws IOException;
    }

    private static final class File {
        byte[] visible = new byte[0];
        byte[] durable = new byte[0];
        final BitSet dirty = new BitSet();

        File copy() {
            File copy = new File();
            copy.visible = visible.clone();
            copy.durable = durable.clone();
            copy.dirty.or(dirty);
            return copy;
        }

        byte[] with(int length, BitSet sectors) {
            byte[] bytes = Arrays.copyOf(durable, length);
            int end = Math.min(length, visible.length);
            sectors.stream()
                    .map(sector -> sector * SECTOR_BYTES)
                    .filter(at -> at < end)
                    .forEach(at -> System.arraycopy(visible, at, bytes, at, Math.min(SECTOR_BYTES, end - at)));
            return bytes;
        }

        File afterPowerCut(Random random) {
            int shorter = Math.min(visible.length, durable.length);
            int longer = Math.max(visible.length, durable.length);
            int lostOfTen = List.of(0, 1, 5, 10).get(random.nextInt(4));
            BitSet written = new BitSet();
            dirty.stream().filter(sector -> random.nextInt(10) >= lostOfTen).forEach(written::set);
            File left = new File();
            left.durable = with(random.nextBoolean() ? visible.length : random.nextInt(shorter, longer + 1), written);
            left.visible = left.durable.clone();
            return left;
        }
    }

    /** Sets what is called before each create, write, truncate, force, delete and forceDirectory. */
    public void beforeChange(Hook hook) {
        beforeChange = hook;
    }

    /** Sets what is called before each read. */
    public void beforeRead(Hook hook) {
        beforeRead = hook;
    }

    /** Returns the disk that a machine finds after a power cut now. */
    public synchronized SimulatedChunkDisk afterPowerCut(Random random) {
        SimulatedChunkDisk after = new SimulatedChunkDisk();
        TreeSet<Long> numbers = new TreeSet<>(files.keySet());
        numbers.addAll(durableFiles.keySet());
        for (long number : numbers) {
            File file = (random.nextBoolean() ? files : durableFiles).get(number);
            if (file != null) {
                after.files.put(number, file.afterPowerCut(random));
            }
        }
        after.durableFiles.putAll(after.files);
        return after;
    }

    /** Returns the disk that a process finds after a kill now: it sees what is not durable. */
    public synchronized SimulatedChunkDisk afterKill() {
        SimulatedChunkDisk after = new SimulatedChunkDisk();
        files.forEach((number, file) -> after.files.put(number, file.copy()));
        durableFiles.forEach(
                (number, file) -> after.durableFiles.put(number, after.files.getOrDefault(number, file.copy())));
        return after;
    }

    /** As {@link #afterKill}, after a force that failed: as on Linux, the unwritten sectors stay visible and count as written. */
    synchronized SimulatedChunkDisk afterFailedForce() {
        SimulatedChunkDisk after = afterKill();
        after.files.values().forEach(file -> file.dirty.clear());
        return after;
    }

    /** Changes a file behind the store's back. */
    synchronized void change(long number, UnaryOperator<byte[]> change) {
        File file = files.computeIfAbsent(number, absent -> new File());
        file.visible = change.apply(file.visible.clone());
        file.durable = file.visible.clone();
        durableFiles.put(number, file);
    }

    /** Lets every read fail that touches these bytes of the file, and no other. */
    synchronized void failReads(long number, int from, int to) {
        BitSet bytes = new BitSet();
        bytes.set(from, to);
        unreadable.put(number, bytes);
    }

    /** Flips one bit behind the store's back. */
    void flip(long number, int offset) {
        change(number, bytes -> {
            bytes[offset] ^= 4;
            return bytes;
        });
    }

    synchronized byte[] content(long number) throws IOException {
        return file(number).visible.clone();
    }

    /** Returns the sum of the lengths of the files. */
    public synchronized long bytes() {
        return files.values().stream().mapToLong(file -> file.visible.length).sum();
    }

    synchronized long readBytes() {
        return readBytes;
    }

    synchronized long writtenBytes() {
        return writtenBytes;
    }

    @Override
    public synchronized List<Long> files() {
        return List.copyOf(files.keySet());
    }

    @Override
    public synchronized long size(long file) throws IOException {
        return file(file).visible.length;
    }

    @Override
    public byte[] read(long number, long offset, int length) throws IOException {
        beforeRead.at("read at " + offset, number);
        synchronized (this) {
            byte[] bytes = file(number).visible;
            if (offset + length > bytes.length) {
                throw new IOException("the file ends before byte " + (offset + length));
            }
            int bad = unreadable.getOrDefault(number, new BitSet()).nextSetBit((int) offset);
            if (bad >= 0 && bad < offset + length) {
                throw new IOException("Input/output error");
            }
            readBytes += length;
            return Arrays.copyOfRange(bytes, (int) offset, (int) offset + length);
        }
    }

    @Override
    public Output write(long number) throws IOException {
        beforeChange.at("create", number);
        File file;
        synchronized (this) {
            file = files.computeIfAbsent(number, absent -> new File());
        }
        return new Output() {
            @Override
            public void write(long offset, byte[] bytes) throws IOException {
                int end = (int) offset + bytes.length;
                change("write", number, () -> {
                    if (end > file.visible.length) {
                        file.visible = Arrays.copyOf(file.visible, end);
                    }
                    System.arraycopy(bytes, 0, file.visible, (int) offset, bytes.length);
                    file.dirty.set((int) offset / SECTOR_BYTES, (end - 1) / SECTOR_BYTES + 1);
                    writtenBytes += bytes.length;
                });
            }

            @Override
            public void truncate(long length) throws IOException {
                change("truncate", number, () -> file.visible = Arrays.copyOf(file.visible, (int) length));
            }

            @Override
            public void force() throws IOException {
                change("force", number, () -> {
                    file.durable = file.with(file.visible.length, file.dirty);
                    file.dirty.clear();
                });
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void delete(long number) throws IOException {
        change("delete", number, () -> files.remove(number));
    }

    @Override
    public void forceDirectory() throws IOException {
        change("forceDirectory", 0, () -> {
            durableFiles.clear();
            durableFiles.putAll(files);
        });
    }

    @Override
    public String describe(long file) {
        return "chunks." + file;
    }

    private void change(String operation, long number, Runnable change) throws IOException {
        beforeChange.at(operation, number);
        synchronized (this) {
            change.run();
        }
    }

    private File file(long number) throws IOException {
        File file = files.get(number);
        if (file == null) {
            throw new NoSuchFileException(describe(number));
        }
        return file;
    }
}
