package org.ftqueue.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A schedule, and what it has done.
 *
 * @param creator  whose right to push it uses; empty if it was added while access control was off
 * @param pushes   how many items it has pushed
 * @param failures at how many due times its push was rejected
 * @param next     the next {@link #NEXT_TIMES} due times; none if it is paused, or if the node that answers does not know the zone
 * @param last     empty before the first due time
 * @param fromFile whether a file of definitions has declared it
 * @param paused   whether it skips its due times until it is resumed
 */
public record ScheduleInfo(
        ScheduleDefinition definition,
        String creator,
        long pushes,
        long failures,
        List<Instant> next,
        Optional<Run> last,
        boolean fromFile,
        boolean paused) {

    /** How many due times a listing has for each schedule. */
    public static final int NEXT_TIMES = 3;

    public ScheduleInfo {
        next = List.copyOf(next);
    }

    /**
     * The result of one due time.
     *
     * @param item    the id of the pushed item; empty if the push was rejected
     * @param failure why it was rejected, as one line; empty if it was not
     */
    public record Run(Instant due, Optional<ItemId> item, String failure) {}

    /**
     * Schedules in the order of their names.
     *
     * @param more whether others follow the last one
     */
    public record Page(List<ScheduleInfo> schedules, boolean more) {
        /** Most schedules of one page, so that their items fit a reply. */
        public static final int MAX_SCHEDULES = 50;

        public Page {
            schedules = List.copyOf(schedules);
            if (more && schedules.isEmpty()) {
                throw new IllegalArgumentException("only the last page of schedules can be empty");
            }
        }

        /** Returns the query for the following page; empty after the last one. */
        public Optional<QueueCommand.Query.ListSchedules> next() {
            return more
                    ? Optional.of(new QueueCommand.Query.ListSchedules(
                            schedules.get(schedules.size() - 1).definition().name()))
                    : Optional.empty();
        }
    }
}
