package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

/** What the systemd unit says about {@code ftq} is true of this {@code ftq}. */
class SystemdUnitTest {
    private static final Path UNIT = Path.of("../conf/systemd/ftq@.service");

    private static final Path SECURITY = Path.of("../ratis-node/docs/operating/security.md");

    private static List<String> lines;

    /** What the comment proposes to write elsewhere, each on a line of its own that is indented. */
    private static List<String> proposed;

    @BeforeAll
    static void read() throws Exception {
        proposed = Files.readAllLines(UNIT).stream()
                .filter(line -> line.startsWith("#        "))
                .map(line -> line.substring(1).strip())
                .toList();
        lines = Files.readAllLines(UNIT).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    private static String value(String key) {
        List<String> values = lines.stream()
                .filter(line -> line.startsWith(key + "="))
                .map(line -> line.substring(key.length() + 1))
                .toList();
        assertThat(values).as(key).hasSize(1);
        return values.get(0);
    }

    @Test
    void everyLineIsASectionOrASetting() {
        assertThat(lines).allMatch(line -> line.matches("\\[(Unit|Service|Install)]|[A-Z][A-Za-z]+=\\S.*"));
    }

    @Test
    void whatItStartsIsACommandWithOptionsThatExist() {
        List<String> words = new ArrayList<>(List.of(value("ExecStart").split(" ")));
        assertThat(words.remove(0)).isEqualTo("/usr/local/ftqueue/bin/ftq");
        assertThat(words.remove(words.size() - 1)).isEqualTo("$FTQ_START_OPTIONS");
        words.replaceAll(word -> word.replace("%i", "n1"));
        String variable = "FTQ_START_OPTIONS=";
        proposed.stream()
                .filter(line -> line.startsWith(variable))
                .forEach(line ->
                        words.addAll(List.of(line.substring(variable.length()).split(" "))));

        ParseResult parsed = TestEnvironment.tree().parseArgs(words.toArray(String[]::new));
        ParseResult start = parsed.subcommand().subcommand();
        assertThat(start.commandSpec().qualifiedName()).isEqualTo("ftq node start");
        assertThat(start.matchedOptionValue("--id", "")).isEqualTo("n1");
        assertThat(start.matchedOptionValue("--bootstrap", false)).isTrue();
        assertThat(start.hasMatchedOption("--insecure")).isFalse();
        assertThat(start.unmatched()).isEmpty();
    }

    @Test
    void theRelayGetsItsUrlAsACredential() throws Exception {
        String unit = Files.readString(UNIT.resolveSibling("ftq-outbox@.service"));
        String line = unit.split("\nExecStart=/usr/local/ftqueue/bin/ftq |\n\n# 143", -1)[1];
        String options = unit.split("FTQ_RELAY_OPTIONS=|\n#   4", -1)[1];

        ParseResult relay = TestEnvironment.tree()
                .parseArgs(line.replace("$FTQ_RELAY_OPTIONS", options).split(" "))
                .subcommand()
                .subcommand();
        assertThat(relay.commandSpec().qualifiedName()).isEqualTo("ftq outbox relay");
        assertThat(relay.matchedOptionValue("--database-file", Path.of(""))).hasToString("%d/database.url");
        assertThat(relay.hasMatchedOption("--http")).isTrue();
        assertThat(unit).contains("\nLoadCredential=database.url:");
    }

    /** As the page about certificates has it, and with the variable of a key that there is. */
    @Test
    void theNodeGetsItsCertificate() throws Exception {
        assertThat(proposed).contains("[Service]", "Environment=FTQ_TLS_CERTIFICATE=%d/%i.pem");
        assertThat(Files.readAllLines(SECURITY))
                .containsSequence(
                        proposed.subList(0, proposed.indexOf("Environment=FTQ_TLS_CERTIFICATE=%d/%i.pem") + 1));
    }

    @Test
    void whatOnlyAPersonCanMendIsNotTriedAgain() {
        assertThat(value("RestartPreventExitStatus").split(" "))
                .containsExactly(Stream.of(ExitCode.CONFIGURATION, ExitCode.HALTED)
                        .map(code -> Integer.toString(code.code()))
                        .toArray(String[]::new));
        assertThat(value("Restart")).isEqualTo("on-failure");
    }

    /** The directory of a node is the one that systemd makes for it. */
    @Test
    void theStateIsWhereSystemdLetsItBe() {
        assertThat(value("Environment")).isEqualTo("FTQ_DATA=%S/ftqueue");
        assertThat(value("StateDirectory")).isEqualTo("ftqueue/%i");
        assertThat(value("ProtectSystem")).isEqualTo("strict");
        assertThat(lines)
                .as("DynamicUser would store it in /var/lib/private")
                .contains("User=ftqueue")
                .noneMatch(line -> line.startsWith("DynamicUser"));
    }
}
