package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.ftqueue.env.FileErrors;
import org.ftqueue.ordering.ChunkBytes;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkFormat.Entry;
import org.jspecify.annotations.Nullable;

/**
 * All that changes the chunk files, in the order that a power cut requires. Chunks are appended to one open file; every other file is
 * durable and never changes. For one thread at a time; after an exception, only {@link #abandon} may be called.
 */
final class ChunkFiles {
    /** Whoever forces the log may have to wait for all that is unforced on the disk. */
    private static final int FORCE_EVERY_BYTES = 8 << 20;

    private final ChunkDisk disk;
    private final ChunkIndex index;
    private final List<Entry> entries = new ArrayList<>();

    /** Their chunks count as missing, but they may be the last copies. */
    private final List<Long> unreadable = new ArrayList<>();

    /** The chunks that could be read are in the index; the others may be the last copies. Read by any thread. */
    private final Set<Long> partlyReadable = ConcurrentHashMap.newKeySet();

    private ChunkDisk.@Nullable Output open;
    private long lastFile;
    private int length;
    private int forcedLength;

    /** Whether the open file has a chunk whose durable copy is in another file. */
    private boolean hasCopies;

    ChunkFiles(ChunkDisk disk, ChunkIndex index) {
        this.disk = disk;
        this.index = index;
    }

    /**
     * Fills the index from the tables of contents, and from the headers of files that have none. Reads the chunks that it finds twice.
     *
     * @param writable whether to make all that was found durable; otherwise nothing is changed
     * @param warnings told of each file that cannot be read
     */
    void load(boolean writable, Consumer<String> warnings) throws IOException {
        for (long file : disk.files()) {
            lastFile = file;
            long size;
            Optional<List<Entry>> table;
            List<Entry> found;
            ReadableParts parts = new ReadableParts(disk, file);
            try {
                size = disk.size(file);
                table = ChunkFormat.readTable(parts, size);
                found = table.isPresent() ? table.get() : ChunkFormat.scan(parts, size);
                IOException error = parts.error();
                if (error != null) {
                    if (found.isEmpty()) {
                        throw error;
                    }
                    if (writable) {
                        writeAgain(file, parts, found);
                    }
                    warnings.accept(disk.describe(file) + " can be read only in part: " + FileErrors.line(error));
                    partlyReadable.add(file);
                }
            } catch (IOException e) {
                warnings.accept(disk.describe(file) + " cannot be read: " + FileErrors.line(e));
                unreadable.add(file);
                continue;
            }
            if (writable && table.isEmpty() && !found.isEmpty() && !partlyReadable.contains(file)) {
                size = rewrite(file, found);
            }
            found.forEach(entry -> addBetterCopy(file, entry));
            index.closed(file, size);
        }
        if (writable && lastFile > 0) {
            disk.forceDirectory();
        }
    }

    /** The copy that the index does not name will be deleted, so only an intact copy replaces another. */
    private void addBetterCopy(long file, Entry entry) {
        ChunkIndex.Place earlier = index.find(entry.name());
        if (earlier == null || isIntact(file, entry)) {
            index.add(file, entry);
        } else if (!isIntact(earlier.file(), new Entry(entry.name(), earlier.offset()))) {
            partlyReadable.add(file);
        }
    }

    private boolean isIntact(long file, Entry entry) {
        try {
            return entry.name()
                    .matches(disk.read(file, entry.offset(), entry.name().length()));
        } catch (IOException unreadableNow) {
            return false;
        }
    }

    /** Returns whether the index may lack a chunk of this file, since the start could not read it. Any thread. */
    boolean isPartlyIndexed(long file) {
        return partlyReadable.contains(file);
    }

