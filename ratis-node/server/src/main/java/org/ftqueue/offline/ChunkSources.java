package org.ftqueue.offline;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.ordering.ChunkName;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.ordering.raft.disk.RaftDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Reads chunks from directories of chunk files, for a recovery. The name of a chunk checks its bytes, so a directory may be of any age
 * and of any node. Changes nothing; every method blocks.
 */
final class ChunkSources {
    private ChunkSources() {}

    /** Takes an intact copy. */
    @FunctionalInterface
    interface Sink {
        void put(ChunkName name, byte[] bytes) throws IOException;
    }

    /**
     * Returns the directories of chunk files that an operator means by a data directory, or by such a directory itself.
     *
     * @throws NodeStartException if there is none
     */
    static List<Path> in(Path given) throws IOException {
        List<Path> candidates = new ArrayList<>(List.of(given));
        RaftDirectory.in(given.resolve("raft")).forEach(group -> candidates.add(group.chunks()));
        List<Path> found = new ArrayList<>();
        for (Path candidate : candidates.stream().filter(Files::isDirectory).toList()) {
            try (ChunkStore store = ChunkStore.readOnly(candidate)) {
                if (!store.isEmpty()) {
                    found.add(candidate);
                }
            }
        }
        if (found.isEmpty()) {
            throw new NodeStartException(
                    given
                            + " has no readable chunk file; give a node's data directory, or a directory with files named chunks.N");
        }
        return found;
    }

    /** Passes on the first intact copy of each chunk, and returns the chunks that have none. A directory need not exist. */
    static List<ChunkName> copy(List<ChunkName> wanted, List<Path> directories, Sink sink) throws IOException {
        List<ChunkName> lacking = wanted;
        for (Path directory : directories) {
            if (!lacking.isEmpty()) {
                lacking = copyFrom(directory, lacking, sink);
            }
        }
        return lacking;
    }

    private static List<ChunkName> copyFrom(Path directory, List<ChunkName> wanted, Sink sink) throws IOException {
        List<ChunkName> lacking = new ArrayList<>();
        try (ChunkStore store = ChunkStore.readOnly(directory)) {
            for (ChunkName name : wanted) {
                byte[] bytes = goodCopy(store, name);
                if (bytes == null) {
                    lacking.add(name);
                } else {
                    sink.put(name, bytes);
                }
            }
        }
        return lacking;
    }

    /** Returns the checked bytes of a chunk; null if it is missing or damaged in this store. */
    static byte @Nullable [] goodCopy(ChunkStore from, ChunkName name) {
        try {
            return from.readHere(name);
        } catch (IOException missingOrDamaged) {
            return null;
        }
    }
}
