package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the reference's examples of a pipeline and of a schedule, as they are written. */
class ManualExamplesIT {
    @RegisterExtension
    static final Desk DESK = new Desk(SharedCluster.THREE_NODES);

    /** The workers of the examples run until they are stopped. These end after two items. */
    private static final String WORKERS_END = """
            ftq() { if [ "$1" = work ]; then shift; command ftq work --count 2 "$@"; else command ftq "$@"; fi; }
            """;

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    private static String run(String script) throws IOException {
        Path file = Files.writeString(
                DESK.home().resolve("example.sh"), "set -e; cd ~; PATH=~:$PATH\n" + WORKERS_END + script);
        FtqCommand.Ended ended = DESK.ftq().script(file);
        assertThat(ended.code()).as("%s%s", script, ended.err()).isZero();
        return ended.out();
    }

    private static void program(String name, String text) throws IOException {
        Path file = Files.writeString(DESK.home().resolve(name), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns the command that runs these statements, which may name the nodes as {@code 127.0.0.1:7201}. */
    private static String java(String statements) throws IOException {
        String source = """
                import java.util.*;
                import org.ftqueue.api.*;
                import org.ftqueue.client.*;

                class Example { public static void main(String[] arguments) {
                %s}}
                """.formatted(statements.replace(
                "127.0.0.1:7201", NodeAddress.join(DESK.cluster().addresses())));
        return "'%s' -XX:TieredStopAtLevel=1 -cp '%s/lib/*' '%s'"
                .formatted(
                        Distribution.javaExecutable(),
                        Distribution.ofSystemProperty().home(),
                        Files.writeString(DESK.home().resolve("Example.java"), source));
    }

    @Test
    void eachInputOfThePipelineHasOneResult() throws IOException {
        List.of("pages", "words", "totals").forEach(queue -> done("queue create " + queue));
        DESK.inProcess().done("queue", "push", "pages", "one", "two more");
        program("add.sh", "#!/bin/sh\nprintf %s $(($(cat) + 10))\n");

        run(PageBlocks.of("reference/ftq-work.md", "sh").get(0) + "wait\n");

        assertThat(done("queue pop totals --count 3").lines()).containsExactly("11", "12");
    }

    @Test
    @Tag("hunt")
    void theShellAndJavaAddTheSameSchedule() throws IOException {
        run(PageBlocks.of("jobs/schedules.md", "console").get(0).replaceAll("(?m)^\\$ ", ""));
        assertThat(done("schedule list")).contains("report").doesNotContain("cleanup");

        // A schedule with this name that differs would be rejected.
        run(java("try (var client = FtqClient.connect(ClientOptions.of(NodeAddress.parseList(\"127.0.0.1:7201\")))) {\n"
                + PageBlocks.of("reference/schedules.md", "java").get(0) + "}"));

        done("schedule remove report");
        done("queue destroy jobs --force");
    }
}
