package org.ftqueue.edge;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;

/** The chunks of a node for a backup; notes what is done with them. Thread-safe. */
public final class ChunksInMemory implements HeldChunks {
    public final Map<ChunkName, byte[]> stored = new ConcurrentHashMap<>();
    public final List<ChunkName> knownToLack = new CopyOnWriteArrayList<>();
    public final List<String> events = new CopyOnWriteArrayList<>();
    public final List<ChunkName> read = new CopyOnWriteArrayList<>();

    /** Notes that all chunks are held. */
    public HeldChunks hold() {
        events.add("hold all");
        return this;
    }

    @Override
    public void keepOnly(ChunkList needed) {
        events.add("hold " + needed.names().size());
    }

    @Override
    public byte[] read(ChunkName name) throws IOException {
        read.add(name);
        byte[] bytes = stored.get(name);
        if (bytes == null) {
            throw new IOException("no chunk " + name);
        }
        return bytes;
    }

    @Override
    public boolean lacks(ChunkName name) {
        return knownToLack.contains(name);
    }

    @Override
    public void close() {
        events.add("release");
    }
}
