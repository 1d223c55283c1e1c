package org.ftqueue.shell.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.interactive.PlainShell;
import org.ftqueue.shell.interactive.TerminalShell;
import org.ftqueue.shell.interactive.Terminals;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Invocation.InputUse;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.repl.LineRunner;
import org.jline.terminal.Terminal;
import picocli.CommandLine;

/** {@code ftq} without a command: where its commands come from. */
record CommandInput(FtqRoot root, List<String> expressions, Optional<Path> file, ScriptContext context, long fromLine) {

    int run() throws IOException {
        if (!expressions.isEmpty() && file.isPresent()) {
            throw Failure.usage("-e and -f cannot be given together");
        }
        Invocation shell = root.invocation();
        Environment environment = shell.environment();
        if (!expressions.isEmpty()) {
            return context.reader(root, shell.inputUse().inScript(), fromLine).runExpressions(expressions);
        }
        boolean fromInput = file.isPresent() && file.get().toString().equals("-");
        if (file.isPresent() && !fromInput) {
            return context.runFile(root, file.get(), fromLine);
        }
        if (fromInput || !environment.terminal().input()) {
            return context.reader(root, InputUse.SCRIPT, fromLine).runStream("standard input", environment.lines());
        }
        if (context.isCheck() || fromLine != 1) {
            throw withoutScript();
        }
        if (environment.terminal().output()) {
            shell.output().tell(HelpWidth.fit(ShortHelp.greeting(), environment.screen()));
        }
        prompt(shell);
        return 0;
    }

    /** Returns the failure for options of scripts that were given without one. */
    static Failure withoutScript() {
        return Failure.usage("--check and --from-line need a script and no command, as in 'ftq --check -f FILE'");
    }

    /** Reads from a person until they leave. */
    static void prompt(Invocation shell) throws IOException {
        Environment environment = shell.environment();
        Function<Environment, LineRunner> lines = world -> FtqRoot.lines(shell.in(world), InputUse.PROMPT);
        Optional<Terminal> terminal = Terminals.open(environment);
        if (terminal.isEmpty()) {
            new PlainShell(environment, () -> Prompt.look(shell).prompt(), lines).run(new CommandGrammar());
            return;
        }
        try (Terminal opened = terminal.get()) {
            CommandLine tree = FtqRoot.tree(environment);
            new TerminalShell(
                            opened,
                            environment,
                            tree,
                            new CommandGrammar(),
                            shell::cluster,
                            Prompt.look(shell),
                            shell.state().programs()::names)
                    .run(lines, words -> ReadingCommand.isIn(tree, words));
        }
    }
}
