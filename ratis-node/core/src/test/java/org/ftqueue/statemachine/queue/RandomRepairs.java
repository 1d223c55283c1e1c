package org.ftqueue.statemachine.queue;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.JobCommand;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Seen;
import org.ftqueue.api.SeenJob;

/** The part of {@link RandomCommands} that repairs the failed jobs of the last listing that had any. */
final class RandomRepairs {
    /** A time at which no job was pushed or has failed. */
    static final long NEVER_LISTED_MILLIS = 1;

    private final Random random;
    private final RandomCommands commands;
    private QueueRef queue = QueueRef.of(1);
    private List<QueuedItem> failed = List.of();
    private boolean recent;

    RandomRepairs(Random random, RandomCommands commands) {
        this.random = random;
        this.commands = commands;
    }

    void listed(QueueRef listed, ItemPage page) {
        List<QueuedItem> jobs =
                page.items().stream().filter(job -> job.failure().isPresent()).toList();
        if (!jobs.isEmpty()) {
            queue = listed;
            failed = jobs;
            recent = true;
        }
    }

    /** Most repairs follow their listing closely, since few jobs stay as they are for long. */
    boolean isNext() {
        return random.nextInt(recent ? 6 : 100) == 0;
    }

    Repair command() {
        recent = false;
        boolean anyRetrying = failed.stream().anyMatch(job -> job.state() == ItemState.DELAYED);
        Repair.Action action = anyRetrying && random.nextBoolean()
                ? Repair.Action.DELETE_RETRYING
                : commands.oneOf(List.of(Repair.Action.values()));
        RandomCommands.Known other = commands.known();
        return new Repair(
                failed.isEmpty() ? other.queue() : queue,
                action,
                Stream.generate(() -> seen(other.id()))
                        .limit(1L + random.nextInt(3))
                        .map(seen -> action.deletes()
                                ? new Repair.Target(seen)
                                : new Repair.Target(seen, commands.items().get(0)))
                        .toList());
    }

    /** Returns a delete, a cancel or a retry of the jobs of a repair, mostly in the state in which they were listed. */
    IfUnchanged ifUnchanged() {
        Repair repair = command();
        List<ItemId> ids = repair.ids();
        return new IfUnchanged(
                new Seen.Jobs(repair.jobs().stream()
                        .map(job -> new Seen.Job(job.seen(), stateOf(job.seen().id())))
                        .toList()),
                commands.oneOf(List.<QueueCommand>of(
                        new QueueCommand.DeleteItems(repair.queue(), ids),
                        new QueueCommand.RetryItems(repair.queue(), ids),
                        new JobCommand.RetryFromStart(repair.queue(), ids),
                        new JobCommand.Cancel(repair.queue(), ids))));
    }

    private ItemState stateOf(ItemId id) {
        return failed.stream()
                .filter(job -> job.id().equals(id) && job.state() != ItemState.DONE && random.nextInt(8) > 0)
                .map(QueuedItem::state)
                .findFirst()
                .orElse(ItemState.READY);
    }

    private SeenJob seen(ItemId other) {
        if (failed.isEmpty()) {
            return new SeenJob(other, NEVER_LISTED_MILLIS, 0);
        }
        SeenJob seen = SeenJob.of(commands.oneOf(failed));
        return switch (random.nextInt(8)) {
            case 0 -> new SeenJob(seen.id(), NEVER_LISTED_MILLIS, seen.failedAtMillis());
            case 1 -> new SeenJob(seen.id(), seen.pushedAtMillis(), NEVER_LISTED_MILLIS);
            default -> seen;
        };
    }
}
