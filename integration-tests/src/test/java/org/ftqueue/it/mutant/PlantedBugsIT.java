package org.ftqueue.it.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.ftqueue.env.FileTree;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.LinkedDistribution;
import org.ftqueue.it.terminal.UserEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The shipped fault scripts can fail: each of these bugs fails one, with a message that names an item. */
@Tag("hunt")
@Tag("mutants")
class PlantedBugsIT {
    private static final int SECONDS = 300;

    /** After the script's own first requests, a member delivers nothing for a number that it had to ask for. */
    private static final List<Patch> SKIPS_GAPS = List.of(
            new Patch(
                    "lab/sequencer/OrderLog.java",
                    "    private boolean holds;",
                    "    private boolean holds; private final java.util.Set<Long> gaps = new java.util.HashSet<>();"),
            new Patch(
                    "lab/sequencer/OrderLog.java",
                    "        sequence.put(learnt);",
                    "        if (number > 100 && number < sequence.highest() - 1) gaps.add(number); sequence.put(learnt);"),
            new Patch(
                    "lab/sequencer/OrderLog.java",
                    "next.order(), next.data(), mine",
                    "next.order(), gaps.remove(next.number()) ? List.of() : next.data(), mine"));

    /** Any other request that comes again still gets its first answer. */
    private static final Patch PUSHES_AGAIN =
            new Patch("statemachine/SessionTable.java", "        if (!answers.holds(request.number())) {", """
                    if (request.number() < answers.next() && request.machine() == org.ftqueue.api.Machine.QUEUE
                            && request.command()[0] == org.ftqueue.internal.wire.queue.PushOps.PUSH.opcode()) {
                        return execution.apply(at, request);
                    }
                    if (!answers.holds(request.number())) {""");

    /** Otherwise only one entry is in flight at the fault. It may hold no push, or may not have reached a follower. */
    private static final Patch NEVER_WAITS =
            new Patch("ordering/leader/EntryBatcher.java", "ordinaryInFlight() < pace.configured()", "true");

    record Bug(String name, List<Patch> patches, String script, String message) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Bug> bugs() {
        return Stream.of(
                new Bug(
                        "a resent push is stored twice",
                        List.of(PUSHES_AGAIN, NEVER_WAITS),
                        "leader-killed",
                        "item \\d+ was stored twice"),
                new Bug(
                        "a push is confirmed before a majority has it",
                        Stream.concat(Mutant.ACKNOWLEDGES_EARLY.patches().stream(), Stream.of(NEVER_WAITS))
                                .toList(),
                        "leader-cut-off",
                        "item \\d+ (is lost|was)|wrong exit code: queue push doubts unconfirmed"),
                new Bug(
                        "a gap in the sequencer is skipped",
                        SKIPS_GAPS,
                        "sequencer-bad-network",
                        "item \\d+ (is|was)"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void failsAScript(Bug bug, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        Distribution planted = withBug(bug, directory);
        Path script = planted.home().resolve("conf/scripts/faults/" + bug.script() + ".ftq");
        UserEnvironment user = UserEnvironment.at(directory).with("TMPDIR", directory.toString());

        FtqCommand.Ended ended = new FtqCommand(planted, user, "").runWithin(SECONDS, "test", script.toString());

        // JUnit would warn of each link in it.
        FileTree.delete(planted.home());

        assertThat(ended.out()).containsPattern(bug.message()).endsWith("\n0 passed, 1 failed\n");
        assertThat(ended.code()).isEqualTo(1);
    }

    private static Distribution withBug(Bug bug, Path directory) throws IOException {
        Path repository = Path.of(System.getProperty("ftq.repository"));
        MutantClasses.of(bug.name(), bug.patches(), Distribution.ofSystemProperty(), repository, directory);
        Distribution planted = LinkedDistribution.in(Files.createDirectory(directory.resolve("ftqueue")), jar -> true);
        // By its name, the launcher puts it before the node's own jar.
        String jar = planted.home().resolve("lib/ratis-node-0-planted.jar").toString();
        String classes = MutantClasses.in(directory).toString();
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "--create", "--file", jar, "-C", classes, "."))
                .isZero();
        return planted;
    }
}
