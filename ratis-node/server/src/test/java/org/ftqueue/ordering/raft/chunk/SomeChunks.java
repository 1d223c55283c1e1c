package org.ftqueue.ordering.raft.chunk;

import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;

/** Chunks whose bytes follow from their number and length. */
public final class SomeChunks {
    private SomeChunks() {}

    /** Returns the chunk of this number and length. */
    public static ChunkName name(long number, int length) {
        return ChunkName.of(number, bytes(number, length));
    }

    /** Returns the chunks from one number through another. */
    public static List<ChunkName> names(long first, long last, int length) {
        return LongStream.rangeClosed(first, last)
                .mapToObj(number -> name(number, length))
                .toList();
    }

    /** Returns the bytes of a chunk that was named here. */
    public static byte[] bytes(ChunkName name) {
        return bytes(name.number(), name.length());
    }

    private static byte[] bytes(long number, int length) {
        byte[] bytes = new byte[length];
        new Random(number).nextBytes(bytes);
        return bytes;
    }

    /** Adds the chunks as apply does, and returns them. */
    public static List<ChunkName> add(ChunkStore store, List<ChunkName> names) {
        names.forEach(name -> store.add(name, bytes(name)));
        return names;
    }

    /** Returns the list of a state that needs these chunks. */
    public static ChunkList list(long lastNumber, Collection<ChunkName> names) {
        return new ChunkList(lastNumber, names.stream().sorted().toList());
    }
}