    /**
     * Closes a file that has no table; returns its new length. Forcing it would not do: after a force that failed, the system may
     * show bytes that it will never write. Writing them again in their place needs no room, and a tear changes nothing.
     */
    private long rewrite(long file, List<Entry> found) throws IOException {
        int end = found.get(found.size() - 1).end();
        try (ChunkDisk.Output out = disk.write(file)) {
            for (Entry entry : found) {
                byte[] bytes = disk.read(file, entry.offset(), entry.name().length());
                write(out, entry, LocalReads.checked(entry.name(), bytes));
            }
            out.truncate(end);
            return finish(out, found, end);
        }
    }

    /** Makes chunks durable as {@link #rewrite} does, but cuts nothing off: what cannot be read now may be readable later. */
    private void writeAgain(long file, ReadableParts parts, List<Entry> found) throws IOException {
        try (ChunkDisk.Output out = disk.write(file)) {
            for (Entry entry : found) {
                write(
                        out,
                        entry,
                        LocalReads.checked(
                                entry.name(),
                                parts.read(entry.offset(), entry.name().length())));
            }
            out.force();
        }
    }

    /** Appends a chunk, which has its place there from now on; closes the file if that makes it {@code fileBytes} long. */
    void append(ChunkName name, ChunkBytes bytes, long fileBytes) throws IOException {
        if (open == null) {
            open = disk.write(++lastFile);
        }
        Entry entry = new Entry(name, length + ChunkFormat.HEADER_BYTES);
        open.write(length, ChunkFormat.header(entry));
        open.write(entry.offset(), bytes);
        entries.add(entry);
        length = entry.end();
        hasCopies |= index.add(lastFile, entry);
        ChunkIndex.Place place = index.find(name);
        if (place != null) {
            place.checked = true;
        }
        if (length >= Math.min(fileBytes, ChunkFormat.FULL_BYTES)) {
            closeFile();
        } else if (length - forcedLength >= FORCE_EVERY_BYTES) {
            open.force();
            forcedLength = length;
        }
    }

    /** Closes the open file, if there is one; on return all chunks are durable. */
    void closeFile() throws IOException {
        if (open == null) {
            return;
        }
        long size = finish(open, entries, length);
        abandon();
        disk.forceDirectory();
        index.closed(lastFile, size);
        entries.clear();
        length = 0;
        forcedLength = 0;
        hasCopies = false;
    }

    /**
     * Deletes the files in which no chunk has its place. A file that the start could not read may have a copy of any chunk, so it
     * stays until all chunks have been found intact elsewhere.
     *
     * @param noneMissing whether no chunk is known to be missing
     */
    void deleteUnused(boolean noneMissing) throws IOException {
        boolean complete = noneMissing
                && !(unreadable.isEmpty() && partlyReadable.isEmpty())
                && index.places().stream().allMatch(place -> place.checked && !place.isDamaged());
        if (hasCopies || (complete && !unreadable.isEmpty())) {
            closeFile();
        }
        for (ChunkIndex.FileUse file : index.files()) {
            if (file.closed() && file.usedBytes() == 0 && (complete || !partlyReadable.contains(file.number()))) {
                disk.delete(file.number());
                index.deleted(file.number());
                partlyReadable.remove(file.number());
            }
        }
        while (complete && !unreadable.isEmpty()) {
            disk.delete(unreadable.remove(0));
        }
    }

    /** Lets go of the open file as it is. */
    void abandon() throws IOException {
        ChunkDisk.Output out = open;
        open = null;
        if (out != null) {
            out.close();
        }
    }

    private static void write(ChunkDisk.Output out, Entry entry, byte[] bytes) throws IOException {
        out.write(entry.offset() - ChunkFormat.HEADER_BYTES, ChunkFormat.header(entry));
        out.write(entry.offset(), bytes);
    }

    /** The first force lets a start believe a table without reading the chunks. Returns the length of the file. */
    private static long finish(ChunkDisk.Output out, List<Entry> entries, int end) throws IOException {
        byte[] table = ChunkFormat.table(entries, end);
        out.force();
        out.write(end, table);
        out.force();
        return (long) end + table.length;
    }
}
