package org.ftqueue.offline;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.node.NodeStartException;

/** Which cluster the data directories on this machine belong to. Their nodes may run. */
public final class StoredClusterId {
    private StoredClusterId() {}

    /** Empty before the cluster is founded, and while the directories disagree, as they do during a recovery. */
    public static Optional<UUID> of(ClusterConfig config) {
        Set<UUID> ids = all(config);
        return ids.size() == 1 ? Optional.of(ids.iterator().next()) : Optional.empty();
    }

    /** Returns the ids of all directories that have one. */
    public static Set<UUID> all(ClusterConfig config) {
        Set<UUID> ids = new HashSet<>();
        for (NodeConfig node : config.nodes()) {
            try {
                NodeIdentity.read(config.dataOf(node.id())).clusterId().ifPresent(ids::add);
            } catch (IOException | NodeStartException unreadable) {
                // The node says so when it is started; the others can be used meanwhile.
            }
        }
        return ids;
    }
}
