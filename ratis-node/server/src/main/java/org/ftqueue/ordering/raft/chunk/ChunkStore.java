package org.ftqueue.ordering.raft.chunk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.ftqueue.observe.ChunkFigures;
import org.ftqueue.observe.EventLog;
import org.ftqueue.ordering.ChunkBytes;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.Chunks;
import org.ftqueue.ordering.SearchResult;
import org.ftqueue.ordering.space.ChunkRoom;

/**
 * The chunks on one node's disk. The directory is made for the first chunk. No byte is given out unchecked, and a chunk that is
 * damaged or missing is fetched from another node. Thread-safe; a method blocks only where it says so.
 */
public final class ChunkStore implements Chunks, AutoCloseable {
    private static final int SWEEP_EVERY_LOOKS = 5;
    private static final int MISSING_NAMED = 3;

    private final Listener listener;
    private final ChunkIndex index = new ChunkIndex();
    private final ChunkFiles files;
    private final MissingChunks missing;
    private final ChunkWriter writer;
    private final LocalReads local;
    private final Repairs repairs;
    private final ChunkReads reads;
    private final RangeReads ranges;
    private final Sweeper sweeper;
    private final Scrubber scrubber;
    private final LocalSearch search;
    private final Runnable searchSoon;
    private final AtomicLong looks = new AtomicLong();
    private volatile ChunkRoom room = ChunkRoom.UNLIMITED;
    private volatile boolean writable;

    /** Hears what the operator should know. Called on any thread; must not call the store. */
    public interface Listener {
        /** For a tool: what fails there throws. */
        Listener NONE = new Listener() {};

        /** Tells, in one line, of a chunk or a file that is damaged or missing. */
        default void warning(String line) {}

        /** Tells, in one line, of a repair. */
        default void notice(String line) {}

        /** Tells, once, that a write or a force has failed. The store writes nothing more, and a node must end. */
        default void failed(String why, Throwable cause) {}
    }

    /** Keeps chunks from being deleted. Closing it twice does no harm. */
    public interface Hold extends AutoCloseable {
        @Override
        void close();
    }

    /** Creates a store on this disk; {@link #open} reads it. */
    public ChunkStore(ChunkDisk disk, Listener listener) {
        this.listener = listener;
        this.files = new ChunkFiles(disk, index);
        this.missing = new MissingChunks(listener);
        this.writer = new ChunkWriter(files, () -> room, missing::found, listener::failed);
        this.local = new LocalReads(disk, index, writer, missing);
        this.repairs = new Repairs(missing, local, writer, () -> room);
        this.reads = new ChunkReads(local, repairs, missing);
        this.ranges = new RangeReads(disk, index, reads);
        this.sweeper = new Sweeper(disk, index, writer, local, missing, () -> room);
        this.scrubber = new Scrubber(index, local);
        UnindexedCopies unindexed = new UnindexedCopies(disk, index, files::isPartlyIndexed);
        this.search = new LocalSearch(local, reads, unindexed, missing, repairs, sweeper);
        this.searchSoon = ChunkThreads.trigger("chunk-search", search::repairFromUnindexed);
    }

    /** Returns the store of a tool that fills a directory; {@link #open} reads it. */
    public static ChunkStore at(Path directory) {
        return new ChunkStore(new ChunkDirectory(directory), Listener.NONE);
    }

    /**
     * Returns the store of a node; {@link #open} reads it.
     *
     * @param fatal told once when a write or a force has failed; must end the process
     */
    public static ChunkStore at(Path directory, EventLog events, BiConsumer<String, Throwable> fatal) {
        return new ChunkStore(new ChunkDirectory(directory), new Listener() {
            @Override
            public void warning(String line) {
                events.chunkLost(line);
            }

            @Override
            public void notice(String line) {
                events.chunkFound(line);
            }

            @Override
            public void failed(String why, Throwable cause) {
                fatal.accept(why, cause);
            }
        });
    }

    /** Returns the store of a stopped node, open for reading; it changes nothing in the directory, which need not exist. Blocks. */
    public static ChunkStore readOnly(Path directory) throws IOException {
        ChunkStore store = at(directory);
        store.files.load(false, store.listener::warning);
        return store;
    }

    /**
     * Reads the tables of contents, the chunks of files that have none, and chunks that are there twice; on return all that was
     * found is durable. To be called once, before the first chunk is added. Blocks.
     */
    public void open() throws IOException {
        files.load(true, listener::warning);
        writable = true;
    }

    /** Sets what the disk has room for. */
    public void limitTo(ChunkRoom limits) {
        room = limits;
    }

    // ---- writing

