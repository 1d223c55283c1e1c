package org.ftqueue.it.load;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.queue.TakenItem;
import org.ftqueue.it.check.ScheduleCheck;

/** A schedule that is due every second throughout a run. Its items are judged at the end. For one thread; its methods block. */
public final class RunningSchedule {
    private static final String NAME = "each-second";
    private static final Label LABEL = Label.of("scheduled");
    private static final QueueRef QUEUE = QueueRef.of(LABEL);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int ITEMS_AT_ONCE = 500;
    private static final int MOST_VIOLATIONS = 10;

    private final List<ScheduleCheck.Pushed> items = new ArrayList<>();
    private final List<Incident> violations = new ArrayList<>();
    private Instant added = Instant.MAX;
    private List<Instant> required = List.of();
    private boolean running;

    /** Creates the queue and adds the schedule. */
    public void start(RecordingClient creator) {
        creator.create(LABEL.toString());
        creator.library()
                .addSchedule(new ScheduleDefinition(NAME, Timetable.every(INTERVAL), LABEL, Item.of("tick")))
                .join();
        added = Instant.now();
        running = true;
    }

    /**
     * Waits for one more due time, removes the schedule, and empties its queue. All nodes must run. Does nothing a second time.
     *
     * @param served pushes of clients since {@link #start}, which show when the schedule could run
     */
    public void finish(ClientOptions options, List<ScheduleCheck.Served> served) {
        if (!running) {
            return;
        }
        running = false;
        required = ScheduleCheck.required(served, INTERVAL.toMillis()).stream()
                .filter(added::isBefore)
                .toList();
        try (FtqClient client = FtqClient.connect(options)) {
            try {
                judge(client);
            } catch (CompletionException | ConditionTimeoutException e) {
                violations.add(
                        Incident.of("the schedule or its items did not outlast the faults: " + e.getMessage(), e));
                client.removeSchedule(NAME).exceptionally(gone -> null).join();
            }
            client.purge(QUEUE).join();
        }
    }

    private void judge(FtqClient client) {
        Instant healed = Instant.now();
        ScheduleInfo info = Awaitility.await("a due time after the last fault")
                .atMost(TIMEOUT)
                .until(
                        () -> client.schedules().join().stream()
                                .filter(each -> each.definition().name().equals(NAME))
                                .findFirst(),
                        found -> found.flatMap(ScheduleInfo::last)
                                .filter(run -> run.due().isAfter(healed))
                                .isPresent())
                .orElseThrow();
        client.removeSchedule(NAME).join();
        while (client.size(QUEUE).join() > 0) {
            client.takeItems(List.of(QUEUE), ITEMS_AT_ONCE, Duration.ZERO, TIMEOUT, "check").join().stream()
                    .map(TakenItem::item)
                    .forEach(this::add);
        }
        if (info.failures() > 0) {
            violations.add(Incident.of(info.failures() + " pushes of the schedule were rejected"));
        }
        ScheduleCheck.skipped(items, required).stream()
                .limit(MOST_VIOLATIONS)
                .map(Incident::of)
                .forEach(violations::add);
        ScheduleCheck.violations(
                        items,
                        INTERVAL.toMillis(),
                        info.pushes(),
                        info.last().orElseThrow().due())
                .stream()
                .limit(MOST_VIOLATIONS)
                .map(Incident::of)
                .forEach(violations::add);
    }

    private void add(QueuedItem item) {
        Map<String, String> attributes = item.attributes().values();
        String due = attributes.get(ScheduleDefinition.DUE_ATTRIBUTE);
        if (due == null || !NAME.equals(attributes.get(ScheduleDefinition.NAME_ATTRIBUTE))) {
            violations.add(Incident.of("item " + item.id() + " of the schedule has the attributes " + attributes));
        } else {
            items.add(new ScheduleCheck.Pushed(
                    item.id().toString(), Instant.parse(due), item.pushedAt().orElseThrow()));
        }
    }

    /** Returns what {@link #finish} found wrong, one line each. */
    public List<Incident> violations() {
        return List.copyOf(violations);
    }

    /** Returns how many items {@link #finish} checked. */
    public int checkedItems() {
        return items.size();
    }

    /** Returns how many due times no outage would have excused. */
    public int requiredItems() {
        return required.size();
    }
}
