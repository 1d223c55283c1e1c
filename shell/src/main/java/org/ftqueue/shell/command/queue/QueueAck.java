package org.ftqueue.shell.command.queue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.environment.Trait;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "ack",
        customSynopsis = {"ftq queue ack [OPTIONS] LABEL LEASE…", "       ftq queue ack [OPTIONS] --id N LEASE…"},
        description = {
            "Acknowledge leased jobs as done, which removes them from the queue.",
            "A lease can be used once. An expired lease stays valid until the job is redelivered.",
            "Exit code 1 if a lease was lost; the other jobs are still acknowledged.",
            "If there is no space for a result, the job is acknowledged with a warning."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue ack jobs 3-1042-1",
            "  ftq queue ack jobs 3-1042-1 3-1043-1",
            "  ftq queue ack reports 3-1042-1 --result '17 pages'"
        })
final class QueueAck extends LeaseCommand implements Trait.Removes {
    @Option(
            names = "--result",
            paramLabel = "TEXT",
            description = "Result of up to 64 KiB for 'ftq queue status'; kept for --keep-done, or else a day.")
    private @Nullable String result;

    QueueAck() {
        super("ack");
    }

    @Override
    QueueCommand.Settlement settlement(Lease lease) {
        return result == null
                ? new QueueCommand.Acknowledge(lease)
                : new QueueCommand.AcknowledgeAndKeep(lease, Optional.of(result.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    List<String> optionWords() {
        return result == null ? List.of() : List.of("--result=" + result);
    }
}
