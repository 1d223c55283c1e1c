package org.ftqueue.shell.command.definitions;

import java.nio.file.Path;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.DefinitionsReader;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        description = {
            "Show what 'apply --prune' would change.",
            "For a file without a scope, it shows what 'apply' would change."
        },
        footer = {
            "",
            "Examples:",
            "  ftq definitions diff queues.yaml",
            "  ftq definitions diff queues.yaml --exit-code -o json"
        })
final class DefinitionsDiff extends ReadingCommand {
    @Parameters(paramLabel = "FILE", description = "File of definitions, in YAML or JSON.")
    private Path file = Path.of("");

    @Option(names = "--exit-code", description = "Exit with code 1 if the cluster differs from the file.")
    private boolean exitCode;

    @Override
    protected ExitCode run(Invocation shell) {
        Definitions wanted = DefinitionsReader.read(file);
        Plan plan = Plan.of(wanted, shell, wanted.scope().isGiven());
        new PlanOutput(plan, shell.output(), false).print();
        return exitCode && !(plan.changes().isEmpty() && plan.refusals().isEmpty())
                ? ExitCode.REJECTED
                : ExitCode.APPLIED;
    }
}
