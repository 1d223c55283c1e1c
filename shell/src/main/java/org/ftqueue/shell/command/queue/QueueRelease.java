package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.api.Lease;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.GiveBack.How;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.Trait;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "release",
        customSynopsis = {"ftq queue release [OPTIONS] LABEL LEASE…", "       ftq queue release [OPTIONS] --id N LEASE…"
        },
        description = {
            "Return leased jobs to the queue for another attempt (nack).",
            "They keep their positions in the queue. After its last attempt, a job moves to the",
            "dead-letter queue instead. 'ftq queue show' shows the limit on attempts and the dead-letter queue."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue release jobs 3-1042-1",
            "  ftq queue release jobs 3-1042-1 --delay 10m --reason 'server is down'",
            "  ftq queue release jobs 3-1042-1 --uncounted"
        })
final class QueueRelease extends LeaseCommand implements Trait.Removes {
    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            defaultValue = "0",
            description = "Delay before the next attempt, such as 500ms, 10s or 2m (default: 0).")
    private Duration delay;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Why the work failed, for 'ftq queue items'; truncated to 1,024 bytes.")
    private String reason = "";

    @Option(
            names = "--uncounted",
            description =
                    "Use up no attempt: the jobs were not tried. The " + "'delivery' of the next take still rises.")
    private boolean uncounted;

    QueueRelease() {
        super("release");
    }

    @Override
    List<String> optionWords() {
        List<String> words = new ArrayList<>();
        if (!delay.isZero()) {
            words.addAll(List.of("--delay", Durations.format(delay)));
        }
        if (!reason.isEmpty()) {
            words.add("--reason=" + reason);
        }
        if (uncounted) {
            words.add("--uncounted");
        }
        return words;
    }

    @Override
    QueueCommand.Settlement settlement(Lease lease) {
        How how = uncounted ? How.UNCOUNTED : How.RELEASE;
        return new QueueCommand.GiveBack(lease, how, delay.toMillis(), reason);
    }
}
