package org.ftqueue.statemachine.queue;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Configure;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;
import org.jspecify.annotations.Nullable;

/** The part of {@link RandomCommands} that begins at level 5: fair queues, and the limits and overrides of their groups. */
final class RandomFairness {
    private static final List<Rate> RATES =
            List.of(Rate.NONE, Rate.NONE, new Rate(1, 1_000), new Rate(1, 5_000), new Rate(7, 1_000));

    private final Random random;
    private final RandomCommands commands;
    private QueueRef lastFair = QueueRef.of(1);

    /** A queue that the last command has emptied, to make it fair. */
    private @Nullable QueueRef emptied;

    RandomFairness(Random random, RandomCommands commands) {
        this.random = random;
        this.commands = commands;
    }

    /** Returns whether the next command must be one of these. */
    boolean goesOn() {
        return emptied != null;
    }

    void answered(QueueCommand step) {
        if (step instanceof Configure change && change.fairness().fair().orElse(false)) {
            lastFair = change.queue();
        }
    }

    QueueCommand command() {
        int dice = random.nextInt(20);
        QueueRef empty = emptied;
        emptied = null;
        if (empty != null) {
            return Configure.fairness(empty, limits().withFair(dice > 1));
        } else if (dice < 3) {
            emptied = commands.queue();
            return new QueueCommand.Purge(emptied);
        } else if (dice < 6) {
            return Configure.fairness(commands.queue(), limits().withFair(dice > 3));
        } else if (dice < 11) {
            return Configure.fairness(queue(), limits());
        }
        return dice < 17
                ? new QueueCommand.SetGroup(queue(), commands.group(), overrides())
                : new QueueCommand.UnsetGroup(queue(), commands.group());
    }

    /** Returns a command of level 6. Most pauses end soon, or few items would be delivered. */
    QueueCommand onOneGroup() {
        QueueRef queue = queue();
        Label group = commands.group();
        return switch (random.nextInt(8)) {
            case 0 -> new PauseGroup(queue, group);
            case 1 -> new PurgeGroup(queue, group, GroupStep.FIRST);
            case 2, 3 ->
                new MoveGroup(
                        queue,
                        group,
                        commands.queue(),
                        commands.count(4),
                        random.nextBoolean() ? GroupStep.FIRST : random.nextInt(40));
            default -> new ResumeGroup(queue, group);
        };
    }

    Query query() {
        return new Query.ListGroups(
                queue(),
                1 + random.nextInt(5),
                random.nextInt(4) == 0 ? Optional.of(commands.group()) : Optional.empty());
    }

    private QueueRef queue() {
        return random.nextInt(4) > 0 ? lastFair : commands.queue();
    }

    private Fairness.Change limits() {
        return new Fairness.Change(
                Optional.empty(),
                maxLeased(),
                commands.sometimes(commands.oneOf(RATES)),
                random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(Math.max(0, random.nextInt(30) - 20)));
    }

    private OptionalInt maxLeased() {
        return random.nextBoolean() ? OptionalInt.empty() : OptionalInt.of(random.nextInt(3));
    }

    private GroupOverrides overrides() {
        GroupOverrides limits =
                new GroupOverrides(maxLeased(), commands.sometimes(commands.oneOf(RATES)), OptionalInt.empty());
        return limits.equals(GroupOverrides.NONE) || random.nextInt(3) == 0
                ? limits.withPriority(1 + random.nextInt(5))
                : limits;
    }
}
