package org.ftqueue.statemachine;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.ChatCommand;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.SessionId;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.statemachine.chat.RandomChat;
import org.ftqueue.statemachine.queue.RandomCommands;
import org.ftqueue.statemachine.queue.RandomSqs;

/**
 * Seeded commands of every state machine. Each seed makes some kinds of command frequent and the others rare, so that two rare
 * commands meet in some seed (swarm testing: Groce et al., ISSTA 2012).
 */
public final class RandomRequests {
    /** One draw in so many starts a sequence of commands at their size limits. */
    private static final int LIMITS_EVERY = 60;

    private static final double RARE = 0.05;

    private final Random random;
    private final boolean atLimits;
    private final RandomCommands queues;
    private final CommandsAtLimits limits;
    private final RandomSqs sqs;
    private final RandomChat chat;
    private final RandomAccessCommands access;
    private final Map<Class<?>, Double> frequencies = new HashMap<>();
    private final Deque<Supplier<?>> planned = new ArrayDeque<>();

    /** @param atLimits whether commands and their answers also reach their size limits */
    public RandomRequests(Random random, boolean atLimits) {
        this.random = random;
        this.atLimits = atLimits;
        this.queues = new RandomCommands(random);
        this.limits = new CommandsAtLimits(random);
        this.sqs = new RandomSqs(random);
        this.chat = new RandomChat(random);
        this.access = new RandomAccessCommands(random);
    }

    /** A queue, chat or access command that a cluster at this level knows. */
    public Object command(Level level) {
        if (planned.isEmpty() && atLimits && random.nextInt(LIMITS_EVERY) == 0) {
            planned.addAll(
                    random.nextInt(4) == 0
                            ? chat.atLimits().stream()
                                    .<Supplier<?>>map(command -> () -> command)
                                    .toList()
                            : limits.sequence(level));
        }
        if (!planned.isEmpty()) {
            return planned.remove().get();
        }
        Object command;
        do {
            command = any(level);
        } while (random.nextDouble() > frequency(command));
        return command;
    }

    private Object any(Level level) {
        int dice = random.nextInt(100);
        if (dice < 30) {
            return chat.command();
        } else if (dice >= 85 && level.isAtLeast(Level.THIRD)) {
            return sqs.command(level);
        }
        return dice < 35 && level.isAbove(Level.FIRST) ? access.command(level) : queues.command(level);
    }

    /** Without queues, accounts and logins, nothing else happens. */
    private double frequency(Object command) {
        boolean basic = command instanceof QueueCommand.Create
                || command instanceof ChatCommand.CreateAccount
                || command instanceof ChatCommand.LogIn;
        boolean keyed = command instanceof QueueCommand.Push push
                && push.options().key().isPresent();
        return basic || keyed
                ? 1
                : frequencies.computeIfAbsent(command.getClass(), kind -> random.nextBoolean() ? 1 : RARE);
    }

    /** Lets later commands use the leases and logins of an answer. */
    public void answered(Object command, Outcome outcome) {
        if (outcome instanceof Outcome.Applied applied) {
            if (command instanceof QueueCommand queue) {
                queues.answered(queue, applied.reply());
                sqs.answered(queue, applied.reply());
                limits.answered(queue, applied.reply());
                // Schedules are rare, so a random removal would seldom find one.
                if (queue instanceof QueueCommand.AddSchedule add && random.nextBoolean()) {
                    planned.add(
                            () -> new QueueCommand.RemoveSchedule(add.schedule().name()));
                }
            } else if (command instanceof ChatCommand.LogIn logIn) {
                chat.loggedIn(logIn, applied.position());
            }
        }
    }

    /** Returns the leader's time of day after so long. */
    long dayMillisAfter(long nanos) {
        return queues.dayMillisAfter(nanos);
    }

    QueueCommand.Query queueQuery(Level level) {
        if (level.isAtLeast(Level.FOURTH) && random.nextInt(3) == 0) {
            return queues.jobQuery();
        }
        return level.isAtLeast(Level.THIRD) && random.nextBoolean() ? queues.listing(level) : queues.query();
    }

    ChatCommand.Query chatQuery() {
        return chat.query();
    }

    public static Envelope envelope(SessionId session, long number, long acknowledged, Object command) {
        if (command instanceof QueueCommand queue) {
            return Rig.request(session, number, acknowledged, queue);
        }
        return command instanceof ChatCommand chat
                ? Rig.request(session, number, acknowledged, chat)
                : Rig.request(session, number, acknowledged, (AccessCommand) command);
    }
}
