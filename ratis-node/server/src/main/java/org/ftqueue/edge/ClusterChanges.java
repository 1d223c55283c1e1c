package org.ftqueue.edge;

import java.util.concurrent.CompletableFuture;
import org.ftqueue.api.Outcome;
import org.ftqueue.internal.cluster.ClusterChange;

/** Who carries out what operators want. */
@FunctionalInterface
public interface ClusterChanges {
    /**
     * Any thread; returns at once. The future never completes exceptionally. When it is applied, the change is effective,
     * and the reply is the membership then.
     */
    CompletableFuture<Outcome> carryOut(ClusterChange change);
}
