package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code --temporary} of the three commands that start processes on this machine, and the directory in which they do. */
@SuppressWarnings("NullAway.Init") // Picocli sets the fields.
public final class TemporaryOption {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--temporary",
            description = "Start in a new directory, for this script or prompt alone. All its later commands go there,"
                    + " and everything is removed when it ends.")
    private boolean temporary;

    /**
     * Returns the directory to start in: a new temporary one, or that of {@code --dir}, or the shell's temporary one, or the usual one.
     * Call it before any other check, so that no later command reaches another cluster after a failure.
     *
     * @throws Failure if the options contradict each other, or the shell's temporary cluster is of another kind
     */
    public Path directory(Invocation shell, TargetKind kind, Path usual) throws IOException, InterruptedException {
        if (temporary) {
            return create(shell);
        }
        Optional<Path> named = shell.namedDirectory();
        if (named.isPresent()) {
            return named.get();
        }
        Optional<Path> own = shell.environment().state().temporary();
        Optional<TargetKind> other = Arrays.stream(TargetKind.values())
                .filter(each -> each != kind && own.filter(each::isIn).isPresent())
                .findFirst();
        if (other.isPresent()) {
            throw Failure.usage("the temporary cluster of this shell is "
                    + other.get().words() + "; add --temporary to replace it with " + kind.words());
        }
        return own.orElseGet(() -> shell.environment().state().unlessTest(usual));
    }

    boolean isGiven() {
        return temporary;
    }

    /** Returns the name for what is new in this directory. */
    public static String name(Invocation shell, Path root) {
        return shell.environment().state().temporary().equals(Optional.of(root)) ? "temporary" : "local";
    }

    private Path create(Invocation shell) throws IOException, InterruptedException {
        GlobalOptions outer = shell.outer()
                .orElseThrow(() -> Failure.usage("a temporary cluster ends with its script or prompt, so --temporary"
                        + " works only there: ftq -e 'local start --temporary; …'"));
        if (isInLine("--dir") || isInLine("--connect") || isInLine("--context")) {
            throw Failure.usage("--temporary chooses a new directory; leave out --dir, --connect and --context");
        }
        Path root = shell.state().startTemporary(shell.temporaryDirectory());
        // The rest of this command, and the later ones, go there whatever the outer command line says.
        outer.forgetClusterAndNode();
        shell.options().forgetClusterAndNode();
        return root;
    }

    /** The options of a line also hold what it has inherited. */
    private boolean isInLine(String option) {
        ParseResult parsed = command.root().commandLine().getParseResult();
        while (!parsed.hasMatchedOption(option) && parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        return parsed.hasMatchedOption(option);
    }
}
