package org.ftqueue.shell.command.labs.clocks;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.internal.env.Clock;
import org.ftqueue.lab.clock.MachineNames;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.process.MachineProgram;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.ShutdownHook;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "machine",
        hidden = true,
        description = "Run one machine of a run. 'ftq clocks run' starts and controls this process.",
        footer = {"", "Examples:", "  ftq clocks machine clocks-1 A 0"})
final class ClockMachineCommand extends ShellCommand {
    @Parameters(index = "0", paramLabel = "DIR", description = "Directory of the run.")
    private Path directory;

    @Parameters(index = "1", paramLabel = "MACHINE", description = "Name of the machine: A, B, C …")
    private String name;

    @Parameters(index = "2", paramLabel = "PORT", description = "Port to listen on; 0 picks a free port.")
    private int port;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        int machine = Invocation.checked(() -> MachineNames.number(name));
        MachineProgram program = new MachineProgram(
                new RunDirectory(directory),
                machine,
                shell.environment().in(),
                shell.environment().out(),
                Clock.system());
        Thread stop = new Thread(program::close, "stop-machine");
        ShutdownHook.add(stop);
        program.run(port);
        return ExitCode.APPLIED;
    }
}
