package org.ftqueue.it.halt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;
import org.ftqueue.node.FtqNode;

/** This build with planted bugs. Each waits for its own word in a request, a body or a label. */
final class FaultyBuild {
    private static final String MACHINE = "statemachine/queue/QueueStateMachine.java";
    private static final String SNAPSHOT = "statemachine/queue/QueueSnapshot.java";
    private static final List<PlantedBug> BUGS = List.of(
            PlantedBug.throwing(
                    MACHINE,
                    "public Reading read(Position at, byte[] query, Permissions caller) {",
                    has("query", "bad-read")),
            PlantedBug.throwing(
                    "statemachine/queue/view/ItemListing.java",
                    "byte[] page() {",
                    has("queue.label().utf8()", "bad-listing")),
            PlantedBug.throwing(
                    "wire/TaskName.java",
                    "public static String of(byte[] bytes, int offset) {",
                    has("bytes", "bad-meter")),
            PlantedBug.throwing(
                    "ordering/leader/admission/GuardedAdmission.java",
                    "try {",
                    has("envelope.command()", "bad-admission")),
            PlantedBug.throwing(
                    "schedule/Planner.java",
                    "for (StoredSchedule schedule : schedules) {",
                    has("schedule.definition().item()", "bad-plan")),
            new PlantedBug(
                    MACHINE,
                    "followUps.pushDue(stampNanos, creators);",
                    "if (" + has("command", "bad-command") + ") { Integer.parseInt(new String(command)); } if ("
                            + has("command", "bad-size")
                            + ") { for (;;) { hoard = new Object[] {hoard, new byte[1000]}; } } followUps.pushDue(stampNanos, creators);"),
            // As a part of the state, this garbage outlives the error.
            new PlantedBug(
                    MACHINE, "private final Traffic traffic;", "private final Traffic traffic; private Object hoard;"),
            PlantedBug.throwing(
                    MACHINE,
                    "Outcome applyToSchedule(Position at, byte[] step, Function<Identity, Permissions> rights) {",
                    has("step", "bad-step")),
            PlantedBug.throwing(
                    "statemachine/queue/state/TimerIndex.java",
                    "step.accept(queue);",
                    has("queue.label().utf8()", "bad-timer")),
            PlantedBug.throwing(
                    "statemachine/queue/paging/QueueBacklog.java",
                    "public View view() {",
                    "queues.freeze().values().stream().anyMatch(queue -> " + filled("bad-pager") + ")"),
            new PlantedBug(
                    "statemachine/StateMachineHost.java",
                    "queues.restoreTime(stampNanos);",
                    "queues.restoreTime(stampNanos); if (queues.restored().contents(Label.of(\"bad-format\"))"
                            + ".filter(jobs -> jobs.size() > 0).isPresent()) { throw new IOException(); }"),
            PlantedBug.throwing(SNAPSHOT, "out.writeLong(queue.popped());", filled("bad-writer")),
            PlantedBug.throwing(
                    "statemachine/queue/state/Bookkeeping.java", "queues.restore(queue);", filled("bad-loader")));

    private final Path classes;
    private final ClassLoader loader;

    FaultyBuild(Path directory) throws IOException {
        classes = PlantedBug.compile(BUGS, directory);
        loader = new PlantedBug.Replacing(classes);
    }

    private static String has(String bytes, String word) {
        return "new String(" + bytes + ").contains(\"" + word + "\")";
    }

    private static String filled(String label) {
        return "queue.itemCount() > 0 && " + has("queue.label().utf8()", label);
    }

    Distribution distribution() {
        return Distribution.ofSystemProperty().behind(classes);
    }

    /** Puts the bugs into the node's jar, which is the first on the class path, in a copy of the distribution. */
    void plantIn(Path home) {
        String jar =
                home.resolve("lib/ratis-node-" + FtqNode.version() + ".jar").toString();
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "uf", jar, "-C", classes.toString(), "."))
                .isZero();
    }

    /** Returns the launcher of a copy of the distribution that has the bugs. */
    Path installIn(Path home) throws IOException {
        Distribution original = Distribution.ofSystemProperty();
        Path lib = Files.createDirectories(home.resolve("lib"));
        for (Path jar : original.jars("")) {
            Files.copy(jar, lib.resolve(jar.getFileName()));
        }
        plantIn(home);
        return Files.copy(
                original.home().resolve("bin/ftq"),
                Files.createDirectory(home.resolve("bin")).resolve("ftq"));
    }

    /** Runs {@code ftq recover} of this build in the test's JVM. Returns "exit CODE" and the output. */
    String recover(Path home, List<String> words) throws ReflectiveOperationException {
        return (String) loader.loadClass(Recover.class.getName())
                .getMethod("run", Path.class, List.class)
                .invoke(null, home, words);
    }

    /** Loaded with the faulty classes. */
    public static final class Recover {
        private Recover() {}

        public static String run(Path home, List<String> words) {
            FtqCommand.Ended ended = new InProcessFtq(UserEnvironment.at(home))
                    .run(Stream.concat(Stream.of("recover", "--yes"), words.stream())
                            .toList());
            return "exit " + ended.code() + "\n" + ended.out() + ended.err();
        }
    }
}
