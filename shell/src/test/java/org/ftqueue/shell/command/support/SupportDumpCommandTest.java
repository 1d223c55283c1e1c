package org.ftqueue.shell.command.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportDumpCommandTest {
    @TempDir
    private Path directory;

    @Test
    void aFileThatIsThereIsWrittenOverByForceOnly() throws IOException {
        Path file = Files.writeString(directory.resolve("a.zip"), "mine");
        TestEnvironment world = new TestEnvironment(directory.resolve("state"));
        assertThat(world.run("support-dump", "--out", file.toString())).isEqualTo(7);
        assertThat(world.err()).contains("already exists; add --force");
        assertThat(file).hasContent("mine");
        assertThat(world.run("support-dump", "--out", file.toString(), "--force"))
                .isZero();
        assertThat(world.out()).isEqualTo(file + "\n");
        assertThat(Files.size(file)).isGreaterThan(500);
    }

    @Test
    void doctorTellsTheMachineWhereThereIsNoCluster() {
        TestEnvironment world = new TestEnvironment(directory.resolve("state"));
        world.run("doctor");
        assertThat(world.err()).isEmpty();
        assertThat(world.out().lines())
                .hasSize(8)
                .allSatisfy(row -> assertThat(row.split("\t")).hasSize(4));
        world.run("doctor", "-o", "csv");
        assertThat(world.out()).contains("check,subject,verdict,finding,remedy\r\n");
    }

    @Test
    void doctorTellsWhatIsWrongWithAFile() throws IOException {
        Path file = Files.writeString(directory.resolve("c.yaml"), "cluster: demo\nnodes: nonsense\n");
        TestEnvironment world = new TestEnvironment(directory.resolve("state"));
        assertThat(world.run("doctor", "--config", file.toString(), "-o", "json"))
                .isEqualTo(1);
        assertThat(world.out()).contains("\"check\":\"configuration\"", "\"verdict\":\"failed\"");
        assertThat(world.err()).isEmpty();
    }

    @Test
    void peopleAreToldWhatIsWrongAndTheRestOnlyIfTheyAsk() throws IOException {
        Path file = Files.writeString(directory.resolve("c.yaml"), "cluster: demo\nnodes: nonsense\n");
        TestEnvironment world = new TestEnvironment(directory.resolve("state"));
        String[] doctor = {"doctor", "--config", file.toString(), "-o", "table"};
        assertThat(world.run(doctor)).isEqualTo(1);
        assertThat(world.out())
                .startsWith("failed: configuration " + file + ": ")
                .contains("\n  correct the file on every node\n")
                .endsWith(" other checks are well; --all lists them.\n")
                .doesNotContain("open files");
        assertThat(world.run(
                        Stream.concat(Stream.of(doctor), Stream.of("--all")).toArray(String[]::new)))
                .isEqualTo(1);
        assertThat(world.out()).contains(" other checks are well.\n", "| ok ", "open files");
    }
}
