package org.ftqueue.shell.command.queue;

import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import picocli.CommandLine.Command;

@Command(
        name = "ack",
        customSynopsis = {"ftq queue ack [OPTIONS] LABEL LEASE…", "       ftq queue ack [OPTIONS] --id N LEASE…"},
        description = {
            "Acknowledge leased items as done, which removes them from the queue.",
            "A lease can be used once. An expired lease stays valid until the item is redelivered.",
            "Exit code 1 if a lease was lost; the other items are still acknowledged."
        },
        footer = {"", "Examples:", "  ftq queue ack jobs 3-1042-1", "  ftq queue ack jobs 3-1042-1 3-1043-1"})
final class QueueAck extends LeaseCommand {
    QueueAck() {
        super("ack");
    }

    @Override
    QueueCommand.Settlement settlement(Lease lease) {
        return new QueueCommand.Acknowledge(lease);
    }
}
