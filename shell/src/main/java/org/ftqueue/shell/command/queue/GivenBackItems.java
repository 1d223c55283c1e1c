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
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Table;

/** Says what became of the items that one command has released or rejected. For one thread. */
final class GivenBackItems {
    private final Invocation shell;
    private final Map<Lease, GivenBack> items = new LinkedHashMap<>();

    GivenBackItems(Invocation shell) {
        this.shell = shell;
    }

    /** Notes the reply to one release or rejection. */
    void answered(QueueCommand.GiveBack giveBack, byte[] reply) {
        GivenBack back = DeliveryOps.GIVE_BACK.decodeReply(reply);
        items.put(giveBack.lease(), back);
        remark(giveBack, back);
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
