package org.ftqueue.shell.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation.InputUse;
import org.ftqueue.shell.repl.BatchReader;
import org.ftqueue.shell.repl.LineRunner;
import org.ftqueue.shell.repl.ScriptErrors;
import org.ftqueue.shell.repl.ScriptFile;

/**
 * How a script runs. The scripts that it includes with {@code source} inherit this.
 *
 * @param mode  in a check, commands are parsed, and none but a {@link NestingCommand} runs
 * @param files the script and those that include it
 */
record ScriptContext(boolean keepGoing, boolean echo, BatchReader.Mode mode, List<Path> files) {
    /** Of a command outside any script. */
    static final ScriptContext NONE = new ScriptContext(false, false, BatchReader.Mode.RUN, List.of());

    private static final int MAX_DEPTH = 16;

    /** Returns whether the script is only checked for mistakes. */
    boolean isCheck() {
        return mode == BatchReader.Mode.CHECK;
    }

    /**
     * Runs a file, and returns the exit code of its first failure, or 0.
     *
     * @throws Failure if it includes itself
     */
    int runFile(FtqRoot caller, Path file, long fromLine) throws IOException {
        ScriptFile script = ScriptFile.read(file);
        Path name = file.toAbsolutePath().normalize();
        if (files.contains(name)) {
            throw Failure.usage(file + " is already running; a script cannot include itself");
        }
        if (files.size() == MAX_DEPTH) {
            throw Failure.usage(file + ": scripts can be nested at most " + MAX_DEPTH + " deep");
        }
        if (mode == BatchReader.Mode.TEST && files.isEmpty() && script.isEmpty()) {
            throw Failure.usage(file + " has no command, so it tests nothing");
        }
        List<Path> nested = Stream.concat(files.stream(), Stream.of(name)).toList();
        return new ScriptContext(keepGoing, echo, mode, nested)
                .reader(caller, caller.invocation().inputUse().inScript(), fromLine)
                .runAll(file.toString(), script);
    }

    /** Returns a reader whose commands inherit the options of the command that {@code caller} is running. */
    BatchReader reader(FtqRoot caller, InputUse use, long fromLine) {
        if (fromLine < 1) {
            throw Failure.usage("--from-line " + fromLine + ": lines are counted from 1");
        }
        Environment environment = caller.invocation().environment();
        ScriptErrors err = new ScriptErrors(environment.err());
        LineRunner runner = caller.script(environment.withOutput(environment.out(), err), use, this);
        return new BatchReader(
                runner,
                new CommandGrammar(),
                new BatchReader.Rules(
                        keepGoing || isCheck(),
                        echo,
                        fromLine,
                        mode,
                        () -> environment.state().temporary().isPresent(),
                        caller.invocation().options().namesCluster(),
                        caller.invocation().report().isJson()),
                environment.out(),
                err);
    }
}
