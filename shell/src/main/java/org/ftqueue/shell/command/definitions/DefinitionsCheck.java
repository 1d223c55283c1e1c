package org.ftqueue.shell.command.definitions;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.ftqueue.config.ConfigException;
import org.ftqueue.shell.command.definitions.file.Definitions;
import org.ftqueue.shell.command.definitions.file.DefinitionsReader;
import org.ftqueue.shell.command.definitions.file.Overlaps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = {
            "Check each name and value of files, without a cluster.",
            "Give all files of one cluster: their scopes and names must not overlap.",
            "Exits with code 7 after a line for each mistake."
        },
        footer = {"", "Examples:", "  ftq definitions check queues.yaml", "  ftq definitions check teams/*.yaml"})
final class DefinitionsCheck extends ReadingCommand {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Files of definitions, in YAML or JSON.")
    private List<Path> files = List.of();

    @Override
    protected ExitCode run(Invocation shell) {
        Map<Path, Definitions> read = new LinkedHashMap<>();
        List<String> mistakes = new ArrayList<>();
        for (Path file : files) {
            try {
                read.put(file.normalize(), DefinitionsReader.read(file));
            } catch (ConfigException wrong) {
                mistakes.addAll(wrong.mistakes());
            }
        }
        Collection<Definitions> all = read.values();
        all.forEach(file -> file.warnings().forEach(line -> shell.output().remark("ftq: warning: " + line)));
        mistakes.addAll(Overlaps.among(read));
        if (!mistakes.isEmpty()) {
            throw new ConfigException(mistakes);
        }
        Overlaps.crossings(read).forEach(line -> shell.output().remark("ftq: warning: " + line));
        return shell.print(Result.one(
                Field.notPlain("queues", count(all, Definitions::queues)),
                Field.notPlain("schedules", count(all, Definitions::schedules)),
                Field.notPlain("grants", count(all, Definitions::grants))));
    }

    private static int count(Collection<Definitions> files, Function<Definitions, Map<?, ?>> entries) {
        return files.stream().map(entries).mapToInt(Map::size).sum();
    }
}
