package org.ftqueue.shell.command.labs.sequencer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.LocalProcesses;

/**
 * A sequencer group whose members are processes of this machine. Its directory has {@code group.yaml}, and {@code N/pid}
 * and {@code N/member.log} of each; the members themselves keep nothing on disk.
 */
public final class LocalGroup extends LocalProcesses<Integer> {
    private static final String BUSY = "another 'ftq sequencer local' is starting members";

    private final GroupConfig config;

    private LocalGroup(Path root, GroupConfig config) {
        super(root);
        this.config = config;
    }

    static Path file(Path root) {
        return root.resolve(ClusterChoice.GROUP_FILE);
    }

    public static boolean existsIn(Path root) {
        return Files.exists(file(root));
    }

    public static LocalGroup open(Path root) {
        if (!existsIn(root)) {
            throw Failure.configuration("there is no sequencer group in " + root + "; 'ftq sequencer local start --dir "
                    + ShellWord.of(root) + "' makes one");
        }
        return new LocalGroup(root, GroupConfigFile.read(file(root)));
    }

    public GroupConfig config() {
        return config;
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
                List.of("sequencer", file(root()).toString(), member.toString()));
    }

    @Override
    String name(Integer member) {
        return "member " + member;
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
        Map<Integer, Process> started = startDead(
                ids(),
                member -> {
                    List<String> arguments = new ArrayList<>(List.of("sequencer", "start"));
                    arguments.addAll(List.of("--config", file(root()).toString(), "--id", member.toString()));
                    arguments.addAll(furtherWords);
                    return arguments;
                },
                BUSY,
                environment);
        if (started.size() < ids().size()) {
            throw Failure.configuration(BUSY + " in " + root());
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
}
