package org.ftqueue.shell.command.schedule;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Pushed;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.PushForIds;
import org.ftqueue.api.Reason;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.internal.wire.queue.PushOps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "run",
        description = {
            "Push the job of a schedule now, with its options, even if the schedule is paused.",
            "Its due times and its last result stay. The attribute scheduled_for has the present time.",
            "With --unique, nothing is pushed while an earlier run waits; 'id' then names that run."
        },
        footer = {"", "Examples:", "  ftq schedule run report", "  ftq schedule run cleanup -o json"})
final class ScheduleRun extends ShellCommand {
    @Parameters(index = "0", paramLabel = "SCHEDULE", description = "Name of the schedule.")
    private String name = "";

    @Override
    protected ExitCode run(Invocation shell) {
        ScheduleSearch search = Invocation.checked(() -> new ScheduleSearch(name));
        Operations operations = new Operations(shell);
        ScheduleDefinition schedule =
                search.find(operations::readNow).orElseThrow(this::missing).definition();
        Operations.Done done =
                push(operations, new PushForIds(schedule.pushFor(Instant.now().truncatedTo(ChronoUnit.SECONDS))));
        Pushed answer = PushOps.PUSH_FOR_IDS.decodeReply(done.applied().reply());
        boolean pushed = answer.ready() != QueueCommand.STORED_BEFORE;
        ItemId id = answer.ids().get(0);
        if (!pushed) {
            shell.output().remark("nothing was pushed: item " + id + " holds the schedule's unique key");
        }
        return operations.print(
                done,
                Field.onlyData("name", name),
                Field.notPlain("queue", schedule.queue()),
                Field.everywhere("id", id),
                Field.onlyData("pushed", pushed));
    }

    private Failure missing() {
        return Failures.of(new RejectedException(
                Reason.NO_SUCH_SCHEDULE,
                "there is no schedule '" + name + "' for a queue that you may read; 'ftq schedule list' shows them"));
    }

    /** A repetition with {@code --request-id} has a later time in its attribute, and so cannot get the first answer. */
    private static Operations.Done push(Operations operations, PushForIds push) {
        try {
            return operations.change(push);
        } catch (Failure failure) {
            throw failure.isRejected(Reason.REQUEST_ID_REUSED)
                    ? failure.because(
                            "this request was executed before, and nothing was pushed again; 'ftq queue items'"
                                    + " shows the runs that are not done yet (" + Reason.REQUEST_ID_REUSED + ")")
                    : failure;
        }
    }
}
