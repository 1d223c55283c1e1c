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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the examples of the pages about work queues and schedules, and the Java worker of the README, as they are written. */
class ManualExamplesIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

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
    void photosAreResizedAndADeadLetterIsRetriedAndDeleted() throws IOException {
        List<String> blocks = PageBlocks.of("jobs/work-queues.md", "sh");
        assertThat(blocks).hasSize(4);
        Files.writeString(DESK.home().resolve("names.txt"), "a.jpg\nb c.jpg\n");
        program("resize.sh", blocks.get(1));
        program("convert", "#!/bin/sh\necho \"$1 -> $4\" >> converted.txt\n");

        run(blocks.get(0));

        assertThat(Files.readAllLines(DESK.home().resolve("converted.txt")))
                .containsExactlyInAnyOrder("a.jpg -> small/a.jpg", "b c.jpg -> small/b c.jpg");

        done("queue push photos broken.jpg");
        String lease = done("queue take photos").split("\t")[0];
        done("queue reject photos " + lease + " --reason unreadable");

        String listed = run(blocks.get(2).replace("3-1042", lease.substring(0, lease.lastIndexOf('-'))));

        assertThat(listed).contains("broken.jpg", "unreadable");
        assertThat(done("queue items photos")).doesNotContain("broken.jpg");
    }

    @Test
    void eachInputOfThePipelineHasOneResult() throws IOException {
        List.of("pages", "words", "totals").forEach(queue -> done("queue create " + queue));
        DESK.inProcess().done("queue", "push", "pages", "one", "two more");
        program("add.sh", "#!/bin/sh\nprintf %s $(($(cat) + 10))\n");

        run(PageBlocks.of("jobs/work-queues.md", "sh").get(3) + "wait\n");

        assertThat(done("queue pop totals --count 3").lines()).containsExactly("11", "12");
    }

    @Test
    void theShellAndJavaAddTheSameSchedule() throws IOException {
        run(PageBlocks.of("jobs/schedules.md", "text").get(0).replaceAll("(?m)^\\$ ", ""));
        assertThat(done("schedule list")).contains("report").doesNotContain("cleanup");

        // A schedule with this name that differs would be rejected.
        run(java("try (var client = FtqClient.connect(ClientOptions.of(NodeAddress.parseList(\"127.0.0.1:7201\")))) {\n"
                + PageBlocks.of("jobs/schedules.md", "java").get(0) + "}"));

        done("schedule remove report");
        done("queue destroy jobs --force");
    }
}
