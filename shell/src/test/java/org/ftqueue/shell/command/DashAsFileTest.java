package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DashAsFileTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "FILE, backup create -",
        "FILE, backup verify -",
        "FILE, config check -",
        "FILE, cert show a.pem -",
        "--out, causal diagram --out -",
        "--password-file, chat create bob --password-file -",
        "--access-key, --access-key - queue list",
        "--dir, queue list --dir=-"
    })
    void aDashIsNoNameOfAFile(String argument, String line) {
        TestEnvironment world = new TestEnvironment(directory);
        assertThat(world.run(line.split(" "))).isEqualTo(2);
        assertThat(world.err()).startsWith("ftq: " + argument + " cannot be standard input or output;");
    }

    @Test
    void itIsStandardInputWhereTheHelpSaysSo() {
        TestEnvironment world = new TestEnvironment(directory);
        assertThat(world.run("-f", "-")).isZero();
        world.run("queue", "push", "jobs", "--file", "-");
        assertThat(world.err()).contains("no cluster is chosen");
    }

    @Test
    void aFileOfThatNameCanBeNamed() {
        TestEnvironment world = new TestEnvironment(directory);
        assertThat(world.run("config", "check", "./-")).isEqualTo(7);
        assertThat(world.err()).contains("no such file");
    }
}
