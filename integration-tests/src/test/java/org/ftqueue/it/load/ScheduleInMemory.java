package org.ftqueue.it.load;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.check.ScheduleCheck;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.load.memory.MemoryCluster;

/** A schedule that is due every second, through a change of leader. */
public final class ScheduleInMemory {
    private static final Label QUEUE = Label.of("scheduled");
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TERM = Duration.ofMillis(3_500);

    private ScheduleInMemory() {}

    /** Runs it on a new cluster, and judges its items. */
    public static Verdict verdict(MemoryCluster cluster) {
        FtqClient client = cluster.connect();
        client.create(QUEUE).join();
        client.addSchedule(new ScheduleDefinition("each-second", Timetable.every(INTERVAL), QUEUE, Item.of("tick")))
                .join();
        cluster.advance(TERM);
        cluster.restart();
        cluster.advance(TERM);

        ScheduleInfo info = client.schedules().join().get(0);
        ItemPage page = client.items(QueueRef.of(QUEUE), ItemFilter.ALL, Optional.empty(), QueueCommand.Query.MAX_PAGE)
                .join();
        List<ScheduleCheck.Pushed> items = page.items().stream()
                .map(item -> new ScheduleCheck.Pushed(
                        item.id().toString(),
                        Instant.parse(item.attributes().values().getOrDefault(ScheduleDefinition.DUE_ATTRIBUTE, "")),
                        item.pushedAt().orElseThrow()))
                .toList();
        return Verdict.of(ScheduleCheck.violations(
                items,
                INTERVAL.toMillis(),
                info.pushes(),
                info.last().orElseThrow().due()));
    }
}
