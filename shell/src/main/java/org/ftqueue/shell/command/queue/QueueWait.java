package org.ftqueue.shell.command.queue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code queue wait}. One query reads one queue, and a job can move from a queue that is read later to one that was read earlier. So the
 * wait ends only after two rounds in which all queues are empty and their totals are the same: no job has arrived between the rounds.
 */
@Command(
        name = "wait",
        description = {
            "Wait until these queues have no ready, leased or delayed job, all at the same moment.",
            "Name the queues of follow-up jobs too. Dead letters do not count, and are reported.",
            "Exits with code 3 after 60s, or after --deadline, and says why the jobs are still there."
        },
        footer = {"", "Examples:", "  ftq queue wait jobs", "  ftq queue wait orders mails --deadline 5m"})
final class QueueWait extends ReadingCommand implements DashedWords {
    /** Longer than the default lease, for which the job of a killed worker waits. */
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

    private static final long FIRST_PAUSE_MILLIS = 20;
    private static final long LONGEST_PAUSE_MILLIS = 200;

    private static final Table<QueueDetails> TABLE = new Table<QueueDetails>()
            .column(Column.notPlain("label"), queue -> queue.summary().label())
            .column(Column.notPlain("acknowledged"), queue -> queue.outcomes().acknowledged())
            .column(Column.notPlain("dead"), QueueDetails::dead);

    @Parameters(arity = "1..*", paramLabel = "LABEL", description = "Labels of the queues.")
    private List<Label> labels = new ArrayList<>();

    /**
     * One reading of each queue.
     *
     * @param missing the failure for the first queue that does not exist; a job of another queue may yet create it
     */
    record Round(List<QueueDetails> queues, Optional<Failure> missing) {
        List<QueueDetails> busy() {
            return queues.stream()
                    .filter(queue -> queue.summary().size() + queue.leased() + queue.delayed() > 0)
                    .toList();
        }

        /** Returns whether all queues were empty at the end of an earlier round that found no job either. */
        boolean isIdleSince(Round earlier) {
            return busy().isEmpty() && totals().equals(earlier.totals());
        }

        private List<QueueSummary> totals() {
            return queues.stream().map(QueueDetails::summary).toList();
        }
    }

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        Duration timeout = shell.options().chosenDeadline().orElse(DEFAULT_TIMEOUT);
        long startNanos = System.nanoTime();
        Operations operations = new Operations(shell);
        for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            shell.state().programs().requireNoFailure();
            Round round = read(operations);
            if (round.busy().isEmpty()) {
                Round first = round;
                round = read(operations);
                if (round.isIdleSince(first)) {
                    return finish(round, shell);
                }
            }
            if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0) {
                throw new Failure(
                        ExitCode.EMPTY, "jobs are left after " + Durations.format(timeout) + ": " + why(round, shell));
            }
            Thread.sleep(pause);
        }
    }

    private Round read(Operations operations) {
        List<QueueDetails> queues = new ArrayList<>();
        Optional<Failure> missing = Optional.empty();
        for (Label label : labels) {
            try {
                queues.add(QueueDescriptions.describe(QueueRef.of(label), query -> operations.read(query, false))
                        .details());
            } catch (Failure failure) {
                if (!failure.isRejected(Reason.NO_SUCH_QUEUE)) {
                    throw failure;
                }
                missing = missing.or(() -> Optional.of(failure));
            }
        }
        return new Round(queues, missing);
    }

    private static ExitCode finish(Round round, Invocation shell) {
        if (round.missing().isPresent()) {
            throw round.missing().get();
        }
        for (QueueDetails queue : round.queues()) {
            if (queue.dead() > 0) {
                Label label = queue.summary().label();
                shell.output()
                        .remark("dead letters of '" + label + "': " + queue.dead() + "; 'ftq queue failures "
                                + ShellWord.operands(label) + "' shows why they failed");
            }
        }
        return shell.output().forPeople() || shell.output().format().isData()
                ? shell.print(TABLE.of("queues", round.queues()))
                : ExitCode.APPLIED;
    }

    private static String why(Round round, Invocation shell) {
        if (round.busy().isEmpty()) {
            return "new jobs keep arriving; stop the producers first";
        }
        return round.busy().stream()
                .map(queue -> "'" + queue.summary().label() + "' has "
                        + queue.summary().size() + " ready, " + queue.leased() + " leased and " + queue.delayed()
                        + " delayed"
                        + queue.traffic()
                                .diagnosis()
                                .map(diagnosis -> " (" + DiagnosisOutput.line(diagnosis, shell.output()) + ")")
                                .orElse(""))
                .collect(Collectors.joining("; "));
    }
}
