package org.ftqueue.offline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.Identity;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.node.NodeStartException;
import org.ftqueue.node.backup.OpenBackup;
import org.ftqueue.ordering.raft.chunk.ChunkStore;
import org.ftqueue.statemachine.Replica;

/** New clusters out of backups. */
public final class Restore {

    private Restore() {}

    /**
     * How the new cluster differs from the backup.
     *
     * @param paused whether all queues begin paused
     * @param admin  a client that becomes admin; this turns access control on
     */
    public record Changes(boolean paused, Optional<String> admin) {
        public static final Changes NONE = new Changes(false, Optional.empty());
    }

    /** As {@link #of(OpenBackup, ClusterConfig, Changes)}, without changes. */
    public static ClusterSeed of(OpenBackup backup, ClusterConfig config) {
        return of(backup, config, Changes.NONE);
    }

    /**
     * The cluster of this configuration, beginning with the state of a backup. Called with equal arguments on several
     * machines, it gives members of one cluster.
     *
     * @param backup is used up, so the result can be written only once; must be open until then
     * @throws NodeStartException if the changes are impossible
     */
    public static ClusterSeed of(OpenBackup backup, ClusterConfig config, Changes changes) {
        UUID origin = change(backup, changes);
        List<Member> members = config.nodes().stream()
                .map(node -> new Member(node.id(), 1, node.endpoints()))
                .toList();
        return new ClusterSeed(
                config.name(), origin, members, backup.state(), directories -> copyChunks(backup, directories));
    }

    /** Returns the origin of the cluster's id. Each change alters it, so that nodes with different states never form one cluster. */
    private static UUID change(OpenBackup backup, Changes changes) {
        Replica state = backup.state();
        UUID origin = backup.header().backupId();
        if (state.raiseRestored()) {
            origin = derived(origin, "raised to level " + Replica.RESTORED_LEVEL.number());
        }
        if (changes.paused()) {
            state.restoredQueues().pauseAll();
            origin = derived(origin, "paused");
        }
        boolean controlled = state.isAccessControlled();
        Optional<String> admin = changes.admin()
                .filter(name ->
                        !controlled || state.forCaller(Identity.client(name)).adminRefusal() != null);
        if (admin.isPresent()) {
            makeAdmin(state, admin.get());
            origin = derived(origin, "admin " + admin.get());
        }
        return origin;
    }

    private static void makeAdmin(Replica state, String name) {
        var grant = new AccessCommand.Grant(new AccessGrant(name, Rights.of(Right.ADMIN), AccessGrant.EVERY_QUEUE));
        for (AccessCommand command : List.of(grant, new AccessCommand.Enable())) {
            if (state.changeRestoredAccess(Identity.node("restore"), AccessCodec.encode(command))
                    instanceof Outcome.Rejected refusal) {
                throw new NodeStartException("'" + name + "' cannot become admin: " + refusal.hint());
            }
        }
    }

    private static UUID derived(UUID origin, String change) {
        return UUID.nameUUIDFromBytes((origin + " " + change).getBytes(StandardCharsets.UTF_8));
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
