package org.ftqueue.offline;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.api.Member;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.ordering.raft.chunk.ChunkStore;

/** New clusters out of backups. */
public final class Restore {

    private Restore() {}

    /**
     * The cluster of this configuration, beginning with the state of a backup. Called with equal arguments on several
     * machines, it gives members of one cluster.
     *
     * @param backup is used up, so the result can be written only once; must be open until then
     */
    public static ClusterSeed of(OpenBackup backup, ClusterConfig config) {
        List<Member> members = config.nodes().stream()
                .map(node -> new Member(node.id(), 1, node.endpoints()))
                .toList();
        return new ClusterSeed(
                config.name(),
                backup.header().backupId(),
                members,
                backup.state(),
                directories -> copyChunks(backup, directories));
    }

    private static void copyChunks(OpenBackup backup, List<Path> directories) throws IOException {
        List<ChunkStore> stores = directories.stream().map(ChunkStore::at).toList();
        try {
            for (ChunkStore store : stores) {
                store.open();
            }
            backup.readChunks((name, bytes) -> {
                for (ChunkStore store : stores) {
                    store.put(name, bytes);
                }
            });
            for (ChunkStore store : stores) {
                store.force();
            }
        } finally {
            stores.forEach(ChunkStore::close);
        }
    }
}
