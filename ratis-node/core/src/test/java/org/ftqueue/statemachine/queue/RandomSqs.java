package org.ftqueue.statemachine.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.SqsCommands.Change;
import org.ftqueue.api.SqsCommands.Handle;
import org.ftqueue.api.SqsCommands.LargeAttribute;
import org.ftqueue.api.SqsCommands.Message;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.api.SqsCommands.SqsCancelMove;
import org.ftqueue.api.SqsCommands.SqsClear;
import org.ftqueue.api.SqsCommands.SqsDelete;
import org.ftqueue.api.SqsCommands.SqsReceive;
import org.ftqueue.api.SqsCommands.SqsSend;
import org.ftqueue.api.SqsCommands.SqsSetQueue;
import org.ftqueue.api.SqsCommands.SqsSettle;
import org.ftqueue.api.SqsCommands.SqsStartMove;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.queue.SqsReplies.Received;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.statemachine.queue.store.ColdBody;

/** Seeded commands of SQS programs, on queues that {@link RandomCommands} uses too. Some are retries of earlier ones. */
public final class RandomSqs {
    private final Random random;
    private final List<QueueCommand> earlier = new ArrayList<>();
    private final List<SqsSettle> held = new ArrayList<>();
    private final List<SqsDelete> late = new ArrayList<>();
    private SqsCancelMove cancel = new SqsCancelMove(Label.of(0), 1);
    private int serial;
    private boolean fourth;
    private boolean seventh;
    private boolean eighth;

    public RandomSqs(Random random) {
        this.random = random;
    }

    public QueueCommand command(Level level) {
        fourth = level.isAtLeast(Level.FOURTH);
        seventh = level.isAtLeast(Level.SEVENTH);
        eighth = level.isAtLeast(Level.EIGHTH);
        if (!earlier.isEmpty() && random.nextInt(6) == 0) {
            return recent(earlier);
        }
        QueueCommand command = fresh();
        earlier.add(command);
        return command;
    }

    private <T> T recent(List<T> all) {
        return all.get(all.size() - 1 - random.nextInt(Math.min(all.size(), 8)));
    }

    private QueueCommand fresh() {
        String token = random.nextInt(4) == 0 ? "" : "t" + ++serial;
        int dice = random.nextInt(100);
        if (dice < 12) {
            return setQueue(token);
        } else if (dice < 14) {
            return new SqsClear(label(), token, random.nextBoolean());
        } else if (dice < 20) {
            return new SqsStartMove(
                    label(), token, random.nextBoolean() ? Optional.empty() : Optional.of(label()), random.nextInt(3));
        } else if (dice < 23) {
            return cancel;
        } else if (dice < 28 && seventh) {
            Label queue = label();
            return new PushJobs(
                    queue,
                    token,
                    Stream.generate(() -> job(queue))
                            .limit(1 + random.nextInt(4))
                            .toList(),
                    0);
        } else if (dice < 50) {
            return new SqsSend(
                    label(),
                    token,
                    Stream.generate(this::message).limit(1 + random.nextInt(4)).toList());
        } else if (dice < 75 || held.isEmpty()) {
            return new SqsReceive(label(), token, 1 + random.nextInt(10), random.nextInt(6) - 1, "w");
        }
        if (fourth && random.nextInt(3) == 0) {
            return late.get(late.size() - 1 - random.nextInt(Math.min(late.size(), 30)));
        }
        SqsSettle undo = recent(held);
        return random.nextInt(8) == 0
                ? undo
                : new SqsSettle(
                        undo.queue(),
                        "",
                        undo.changes().stream()
                                .skip(random.nextInt(undo.changes().size()))
                                .map(each -> new Change(
                                        each.epoch(),
                                        each.lease(),
                                        random.nextBoolean() ? Change.DELETE : sometimesLong(random.nextInt(3))))
                                .toList());
    }

    /** Turns some waits of 2 s into a day, which is beyond Amazon's bounds. */
    private int sometimesLong(int seconds) {
        return eighth && seconds == 2 && serial % 2 == 0 ? 86_400 : seconds;
    }

    private QueueCommand setQueue(String token) {
        List<Map<String, String>> attributes = List.of(
                Map.of(),
                Map.of("DelaySeconds", "1"),
                Map.of("DelaySeconds", ""),
                Map.of("MessageRetentionPeriod", "60"),
                Map.of("MessageRetentionPeriod", ""),
                Map.of("ContentBasedDeduplication", "true", "VisibilityTimeout", "2"),
                Map.of("DeduplicationScope", "messageGroup"));
        return new SqsSetQueue(
                label(),
                token,
                random.nextBoolean(),
                recent(attributes),
                random.nextBoolean()
                        ? Optional.empty()
                        : Optional.of(new QueueOptions(1 + random.nextInt(3), Optional.of(label()))),
                Map.of("k" + random.nextInt(3), "größe"),
                List.of("k" + random.nextInt(3)));
    }

    /** Each body is unique, and some are long enough to go to disk while they are leased. */
    private Message message() {
        byte[] body = Item.of(++serial + (random.nextBoolean() ? "" : ".".repeat(ColdBody.SHORT_BYTES)));
        boolean fifo = random.nextInt(3) > 0;
        List<LargeAttribute> large =
                fourth && serial % 3 == 0 ? List.of(new LargeAttribute("l", "String", body)) : List.of();
        return new Message(
                body,
                random.nextBoolean() ? Attributes.NONE : Attributes.NONE.with("a", "b"),
                body.length + large.stream().mapToInt(LargeAttribute::size).sum(),
                random.nextInt(8) == 0 ? (fifo ? 2 : sometimesLong(2)) : -1,
                fifo ? Optional.of(Label.of("g" + random.nextInt(2))) : Optional.empty(),
                fifo ? "d" + serial / (1 + random.nextInt(2)) : "",
                random.nextInt(10) == 0,
                large);
    }

    /** A body that is a multiple of 3 would need a large attribute. */
    private QueueCommand.Push job(Label queue) {
        serial += serial % 3 == 2 ? 2 : 1;
        PushOptions options = recent(List.of(
                PushOptions.NONE, PushOptions.NONE.inGroup(Label.of("g0")), PushOptions.NONE.uniqueBy(label())));
        return new QueueCommand.Push(QueueRef.of(queue), List.of(Item.of(serial)), options);
    }

    private Label label() {
        return Label.of(random.nextInt(3));
    }

    /** Remembers leases and tasks for later commands. */
    public void answered(QueueCommand command, byte[] reply) {
        if (command instanceof SqsReceive receive) {
            Received received = SqsOps.RECEIVE.decodeReply(reply);
            late.add(new SqsDelete(
                    receive.queue(),
                    received.deliveries().stream()
                            .map(each -> new Handle(
                                    received.epoch(),
                                    each.lease(),
                                    Optional.of(each.item().id()).filter(id -> each.moved())))
                            .toList()));
            held.add(new SqsSettle(
                    receive.queue(),
                    receive.token(),
                    received.deliveries().stream()
                            .map(each -> new Change(received.epoch(), each.lease(), Change.UNDO))
                            .toList()));
        } else if (command instanceof SqsStartMove start) {
            cancel = new SqsCancelMove(start.queue(), SqsOps.START_MOVE.decodeReply(reply));
        }
    }
}
