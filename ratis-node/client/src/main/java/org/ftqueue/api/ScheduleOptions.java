package org.ftqueue.api;

import java.util.Map;

/** Checks the options with which a schedule pushes. */
final class ScheduleOptions {
    /** More than the two attributes take that the cluster adds. */
    private static final int ADDED_BYTES = 256;

    private ScheduleOptions() {}

    /** Throws {@link IllegalArgumentException} unless every run can be pushed with them. */
    static void check(PushOptions options, int itemBytes) {
        Map<String, String> attributes = options.attributes().values();
        int mostBytes = ScheduleDefinition.MAX_ITEM_BYTES - ADDED_BYTES;
        if (options.delayMillis() > 0
                || options.dueAt().isPresent()
                || options.key().isPresent()
                || options.batch().isPresent()
                || options.replace()) {
            throw new IllegalArgumentException(
                    "a schedule takes only attributes, a time to live, a group and a unique key");
        } else if (attributes.size() > Attributes.MAX_COUNT - 2
                || attributes.containsKey(ScheduleDefinition.NAME_ATTRIBUTE)
                || attributes.containsKey(ScheduleDefinition.DUE_ATTRIBUTE)) {
            throw new IllegalArgumentException("the cluster sets the attributes '" + ScheduleDefinition.NAME_ATTRIBUTE
                    + "' and '" + ScheduleDefinition.DUE_ATTRIBUTE + "' of a schedule; give at most "
                    + (Attributes.MAX_COUNT - 2) + " others");
        } else if (!attributes.isEmpty() && itemBytes + options.attributes().storedBytes() > mostBytes) {
            throw new IllegalArgumentException(
                    "item and attributes of a schedule have at most " + mostBytes + " bytes together");
        }
    }
}
