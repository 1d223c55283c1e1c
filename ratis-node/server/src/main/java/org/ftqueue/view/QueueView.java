package org.ftqueue.view;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.ftqueue.api.Diagnosis;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueueOutcomes;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.QueueTraffic;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.RecentJobs.Attempts;
import org.ftqueue.api.RecentJobs.Percentiles;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.internal.wire.queue.SettingTable.Setting;

/** A queue in {@code ftq queue show} and {@code list}, and in the console. */
public final class QueueView {
    private QueueView() {}

    /** Returns the fields of a queue. The settings stand in three places, because each release has added its columns at the end. */
    public static View<QueueDetails> create() {
        View<RecentJobs.Task> task = task();
        return new View<QueueDetails>()
                .field("id", queue -> queue.summary().id())
                .field("label", queue -> queue.summary().label())
                .field("size", queue -> queue.summary().size())
                .field("leased", QueueDetails::leased)
                .field("delayed", QueueDetails::delayed)
                .field("dead", QueueDetails::dead)
                .field("oldestReadyMillis", queue -> new View.Millis(queue.oldestReadyMillis()))
                .field("bytes", queue -> queue.summary().bytes())
                .field("pushed", queue -> queue.summary().pushed())
                .field("popped", queue -> queue.summary().popped())
                .field("maxDeliveries", queue -> queue.options().maxDeliveries())
                .field(
                        "deadLetters",
                        queue -> queue.options().deadLettersOf(queue.summary().label()))
                .include(QueueDetails::traffic, traffic())
                .include(QueueDetails::settings, settings(level -> !level.isAbove(Level.FOURTH)))
                .include(QueueDetails::outcomes, outcomes())
                .include(QueueDetails::settings, settings(Level.FIFTH::equals))
                .field("groups", QueueDetails::groups)
                .field("cancelled", queue -> queue.outcomes().cancelled())
                .include(Function.identity(), times())
                .field(
                        "tasks",
                        queue -> queue.traffic().jobs().tasks().stream()
                                .map(task::of)
                                .toList())
                .field("unconverted", QueueDetails::unconverted)
                .include(QueueDetails::settings, settings(level -> level.isAbove(Level.FIFTH)))
                .field("heldGroups", QueueDetails::heldGroups)
                .field("diagnosis", queue -> queue.traffic().diagnosis().map(QueueView::diagnosis));
    }

    /** Returns the names of the fields that a list of queues has, in their order there. */
    public static List<String> listed() {
        List<String> names = List.copyOf(create().fields().keySet());
        List<String> order = new ArrayList<>(List.of(
                "id", "label", "size", "bytes", "pushed", "popped", "leased", "delayed", "dead", "oldestReadyMillis"));
        order.addAll(names.subList(names.indexOf("waiting"), names.indexOf("groups")));
        order.addAll(List.of("cancelled", "maxDeliveries", "deadLetters"));
        order.addAll(settings(level -> level.isAbove(Level.FIFTH)).fields().keySet());
        order.add("heldGroups");
        return order;
    }

    /** Returns the waiting consumers and the rates, of one queue or of all. */
    public static View<QueueTraffic> traffic() {
        return new View<QueueTraffic>()
                .field("waiting", QueueTraffic::waiting)
                .field("pushesPerSecond", traffic -> rate(traffic.pushesPerSecond()))
                .field("popsPerSecond", traffic -> rate(traffic.popsPerSecond()));
    }

    /** Returns the outcomes except {@code cancelled}, whose column comes later. */
    public static View<QueueOutcomes> outcomes() {
        return new View<QueueOutcomes>()
                .field("acknowledged", QueueOutcomes::acknowledged)
                .field("failed", QueueOutcomes::failed)
                .field("deadLettered", QueueOutcomes::deadLettered)
                .field("dropped", QueueOutcomes::dropped)
                .field("done", QueueOutcomes::done)
                .field("doneEvicted", QueueOutcomes::doneEvicted);
    }