    @Override
    public void add(ChunkName name, byte[] bytes) {
        add(name, ChunkBytes.of(bytes));
    }

    @Override
    public void add(ChunkName name, ChunkBytes bytes) {
        requireWritable();
        sweeper.made(name);
        writer.addUnless(() -> local.isStoredIntact(name), name, bytes);
    }

    /**
     * Writes a chunk that comes from another node or a backup, also if there is a copy. {@link #force} makes it durable. Blocks.
     *
     * @throws IOException also if these are not the bytes of the chunk, or if the disk has no room to spare
     */
    public void put(ChunkName name, byte[] bytes) throws IOException {
        requireWritable();
        if (!room.fits(bytes.length)) {
            throw new IOException("the disk has no free space for chunk " + name);
        }
        writer.put(name, LocalReads.checked(name, bytes));
    }

    /**
     * Has chunks of another node written in the background, in the order of the map, so that the next ones can be fetched during an
     * fsync. The caller has checked their bytes, and that the disk has space for them. Blocks as {@link #awaitWriter} does.
     */
    public void addCopies(Map<ChunkName, byte[]> chunks) throws IOException {
        requireWritable();
        writer.awaitRoom();
        if (writer.hasEnded()) {
            throw new IOException("chunks cannot be written any more");
        }
        chunks.forEach(writer::add);
    }

    /** Returns when all chunks that were added are written; they need not be durable. Blocks. */
    public void awaitWritten() throws IOException {
        writer.awaitWritten();
    }

    /** Returns when all chunks that were added or put are durable, with their directory. Waits for no repair. Blocks. */
    public void force() throws IOException {
        writer.force();
    }

    /** Blocks while more than 16 MiB wait to be written. The caller must hold no lock that others need. */
    public void awaitWriter() {
        writer.awaitRoom();
    }

    /** Returns how many bytes wait to be written. */
    public long unwrittenBytes() {
        return writer.unwrittenBytes();
    }

    private void requireWritable() {
        if (!writable) {
            throw new IllegalStateException("the store of chunks is not open for writing");
        }
    }

    // ---- reading

    /**
     * Returns whether the index has the chunk, and no read has found it damaged. That is no proof of its bytes: ask {@link #search} or
     * {@link #lackingBeforePurge} before another copy is given up. After {@link #force} the chunk is durable.
     */
    public boolean has(ChunkName name) {
        if (writer.unwritten(name) != null) {
            return true;
        }
        ChunkIndex.Place place = index.find(name);
        return place != null && !place.isDamaged();
    }

    /**
     * Looks for a chunk wherever this node may have it, also if it is known as damaged. Asks no other node. Blocks.
     *
     * @throws InterruptedIOException if the disk does not answer in time
     */
    public SearchResult search(ChunkName name) throws InterruptedIOException {
        return search.search(name);
    }

    /**
     * Reads a chunk that is newer than this node's snapshot and known only from a table of contents, so that {@link #has} knows of
     * its damage. Does nothing for other chunks. Blocks.
     */
    public void checkIfUnread(ChunkName name) {
        ChunkIndex.Place place = index.find(name);
        if (place != null && !place.checked && !place.isDamaged() && sweeper.isAfterSnapshot(name)) {
            boolean unusedSinceNoted = local.isStoredIntact(name);
        }
    }

    /**
     * Reads those chunks of a new snapshot that this node's log may be able to make again. Call it before the snapshot replaces that
     * log, and {@link #force} after it. Blocks.
     *
     * @return the chunks that are not intact here, and that a restart would make again
     */
    public List<ChunkName> lackingBeforePurge(ChunkList snapshot) throws IOException {
        writer.awaitWritten();
        snapshot.names().forEach(this::checkIfUnread);
        return snapshot.names().stream()
                .filter(name -> sweeper.isInAppliedLog(name) && !(has(name) && local.isStoredIntact(name)))
                .toList();
    }

    /**
     * Returns the checked bytes of a chunk without asking another node; nobody may change them. Blocks as long as the disk does.
     *
     * @throws IOException one line that names the chunk, if it is not here or is damaged; a damaged one is repaired later
     */
    public byte[] readHere(ChunkName name) throws IOException {
        return local.now(name);
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name) {
        return reads.read(name);
    }

    @Override
    public CompletableFuture<byte[]> read(ChunkName name, int offset, int length, int crc) {
        return ranges.read(name, offset, length, crc);
    }

    // ---- repairing

    /**
     * Sets who is asked for a chunk that is damaged, missing or hanging here. What comes is checked and kept.
     *
     * @param peers called on any thread; must not block
     */
    public void repairFrom(Function<ChunkName, CompletableFuture<byte[]>> peers) {
        repairs.from(peers);
    }

