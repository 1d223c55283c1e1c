package org.ftqueue.shell.command;

import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "timing",
        description = {
            "Print the elapsed time of each later command on standard error.",
            "Works in the shell and in scripts. Without an argument, it toggles timing in the shell, and prints",
            "the current setting in a script."
        },
        footer = {"", "Examples:", "  timing on", "  ftq -e 'timing on; queue size jobs'"})
final class TimingCommand extends ShellCommand {
    @Spec
    private CommandSpec own;

    @Parameters(
            arity = "0..1",
            paramLabel = "on|off",
            completionCandidates = States.class,
            description = "Turn timing on or off.")
    private String state;

    /** What the word can be. */
    static final class States extends java.util.ArrayList<String> {
        private static final long serialVersionUID = 1L;

        States() {
            super(List.of("on", "off"));
        }
    }

    @Override
    protected ExitCode run(Invocation shell) {
        FtqRoot root = (FtqRoot) own.root().userObject();
        Optional<String> wanted = Optional.ofNullable(state);
        if (wanted.isPresent() && !List.of("on", "off").contains(state)) {
            throw Failure.usage("timing is on or off, not '" + state + "'");
        }
        if (wanted.isEmpty() && shell.inputUse() == Invocation.InputUse.PROMPT) {
            root.timing(!root.timing());
        }
        wanted.ifPresent(word -> root.timing(word.equals("on")));
        shell.output().remark("timing is " + (root.timing() ? "on" : "off"));
        return ExitCode.APPLIED;
    }
}
