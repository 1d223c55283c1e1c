package org.ftqueue.statemachine;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.ftqueue.api.Label;
import org.ftqueue.api.Lease;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.QueueCommand.Take;
import org.ftqueue.api.QueueCommand.Transaction;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.api.QueueRef;

/** Seeded sequences of queue commands whose counts, sizes and answers are as large as they may be. */
record CommandsAtLimits(Random random) {
    private static final Label LONGEST = Label.of("l".repeat(Label.MAX_BYTES));
    private static final QueueRef QUEUE = QueueRef.of(LONGEST);
    private static final Label OTHER = Label.of("other");

    /** How many items share the bytes of one batch. */
    private static final int[] COUNTS = {1, 2, 256, 2_051, 2_052, 9_000, QueueCommand.MAX_BATCH};

    /** Fills a queue, takes as much from it as one command may, and destroys it. */
    List<QueueCommand> sequence(boolean workQueues) {
        List<QueueCommand> commands = new ArrayList<>();
        commands.add(new QueueCommand.SetLimits(QueueLimits.DEFAULT));
        commands.add(new QueueCommand.Create(LONGEST));
        commands.add(new QueueCommand.Create(OTHER));
        commands.add(new Push(QUEUE, batch()));
        commands.add(new Push(QUEUE, batch()));
        for (int i = 0; i < 2; i++) {
            commands.add(workQueues ? workCommand() : pop(QueueCommand.MAX_BATCH));
        }
        commands.add(new QueueCommand.Destroy(QUEUE, false));
        commands.add(new QueueCommand.Destroy(QueueRef.of(OTHER), false));
        return commands;
    }

    private List<byte[]> batch() {
        int count = COUNTS[random.nextInt(COUNTS.length)];
        return Collections.nCopies(count, new byte[random.nextInt(8) == 0 ? 0 : QueueCommand.MAX_BATCH_BYTES / count]);
    }

    private QueueCommand workCommand() {
        return switch (random.nextInt(8)) {
            case 0 -> pop(QueueCommand.MAX_BATCH);
            case 1 -> new QueueCommand.Move(QUEUE, QueueRef.of(OTHER), QueueCommand.MAX_BATCH);
            case 2 -> new Transaction(List.of(take(QueueCommand.MAX_BATCH), pop(1)));
            case 3 ->
                new Transaction(
                        Collections.nCopies(Transaction.MAX_OPERATIONS, random.nextBoolean() ? pop(9) : take(9)));
            case 4 ->
                new Transaction(IntStream.range(0, Transaction.MAX_OPERATIONS)
                        .<QueueCommand>mapToObj(CommandsAtLimits::keyedPush)
                        .toList());
            default -> take(QueueCommand.MAX_BATCH);
        };
    }

    private static Push keyedPush(int number) {
        Label key = Label.of(String.format("%0" + Label.MAX_BYTES + "d", number));
        return new Push(
                QUEUE,
                List.of(new byte[0]),
                new PushOptions(PushOptions.MAX_MILLIS, Optional.of(key), PushOptions.MAX_MILLIS));
    }

    private static QueueCommand pop(int count) {
        return new QueueCommand.Pop(QUEUE, count, false);
    }

    private Take take(int count) {
        return new Take(List.of(QUEUE), count, random.nextBoolean() ? 0 : Lease.MAX_MILLIS);
    }
}
