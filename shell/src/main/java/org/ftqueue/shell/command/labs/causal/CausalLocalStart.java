package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.ftqueue.env.FileTree;
import org.ftqueue.shell.command.local.TemporaryOption;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start",
        description = {
            "Start data centres as processes on this machine, or restart the dead ones.",
            "Returns when all links are up. Later 'causal' commands use this run by default.",
            "Without --dir, it reuses the run in your state directory, with all its data."
        },
        footer = {
            "",
            "Examples:",
            "  ftq causal local start",
            "  ftq causal local start --delay 1-3=5s --fresh --yes",
            "  ftq causal local start --data-centres 5 --delay 100ms..2s --dir /tmp/five"
        })
final class CausalLocalStart extends ShellCommand implements Trait.StartsTemporary {
    private static final int USUAL_DATA_CENTRES = 3;
    private static final int MAX_DATA_CENTRES = 9;

    @Option(
            names = "--data-centres",
            paramLabel = "N",
            description = "Number of data centres in a new run, 1 to 9 (default: 3).")
    private Integer dataCentres;

    @Mixin
    private LinkDelays delays;

    @Option(
            names = "--fresh",
            description = "Start a new run, and delete the data of the previous run in this directory.")
    private boolean fresh;

    @Mixin
    private TemporaryOption temporary;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Path path = temporary.directory(
                shell, TargetKind.RUN, shell.environment().state().defaultRun());
        RunOption.refuseConnect(shell);
        LocalRun run = openOrCreate(path, shell);
        Map<Integer, Process> started = run.startDead(run.ids(), shell.environment());
        shell.state().repaired(Fault.Kind.DOWN, run.names(started.keySet()));
        shell.environment().state().setCurrentRun(run.root());
        RunView view = run.awaitLinked(started);
        if (started.isEmpty() && shell.output().forPeople()) {
            shell.output().remark("it is running already");
        }
        return shell.print(DataCentreTable.of(run, view));
    }

    private LocalRun openOrCreate(Path path, Invocation shell) throws IOException {
        int count = dataCentres == null ? USUAL_DATA_CENTRES : dataCentres;
        if (count < 1 || count > MAX_DATA_CENTRES) {
            throw Failure.usage("a local run has 1 to " + MAX_DATA_CENTRES + " data centres, not " + count);
        }
        NewRun wanted = new NewRun(TemporaryOption.name(shell, path), count, delays.links(count));
        Path root = LocalRun.created(path);
        if (!TargetKind.RUN.isIn(root)) {
            return wanted.writeTo(root);
        }
        LocalRun run = LocalRun.open(root);
        if (fresh) {
            delete(run, shell);
            return wanted.writeTo(root);
        }
        int there = run.ids().size();
        if (dataCentres != null && dataCentres != there) {
            throw Failure.configuration("the run in " + root + " has " + there + " data centres, not " + dataCentres
                    + "; --fresh begins a new one, and another --dir makes another");
        }
        if (delays.isGiven()) {
            throw Failure.configuration("there is a run in " + root
                    + " already; 'ftq causal link 1 3 delay 5s' changes its links, and --fresh begins a new one");
        }
        return run;
    }

    private static void delete(LocalRun run, Invocation shell) throws IOException {
        if (!run.running().isEmpty()) {
            throw Failure.configuration(
                    "data centres of the run in " + run.root() + " are running; 'ftq causal local stop' stops them");
        }
        shell.confirmWithoutCluster("delete all that the run in " + run.root() + " has written");
        for (int id : run.ids()) {
            FileTree.delete(run.directory(id));
        }
        Files.delete(TargetKind.RUN.fileIn(run.root()));
    }
}
