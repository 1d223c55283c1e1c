package org.ftqueue.shell.interactive;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ClusterChoice;

/** Finds ids of items when Tab is pressed. A queue can have millions, so they are not part of the {@link ClusterSnapshot}. */
@FunctionalInterface
public interface ItemLookup {
    /** Returns the ids of the first items in each of these states. Blocks for about a second at most, and never throws. */
    List<Suggestion> ids(QueueRef queue, List<ItemState> states);

    /** Returns a lookup that asks the cluster which {@code cluster} names at that moment; that may throw as for a command. */
    static ItemLookup in(Supplier<ClusterChoice> cluster) {
        return (queue, states) -> BriefLook.items(cluster, queue, states);
    }
}
