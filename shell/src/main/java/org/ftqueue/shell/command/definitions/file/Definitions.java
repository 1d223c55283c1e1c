package org.ftqueue.shell.command.definitions.file;

import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import org.ftqueue.api.Label;
import org.ftqueue.api.Rights;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.internal.wire.queue.SettingValues;

/**
 * The contents of a file of definitions. The maps must not be changed.
 *
 * @param queues only the settings that the file gives
 * @param grants without {@code admin}, and none of them empty
 * @param ownsGrants whether the file has the key {@code grants}; without it, all rights stay
 * @param warnings about texts that are valid but probably not meant, each with its line
 */
public record Definitions(
        Scope scope,
        SortedMap<Label, SettingValues> queues,
        SortedMap<String, ScheduleDefinition> schedules,
        SortedMap<Holder, Rights> grants,
        boolean ownsGrants,
        List<String> warnings) {
    /** Python's workers mark their periodic tasks with this attribute, and remove those that no worker declares. */
    private static final String OF_WORKERS = "ftqueue.declared";

    /** Makes definitions that were not read from a file. */
    public Definitions(
            Scope scope,
            SortedMap<Label, SettingValues> queues,
            SortedMap<String, ScheduleDefinition> schedules,
            SortedMap<Holder, Rights> grants,
            boolean ownsGrants) {
        this(scope, queues, schedules, grants, ownsGrants, List.of());
    }

    /** A client, and the pattern of queues on which it has rights. */
    public record Holder(String client, String pattern) implements Comparable<Holder> {
        private static final Comparator<Holder> ORDER =
                Comparator.comparing(Holder::client).thenComparing(Holder::pattern);

        @Override
        public int compareTo(Holder other) {
            return ORDER.compare(this, other);
        }
    }

    /** Returns whether a schedule is a periodic task of Python or Django. */
    public static boolean isPeriodicTask(ScheduleDefinition schedule) {
        return schedule.options().attributes().values().containsKey(OF_WORKERS);
    }
}
