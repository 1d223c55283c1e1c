package org.ftqueue.spring;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.client.FtqClient;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;

/** The queues, schedules and workers that the application's beans declare. They are looked up at each call. Thread-safe. */
record Declarations(ConfigurableListableBeanFactory beans, FtqClient client, Bodies bodies) {
    /** Returns {@code spring.application.name}, or else the package of the application's class. */
    String application() {
        String name = String.valueOf(beans.resolveEmbeddedValue("${spring.application.name:}"));
        return name.isBlank() && AutoConfigurationPackages.has(beans)
                ? String.join(",", new TreeSet<>(AutoConfigurationPackages.get(beans)))
                : name;
    }

    List<WorkerMethod> workers() {
        return WorkerMethod.findAll(beans);
    }

    List<ScheduleDefinition> schedules() {
        return beans.getBeanProvider(FtqSchedule.class).stream()
                .map(each -> each.definition(bodies))
                .toList();
    }

    Set<Label> queues() {
        Set<Label> queues = new TreeSet<>();
        beans.getBeanProvider(FtqQueue.class).forEach(queue -> queues.add(queue.label()));
        schedules().forEach(schedule -> queues.add(schedule.queue()));
        workers().forEach(worker -> queues.add(worker.queue()));
        return queues;
    }

    /** Creates and configures a queue. Blocks. */
    void declare(Label queue) {
        declareWithoutGroups(queue).forEach(each -> each.configureGroups(client));
    }

    private List<FtqQueue> declareWithoutGroups(Label queue) {
        try {
            Blocking.get(client.create(queue));
        } catch (RejectedException e) {
            // A full cluster also refuses to create a queue that exists, and needs its workers most.
            if (e.reason() != Reason.NO_SPACE
                    || !Blocking.get(client.id(queue).handle((id, failure) -> failure == null))) {
                throw e;
            }
        }
        List<FtqQueue> declared = beans.getBeanProvider(FtqQueue.class).stream()
                .filter(each -> each.label().equals(queue))
                .toList();
        declared.forEach(each -> each.configure(client));
        return declared;
    }

    /** As {@link #declare(Label)}, but accepts a queue that cannot become fair before its workers have shrunk it. */
    void declareForUse(Label queue) {
        List<FtqQueue> declared = declareWithoutGroups(queue);
        try {
            declared.forEach(each -> each.configureGroups(client));
        } catch (RejectedException e) {
            if (e.reason() != Reason.NO_SPACE) {
                throw e;
            }
        }
    }

    /** Adds a schedule, or replaces one that differs. Blocks. */
    void declare(ScheduleDefinition schedule) {
        QueueRef queue = QueueRef.of(schedule.queue());
        Label own = FtqSchedule.ownGroup(schedule.name());
        // The jobs of a group run one at a time, unless its queue is fair.
        if (schedule.options().group().equals(Optional.of(own))
                && Blocking.get(client.details(queue)).settings().fairness().fair()) {
            Blocking.get(client.groups(queue).set(own, GroupOverrides.NONE.withMaxLeased(1)));
        }
        try {
            Blocking.get(client.addSchedule(schedule));
        } catch (RejectedException e) {
            if (e.reason() != Reason.SCHEDULE_EXISTS) {
                throw e;
            }
            Blocking.get(client.replaceSchedule(schedule));
        }
    }
}
