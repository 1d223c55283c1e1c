package org.ftqueue.spring;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.AddSchedule;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.client.FtqClient;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an application's schedules equal to its {@link FtqSchedule} beans, by the rounds of Python's {@code _periodic.py}. A schedule's
 * attribute {@code ftqueue.spring} has a random confirmation, the digest of the definition, and the application's name.
 *
 * <ul>
 *   <li>A starting instance stores its definitions. In each round it renews their confirmations, and adds those that are missing.
 *   <li>A schedule is abandoned when its confirmation has not changed for six rounds. Instances count their own rounds, so neither a wrong
 *       clock nor an outage ages a schedule.
 *   <li>An instance replaces an abandoned schedule that it declares, and removes one of its application and queues that it does not.
 *   <li>Rounds leave a schedule alone that has no such attribute, or that a file of definitions has declared. They remove no paused one.
 * </ul>
 *
 * <p>Python's attributes are not shared, since its workers would remove the schedules of a stopped application. For one thread at a time.
 */
final class DeclaredSchedules {
    private static final Log LOG = LogFactory.getLog(FtqSchedule.class);
    private static final String MARK = "ftqueue.spring";
    private static final int ABANDONED_AFTER_ROUNDS = 6;
    private static final int TOKEN_LENGTH = 8;

    private final Declarations declarations;
    private final FtqClient client;
    private final String application;
    private final List<ScheduleDefinition> beans;
    private final Set<Label> queues;

    /** The beans that the cluster has accepted, by name. */
    private final Map<String, ScheduleDefinition> declared = new HashMap<>();

    private Map<String, Seen> seen = Map.of();
    private @Nullable Map<String, ScheduleInfo> atStart;

    /** A schedule's mark, and for how many rounds it has not changed. */
    private record Seen(String mark, int rounds) {
        String application() {
            return mark.replaceFirst("^\\S+ \\S+ ", "");
        }
    }

    /** @param workers those that this instance runs */
    DeclaredSchedules(Declarations declarations, List<WorkerMethod> workers) {
        this.declarations = declarations;
        this.client = declarations.client();
        this.application = declarations.application();
        this.beans = declarations.schedules();
        this.queues = new HashSet<>();
        beans.forEach(each -> queues.add(each.queue()));
        workers.forEach(each -> queues.add(each.queue()));
    }

    List<ScheduleDefinition> beans() {
        return beans;
    }

    /** Stores a bean's schedule at the start, in place of any other of that name. With the same times, no due time is lost. Blocks. */
    void declare(ScheduleDefinition bean) {
        if (atStart == null) {
            atStart = list();
        }
        ScheduleInfo stored = atStart.get(bean.name());
        boolean isStored = stored != null
                && (isFrom(bean, markOf(stored)) || stored.definition().equals(bean));
        try {
            declarations.declare(stored != null && stored.fromFile() ? bean : confirmed(bean));
        } catch (RejectedException e) {
            // Only the confirmation is missing then, and the rounds renew that.
            if (e.reason() != Reason.NO_SPACE || !isStored) {
                throw e;
            }
        }
        declared.put(bean.name(), bean);
        if (stored != null && !isStored) {
            LOG.info("the application has replaced a schedule that differed: " + bean);
        }
    }

    /** Runs one round, and logs what fails. Blocks. */
    void runRound() {
        atStart = null;
        if (queues.isEmpty()) {
            return;
        }
        try {
            Map<String, ScheduleInfo> stored = list();
            age(stored);
            boolean allStored = beans.stream().allMatch(each -> declared.containsKey(each.name()));
            for (ScheduleDefinition bean : declared.values()) {
                allStored &= confirm(bean, stored.get(bean.name()));
            }
            // A renamed schedule must not go before its successor has come.
            if (allStored) {
                stored.values().forEach(this::removeIfAbandoned);
            }
        } catch (RuntimeException | Error e) {
            if ((!beans.isEmpty() || !seen.isEmpty()) && !Thread.currentThread().isInterrupted()) {
                LOG.warn("the schedules cannot be updated, which is tried again: " + e.getMessage());
            }
        }
    }

    private Map<String, ScheduleInfo> list() {
        return Blocking.get(client.schedules()).stream()
                .collect(Collectors.toMap(each -> each.definition().name(), each -> each));
    }

    private void age(Map<String, ScheduleInfo> stored) {
        Map<String, Seen> now = new HashMap<>();
        stored.forEach((name, schedule) -> {
            String mark = markOf(schedule);
            Seen before = seen.get(name);
            if (!mark.isEmpty() && !schedule.fromFile()) {
                now.put(name, new Seen(mark, before != null && before.mark.equals(mark) ? before.rounds + 1 : 0));
            }
        });
        seen = now;
    }

    /** Returns false if the cluster has refused it. */
    private boolean confirm(ScheduleDefinition bean, @Nullable ScheduleInfo stored) {
        Seen last = seen.get(bean.name());
        if (stored == null) {
            // It exists if another instance was faster, or if this one lacks the right to list it.
            return change(bean.name(), client.addSchedule(confirmed(bean)));
        }
        // A confirmation that has just changed needs no other, so many instances write little more than one.
        return last == null
                || last.rounds < (isFrom(bean, last.mark) ? 1 : ABANDONED_AFTER_ROUNDS)
                || change(bean.name(), client.replaceSchedule(confirmed(bean)));
    }

    private void removeIfAbandoned(ScheduleInfo stored) {
        String name = stored.definition().name();
        Seen last = seen.get(name);
        if (last != null
                && last.rounds >= ABANDONED_AFTER_ROUNDS
                && last.application().equals(application)
                && queues.contains(stored.definition().queue())
                && !declared.containsKey(name)
                && !stored.paused()
                && change(name, client.removeSchedule(name))) {
            LOG.info("schedule '" + name + "' is removed, since no instance of the application declares it any more");
        }
    }

    /** Returns false, with a warning, if the cluster refuses it. The other schedules must still be confirmed. */
    private static boolean change(String name, CompletableFuture<?> request) {
        try {
            Blocking.get(request);
        } catch (RejectedException e) {
            if (e.reason() != Reason.SCHEDULE_EXISTS && e.reason() != Reason.NO_SUCH_SCHEDULE) {
                LOG.warn("schedule '" + name + "' cannot be updated, which is tried again: " + e.getMessage());
                return false;
            }
        }
        return true;
    }

    /** Returns the bean's schedule with a new confirmation, if its limits leave space for that. */
    private ScheduleDefinition confirmed(ScheduleDefinition bean) {
        String mark = token(UUID.randomUUID()) + origin(bean);
        try {
            return new ScheduleDefinition(
                    bean.name(),
                    bean.timetable(),
                    bean.queue(),
                    bean.item(),
                    bean.options().withAttribute(MARK, mark));
        } catch (IllegalArgumentException full) {
            LOG.warn("schedule " + bean + " has no space for the attribute " + MARK
                    + ", so it will stay when its bean is removed: " + full.getMessage());
            return bean;
        }
    }

    /** A comparison of definitions would not do, since the cluster rewrites some cron expressions. */
    private boolean isFrom(ScheduleDefinition bean, String mark) {
        return mark.endsWith(origin(bean));
    }

    private String origin(ScheduleDefinition bean) {
        return " " + token(UUID.nameUUIDFromBytes(QueueOps.encode(new AddSchedule(bean, false)))) + " " + application;
    }

    private static String token(UUID bits) {
        return bits.toString().substring(0, TOKEN_LENGTH);
    }

    private static String markOf(ScheduleInfo stored) {
        return stored.definition().options().attributes().values().getOrDefault(MARK, "");
    }
}
