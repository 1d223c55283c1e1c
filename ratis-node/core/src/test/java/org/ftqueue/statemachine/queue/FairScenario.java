package org.ftqueue.statemachine.queue;

import static org.ftqueue.statemachine.queue.PagedQueue.JOBS;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.LeasedItem;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.GroupOps;

/** The verbs of tests of the fair queue {@code jobs}. The body of an item begins with the name of its group, which is empty for none. */
abstract class FairScenario extends JobScenario {
    static final Fairness.Change FAIR = Fairness.Change.NONE.withFair(true);

    FairScenario() {
        this(Level.NEWEST);
    }

    FairScenario(Level level) {
        super(level);
    }

    static QueueCommand configuring(Fairness.Change change) {
        return QueueCommand.Configure.fairness(JOBS, change);
    }

    void configure(Fairness.Change change) {
        queue.apply(configuring(change));
    }

    void override(String group, GroupOverrides overrides) {
        queue.apply(new QueueCommand.SetGroup(JOBS, Label.of(group), overrides));
    }

    static PushOptions in(String group) {
        return group.isEmpty() ? PushOptions.NONE : PushOptions.NONE.inGroup(Label.of(group));
    }

    static QueueCommand.Push pushing(String group, int count, int bytes) {
        return new QueueCommand.Push(JOBS, Collections.nCopies(count, Arrays.copyOf(Item.of(group), bytes)), in(group));
    }

    static QueueCommand.Push expiring(String group, int count, long millis) {
        return new QueueCommand.Push(
                JOBS, Collections.nCopies(count, Item.of("old")), in(group).expiringAfter(millis));
    }

    void push(String group, int count) {
        queue.apply(pushing(group, count, 8));
    }

    static String groupOf(byte[] body) {
        return new String(body, StandardCharsets.UTF_8).trim();
    }

    static List<String> groupsOf(List<LeasedItem> items) {
        return items.stream().map(item -> groupOf(item.item())).toList();
    }

    void acknowledge(List<LeasedItem> items) {
        queue.apply(new QueueCommand.Transaction(items.stream()
                .<QueueCommand>map(item -> new QueueCommand.Acknowledge(item.lease()))
                .toList()));
    }

    /** Takes and acknowledges up to so many items, one after the other, and returns their groups. */
    List<String> work(int count) {
        List<LeasedItem> done = new ArrayList<>();
        for (List<LeasedItem> next = queue.take(1);
                !next.isEmpty();
                next = done.size() < count ? queue.take(1) : List.of()) {
            acknowledge(next);
            done.addAll(next);
        }
        return groupsOf(done);
    }

    List<GroupInfo> groups() {
        return read(GroupOps.LIST_GROUPS, new Query.ListGroups(JOBS, Query.MAX_PAGE, Optional.empty()))
                .groups();
    }
}
