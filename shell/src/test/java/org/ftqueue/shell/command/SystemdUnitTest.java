package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ParseResult;

/** What the systemd unit says about {@code ftq} is true of this {@code ftq}. */
class SystemdUnitTest {
    private static final Path UNIT = Path.of("../conf/systemd/ftq@.service");

    /** Ubuntu 22.04 has the oldest systemd of the systems that the manual names. Check a new word against its manual pages. */
    private static final String SPECIFIERS_OF_SYSTEMD_249 = "%[%inS]";

    private static final String KEYS_OF_SYSTEMD_249 = """
            After ConditionPathExistsGlob Description DynamicUser Environment EnvironmentFile ExecCondition ExecStart Group
            KillMode LimitNOFILE LoadCredential LockPersonality NoNewPrivileges OnCalendar Persistent PrivateDevices PrivateTmp
            ProtectClock ProtectControlGroups ProtectHome ProtectHostname ProtectKernelLogs ProtectKernelModules
            ProtectKernelTunables ProtectSystem RandomizedDelaySec ReadWritePaths Requires RequiresMountsFor Restart
            RestartPreventExitStatus RestartSec RestrictAddressFamilies RestrictNamespaces RestrictRealtime RestrictSUIDSGID
            StateDirectory StateDirectoryMode SuccessExitStatus SystemCallArchitectures SystemCallFilter TimeoutStartSec
            TimeoutStopSec Type UMask User WantedBy Wants
            """;

    /** Also in a comment that proposes it. Variables have no small letter. */
    private static final Pattern SETTING = Pattern.compile("(?m)^(?:# {8})?([A-Z][A-Z]?[a-z][A-Za-z]*)=(.*)");

    private static List<String> lines;

    @BeforeAll
    static void read() throws Exception {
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

        ParseResult parsed = TestEnvironment.tree().parseArgs(words.toArray(String[]::new));
        ParseResult start = parsed.subcommand().subcommand();
        assertThat(start.commandSpec().qualifiedName()).isEqualTo("ftq node start");
        assertThat(start.matchedOptionValue("--id", "")).isEqualTo("n1");
        assertThat(start.hasMatchedOption("--bootstrap")).isFalse();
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
        assertThat(relay.matchedOptionValue("--database-file", Path.of("")))
                .hasToString("${CREDENTIALS_DIRECTORY}/database.url");
        assertThat(relay.hasMatchedOption("--http")).isTrue();
        assertThat(unit).contains("\nLoadCredential=database.url:");
    }

    @Test
    void unitsAndRecipesLoadOnUbuntu2204() throws Exception {
        List<MatchResult> settings = new ArrayList<>();
        for (Path directory : List.of(UNIT.resolveSibling(""), Path.of("../ratis-node/docs"))) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.filter(each -> each.toString().matches(".*\\.(service|timer|md)"))
                        .toList()) {
                    String text = Files.readString(file);
                    if (text.contains("[Service]") || text.contains("[Timer]")) {
                        SETTING.matcher(text).results().forEach(settings::add);
                    }
                }
            }
        }

        assertThat(settings)
                .extracting(setting -> setting.group(1))
                .contains("LoadCredential", "KillMode", "OnCalendar")
                .isSubsetOf(KEYS_OF_SYSTEMD_249.split("\\s+", -1));
        assertThat(settings)
                .extracting(MatchResult::group)
                .noneMatch(
                        line -> line.replaceAll(SPECIFIERS_OF_SYSTEMD_249, "").contains("%"));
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
