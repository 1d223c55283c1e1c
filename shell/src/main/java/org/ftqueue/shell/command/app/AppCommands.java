package org.ftqueue.shell.command.app;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.app.Programs;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq app}: the user's programs in the background of a script or prompt, and their faults. */
@Command(
        name = "app",
        description = "Run your own programs in a fault test, and kill, pause or isolate them.",
        footer = {"", "These commands work in a script and at the prompt. See also 'ftq help run' and 'ftq help test'."
        })
@Subcommands({
    AppStart.class,
    AppCommands.Kill.class,
    AppCommands.Stop.class,
    AppCommands.Pause.class,
    AppCommands.Resume.class,
    AppCommands.Restart.class,
    AppCommands.Isolate.class,
    AppRestartFailed.class,
    AppCommands.Status.class,
    AppCommands.Logs.class
})
public final class AppCommands extends CommandGroup {
    private static final String NAME_HELP = "The name that 'app start' gave the program.";

    static ExitCode done(String name, long pid, String done, Invocation shell) {
        return shell.print(
                Result.one(Field.everywhere("name", name), Field.notPlain("pid", pid), Field.notPlain("done", done)));
    }

    private abstract static class OfProgram extends ShellCommand implements Trait.TakesProgramName {
        @Parameters(paramLabel = "NAME", description = NAME_HELP)
        private String name = "";

        /** Applies the command, and returns the program's pid. */
        abstract long apply(Programs programs, String program, Invocation shell)
                throws IOException, InterruptedException;

        /** Returns the participle for the result, such as {@code killed}. */
        abstract String done();

        @Override
        protected final ExitCode run(Invocation shell) throws IOException, InterruptedException {
            return AppCommands.done(name, apply(shell.state().programs(), name, shell), done(), shell);
        }
    }

    @Command(
            name = "kill",
            description = "Simulate a crash: send SIGKILL to a program and its children.",
            footer = {"", "Examples:", "  app kill worker; app restart worker"})
    static final class Kill extends OfProgram {
        @Override
        long apply(Programs programs, String program, Invocation shell) throws InterruptedException {
            return programs.kill(program);
        }

        @Override
        String done() {
            return "killed";
        }
    }

    @Command(
            name = "stop",
            description = {
                "Send SIGTERM to a program and its children, and wait until they have exited.",
                "Those that are left after 10s, or after --deadline, get SIGKILL."
            },
            footer = {"", "Examples:", "  app stop worker", "  app stop worker --deadline 40s"})
    static final class Stop extends OfProgram {
        @Override
        long apply(Programs programs, String program, Invocation shell) throws IOException, InterruptedException {
            Programs.Stopped stopped = programs.stop(program, shell.deadline());
            if (stopped.killed()) {
                shell.output()
                        .remark(program + " had not exited " + Durations.format(shell.deadline())
                                + " after SIGTERM, and was killed; --deadline allows more time");
            }
            return stopped.pid();
        }

        @Override
        String done() {
            return "stopped";
        }
    }

    @Command(
            name = "pause",
            description = "Freeze a program and its children with SIGSTOP.",
            footer = {"", "Examples:", "  app pause worker; sleep 5; app resume worker"})
    static final class Pause extends OfProgram {
        @Override
        long apply(Programs programs, String program, Invocation shell) throws IOException, InterruptedException {
            return programs.pause(program);
        }

        @Override
        String done() {
            return "paused";
        }
    }

    @Command(
            name = "resume",
            description = "Let a paused program and its children continue, with SIGCONT.",
            footer = {"", "Examples:", "  app resume worker"})
    static final class Resume extends OfProgram {
        @Override
        long apply(Programs programs, String program, Invocation shell) throws IOException, InterruptedException {
            return programs.resume(program);
        }

        @Override
        String done() {
            return "resumed";
        }
    }

    @Command(
            name = "restart",
            description = {
                "Start a program again, with the same arguments and files.",
                "If it still runs, it is first stopped as by 'app stop'. An isolated program stays isolated."
            },
            footer = {"", "Examples:", "  app restart worker"})
    static final class Restart extends OfProgram {
        @Override
        long apply(Programs programs, String program, Invocation shell) throws IOException, InterruptedException {
            return programs.restart(program, shell.deadline());
        }

        @Override
        String done() {
            return "restarted";
        }
    }

    @Command(
            name = "isolate",
            description = {
                "Cut a program and its children off from all nodes, until 'local heal'.",
                "Its open and new connections carry nothing, in any protocol, as if packets were lost. It still",
                "reaches its database and other programs. Needs Linux."
            },
            footer = {"", "Examples:", "  app isolate worker; sleep 5; local heal"})
    static final class Isolate extends OfProgram {
        @Override
        long apply(Programs programs, String program, Invocation shell) throws IOException, InterruptedException {
            return programs.isolate(program);
        }

        @Override
        String done() {
            return "isolated";
        }
    }

    @Command(
            name = "status",
            description = {
                "Show the programs of this script or prompt.",
                "A program is running, paused or dead. A dead one has an exit code, 137 after SIGKILL.",
                "Plain output has five columns, separated by tabs: name, state, pid, code, isolated."
            },
            footer = {"", "Examples:", "  app status", "  expect dead --field programs.state --within 10s -- app status"
            })
    static final class Status extends ReadingCommand {
        private static final Table<Programs.Status> TABLE = new Table<Programs.Status>()
                .column(Column.everywhere("name"), Programs.Status::name)
                .column(Column.everywhere("state"), status -> status.state().toString())
                .column(Column.everywhere("pid"), Programs.Status::pid)
                .column(Column.everywhere("code"), Programs.Status::code)
                .column(Column.everywhere("isolated"), Programs.Status::isolated);

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            Programs programs = shell.state().programs();
            List<Programs.Status> all = new ArrayList<>();
            for (String name : programs.names()) {
                all.add(programs.status(name));
            }
            return shell.print(TABLE.of("programs", all));
        }
    }

    @Command(
            name = "logs",
            description = {
                "Show the end of a program's standard output and error, over all its starts.",
                "The last 1,000 lines are kept, with at most 2,000 bytes each."
            },
            footer = {"", "Examples:", "  app logs worker", "  expect --within 30s --match '^ready' -- app logs worker"
            })
    static final class Logs extends ReadingCommand implements Trait.TakesProgramName {
        @Parameters(paramLabel = "NAME", description = NAME_HELP)
        private String name = "";

        @Option(
                names = "-n",
                paramLabel = "LINES",
                description = "Number of lines to show (default: all that are kept).")
        private int lines = Programs.KEPT_LINES;

        @Override
        protected ExitCode run(Invocation shell) {
            if (lines < 1) {
                throw Failure.usage("-n " + lines + ": at least one line");
            }
            shell.state().programs().output(name, lines).forEach(shell.output()::tell);
            return ExitCode.APPLIED;
        }
    }
}
