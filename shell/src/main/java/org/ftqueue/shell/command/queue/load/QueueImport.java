package org.ftqueue.shell.command.queue.load;

import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.shell.command.queue.repair.RetryNotes;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq queue import}. */
@Command(
        name = "import",
        description = {
            "Push the records of a JSON Lines or CSV file, in order. Prints how many jobs were added.",
            "A record has item or itemBase64, and may have group, attributes, dueAt or delay, ttl and unique.",
            "The whole file is checked before the first push.",
            "With --key, the command can be repeated for 7 days after its first run, and stores each record once.",
            "Its progress is kept in the empty queue LABEL.import-keys, which is destroyed with LABEL.",
            "With --retry, it repairs the dead letters of a corrected export instead, and prints their number.",
            "A job that has run since the export is left alone, with exit code 1."
        },
        footer = {
            "",
            "Examples:",
            "  ftq queue import jobs backlog.jsonl --key move-1",
            "  ftq queue import jobs corrected.jsonl --retry",
            "  ftq queue import jobs jobs.csv --dry-run",
            "  ftq queue import mail customers.csv --rows --header-line 1",
            "  ftq queue import mail customers.csv --rows --group-from tenant"
        })
public final class QueueImport extends ShellCommand implements DashedWords {
    @Parameters(index = "0", paramLabel = "LABEL", description = "Label of the queue.")
    private String label = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "The file to read; - is standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Name of this import, which makes it safe to repeat. A changed file is refused.")
    private @Nullable String key;

    @Option(names = "--dry-run", description = "Check the file, show its first job, and push nothing.")
    private boolean dryRun;

    @Option(
            names = "--skip",
            paramLabel = "N",
            description = "Leave out the first N records, to resume an import that had no --key.")
    private long skip;

    @Option(names = "--batch", paramLabel = "NAME", description = "Make the jobs members of this open batch.")
    private @Nullable String batch;

    @Option(
            names = "--as-new",
            description = "Also push records that have run, or would lose their batch or expiry. Their effects repeat.")
    private boolean asNew;

    @Option(
            names = "--retry",
            description = "Retry each exported dead letter with the body of its record. It stays the same job.")
    private boolean retry;

    @Option(
            names = "--from-start",
            description = "With --retry: drop the checkpoints of the jobs." + RetryNotes.FROM_START_HELP)
    private boolean fromStart;

    @Mixin
    private FileOptions reading = new FileOptions();

    @Override
    protected ExitCode run(Invocation shell) {
        if (fromStart && !retry) {
            throw Failure.usage("--from-start goes with --retry");
        } else if (asNew && retry) {
            throw Failure.usage("--retry keeps each job, and --as-new makes a new one; give only one of them");
        } else if (skip < 0) {
            throw Failure.usage("--skip is " + skip + "; it must be at least 0");
        } else if (key != null && (key.isEmpty() || Item.of(key).length > Label.MAX_BYTES)) {
            throw Failure.usage("--key has 1 to " + Label.MAX_BYTES + " bytes");
        } else if (shell.options().requestId().isPresent() && (key != null || dryRun)) {
            throw Failure.usage("with --key or --dry-run, run the command again without --request-id");
        }
        var plan = new Import.Plan(
                Invocation.checked(() -> Label.of(label)),
                file,
                reading,
                Optional.ofNullable(key).map(Label::of),
                Invocation.checked(() -> Optional.ofNullable(batch).map(Label::of)),
                skip,
                asNew,
                dryRun);
        return retry ? new RepairImport(plan, fromStart, shell).run() : shell.print(new Import(plan, shell).run());
    }
}
