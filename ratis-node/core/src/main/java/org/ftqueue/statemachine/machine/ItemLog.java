package org.ftqueue.statemachine.machine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * Byte strings, first in first out. Small items are packed into byte chunks: each is its length (seven bits a byte, lowest first)
 * and its bytes, so that it costs its bytes and one more. A large one is a chunk of its own, and is never copied. Push and pop take
 * constant time at any depth.
 *
 * <p>A copy shares the chunks with its original, and only one of the two may change afterwards. That is safe without
 * copying bytes: the other reads no further than its own {@code size}, and bytes once written never change.
 */
public final class ItemLog {
    private static final int FIRST_CHUNK_BYTES = 32;
    private static final int LARGEST_CHUNK_BYTES = 32 << 10;
    private static final int LONGEST_LENGTH_BYTES = 4;
    private static final int CHUNK_OBJECT_BYTES = 40;

    /** So many chunks lie between two {@link #signposts}. */
    private static final int SIGNPOST_CHUNKS = 64;

    /** Fewer than eight of them would fill a chunk, and leave up to half of it empty. */
    public static final int LARGE_ITEM_BYTES = LARGEST_CHUNK_BYTES / 8;

    /** Invariant: holds the first item. */
    private Chunk head;

    private int headOffset;
    private Chunk tail;

    /** Behind the last item of this log. A copy that was changed may have written on in the same chunk. */
    private int tailEnd;

    private long size;
    private long bytes;

    /** Bytes of heap that the chunks from head to tail take, used or not. */
    private long heldBytes;

    /** How many items were ever removed. The position of an item is that plus its index. */
    private long removed;

    /** Some chunks after the head by their {@link Chunk#position}, so that finding an item follows few links. */
    private TreePMap<Long, Chunk> signposts = TreePMap.empty();

    private int chunksAfterSignpost;

    /** Invariant: {@code next} is null in the tail only; {@code used} grows in the tail only. */
    private static final class Chunk {
        private final byte[] content;

        /** Whether the content is one item, and its length is not written in front of it. */
        private final boolean whole;

        /** Of its first item. */
        private long position;

        private int used;
        private Chunk next;

        Chunk(int capacity) {
            content = new byte[capacity];
            whole = false;
        }

        Chunk(byte[] item) {
            content = item;
            whole = true;
            used = item.length;
        }

        long heldBytes() {
            return CHUNK_OBJECT_BYTES + HeapSize.bytes(content.length);
        }

        boolean hasRoomFor(int bytes) {
            return content.length - used >= bytes;
        }
    }

    public ItemLog copy() {
        ItemLog copy = new ItemLog();
        copy.head = head;
        copy.headOffset = headOffset;
        copy.tail = tail;
        copy.tailEnd = tailEnd;
        copy.size = size;
        copy.bytes = bytes;
        copy.heldBytes = heldBytes;
        copy.removed = removed;
        copy.signposts = signposts;
        copy.chunksAfterSignpost = chunksAfterSignpost;
        return copy;
    }

    /**
     * Takes back what was pushed to a copy that nobody uses any more, so that this log can be pushed to again. Earlier copies
     * are not concerned: they end before it.
     */
    public void forgetCopy() {
        if (tail != null) {
            tail.used = tailEnd;
            tail.next = null;
        }
    }

    public long size() {
        return size;
    }

    /** Sum of the lengths of the items. */
    public long bytes() {
        return bytes;
    }

    /** Bytes of heap that the items take, with the unused parts of their chunks. */
    public long heldBytes() {
        return heldBytes;
    }

    /** @param item must not change afterwards */
    public void push(byte[] item) {
        push(item, 0, item.length);
    }

    /** Pushes a part of an array; a whole one must not change afterwards. */
    public void push(byte[] array, int offset, int length) {
        if (length >= LARGE_ITEM_BYTES) {
            append(new Chunk(length == array.length ? array : Arrays.copyOfRange(array, offset, offset + length)));
        } else {
            int at = reserve(length);
            System.arraycopy(array, offset, tail.content, at, length);
        }
        size++;
        bytes += length;
    }

    private void append(Chunk chunk) {
        chunk.position = removed + size;
        if (tail == null) {
            head = chunk;
            headOffset = 0;
        } else {
            tail.next = chunk;
            if (++chunksAfterSignpost == SIGNPOST_CHUNKS) {
                signposts = signposts.plus(chunk.position, chunk);
                chunksAfterSignpost = 0;
            }
        }
        tail = chunk;
        tailEnd = chunk.used;
        heldBytes += chunk.heldBytes();
    }

