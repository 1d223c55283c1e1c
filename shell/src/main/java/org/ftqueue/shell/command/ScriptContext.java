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
 * @param check commands are parsed, and none but {@code source} runs
 * @param files the script and those that include it
 */
record ScriptContext(boolean keepGoing, boolean echo, boolean check, List<Path> files) {
    /** Of a command outside any script. */
    static final ScriptContext NONE = new ScriptContext(false, false, false, List.of());

    private static final int MAX_DEPTH = 16;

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
        List<Path> nested = Stream.concat(files.stream(), Stream.of(name)).toList();
        return new ScriptContext(keepGoing, echo, check, nested)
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
                runner, new BatchReader.Rules(keepGoing || check, echo, fromLine), environment.out(), err);
    }
}
