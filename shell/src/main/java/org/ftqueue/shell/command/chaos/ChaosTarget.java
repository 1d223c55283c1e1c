package org.ftqueue.shell.command.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.shell.app.Programs;
import org.ftqueue.shell.command.local.ClusterTarget;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.ShutdownHook;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.IsolatedPrograms;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.LocalProcess.State;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.targets.NetworkTarget;

/** The local cluster or group of a {@code chaos}, with the programs that ran at its start. It only looks at them, and causes no fault. */
public final class ChaosTarget implements ChaosRun.Observed, AutoCloseable {
    private final TargetKind kind;
    private final NetworkTarget<?> target;
    private final boolean temporary;
    private final Programs programs;
    private final List<String> names;
    private final OwnExits exits = new OwnExits();
    private final Output output;

    private ChaosTarget(TargetKind kind, NetworkTarget<?> target, Invocation shell) {
        this.kind = kind;
        this.target = target;
        this.temporary = shell.environment()
                .state()
                .temporary()
                .equals(Optional.of(target.processes().root()));
        this.output = shell.output();
        this.programs = shell.state().programs();
        // First, so that no program can finish unnoticed after it has been chosen.
        programs.listen(exits);
        this.names = programs.names().stream()
                .filter(name -> programs.state(name) != Programs.State.DEAD)
                .toList();
    }

    /**
     * Returns the target that the shell's commands go to.
     *
     * @throws Failure if the shell does not run it on this machine
     */
    public static ChaosTarget of(Invocation shell) throws IOException {
        Path directory = shell.clusterDirectory()
                .orElseThrow(() -> Failure.usage("chaos works only on a local cluster, and commands go to "
                        + NodeAddress.join(shell.cluster().nodes())
                        + "; begin with 'local start --temporary', or name a local cluster with --dir"));
        if (TargetKind.RUN.isIn(directory)) {
            throw Failure.usage("chaos needs a Raft cluster or a sequencer group, and " + directory + " holds "
                    + TargetKind.RUN.words() + "; 'causal link' and 'causal local' have its faults");
        }
        return TargetKind.GROUP.isIn(directory)
                ? new ChaosTarget(
                        TargetKind.GROUP,
                        TargetKind.GROUP.lab(NetworkTarget.Source.class).targetIn(directory),
                        shell)
                : new ChaosTarget(
                        TargetKind.CLUSTER, new ClusterTarget(LocalCluster.open(LocalDirectory.at(directory))), shell);
    }

    /**
     * Throws a {@link Failure} if a fault lasts already. A plan keeps a majority only if it begins with all nodes, and its repairs would
     * also undo the script's own faults.
     */
    public void requireNoFault() throws IOException {
        if (target.processes().running().isEmpty()) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "chaos needs a running local cluster, and no "
                            + target.processes().noun() + " in " + directory() + " runs; '" + command("start")
                            + "' starts them");
        }
        Optional<String> dead = deadMember();
        if (dead.isPresent() && kind == TargetKind.GROUP) {
            throw new Failure(
                    ExitCode.REJECTED,
                    dead.get() + " is not running, and cannot come back; stop the group and start it again");
        }
        List<String> repairs = repairs();
        if (!repairs.isEmpty()) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "chaos cannot begin while an earlier fault lasts; first run: " + String.join("; ", repairs));
        }
    }

    private Path directory() {
        return target.processes().root();
    }

    /** Returns what a plan needs to know. */
    public Subjects subjects() {
        return new Subjects(
                kind,
                target.processes().ids().stream().map(Object::toString).toList(),
                target.allowsNetworkFaults(),
                names,
                new IsolatedPrograms(new LocalDirectory(directory())).isPossible());
    }

    @Override
    public boolean hasFinished(String program) {
        return programs.state(program) == Programs.State.DEAD && exits.hasFinished(program);
    }

    /** Names the programs that were restarted after an error, on standard error. */
    @Override
    public void close() {
        programs.stopListening(exits);
        exits.remarks().forEach(output::remark);
    }

    @Override
    public boolean isEnding() {
        return temporary && ShutdownHook.isEnding();
    }

    @Override
    public Optional<String> deadMember() {
        return deadMember(target.processes());
    }

    private static <I> Optional<String> deadMember(LocalProcesses<I> processes) {
        return in(State.DEAD, processes).stream().findFirst().map(processes::name);
    }

    /** The restart of a node waits for a leader, so it follows the other repairs of nodes. */
    @Override
    public List<String> repairs() throws IOException {
        List<String> repairs = new ArrayList<>();
        List<Programs.Status> statuses = new ArrayList<>();
        for (String name : names) {
            statuses.add(programs.status(name));
        }
        in(State.PAUSED, target.processes()).forEach(id -> repairs.add(command("resume " + id)));
        if (target.hasNetworkFaults() || statuses.stream().anyMatch(Programs.Status::isolated)) {
            repairs.add(command("heal"));
        }
        if (kind == TargetKind.CLUSTER) {
            in(State.DEAD, target.processes()).forEach(id -> repairs.add(command("restart " + id)));
        }
        for (Programs.Status program : statuses) {
            if (program.state() == Programs.State.PAUSED) {
                repairs.add("app resume " + program.name());
            } else if (program.state() == Programs.State.DEAD && !hasFinished(program.name())) {
                repairs.add("app restart " + program.name());
            }
        }
        return repairs;
    }

    private static <I> List<I> in(State state, LocalProcesses<I> processes) {
        return processes.ids().stream()
                .filter(id -> processes.process(id).state() == state)
                .toList();
    }

    private String command(String words) {
        return kind.localCommand().substring("ftq ".length()) + " " + words;
    }
}
