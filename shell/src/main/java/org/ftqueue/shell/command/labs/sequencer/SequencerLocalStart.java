package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.command.cluster.ClusterSwitch;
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
            "Start a sequencer group as processes on this machine.",
            "Returns when all members run. The last line of output is the address to connect to.",
            "The group becomes the current one: later commands use it by default.",
            "Without --dir, it reuses the group in your state directory."
        },
        footer = {
            "",
            "Examples:",
            "  ftq sequencer local start",
            "  ftq sequencer local start --members 5 --loss 10%% --duplicate 5%% --seed 7 --dir /tmp/five"
        })
final class SequencerLocalStart extends ShellCommand implements Trait.StartsTemporary {
    private static final int USUAL_MEMBERS = 3;
    private static final int MAX_MEMBERS = 9;

    @Option(names = "--members", paramLabel = "N", description = "Number of members, 1 to 9 (default: 3).")
    private Integer members;

    @Mixin
    private GroupShape shape;

    @Mixin
    private FaultOptions faults;

    @Mixin
    private TemporaryOption temporary;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        Path path = temporary.directory(
                shell, TargetKind.GROUP, shell.environment().state().defaultGroup());
        if (members != null && (members < 1 || members > MAX_MEMBERS)) {
            throw Failure.usage("a local group has 1 to " + MAX_MEMBERS + " members, not " + members);
        }
        int datagramBytes = shape.datagramBytes();
        List<String> further = faults.words();
        Path root = LocalGroup.created(path);
        if (TargetKind.GROUP.isIn(root)) {
            LocalGroup group = LocalGroup.open(root);
            if (!group.running().isEmpty()) {
                return alreadyThere(group, shell);
            }
        }
        int count = members == null ? USUAL_MEMBERS : members;
        LocalGroup group =
                new NewGroup(TemporaryOption.name(shell, root), count, datagramBytes, shape.strict()).writeTo(root);
        var started = group.start(further, shell.environment());
        shell.state().repaired(Fault.Kind.DOWN, group.names(started.keySet()));
        GroupView view = group.awaitRunning(started);
        faults.remarkSeed(shell);
        return told(group, view, shell);
    }

    private ExitCode alreadyThere(LocalGroup group, Invocation shell) {
        List<Integer> running = group.running();
        int all = group.config().members().size();
        if (running.size() < all) {
            throw Failure.configuration("only " + running.size() + " of " + all + " members of the group in "
                    + group.root() + " still run, and a member cannot come back to a running group: 'ftq"
                    + " sequencer local stop' stops the group, and 'start' starts it again");
        }
        if (members != null && members != all
                || shape.given().isPresent()
                || !faults.words().isEmpty()) {
            throw Failure.configuration("the group in " + group.root() + " is running already, with " + all
                    + " members; 'ftq sequencer local stop' stops it, and another --dir makes another group");
        }
        if (shell.output().forPeople()) {
            shell.output().remark("it is running already");
        }
        return told(group, group.view(), shell);
    }

    private ExitCode told(LocalGroup group, GroupView view, Invocation shell) {
        shell.print(MemberTable.of(group, view));
        if (!shell.output().format().isData()) {
            shell.output().tell(group.config().address());
        }
        new ClusterSwitch(shell).started(group.root());
        return ExitCode.APPLIED;
    }
}
