package org.ftqueue.shell.command.definitions;

import java.nio.file.Path;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.DefinitionsReader;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = {
            "Check each name and value of a file, without a cluster.",
            "Exits with code 7 after a line for each mistake."
        },
        footer = {"", "Examples:", "  ftq definitions check queues.yaml"})
final class DefinitionsCheck extends ShellCommand {
    @Parameters(paramLabel = "FILE", description = "File of definitions, in YAML or JSON.")
    private Path file = Path.of("");

    @Override
    protected ExitCode run(Invocation shell) {
        Definitions read = DefinitionsReader.read(file);
        return shell.print(Result.one(
                Field.notPlain("queues", read.queues().size()),
                Field.notPlain("schedules", read.schedules().size()),
                Field.notPlain("grants", read.grants().size())));
    }
}
