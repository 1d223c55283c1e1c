package org.ftqueue.shell.command.queue;

import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.QueuePage.QueueSummary;
import org.ftqueue.records.VisibilityTimeout;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.DashedWords;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "show",
        description = {
            "Show a queue's job counts, traffic, settings, outcomes and job times.",
            "Ready jobs ('size' in JSON and CSV) can be taken now, unless their group or a limit holds them",
            "back. Workers hold leased jobs, delayed jobs become ready later, dead jobs are in the",
            "dead-letter queue. 'Waiting' counts the consumers that wait at the answering node, usually the",
            "leader. Push and pop rates are averages over the last 10 to 20 seconds.",
            "A table shows a pause, limits and the visibility timeout for SQS only if they were set.",
            "'groups' counts the groups of a fair queue that have jobs; 'ftq group list' shows the largest.",
            "'held groups' counts the ordered groups that wait for a dead letter.",
            "After '--fair on', 'unconverted' counts the earlier jobs that have yet to join their groups.",
            "The outcomes count acknowledged jobs, failed attempts, and jobs that were dead-lettered or",
            "dropped. 'done' jobs are kept now ('queue set --keep-done'); 'doneEvicted' ones were deleted",
            "early, because space was short. A table leaves the outcomes out while all are 0.",
            "'cancelled' counts the jobs that 'ftq queue cancel' ended; 'done' includes those that are kept.",
            "Percentiles of wait and run time, and the tasks, cover the last 5 to 10 minutes. 'empty in'",
            "estimates when no job will be ready; it is '-' if the queue does not shrink.",
            "The last line ('diagnosis' in JSON) says why its jobs run or wait, and what to do.",
            "Plain output has the first seven columns, separated by tabs."
        },
        footer = {"", "Examples:", "  ftq queue show jobs", "  ftq queue show jobs -o json"})
final class QueueShow extends ReadingCommand implements DashedWords {
    @Mixin
    private QueueArgument argument;

    @Mixin
    private QueueCommands.ReadOptions read;

    @Override
    protected ExitCode run(Invocation shell) {
        Operations operations = new Operations(shell);
        var described = QueueDescriptions.describe(argument.queue(), query -> operations.read(query, read.stale()));
        QueueDetails details = described.details();
        QueueSummary queue = details.summary();
        VisibilityTimeout visibility = VisibilityOption.read(described, query -> operations.read(query, read.stale()));
        ExitCode code = shell.print(
                Result.one(QueueColumns.ofOne(details, described.done().position(), visibility)));
        if (!shell.output().forPeople()) {
            return code;
        }
        for (Result table : QueueColumns.furtherTables(details)) {
            shell.output().tell("");
            shell.print(table);
        }
        if (details.unconverted() > 0) {
            shell.output().tell("");
            shell.output()
                    .tell("becoming fair: " + details.unconverted() + " of "
                            + (queue.size() + details.leased() + details.delayed())
                            + " items have yet to join the turns");
        }
        details.traffic().diagnosis().ifPresent(diagnosis -> {
            shell.output().tell("");
            shell.output().tell(DiagnosisOutput.line(diagnosis, shell.output()));
        });
        return code;
    }
}
