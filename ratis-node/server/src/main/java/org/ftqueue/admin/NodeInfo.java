package org.ftqueue.admin;

import java.util.Optional;
import java.util.UUID;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;

/**
 * What a node says when it is asked who it is.
 *
 * @param clusterId  empty until the cluster is founded
 * @param levels     of its cluster and of its version
 * @param membership who belongs to the cluster; a node that waits to be added names itself too
 */
public record NodeInfo(
        NodeId node, String cluster, Optional<UUID> clusterId, NodeLevels levels, Membership membership) {}