    /**
     * Takes the list of a durable snapshot that this node has loaded. Notes the chunks that are not here as missing, and repairs them
     * in the background. Reads no file.
     */
    public void require(ChunkList needed) {
        sweeper.loaded(needed);
        for (ChunkName name : needed.names()) {
            if (!has(name)) {
                missing.add(name, "chunk " + name + " is missing");
            }
        }
        repairs.look();
    }

    // ---- deleting

    /** Keeps every chunk that is here or arrives, until the hold is closed. */
    public Hold hold() {
        return sweeper.hold(name -> true);
    }

    /** Keeps those chunks of the list that are here or arrive, until the hold is closed. */
    public Hold hold(ChunkList chunks) {
        return sweeper.hold(chunks::contains);
    }

    /**
     * Deletes in the background what no snapshot and no later state needs.
     *
     * @param snapshots the lists of all snapshots that are durable and kept, the newest first
     */
    public void keepFor(List<ChunkList> snapshots) {
        requireWritable();
        sweeper.keepFor(snapshots);
        if (!isEmpty()) {
            sweeper.sweepSoon();
        }
    }

    /**
     * Deletes those of these chunks that were only copied from other nodes: no snapshot of this node lists them, and its state has not
     * made them. Passes over all chunks, and blocks.
     *
     * @param dead whether a committed state has let go of the chunk
     */
    public void discardCopies(Predicate<ChunkName> dead) throws IOException {
        requireWritable();
        sweeper.discardCopies(dead);
    }

    /**
     * Deletes these chunks unless a hold keeps them, even if a snapshot of this node lists them, and stops repairing them. Chunks
     * after its newest snapshot stay, since a restart would write them again. Passes over all chunks, and blocks.
     *
     * @param dead whether a committed state has let go of the chunk
     * @return whether a new snapshot would let more of them be deleted
     */
    public boolean discard(Predicate<ChunkName> dead) throws IOException {
        requireWritable();
        return sweeper.discardOwn(dead);
    }

    /**
     * Deletes the chunks above a number, for a new cluster that will use these numbers again. Blocks.
     *
     * @param freeBytes how much may be copied out of their files; a file stays if its other chunks do not fit
     */
    public void deleteAbove(long number, LongSupplier freeBytes) throws IOException {
        requireWritable();
        sweeper.deleteAbove(number, freeBytes);
    }

    /** Keeps the chunks of a snapshot that is being installed from {@link #discardCopies} and {@link #discard}. */
    public void keepForInstallation(ChunkList snapshot) {
        sweeper.keepForInstallation(snapshot);
    }

    /** Returns the length of the chunks that only snapshots before this state keep here. Passes over all chunks. */
    public long bytesBehind(ChunkList state) {
        return sweeper.bytesBehind(state);
    }

    /** Does now what is otherwise done in the background: deletes, and copies out of mostly unused files. Blocks. */
    public void sweep() throws IOException {
        requireWritable();
        sweeper.sweep();
    }

    // ---- looking

    /** Starts repairs, sweeps and the scrubber's reads in the background; to be called every second while the store is open. */
    public void look() {
        repairs.look();
        scrubber.tick();
        if (looks.incrementAndGet() % SWEEP_EVERY_LOOKS == 0 && !isEmpty()) {
            sweeper.sweepSoon();
            if (missing.count() > 0) {
                searchSoon.run();
            }
        }
    }

    /** Returns whether there is no chunk file, and no chunk waits to be written or is missing. */
    public boolean isEmpty() {
        return writer.unwrittenBytes() == 0 && missing.count() == 0 && !index.hasFiles();
    }

    /** Returns the sum of the lengths of the chunks that are written. */
    public long bytes() {
        return index.chunkBytes();
    }

    /** Returns the chunks that are written, damaged or not, in ascending order. */
    public List<ChunkName> names() {
        return index.places().stream().map(ChunkIndex.Place::name).sorted().toList();
    }

    /** Returns the chunks that this node needs and lacks a valid copy of, in ascending order. */
    public List<ChunkName> missingNames() {
        return missing.first(Integer.MAX_VALUE);
    }

    /** Returns what metrics and health show. */
    public ChunkFigures figures() {
        return new ChunkFigures(
                index.count(),
                index.fileBytes(),
                index.chunkBytes(),
                missing.count(),
                missing.first(MISSING_NAMED).stream().map(ChunkName::toString).toList(),
                missing.repaired(),
                reads.readBytes() + ranges.readBytes());
    }

    /** Writes what waits and closes the open file; on return the directory is changed no more. Blocks. */
    @Override
    public void close() {
        writer.close();
    }
}
