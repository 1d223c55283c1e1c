package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.wire.datagram.MemberReport;
import org.ftqueue.internal.wire.datagram.Phase;
import org.ftqueue.lab.sequencer.config.GroupConfig;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.lab.sequencer.config.MemberConfig;
import org.ftqueue.lab.sequencer.node.MemberProbe;

/**
 * A sequencer group of member processes in a directory of its own. Verbs return when what they say has happened, and
 * fail with the end of a member's log when a member died that nobody killed.
 */
public final class TestGroup implements AutoCloseable {
    /** Several JVMs that start on two busy cores need seconds; this is only where patience ends. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);
    private static final Duration ANSWER_TIME = Duration.ofSeconds(2);

    private final Path directory;
    private final GroupConfig config;
    private final List<NodeProcess> processes = new ArrayList<>();
    private final Thread killAtExit = new Thread(this::killAll, "kill-test-group");

    private TestGroup(Path directory, GroupConfig config) {
        this.directory = directory;
        this.config = config;
    }

    /**
     * Writes the file of a group on loopback ports that are free now; starts nothing.
     *
     * @param words further ones of each member's command line
     */
    public static TestGroup of(Distribution distribution, int members, String... words) {
        return of(
                distribution,
                members,
                words,
                (group, id) -> List.of("--config", group.file().toString()));
    }

    /**
     * The same for a group that grows: member 0 begins it, and each other one joins through the one before it.
     *
     * @param most members that there can be
     */
    public static TestGroup growing(Distribution distribution, int most, String... words) {
        return of(distribution, most, words, (group, id) -> {
            List<MemberConfig> members = group.config.members();
            List<String> way = id == 0
                    ? List.of("--group", group.config.name())
                    : List.of("--join", members.get(id - 1).address());
            List<String> command = new ArrayList<>(way);
            command.addAll(List.of("--port", Integer.toString(members.get(id).port())));
            return command;
        });
    }

    private static TestGroup of(
            Distribution distribution, int members, String[] words, BiFunction<TestGroup, Integer, List<String>> way) {
        try {
            Path directory = Files.createTempDirectory("ftq-it-");
            Deque<Integer> ports = FreePorts.takeUdp(members);
            List<MemberConfig> all = new ArrayList<>();
            for (int id = 0; id < members; id++) {
                all.add(new MemberConfig(id, "127.0.0.1", ports.remove()));
            }
            TestGroup group = new TestGroup(directory, GroupConfig.of("it", all));
            Files.writeString(group.file(), GroupConfigFile.write(group.config));
            for (int id = 0; id < members; id++) {
                List<String> command = new ArrayList<>(distribution.memberCommand("--id", Integer.toString(id)));
                command.addAll(way.apply(group, id));
                command.addAll(List.of(words));
                group.processes.add(new NodeProcess(command, group.logFile(id)));
            }
            Runtime.getRuntime().addShutdownHook(group.killAtExit);
            return group;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts all members and waits until all run. */
    public TestGroup start() {
        config.ids().forEach(this::start);
        awaitRunning();
        return this;
    }

    /** Does not wait for it. */
    public void start(int member) {
        processes.get(member).start();
    }

    public GroupConfig config() {
        return config;
    }

    /** The file that all members have. */
    public Path file() {
        return directory.resolve("group.yaml");
    }

    public List<NodeAddress> addresses() {
        return NodeAddress.parseList(config.address());
    }

    /** SIGKILL. */
    public void kill(int member) {
        processes.get(member).kill();
    }

    public void killAll() {
        processes.forEach(NodeProcess::kill);
    }

    /** SIGSTOP. */
    public void pause(int member) {
        processes.get(member).pause();
    }

    /** SIGCONT. */
    public void resume(int member) {
        processes.get(member).resume();
    }

    /** What the member says of itself; empty if it does not answer in time. */
    public Optional<MemberReport> report(int member) {
        try {
            return Optional.of(MemberProbe.report(addresses().get(member), ANSWER_TIME)
                    .join()
                    .report());
        } catch (CompletionException notAnswering) {
            return Optional.empty();
        }
    }

    public void awaitRunning() {
        config.ids().forEach(this::awaitRunning);
    }

    public void awaitRunning(int member) {
        awaitReport(member, report -> report.phase() == Phase.RUNNING);
    }

    /** Members whose processes run. */
    public List<Integer> running() {
        return config.ids().stream()
                .filter(member -> processes.get(member).state() == NodeProcess.State.RUNNING)
                .toList();
    }

    /** Waits until the member has ended by itself. Its exit code. */
    public int awaitEnd(int member) {
        return processes.get(member).awaitEnd();
    }

    /** Waits until the member says this of itself. */
    public void awaitReport(int member, Predicate<MemberReport> condition) {
        Awaitility.await("member " + member)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(BETWEEN_LOOKS)
                .until(() -> {
                    assertNoneDied();
                    return report(member).filter(condition).isPresent();
                });
    }

    /** Waits until the member's log has these words. */
    public void awaitLog(int member, String words) {
        Awaitility.await("'" + words + "' in the log of member " + member)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(BETWEEN_LOOKS)
                .until(() -> log(member).contains(words));
    }

    /** Everything that the member has said. */
    public String log(int member) {
        try {
            return Files.exists(logFile(member)) ? Files.readString(logFile(member)) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws IllegalStateException if a member died that nobody killed */
    public void assertNoneDied() {
        processes.forEach(NodeProcess::assertNotDead);
    }

    /** Copies the group's file and logs. */
    public void keepEvidence(Path target) {
        FileTree.copy(directory, target);
    }

    /** Kills all members and deletes what they left. */
    @Override
    public void close() {
        killAll();
        Runtime.getRuntime().removeShutdownHook(killAtExit);
        FileTree.delete(directory);
    }

    private Path logFile(int member) {
        return directory.resolve("member-" + member + ".log");
    }
}
