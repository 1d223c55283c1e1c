package org.ftqueue.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands;

/** Pushes the jobs of one queue, until all are stored or the cluster has refused them for some seconds. */
final class Producer extends Actor {
    private static final int MOST_REFUSALS = 8;

    private final Conditions.Jobs jobs;
    private int pushed;
    private int refusals;
    private int httpRequests;

    Producer(World world, Client client, Conditions.Jobs jobs) {
        super(world, client);
        this.jobs = jobs;
    }

    @Override
    void act() {
        if (pushed >= jobs.items() || refusals > MOST_REFUSALS) {
            stop();
        } else if (jobs.ttlMillis() == 0 && world.dice.percent(jobs.sqsPercent())) {
            client.sendAsSdk(overHttp(client.newToken()), outcome -> answered(SqsCommands.MAX_BATCH, outcome));
        } else {
            client.send(push(), outcome -> answered(jobs.batch(), outcome));
        }
    }

    private QueueCommand.Sqs overHttp(String token) {
        return ++httpRequests % 2 == 0
                ? new SqsCommands.PushJobs(jobs.queue(), token, next(SqsCommands.MAX_BATCH, this::job), 0)
                : new SqsCommands.SqsSend(jobs.queue(), token, next(SqsCommands.MAX_BATCH, this::message));
    }

    private QueueCommand.Push job(int number) {
        return new QueueCommand.Push(
                QueueRef.of(jobs.queue()),
                List.of(body(number)),
                withKeys(PushOptions.NONE.delayedBy(jobs.delayMillis()), number));
    }

    private QueueCommand push() {
        PushOptions member =
                jobs.tracking().batchMillis() == 0 ? PushOptions.NONE : PushOptions.NONE.inBatch(jobs.queue());
        PushOptions delayed = member.delayedBy(jobs.delayMillis());
        PushOptions options = jobs.ttlMillis() == 0 ? delayed : delayed.expiringAfter(jobs.ttlMillis());
        return jobs.groups() == 0 && jobs.tracking().uniqueKeys() == 0
                ? new QueueCommand.Push(jobs.ref(), next(jobs.batch(), this::body), options)
                : new QueueCommand.Transaction(next(
                        jobs.batch(),
                        number -> new QueueCommand.Push(jobs.ref(), List.of(body(number)), withKeys(options, number))));
    }

    private PushOptions withKeys(PushOptions options, int number) {
        PushOptions grouped = jobs.groups() == 0 ? options : options.inGroup(group(number));
        if (jobs.tracking().uniqueKeys() == 0) {
            return grouped;
        }
        Label key = Label.of(number % jobs.tracking().uniqueKeys());
        return jobs.tracking().replace() ? grouped.replacing(key) : grouped.uniqueBy(key);
    }

    private SqsCommands.Message message(int number) {
        // The listener sends the group of a standard queue as an attribute.
        boolean standard = jobs.groups() > 0 && world.conditions.tenants().fair();
        return new SqsCommands.Message(
                body(number),
                standard
                        ? Attributes.NONE.with(
                                SqsCommands.GROUP_ID, group(number).toString())
                        : Attributes.NONE,
                jobs.itemBytes(),
                jobs.delayMillis() / 1_000,
                jobs.groups() == 0 || standard ? Optional.empty() : Optional.of(group(number)),
                "",
                false);
    }

    private <T> List<T> next(int count, IntFunction<T> ofNumber) {
        return IntStream.range(pushed, pushed + count).mapToObj(ofNumber).toList();
    }

    private byte[] body(int number) {
        return Arrays.copyOf(Item.of(number + "@" + jobs.queue()), jobs.itemBytes());
    }

    private Label group(int number) {
        return Label.of("g" + number / world.conditions.tenants().runItems() % jobs.groups());
    }

    private void answered(int count, Outcome outcome) {
        if (outcome instanceof Outcome.Applied) {
            pushed += count;
            refusals = 0;
            world.afterMillis(world.dice.below(count), this::proceed);
        } else {
            refusals++;
            world.afterMillis(400, this::proceed);
        }
    }
}
