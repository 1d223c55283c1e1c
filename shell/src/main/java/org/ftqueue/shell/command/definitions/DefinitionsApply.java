package org.ftqueue.shell.command.definitions;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.DefinitionsReader;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Output;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "apply",
        description = {
            "Show the changes that a file needs, ask, and make them.",
            "It removes no queue, and no schedule that an application or a command has added.",
            "If it is interrupted, run it again."
        },
        footer = {
            "",
            "Examples:",
            "  ftq definitions apply queues.yaml",
            "  ftq definitions apply queues.yaml --prune      after the rollout"
        })
final class DefinitionsApply extends ShellCommand {
    @Parameters(paramLabel = "FILE", description = "File of definitions, in YAML or JSON.")
    private Path file = Path.of("");

    @Option(
            names = "--prune",
            description =
                    "Within the file's scope, also reset the settings and remove the schedules and rights that it omits.")
    private boolean prune;

    @Option(
            names = "--force",
            description =
                    "Also make changes that drop results, end strict order, remove the overrides of groups, or replace a schedule that no file has declared.")
    private boolean force;

    @Override
    protected ExitCode run(Invocation shell) {
        Definitions wanted = DefinitionsReader.read(file);
        if (prune && !wanted.scope().isGiven()) {
            throw Failure.usage("--prune needs a scope; add a line such as 'scope: [\"shop.*\"]' to " + file);
        }
        Plan plan = Plan.of(wanted, shell, prune);
        show(plan, shell);
        requireAllowed(plan);
        if (plan.changes().isEmpty()) {
            return ExitCode.APPLIED;
        }
        String changes = plan.changes().size() + (plan.changes().size() == 1 ? " change" : " changes");
        shell.confirm("make " + changes);
        if (shell.canAsk()) {
            // The question may have been open for long.
            Plan now = Plan.of(wanted, shell, prune);
            requireAllowed(now);
            if (!now.changes().equals(plan.changes())) {
                throw new Failure(
                        ExitCode.REJECTED,
                        "nothing was changed: the cluster has changed since the plan was shown; run the command again");
            }
        }
        send(plan.requests(), shell);
        if (!PlanOutput.isData(shell.output())) {
            shell.output().tell("Applied " + changes + ".");
        }
        return ExitCode.APPLIED;
    }

    /** A closed output ends other commands with success, which here would hide that nothing was applied. */
    private void show(Plan plan, Invocation shell) {
        try {
            new PlanOutput(plan, shell.output(), force).print();
        } catch (Output.ReaderGone gone) {
            throw Failure.configuration("nothing was changed: the plan could not be written to standard output");
        }
    }

    private void requireAllowed(Plan plan) {
        if (!plan.refusals().isEmpty()) {
            throw new Failure(
                    ExitCode.REJECTED, "nothing was changed: " + plan.refusals().get(0));
        } else if (!plan.losses().isEmpty() && !force) {
            throw new Failure(
                    ExitCode.REJECTED, "nothing was changed: " + plan.losses().get(0) + "; add --force to accept that");
        }
    }

    private static void send(List<Plan.Request> requests, Invocation shell) {
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        AtomicInteger done = new AtomicInteger();
        work.run(failure -> stopped(failure, done + " of " + requests.size() + " requests were applied"), () -> {
            for (Plan.Request request : requests) {
                send(request, operations);
                done.incrementAndGet();
            }
            return done;
        });
    }

    /** No plan can foresee that a name is taken by a schedule which the caller may not see. */
    private static Failure stopped(Failure failure, String done) {
        return failure.isRejected(Reason.SCHEDULE_EXISTS)
                ? failure.withoutRequest().at(done + "; rename the schedule in the file, and apply it again")
                : PartialWork.repeatable(failure, done);
    }

    private static void send(Plan.Request request, Operations operations) {
        try {
            request.send().accept(operations);
        } catch (Failure failure) {
            // Another apply may have removed it already.
            if (!failure.isRejected(Reason.NO_SUCH_SCHEDULE) && !failure.isRejected(Reason.NO_SUCH_GRANT)) {
                throw failure.because(request.change().title() + ": " + failure.getMessage());
            }
        }
    }
}
