package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.List;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.text.Durations;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "extend",
        customSynopsis = {"ftq queue extend [OPTIONS] LABEL LEASE…", "       ftq queue extend [OPTIONS] --id N LEASE…"},
        description = "Extend the leases of jobs, to get more time to process them.",
        footer = {"", "Examples:", "  ftq queue extend jobs 3-1042-1", "  ftq queue extend jobs 3-1042-1 --lease 10m"})
final class QueueExtend extends LeaseCommand {
    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            defaultValue = "30s",
            description = "New lease duration from now, up to 7 days, such as 90s or 10m (default: 30s).")
    private Duration lease;

    QueueExtend() {
        super("extend");
    }

    @Override
    QueueCommand.Settlement settlement(Lease which) {
        return new QueueCommand.Extend(which, lease.toMillis());
    }

    @Override
    List<String> optionWords() {
        return List.of("--lease", Durations.format(lease));
    }
}
