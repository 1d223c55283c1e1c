package org.ftqueue.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.Dice;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.GroupOverrides;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Rate;

/**
 * Says whether the queues of the jobs of one run are fair, and how their groups behave.
 *
 * @param groups    how many groups push, in place of those that the jobs have drawn; 0 for items without a group
 * @param runItems  how many items in a row have the same group
 * @param overrides whether the first group has the first priority and one lease, and the second the last priority and a rate
 * @param late      whether the queues become fair only when they have their backlog
 */
record Tenants(Fairness fairness, int groups, int runItems, boolean overrides, boolean fairDeadLetters, boolean late) {
    /** No queue is fair, not even by a random command. */
    static final Tenants NONE = new Tenants(Fairness.NONE, 0, 1, false, false, false);

    private static final Label FIRST = Label.of("g0");
    private static final Label SECOND = Label.of("g1");

    static Tenants draw(Dice dice) {
        Fairness fairness = new Fairness(
                true,
                dice.oneOf(0, 0, 1, 10),
                dice.oneOf(Rate.NONE, Rate.NONE, Rate.perSecond(2), Rate.perSecond(50)),
                dice.oneOf(0, 0, 0, 500));
        Tenants fair = new Tenants(
                fairness,
                dice.oneOf(0, 1, 3, 20, 200),
                dice.oneOf(1, 1, 700),
                dice.percent(30),
                dice.percent(20),
                false);
        return dice.percent(50) ? fair : NONE;
    }

    boolean fair() {
        return fairness.fair();
    }

    /** Returns the commands that make a queue fair. */
    List<QueueCommand> setUp(Label label) {
        QueueRef queue = QueueRef.of(label);
        List<QueueCommand> commands = new ArrayList<>();
        if (fair()) {
            commands.add(limit(queue, fairness));
        }
        if (overrides) {
            commands.add(new QueueCommand.SetGroup(
                    queue, FIRST, GroupOverrides.NONE.withPriority(1).withMaxLeased(1)));
            commands.add(new QueueCommand.SetGroup(
                    queue, SECOND, GroupOverrides.NONE.withPriority(5).withRate(Rate.perSecond(20))));
        }
        if (fairDeadLetters) {
            Label dead = QueueOptions.DEFAULT.deadLettersOf(label).orElseThrow();
            commands.add(new QueueCommand.Create(dead));
            commands.add(new QueueCommand.SetOptions(QueueRef.of(dead), new QueueOptions(0, Optional.of(dead))));
            commands.add(QueueCommand.Configure.fairness(QueueRef.of(dead), Fairness.Change.NONE.withFair(true)));
        }
        return commands;
    }

    /** Returns the commands after which no limit slows the drain of a queue. */
    List<QueueCommand> liftLimits(QueueRef queue) {
        return fair()
                ? List.of(
                        limit(queue, Fairness.NONE),
                        new QueueCommand.UnsetGroup(queue, FIRST),
                        new QueueCommand.UnsetGroup(queue, SECOND))
                : List.of();
    }

    private static QueueCommand limit(QueueRef queue, Fairness limits) {
        return QueueCommand.Configure.fairness(
                queue,
                Fairness.Change.NONE
                        .withFair(true)
                        .withGroupMaxLeased(limits.groupMaxLeased())
                        .withGroupRate(limits.groupRate())
                        .withGroupMaxItems(limits.groupMaxItems()));
    }
}
