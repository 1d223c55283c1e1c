package org.ftqueue.internal.worker;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.RejectionDetail;

/**
 * Remembers the tenants whose jobs went back at a full group. Their next jobs do not wait while jobs of others succeed. Alone they do, or
 * the worker would run its whole backlog in vain at full speed. Confined to the client's thread.
 */
final class FullGroups {
    private static final int MOST_REMEMBERED = 1_000;

    /** By the group of a job that went back, the {@link #successes} at that time. */
    private final Map<Optional<Label>, Long> known = new LinkedHashMap<>();

    private long successes;

    /** Returns whether the results of other tenants would be accepted. */
    static boolean causes(Outcome.Rejected refusal) {
        RejectionDetail detail = refusal.detail().orElse(null);
        return detail instanceof RejectionDetail.GroupFull || detail instanceof RejectionDetail.LargeGroup;
    }

    /** Notes that a job of this group was acknowledged. */
    void succeeded(Optional<Label> group) {
        successes++;
        known.remove(group);
    }

    void wentBack(Optional<Label> group) {
        known.put(group, successes);
        if (known.size() > MOST_REMEMBERED) {
            known.remove(known.keySet().iterator().next());
        }
    }

    /** Returns whether a wait of this group's job would only hold up other tenants. */
    boolean holdsUpOthers(Optional<Label> group) {
        return known.getOrDefault(group, successes) < successes;
    }
}
