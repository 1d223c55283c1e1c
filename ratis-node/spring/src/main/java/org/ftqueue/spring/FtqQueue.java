package org.ftqueue.spring;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.ftqueue.client.FtqClient;

/** As a bean, declares a queue: it is created and configured at each start. Settings that are not named stay as they are. Immutable. */
public final class FtqQueue {
    private static final OptionalLong SAME = OptionalLong.empty();

    private final Label label;
    private final List<QueueCommand.Configure> changes;

    private FtqQueue(Label label, List<QueueCommand.Configure> changes) {
        this.label = label;
        this.changes = changes;
    }

    /** Declares the queue with this label. */
    public static FtqQueue named(String label) {
        return new FtqQueue(Label.of(label), List.of());
    }

    /** Moves an item to {@code LABEL.dead} after so many failed deliveries; 0 for no limit. */
    public FtqQueue maxDeliveries(int count) {
        return with(
                Optional.of(new QueueOptions(count, Optional.empty())), SAME, Optional.empty(), OptionalInt.empty());
    }

    /** Refuses pushes while the queue holds so many items; 0 for the cluster's limit. */
    public FtqQueue maxItems(long count) {
        return with(Optional.empty(), OptionalLong.of(count), Optional.empty(), OptionalInt.empty());
    }

    /** Limits the deliveries to all workers together, such as {@code 100/s}. */
    public FtqQueue rate(String rate) {
        return with(Optional.empty(), SAME, Optional.of(Rate.parse(rate)), OptionalInt.empty());
    }

    /** Limits the jobs that run at once in all workers together; 0 for no limit. */
    public FtqQueue maxLeased(int count) {
        return with(Optional.empty(), SAME, Optional.empty(), OptionalInt.of(count));
    }

    /** Keeps acknowledged jobs with their results for this time. Zero deletes those that are kept. Needs a cluster at level 4. */
    public FtqQueue keepDone(Duration time) {
        return with(QueueCommand.Configure.keepDone(QueueRef.of(label), time.toMillis()));
    }

    private FtqQueue with(
            Optional<QueueOptions> options, OptionalLong maxItems, Optional<Rate> rate, OptionalInt maxLeased) {
        return with(new QueueCommand.Configure(
                QueueRef.of(label), options, Optional.empty(), maxItems, SAME, rate, maxLeased));
    }

    private FtqQueue with(QueueCommand.Configure change) {
        return new FtqQueue(
                label, Stream.concat(changes.stream(), Stream.of(change)).toList());
    }

    Label label() {
        return label;
    }

    void configure(FtqClient client) {
        changes.forEach(change -> Blocking.get(client.configure(change)));
    }
}
