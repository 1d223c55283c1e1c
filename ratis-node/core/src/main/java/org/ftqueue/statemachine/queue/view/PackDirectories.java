package org.ftqueue.statemachine.queue.view;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.statemachine.queue.items.PackDirectory;
import org.jspecify.annotations.Nullable;

/** Keeps the directories of the chunks in which items were last read by id. No part of the state. Thread-safe. */
final class PackDirectories {
    /** A directory takes about a hundredth of its chunk. */
    static final long MOST_BYTES = 16 << 20;

    /** They may take this part of the heap. */
    private static final int HEAP_SHARE = 64;

    /** The name, the list and the place in the map. */
    private static final int ENTRY_BYTES = 128;

    /** When it is full, most new directories would not be used again before they go. So only one of so many is made. */
    private static final int MISSES_FOR_ONE = 8;

    private final long mostBytes;
    private final Map<ChunkName, PackDirectory> directories = new LinkedHashMap<>(16, 0.75f, true);
    private long heldBytes;
    private int skips;

    PackDirectories() {
        this(Math.min(MOST_BYTES, Runtime.getRuntime().maxMemory() / HEAP_SHARE));
    }

    PackDirectories(long mostBytes) {
        this.mostBytes = mostBytes;
    }

    synchronized @Nullable PackDirectory get(ChunkName chunk) {
        return directories.get(chunk);
    }

    /** Keeps the directory of a chunk that was read whole, unless that is not worth making it. */
    synchronized void offer(ChunkName chunk, Supplier<PackDirectory> maker) {
        if (directories.containsKey(chunk) || skips-- > 0) {
            return;
        }
        PackDirectory directory = maker.get();
        directories.put(chunk, directory);
        heldBytes += ENTRY_BYTES + directory.heldBytes();
        skips = heldBytes > mostBytes ? MISSES_FOR_ONE - 1 : 0;
        for (Iterator<PackDirectory> oldest = directories.values().iterator(); heldBytes > mostBytes; oldest.remove()) {
            heldBytes -= ENTRY_BYTES + oldest.next().heldBytes();
        }
    }

    synchronized long heldBytes() {
        return heldBytes;
    }
}
