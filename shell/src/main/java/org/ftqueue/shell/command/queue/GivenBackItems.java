package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.queue.GivenBack;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.DeliveryOps;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Table;

/** Sends the releases or rejections of one command, and says what became of their items. For one thread. */
final class GivenBackItems {
    private final Invocation shell;
    private final Operations operations;
    private final Map<Lease, GivenBack> items = new LinkedHashMap<>();

    GivenBackItems(Invocation shell, Operations operations) {
        this.shell = shell;
        this.operations = operations;
    }

    /**
     * Gives one item back and blocks until that is answered.
     *
     * @param first whether it is the command's first request, which {@code --request-id} names
     */
    Operations.Done send(QueueCommand.GiveBack giveBack, boolean first) {
        Operations.Done done = first ? operations.change(giveBack) : operations.changeAnew(giveBack);
        GivenBack back = DeliveryOps.GIVE_BACK.decodeReply(done.applied().reply());
        items.put(giveBack.lease(), back);
        remark(giveBack, back);
        return done;
    }

    /** A script is told only what it did not ask for. */
    private void remark(QueueCommand.GiveBack asked, GivenBack back) {
        Output output = shell.output();
        boolean rejected = asked.how() == QueueCommand.GiveBack.How.REJECT;
        String item = "the item of lease " + asked.lease();
        if (back.deadLetters().isPresent()) {
            if (!rejected || output.forPeople()) {
                output.remark(item + (rejected ? "" : " had its last delivery, and") + " is now a dead letter in '"
                        + back.deadLetters().get() + "'");
            }
        } else if (rejected || back.delayMillis() > asked.delayMillis()) {
            output.remark(item + " cannot move to a dead-letter queue, so it stays and is delayed by "
                    + Durations.format(Duration.ofMillis(back.delayMillis()))
                    + "; the dead-letter queue is full, cannot be created, or is the item's own queue");
        }
    }

    /** Returns this field, followed by what became of the items if the cluster has told that. */
    Field[] withItems(Field settled) {
        Cell rows = new Table<Map.Entry<Lease, GivenBack>>()
                .column(Column.onlyJson("lease"), Map.Entry::getKey)
                .column(Column.onlyJson("deadLetters"), each -> each.getValue().deadLetters())
                .column(Column.onlyJson("delayMillis"), each -> each.getValue().delayMillis())
                .inside(items.entrySet());
        return items.isEmpty() ? new Field[] {settled} : new Field[] {settled, Field.onlyJson("items", rows)};
    }
}
