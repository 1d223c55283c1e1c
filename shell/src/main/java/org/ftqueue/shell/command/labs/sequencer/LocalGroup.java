package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.DatagramFaultsFile;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellState;
import org.ftqueue.shell.local.FaultFiles;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.targets.NetworkTarget;

/**
 * A sequencer group whose members are processes of this machine. Its directory has {@code group.yaml}, and {@code N/pid},
 * {@code N/member.log} and {@code N/faults} of each; the members themselves keep nothing on disk.
 */
final class LocalGroup extends LocalProcesses<Integer> implements NetworkTarget<Integer> {
    private final GroupConfig config;

    private LocalGroup(Path root, GroupConfig config) {
        super(TargetKind.GROUP, "member", root);
        this.config = config;
    }

    public static LocalGroup open(Path root) {
        if (!TargetKind.GROUP.isIn(root)) {
            throw Failure.configuration("there is no sequencer group in " + root + "; 'ftq sequencer local start --dir "
                    + ShellWord.of(root) + "' makes one");
        }
        return new LocalGroup(root, GroupConfigFile.read(TargetKind.GROUP.fileIn(root)));
    }

    public GroupConfig config() {
        return config;
    }

    @Override
    protected boolean isSetting(String variable) {
        return GroupConfigFile.isVariable(variable);
    }

    @Override
    public List<Integer> ids() {
        return config.ids();
    }

    @Override
    public LocalProcess process(Integer member) {
        Path own = root().resolve(member.toString());
        return new LocalProcess(
                own.resolve("pid"),
                own.resolve("member.log"),
                List.of("sequencer", TargetKind.GROUP.fileIn(root()).toString(), member.toString()));
    }

    @Override
    protected List<String> arguments(Integer member) {
        return List.of(
                "sequencer",
                "start",
                "--config",
                TargetKind.GROUP.fileIn(root()).toString(),
                "--id",
                member.toString(),
                "--faults",
                faults(member).path().toString());
    }

    private DatagramFaultsFile faults(Integer member) {
        return new DatagramFaultsFile(root().resolve(member.toString()).resolve("faults"));
    }

    /** Replaces the datagram faults of these members, and returns when the running ones have applied them. */
    void disturb(List<Integer> members, IntFunction<DatagramFaults> faults, ShellState state)
            throws IOException, InterruptedException {
        members.forEach(this::pid);
        state.beforeFault(
                new Fault(Fault.Kind.NETWORK, names(members), "disturb " + String.join(", ", names(members))));
        set(members, member -> Optional.of(faults.apply(member)));
    }

    /** Restores the datagram faults that these members were started with. Returns as {@link #disturb}. */
    void heal(List<Integer> members, ShellState state) throws IOException, InterruptedException {
        set(members, member -> Optional.empty());
        state.repaired(Fault.Kind.NETWORK, names(members));
    }

    @Override
    public boolean allowsNetworkFaults() {
        return true;
    }

    @Override
    public boolean hasNetworkFaults() throws IOException {
        for (Integer member : ids()) {
            if (faults(member).read().isPresent()) {
                return true;
            }
        }
        return false;
    }

    private void set(List<Integer> members, IntFunction<Optional<DatagramFaults>> wanted)
            throws IOException, InterruptedException {
        FaultFiles.change(
                this,
                member -> faults(member).followed().isPending(),
                member -> "stop the group and start it again",
                () -> {
                    for (Integer member : members) {
                        if (!faults(member).read().equals(wanted.apply(member))) {
                            faults(member).write(wanted.apply(member));
                        }
                    }
                });
    }

    public GroupView view() {
        return GroupView.of(config, PROBE_TIMEOUT);
    }

    /**
     * Starts all members; none may have a process.
     *
     * @param furtherWords of each member's command line
     */
    public Map<Integer, Process> start(List<String> furtherWords, Environment environment) throws IOException {
        for (Integer member : ids()) {
            faults(member).followed().delete();
        }
        Map<Integer, Process> started = startDead(ids(), furtherWords, environment);
        if (started.size() < ids().size()) {
            throw busy();
        }
        Files.writeString(
                root().resolve(ClusterChoice.FOUNDED_FILE), "'ftq sequencer local' has started this group.\n");
        return started;
    }

    /**
     * Returns when all members run.
     *
     * @throws Failure if one of them ends, or not all run in time
     */
    public GroupView awaitRunning(Map<Integer, Process> started) throws IOException, InterruptedException {
        return await(
                started,
                late -> Optional.of(view()).filter(GroupView::allRun),
                "not all members run",
                this::whereLogsAre);
    }

    @Override
    public LocalGroup processes() {
        return this;
    }

    @Override
    public Integer member(String word, Invocation shell) {
        String wanted = shell.state().resolveLast(word, root());
        List<String> words = ids().stream().map(String::valueOf).toList();
        if (!words.contains(wanted)) {
            throw Failure.usage(
                    "there is no member '" + word + "' in this group; there are " + String.join(", ", words));
        }
        return Integer.valueOf(wanted);
    }

    @Override
    public void printStatus(Invocation shell) {
        GroupView view = view();
        shell.print(MemberTable.of(this, view));
        view.hints().forEach(shell.output()::remark);
    }

    @Override
    public String howToStart(Integer member) {
        return "'ftq sequencer local start' starts a stopped group";
    }

    @Override
    public Restarted restart(Integer member, Invocation shell) {
        throw Failure.usage("a member cannot come back to a running group; stop the group and start it again");
    }
}
