package org.ftqueue.shell.command;

import java.util.List;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that runs other commands. It also runs under {@code --check}, and must then only have them parsed. */
@SuppressWarnings("NullAway.Init") // Picocli sets the field.
abstract class NestingCommand extends ShellCommand {
    @Spec
    private CommandSpec own;

    /** Returns the root of the tree that runs this command. */
    final FtqRoot root() {
        return (FtqRoot) own.root().userObject();
    }

    /** Returns all words of this command's line. */
    final List<String> line() {
        return own.root().commandLine().getParseResult().originalArgs();
    }

    /** Returns whether the script is only checked. */
    final boolean isCheck() {
        return root().context().isCheck();
    }

    /** Parses the inner command of a script that is only checked, and returns its exit code. */
    final ExitCode check(Invocation shell, List<String> command, boolean readsOnly) {
        return ExitCode.ofNode(root().nested(shell, shell.inputUse(), readsOnly).run(command));
    }
}
