package org.ftqueue.shell.command.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

/** The systemd unit for a worker in the manual fits this {@code ftq}. */
class WorkerUnitTest {
    private List<String> lines = List.of();

    @BeforeEach
    void read() throws IOException {
        lines = Files.readAllLines(Path.of("../ratis-node/docs/reference/ftq-work.md")).stream()
                .dropWhile(line -> !line.equals("[Unit]"))
                .takeWhile(line -> !line.equals("```"))
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private String value(String key) {
        List<String> settings =
                lines.stream().filter(line -> line.startsWith(key + "=")).toList();
        assertThat(settings).as(key).hasSize(1);
        return settings.get(0).substring(key.length() + 1);
    }

    @Test
    void everyLineIsASectionOrASetting() {
        assertThat(lines)
                .isNotEmpty()
                .allMatch(line -> line.matches("\\[(Unit|Service|Install)]|[A-Z][A-Za-z]+=\\S.*"));
    }

    @Test
    void theGracePeriodEndsWellBeforeSystemdKills() {
        String[] words = value("ExecStart").replaceFirst("^/usr/bin/ftq ", "").split(" ", -1);
        ParseResult work = TestEnvironment.tree().parseArgs(words).subcommand();

        assertThat(work.commandSpec().qualifiedName()).isEqualTo("ftq work");
        assertThat(work.unmatched()).isEmpty();
        assertThat(value("KillMode")).isEqualTo("mixed");
        assertThat(Durations.parse(value("TimeoutStopSec")))
                .isGreaterThanOrEqualTo(
                        work.matchedOptionValue("--grace", Duration.ofHours(1)).plusSeconds(10));
    }
}
