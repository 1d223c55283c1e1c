package org.ftqueue.edge;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.ChunkOwner;

/** The chunks of a list as one run of bytes, in the order of the list. Keeps one chunk in memory. Used by one thread at a time. */
final class ChunkSequence {
    /** Each costs a request to other nodes, while a client waits for an answer. */
    private static final int MOST_TRIED_FIRST = 8;

    private final List<ChunkName> names;
    private final Function<ChunkName, Optional<ChunkOwner>> queueWith;
    private final HeldChunks chunks;

    /** The offset of each chunk, and then the length of all. */
    private final long[] offsets;

    private int currentIndex = -1;
    private byte[] current = new byte[0];

    /** @param queueWith returns a queue that still needs a chunk; asked only for an error */
    ChunkSequence(ChunkList list, HeldChunks chunks, Function<ChunkName, Optional<ChunkOwner>> queueWith) {
        this.queueWith = queueWith;
        this.names = list.names();
        this.chunks = chunks;
        this.offsets = new long[names.size() + 1];
        for (int i = 0; i < names.size(); i++) {
            offsets[i + 1] = offsets[i] + names.get(i).length();
        }
    }

    /** Returns the length of all chunks in bytes. */
    long bytes() {
        return offsets[names.size()];
    }

    /**
     * Tries the first chunks that this node is known to lack, so that a backup which cannot be completed ends at its start. Blocks.
     *
     * @throws IOException as {@link #read}
     */
    void tryLacking() throws IOException {
        for (ChunkName name :
                names.stream().filter(chunks::lacks).limit(MOST_TRIED_FIRST).toList()) {
            fetch(name);
        }
    }

    /**
     * Fills the rest of a buffer with the bytes from an offset on; that many must exist. Blocks.
     *
     * @throws IOException one line that names the chunk of which no good copy is to be had, its queue and the remedy
     */
    void read(long offset, ByteBuffer target) throws IOException {
        int found = Arrays.binarySearch(offsets, offset);
        long at = offset;
        for (int index = found >= 0 ? found : -found - 2; target.hasRemaining(); index++) {
            byte[] chunk = chunk(index);
            int from = (int) (at - offsets[index]);
            int count = Math.min(chunk.length - from, target.remaining());
            target.put(chunk, from, count);
            at += count;
        }
    }

    private byte[] chunk(int index) throws IOException {
        if (index != currentIndex) {
            current = fetch(names.get(index));
            currentIndex = index;
        }
        return current;
    }

    private byte[] fetch(ChunkName name) throws IOException {
        try {
            return chunks.read(name);
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException e) {
            // The cause comes last, since a long hint is cut.
            String remedy = queueWith
                    .apply(name)
                    .map(owner -> "queue '" + owner.queue() + "' needs chunk " + name
                            + "; start the nodes that are down, or, if no copy is"
                            + " left anywhere, " + owner.remedy())
                    .orElse("no queue needs chunk " + name + " any more; begin the backup again");
            throw new IOException(remedy + " (" + e.getMessage() + ")", e);
        }
    }
}
