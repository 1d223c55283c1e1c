package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Sources;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Text from and for users goes through the package {@code text}. These tests find code that does without. */
class UserTextTest {
    /** The product's classes by their path below {@code org/ftqueue}, with adjacent string literals joined. */
    private static final Map<String, String> SOURCES = new TreeMap<>();

    /** A value that is appended to a suggested command: the first one, or one after the previous match. */
    private static final Pattern VALUE_IN_COMMAND = Pattern.compile(
            "(?:(?:(?:'|: )ftq [a-z]|\\b(?:chmod|chown) )[^'\"\\n]*\"|\\G(?!^)(?:\\s*\\+\\s*\"[^'\"\\n]*\")?)"
                    + "\\s*\\+\\s*(\\w[\\w.]*(?:\\((?:[^()]|\\([^()]*\\))*\\))?(?:\\.\\w+\\([^()]*\\))*)");

    /** Quoted values, and ids, which consist of letters and digits. */
    private static final Pattern SAFE_VALUE = Pattern.compile("(?s)ShellWord\\..*|(.*\\.)?id(\\(\\))?");

    private static final Set<String> OTHER_SAFE_VALUES = Set.of(
            // ids of nodes
            "node/AddressCheck: self",
            "shell/local/LocalLinks: node",
            // names of commands
            "shell/command/queue/ItemChanges: name",
            "shell/command/queue/LeaseCommand: name",
            "shell/invocation/ParserWords: command.substring(1).toLowerCase(Locale.ROOT)",
            // an option with a number
            "shell/command/cluster/ClusterUpgrade: items",
            "offline/DroppedEntries: index",
            "lab/clock/report/GroupComparison: ENOUGH_RUNS",
            // quoted before
            "shell/command/cert/CertificateDirectory: option()",
            // in quotes already, and a replicated answer, which must not change below level 3
            "statemachine/access/AccessStateMachine: caller.withoutKey()");

    private static final Pattern DECODING = Pattern.compile(
            "Files\\.(readString|readAllLines|lines|newBufferedReader)\\(|new (FileReader|InputStreamReader|Scanner)\\("
                    + "|new String\\(\\s*\\w+\\.read(All|N)Bytes\\(");

    /** Beginnings of the paths of classes that decode files by themselves. */
    private static final List<String> OWN_DECODING = List.of(
            "text/",
            "internal/text/",
            // ASCII only: they drop byte-order marks and the zeros of UTF-16
            "tls/PemSource",
            "tls/KeyFile",
            // files and pipes that only programs write
            "edge/http/ConsoleToken",
            "edge/sqs/JsonEncoding",
            "edge/sqs/json/PushBody",
            "internal/discovery/ClusterDiscovery",
            "internal/env/FollowedFile",
            "internal/env/UserSecret",
            "env/UserIds",
            "lab/causal/log/PeerLogs",
            "lab/causal/record/RunRecord",
            "lab/clock/process/MachineProgram",
            "node/BackupTimes",
            "node/HaltFile",
            "ordering/raft/disk/",
            "shell/local/LocalProcess",
            "shell/packaging/");

    @BeforeAll
    static void read() throws IOException {
        for (Path module : Sources.productModules()) {
            Path root = module.resolve("src/main/java/org/ftqueue");
            try (Stream<Path> tree = Files.walk(root)) {
                for (Path file : tree.filter(Files::isRegularFile).toList()) {
                    SOURCES.put(
                            root.relativize(file).toString().replace(".java", ""),
                            Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
                }
            }
        }
    }

    @Test
    void everyValueInASuggestedCommandIsQuoted() {
        List<String> unquoted = new ArrayList<>();
        SOURCES.forEach((name, source) -> {
            Matcher value = VALUE_IN_COMMAND.matcher(source);
            while (value.find()) {
                if (!SAFE_VALUE.matcher(value.group(1)).matches()) {
                    unquoted.add(name + ": " + value.group(1).replaceAll("\\s", ""));
                }
            }
        });
        assertThat(unquoted)
                .as("pass these through ShellWord.of, or labels through ShellWord.operands")
                .isNotEmpty()
                .isSubsetOf(OTHER_SAFE_VALUES);
    }

    @Test
    void filesThatPeopleMaySaveAreDecodedInOnePlace() {
        assertThat(SOURCES.keySet().stream()
                        .filter(name -> DECODING.matcher(SOURCES.get(name)).find())
                        .filter(name -> !SOURCES.get(name).contains("\"/proc"))
                        .filter(name -> !SOURCES.get(name).contains("getResourceAsStream")))
                .as("read with TextReader, which knows byte-order marks, UTF-16 and all line ends")
                .isNotEmpty()
                .allMatch(name -> OWN_DECODING.stream().anyMatch(name::startsWith));
    }
}
