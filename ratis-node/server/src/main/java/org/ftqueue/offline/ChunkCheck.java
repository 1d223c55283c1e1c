package org.ftqueue.offline;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.ordering.ChunkList;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.ftqueue.ordering.raft.disk.SnapshotFile;

/** Reads the chunks of a stopped node: those that its snapshot lists, and the newer ones that it has. */
final class ChunkCheck {
    static final String DAMAGED = "damaged";
    static final String MISSING = "missing";

    private ChunkCheck() {}

    /** Returns a summary and a part for each chunk that is damaged or missing; nothing for a node without chunks. Changes nothing. */
    static List<StoppedNode.Part> of(RaftDirectory directory, Optional<SnapshotFile> snapshot) throws IOException {
        ChunkList listed = snapshot.isPresent() ? snapshot.get().chunks() : ChunkList.EMPTY;
        List<StoppedNode.Part> parts = new ArrayList<>();
        try (ChunkStore store = ChunkStore.readOnly(directory.chunks())) {
            List<ChunkName> needed = new ArrayList<>(listed.names());
            store.names().stream()
                    .filter(name -> name.number() > listed.lastNumber())
                    .forEach(needed::add);
            long wholeBytes = 0;
            for (ChunkName name : needed) {
                String part = store.has(name) ? DAMAGED : MISSING;
                try {
                    wholeBytes += store.readHere(name).length;
                } catch (IOException e) {
                    parts.add(new StoppedNode.Part(part, String.valueOf(e.getMessage())));
                }
            }
            if (!needed.isEmpty()) {
                int whole = needed.size() - parts.size();
                parts.add(
                        0,
                        new StoppedNode.Part(
                                "chunks", whole + " of " + needed.size() + " are intact, " + wholeBytes + " bytes"));
            }
        }
        return parts;
    }
}