    /** Returns the settings that came with these levels. The pause counts as a setting of level 4. */
    public static View<QueueSettings> settings(Predicate<Level> levels) {
        View<QueueSettings> view = new View<>();
        if (levels.test(Level.FOURTH)) {
            view.field("paused", QueueSettings::paused);
        }
        for (Setting setting : SettingTable.settings()) {
            if (levels.test(setting.row().level())) {
                view.field(setting.row().name(), settings -> value(setting, settings));
            }
        }
        return view;
    }

    /** Returns the recent percentiles of wait and run time, and the estimated time until the queue is empty. */
    public static View<QueueDetails> times() {
        View<QueueDetails> view = new View<>();
        for (String name : List.of("waitP50", "waitP95", "waitP99", "runP50", "runP95", "runP99", "drain")) {
            view.field(
                    name + "Millis",
                    queue -> millis(queue.times().getOrDefault(name + "Millis", OptionalLong.empty())));
        }
        return view;
    }

    /** Returns the recent attempts of one task. */
    public static View<RecentJobs.Task> task() {
        return new View<RecentJobs.Task>()
                .field("task", task -> View.unlessEmpty(task.name()))
                .include(RecentJobs.Task::attempts, attempts());
    }

    /** Returns the recent attempts of one worker. */
    public static View<RecentJobs.Worker> worker() {
        return new View<RecentJobs.Worker>()
                .field("identity", worker -> View.unlessEmpty(worker.identity()))
                .field("worker", worker -> View.unlessEmpty(worker.name()))
                .field("idleMillis", RecentJobs.Worker::idleMillis)
                .include(RecentJobs.Worker::attempts, attempts());
    }

    /** Returns a diagnosis as an object. */
    public static Object diagnosis(Diagnosis diagnosis) {
        return new View<Diagnosis>()
                .field("cause", Diagnosis::cause)
                .field("text", Diagnosis::text)
                .field("healthy", Diagnosis::healthy)
                .field("stuck", Diagnosis::isStuck)
                .field("stillMillis", Diagnosis::stillMillis)
                .of(diagnosis);
    }

    /** The rate has three decimals, so that one job in ten minutes does not look like none. */
    private static View<Attempts> attempts() {
        return new View<Attempts>()
                .field("perSecond", attempts -> rounded(attempts.perSecond(), 3))
                .field("acknowledged", Attempts::acknowledged)
                .field("failed", Attempts::failed)
                .field("runP50Millis", runTime(Percentiles::p50Millis))
                .field("runP95Millis", runTime(Percentiles::p95Millis))
                .field("runP99Millis", runTime(Percentiles::p99Millis))
                .field("runMaxMillis", runTime(Percentiles::maxMillis));
    }

    private static Object value(Setting setting, QueueSettings settings) {
        Object value = setting.in(settings);
        return switch (setting.row().kind()) {
            case SWITCH, COUNT, BYTES -> value;
            case MILLIS -> new View.Millis(((Number) value).longValue());
            case RATE, KEY, TIME, ATTRIBUTES, LABEL -> setting.isSetIn(settings) ? value : Optional.empty();
        };
    }

    private static Function<Attempts, ?> runTime(ToLongFunction<Percentiles> figure) {
        return attempts -> millis(attempts.runTime().known(figure));
    }

    private static Optional<View.Millis> millis(OptionalLong value) {
        return value.isPresent() ? Optional.of(new View.Millis(value.getAsLong())) : Optional.empty();
    }

    private static Optional<BigDecimal> rate(OptionalDouble perSecond) {
        return perSecond.isPresent() ? Optional.of(rounded(perSecond.getAsDouble(), 1)) : Optional.empty();
    }

    private static BigDecimal rounded(double value, int decimals) {
        return BigDecimal.valueOf(value).setScale(decimals, RoundingMode.HALF_UP);
    }
}