    /** Makes room for a small item behind the last one; answers where in the last chunk its bytes go. */
    private int reserve(int length) {
        int needed = lengthBytes(length) + length;
        if (tail == null || !tail.hasRoomFor(needed)) {
            boolean first = tail == null || tail.whole;
            int capacity = first ? FIRST_CHUNK_BYTES : Math.min(2 * tail.content.length, LARGEST_CHUNK_BYTES);
            append(new Chunk(Math.max(capacity, needed)));
        }
        int at = writeLength(length, tail.content, tail.used);
        tail.used = at + length;
        tailEnd = tail.used;
        return at;
    }

    private static int writeLength(int length, byte[] to, int at) {
        int end = at;
        int rest = length;
        while (rest > 0x7F) {
            to[end++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        to[end++] = (byte) rest;
        return end;
    }

    /** @throws IllegalStateException if there is none */
    public byte[] pop() {
        Cursor cursor = cursor();
        byte[] item = cursor.next();
        removed(cursor, item.length);
        return item;
    }

    /** Makes a view of an item where it is stored. The array must not be changed. */
    @FunctionalInterface
    public interface Slicer<T> {
        T slice(byte[] array, int offset, int length);
    }

    /**
     * Removes the head, and returns a view of it.
     *
     * @throws IllegalStateException if there is none
     */
    public <T> T pop(Slicer<T> slicer) {
        Cursor cursor = cursor();
        int length = cursor.skip();
        removed(cursor, length);
        return slicer.slice(cursor.chunk.content, cursor.offset - length, length);
    }

    /**
     * Returns a view of the head.
     *
     * @throws IllegalStateException if there is none
     */
    public <T> T first(Slicer<T> slicer) {
        return cursor().next(slicer);
    }

    /**
     * Removes the head without copying it.
     *
     * @throws IllegalStateException if there is none
     */
    public void drop() {
        Cursor cursor = cursor();
        removed(cursor, cursor.skip());
    }

    private void removed(Cursor behind, int length) {
        size--;
        removed++;
        bytes -= length;
        headOffset = behind.offset;
        if (size == 0) {
            clear();
        } else if (headOffset == end(head)) {
            heldBytes -= head.heldBytes();
            head = head.next;
            headOffset = 0;
            if (!signposts.isEmpty() && signposts.firstKey() == removed) {
                signposts = signposts.minusFirstEntry();
            }
        }
    }

    public void clear() {
        head = null;
        tail = null;
        headOffset = 0;
        tailEnd = 0;
        size = 0;
        bytes = 0;
        heldBytes = 0;
        signposts = TreePMap.empty();
        chunksAfterSignpost = 0;
    }

    // ---- snapshots

    /** Writes all items as they lie in memory, behind their number and length. */
    public void writeTo(DataOutputStream out) throws IOException {
        out.writeLong(size);
        out.writeLong(size == 0 ? 0 : packedBytes());
        int from = headOffset;
        byte[] length = new byte[LONGEST_LENGTH_BYTES];
        for (Chunk chunk = head; chunk != null; chunk = chunk == tail ? null : chunk.next) {
            if (chunk.whole && from == 0) {
                out.write(length, 0, writeLength(chunk.used, length, 0));
            }
            out.write(chunk.content, from, end(chunk) - from);
            from = 0;
        }
    }

    private long packedBytes() {
        long packed = 0;
        int from = headOffset;
        for (Chunk chunk = head; chunk != null; chunk = chunk == tail ? null : chunk.next) {
            packed += end(chunk) - from + (chunk.whole && from == 0 ? lengthBytes(chunk.used) : 0);
            from = 0;
        }
        return packed;
    }

    private int end(Chunk chunk) {
        return chunk == tail ? tailEnd : chunk.used;
    }

    /**
     * Reads what {@link #writeTo} wrote.
     *
     * @throws IOException if that is not what is there, or an item is longer than {@code maxItemBytes}
     */
    public static ItemLog read(DataInputStream in, int maxItemBytes) throws IOException {
        ItemLog log = new ItemLog();
        long items = in.readLong();
        Packed packed = new Packed(in, in.readLong());
        while (packed.hasNext()) {
            int length = packed.nextLength();
            if (length > maxItemBytes) {
                throw new IOException("snapshot is damaged: an item of " + length + " bytes");
            }
            if (length >= LARGE_ITEM_BYTES) {
                Chunk large = new Chunk(new byte[length]);
                packed.next(large.content, 0, length);
                log.append(large);
            } else {
                int at = log.reserve(length);
                packed.next(log.tail.content, at, length);
            }
            log.size++;
            log.bytes += length;
        }
        if (log.size != items) {
            throw new IOException("snapshot is damaged: " + log.size + " items where " + items + " should be");
        }
        return log;
    }

    /** Packed items in a stream. They are read in blocks, since a checksum is slow with single bytes. */
    private static final class Packed {
        private final DataInputStream in;
        private final byte[] block = new byte[LARGEST_CHUNK_BYTES];
        private int at;
        private int end;

        /** Behind the block. */
        private long unread;

        Packed(DataInputStream in, long bytes) {
            this.in = in;
            this.unread = bytes;
        }

        boolean hasNext() {
            return at < end || unread > 0;
        }

        int nextLength() throws IOException {
            int length = 0;
            for (int shift = 0; shift < 7 * LONGEST_LENGTH_BYTES; shift += 7) {
                if (at == end) {
                    end = (int) Math.min(block.length, unread);
                    at = 0;
                    read(block, 0, Math.max(1, end));
                }
                byte b = block[at++];
                length |= (b & 0x7F) << shift;
                if (b >= 0) {
                    return length;
                }
            }
            throw new IOException("snapshot is damaged: an item without a length");
        }

        void next(byte[] to, int offset, int length) throws IOException {
            int here = Math.min(length, end - at);
            System.arraycopy(block, at, to, offset, here);
            at += here;
            read(to, offset + here, length - here);
        }

        private void read(byte[] to, int offset, int length) throws IOException {
            if (length > unread) {
                throw new IOException("snapshot is damaged: an item ends behind the last one");
            }
            in.readFully(to, offset, length);
            unread -= length;
        }
    }

    /** Reads items from the head on, removing none. */
    public Cursor cursor() {
        return new Cursor(head, headOffset, size);
    }

    /** Reads items from this index on, removing none. Passes at most 64 chunks and the items of one. */
    public Cursor cursorAt(long index) {
        long position = removed + index;
        Map.Entry<Long, Chunk> signpost = signposts.floorEntry(position);
        Chunk chunk = signpost == null ? head : signpost.getValue();
        while (chunk != tail && chunk.next.position <= position) {
            chunk = chunk.next;
        }
        long before = chunk == head ? index : position - chunk.position;
        Cursor cursor = new Cursor(chunk, chunk == head ? headOffset : 0, size - index + before);
        for (long i = 0; i < before; i++) {
            cursor.skip();
        }
        return cursor;
    }

    /**
     * A place between two items. Keeps the bytes of all items behind it, so it is to be forgotten with the item behind it.
     */
    public static final class Mark {
        private final Chunk chunk;
        private final int offset;

        private Mark(Chunk chunk, int offset) {
            this.chunk = chunk;
            this.offset = offset;
        }
    }

    /** The place behind the last item; empty if there is none. */
    public Optional<Mark> end() {
        return tail == null ? Optional.empty() : Optional.of(new Mark(tail, tail.used));
    }

    /**
     * Reads items from a place on, removing none.
     *
     * @param count how many there are behind it
     */
    public Cursor cursor(Mark from, long count) {
        return new Cursor(from.chunk, from.offset, count);
    }

    /** Reads from the head on what the log held when the cursor was made. */
    public static final class Cursor {
        private Chunk chunk;
        private int offset;
        private long left;

        private Cursor(Chunk chunk, int offset, long left) {
            this.chunk = chunk;
            this.offset = offset;
            this.left = left;
        }

        public boolean hasNext() {
            return left > 0;
        }

        public byte[] next() {
            int length = skip();
            return chunk.whole ? chunk.content : Arrays.copyOfRange(chunk.content, offset - length, offset);
        }

        /** Goes on, and returns a view of the item. */
        public <T> T next(Slicer<T> slicer) {
            int length = skip();
            return slicer.slice(chunk.content, offset - length, length);
        }

        /** Goes on without copying; answers how many bytes the item has. */
        public int skip() {
            if (left == 0) {
                throw new IllegalStateException("no item left");
            }
            left--;
            if (offset == chunk.used) {
                chunk = chunk.next;
                offset = 0;
            }
            if (chunk.whole) {
                offset = chunk.used;
                return offset;
            }
            int length = 0;
            int shift = 0;
            int b;
            do {
                b = chunk.content[offset++];
                length |= (b & 0x7F) << shift;
                shift += 7;
            } while (b < 0);
            offset += length;
            return length;
        }
    }

    private static int lengthBytes(int length) {
        return length < 1 << 7 ? 1 : length < 1 << 14 ? 2 : length < 1 << 21 ? 3 : LONGEST_LENGTH_BYTES;
    }
}
