package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.targets.Target;

/**
 * A sequencer group whose members are processes of this machine. Its directory has {@code group.yaml}, and {@code N/pid}
 * and {@code N/member.log} of each; the members themselves keep nothing on disk.
 */
final class LocalGroup extends LocalProcesses<Integer> implements Target<Integer> {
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
                member.toString());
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
