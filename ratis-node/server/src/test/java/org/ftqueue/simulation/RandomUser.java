package org.ftqueue.simulation;

import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.statemachine.queue.RandomCommands;

/** Sends commands and queries of every native kind to a few short queues of its own. */
final class RandomUser extends Actor {
    static final int QUEUES = 3;

    /** It also guesses ids of queues, up to this one. */
    static final int LAST_GUESSED_ID = 3 * QUEUES;

    private final RandomCommands commands;
    private int sent;

    RandomUser(World world, Client client) {
        super(world, client);
        commands = new RandomCommands(world.dice.fork(), QUEUES);
        commands.lengthenItems();
        commands.groupItems(world.dice.oneOf(0, 2, 8));
    }

    @Override
    void act() {
        QueueCommand command = commands.command(world.conditions.tenants().fair() ? Level.NEWEST : Level.FOURTH);
        if (sent++ >= world.conditions.randomCommands()) {
            stop();
        } else if (command instanceof QueueCommand.SetLimits
                || command instanceof QueueCommand.ChangeLimits
                || world.dice.percent(25)) {
            // Limits of a few items would hold for the jobs too.
            QueueCommand.Query query =
                    world.dice.oneOf(commands.query(), commands.listing(Level.NEWEST), commands.jobQuery());
            client.send(query, outcome -> {
                if (query instanceof QueueCommand.Query.Items listing && outcome instanceof Outcome.Applied page) {
                    commands.listed(listing.queue(), ItemOps.ITEMS.decodeReply(page.reply()));
                }
                proceed();
            });
        } else {
            client.send(command, outcome -> {
                if (outcome instanceof Outcome.Applied applied) {
                    commands.answered(command, applied.reply());
                }
                world.afterMillis(world.dice.below(30), this::proceed);
            });
        }
    }
}
