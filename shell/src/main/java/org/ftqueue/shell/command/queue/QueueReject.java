package org.ftqueue.shell.command.queue;

import java.util.List;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.environment.Trait;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "reject",
        customSynopsis = {"ftq queue reject [OPTIONS] LABEL LEASE…", "       ftq queue reject [OPTIONS] --id N LEASE…"},
        description = {
            "Reject leased jobs as permanently failed, which moves them to the dead-letter queue.",
            "The dead-letter queue is LABEL.dead, unless 'ftq queue set' chose another.",
            "'ftq queue retry' returns the jobs to their queue."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue reject jobs 3-1042-1 --reason 'not an address'",
            "  ftq queue retry jobs --all      try them again"
        })
final class QueueReject extends LeaseCommand implements Trait.Removes {
    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Why the work failed, for 'ftq queue items'; truncated to 1,024 bytes.")
    private String reason = "";

    QueueReject() {
        super("reject");
    }

    @Override
    QueueCommand.Settlement settlement(Lease lease) {
        return new QueueCommand.GiveBack(lease, QueueCommand.GiveBack.How.REJECT, 0, reason);
    }

    @Override
    List<String> optionWords() {
        return reason.isEmpty() ? List.of() : List.of("--reason=" + reason);
    }
}
