package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ftqueue.shell.command.cluster.ClusterSwitch;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.targets.Target;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/**
 * The commands that {@code ftq local}, {@code ftq sequencer local} and {@code ftq causal local} share. A subclass lists those that its
 * kind of {@link Target} has, and gives them their target, their argument and their help.
 */
public abstract class LocalTree extends CommandGroup implements Trait.OnThisMachine {
    private static final String MEMBER = "member";

    /** A mixin with the argument that names one member. */
    public interface MemberArgument {
        /** Returns the argument, for {@link Target#member}. */
        String word();
    }

    /** The help of one command, in lines. */
    public record Help(String command, List<String> description, List<String> footer) {
        /** Returns the help with this description, and without examples. */
        public static Help of(String command, String... description) {
            return new Help(command, List.of(description), List.of());
        }

        /** Returns the same help with these command lines as examples. */
        public Help examples(String... commands) {
            return new Help(
                    command,
                    description,
                    Stream.concat(
                                    Stream.of("", "Examples:"),
                                    Stream.of(commands).map("  "::concat))
                            .toList());
        }
    }

    /** Returns the target that a command is for. Throws a {@link Failure} if there is none. */
    protected abstract Target<?> target(Invocation shell) throws IOException;

    /** Returns a new mixin for a command that names one member. */
    protected abstract MemberArgument memberArgument();

    /** Returns the help of the shared commands. */
    protected abstract List<Help> help();

    /** Tells where later commands go, after the target in this directory has stopped. */
    protected void afterStop(Path directory, Invocation shell) throws IOException, InterruptedException {
        new ClusterSwitch(shell).stopped(directory, false);
    }

    @Override
    public final void adopt(CommandSpec subcommand) {
        for (Help help : help()) {
            if (help.command().equals(subcommand.name())) {
                subcommand
                        .usageMessage()
                        .description(help.description().toArray(String[]::new))
                        .footer(help.footer().toArray(String[]::new));
            }
        }
        if (subcommand.userObject() instanceof OfMember) {
            subcommand.addMixin(MEMBER, CommandSpec.forAnnotatedObject(memberArgument()));
        }
    }

    private static LocalTree treeOf(CommandSpec command) {
        return (LocalTree) command.parent().userObject();
    }

    /** A command with a {@link MemberArgument}. */
    private interface OfMember {
        <I> void apply(Target<I> target, I id, Invocation shell) throws IOException, InterruptedException;

        default ExitCode applyToArgument(CommandSpec command, Invocation shell)
                throws IOException, InterruptedException {
            MemberArgument member = (MemberArgument)
                    Objects.requireNonNull(command.mixins().get(MEMBER)).userObject();
            applyTo(treeOf(command).target(shell), member.word(), shell);
            return ExitCode.APPLIED;
        }

        private <I> void applyTo(Target<I> target, String word, Invocation shell)
                throws IOException, InterruptedException {
            apply(target, target.member(word, shell), shell);
        }
    }

    private abstract static class MemberFault extends ShellCommand implements OfMember {
        @Override
        protected final ExitCode run(Invocation shell) throws IOException, InterruptedException {
            return applyToArgument(spec(), shell);
        }
    }

    /** Returns the result of a command that has changed the process of one member. */
    public static Result done(Object id, long pid, String done) {
        return Result.one(Field.everywhere("id", id), Field.notPlain("pid", pid), Field.notPlain("done", done));
    }

    @Command(name = "status")
    public static final class Status extends ReadingCommand {
        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            treeOf(spec()).target(shell).printStatus(shell);
            return ExitCode.APPLIED;
        }
    }

    @Command(name = "kill")
    public static final class Kill extends MemberFault {
        @Override
        public <I> void apply(Target<I> target, I id, Invocation shell) throws IOException, InterruptedException {
            shell.print(done(id, target.kill(id, shell.state()), "killed"));
        }
    }

    @Command(name = "pause")
    public static final class Pause extends MemberFault {
        @Override
        public <I> void apply(Target<I> target, I id, Invocation shell) throws IOException, InterruptedException {
            shell.print(done(id, target.pause(id, shell.state()), "paused"));
        }
    }

    @Command(name = "resume")
    public static final class Resume extends MemberFault {
        @Override
        public <I> void apply(Target<I> target, I id, Invocation shell) throws IOException, InterruptedException {
            shell.print(done(id, target.resume(id, shell.state()), "resumed"));
        }
    }

    @Command(name = "restart")
    public static final class Restart extends MemberFault {
        @Override
        public <I> void apply(Target<I> target, I id, Invocation shell) throws IOException, InterruptedException {
            Target.Restarted restarted = target.restart(id, shell);
            shell.print(restarted.result());
            restarted.warning().ifPresent(shell.output()::remark);
        }
    }

    @Command(name = "logs")
    public static final class Logs extends ReadingCommand implements OfMember {
        @Option(
                names = "-n",
                paramLabel = "LINES",
                defaultValue = "50",
                description = "Number of lines to show (default: 50).")
        private int lines;

        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            if (lines < 1) {
                throw Failure.usage("-n " + lines + ": at least one line");
            }
            return applyToArgument(spec(), shell);
        }

        @Override
        public <I> void apply(Target<I> target, I id, Invocation shell) throws IOException {
            target.processes().logTail(id, lines).forEach(shell.output()::tell);
        }
    }

    @Command(name = "stop")
    public static final class Stop extends ShellCommand {
        @Override
        protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
            Target<?> target = treeOf(spec()).target(shell);
            List<Cell> stopped = Cell.row(target.stop(shell.state()).toArray());
            if (stopped.isEmpty() && shell.output().forPeople()) {
                shell.output().remark("no " + target.processes().noun() + " was running");
            } else {
                shell.print(Result.values("stopped", Column.everywhere("stopped"), stopped));
            }
            treeOf(spec()).afterStop(target.processes().root(), shell);
            return ExitCode.APPLIED;
        }
    }
}
