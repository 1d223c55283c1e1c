package org.ftqueue.shell.interactive;

import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueRef;
import org.ftqueue.shell.environment.ClusterChoice;

/** Finds ids of items and names of schedules, batches and groups when Tab is pressed. They are too many for the {@link ClusterSnapshot}. */
@FunctionalInterface
public interface ItemLookup {
    /** Returns the ids of the first items in each of these states. Blocks for about a second at most, and never throws. */
    List<Suggestion> ids(QueueRef queue, List<ItemState> states);

    /** Returns the names of schedules; none unless it asks a cluster. Blocks as {@link #ids} does. */
    default List<Suggestion> schedules() {
        return List.of();
    }

    /** Returns names of batches, from those that begin with this text on. Otherwise as {@link #schedules}. */
    default List<Suggestion> batches(String typed) {
        return List.of();
    }

    /** Returns the largest groups of a fair queue. Otherwise as {@link #schedules}. */
    default List<Suggestion> groups(QueueRef queue) {
        return List.of();
    }

    /** Returns a lookup that asks the cluster which {@code cluster} names at that moment; that may throw as for a command. */
    static ItemLookup in(Supplier<ClusterChoice> cluster) {
        return new ItemLookup() {
            @Override
            public List<Suggestion> ids(QueueRef queue, List<ItemState> states) {
                return BriefLook.items(cluster, queue, states);
            }

            @Override
            public List<Suggestion> schedules() {
                return BriefLook.schedules(cluster);
            }

            @Override
            public List<Suggestion> batches(String typed) {
                return BriefLook.batches(cluster, typed);
            }

            @Override
            public List<Suggestion> groups(QueueRef queue) {
                return BriefLook.groups(cluster, queue);
            }
        };
    }
}
