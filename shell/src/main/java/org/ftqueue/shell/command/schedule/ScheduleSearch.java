package org.ftqueue.shell.command.schedule;

import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueCommand.Query.ListSchedules;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.internal.wire.queue.ScheduleOps;
import org.ftqueue.shell.invocation.Operations;

/** Finds one schedule in the listing. Its constructor throws {@link IllegalArgumentException} for a name that no schedule can have. */
record ScheduleSearch(String name) {
    ScheduleSearch {
        ScheduleDefinition.checkName(name);
    }

    /** Returns empty if there is none, or if the caller may not read its queue. Blocks and throws as {@code read} does. */
    Optional<ScheduleInfo> find(Function<Query, Operations.Done> read) {
        // A prefix sorts shortly before the name, so the first page nearly always decides.
        Optional<ListSchedules> next = Optional.of(new ListSchedules(name.substring(0, name.length() - 1)));
        while (next.isPresent() && next.get().after().compareTo(name) < 0) {
            ScheduleInfo.Page page = ScheduleOps.LIST_SCHEDULES.decodeReply(
                    read.apply(next.get()).applied().reply());
            for (ScheduleInfo info : page.schedules()) {
                if (info.definition().name().equals(name)) {
                    return Optional.of(info);
                }
            }
            next = page.next();
        }
        return Optional.empty();
    }
}
