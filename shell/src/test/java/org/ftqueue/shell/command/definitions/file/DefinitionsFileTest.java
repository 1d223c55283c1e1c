package org.ftqueue.shell.command.definitions.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.Fairness;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.QueueSettings;
import org.ftqueue.api.Rate;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.YamlTree;
import org.ftqueue.config.YamlValue;
import org.ftqueue.internal.wire.queue.OptionRow;
import org.ftqueue.internal.wire.queue.SettingTable;
import org.ftqueue.records.SettingWords;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reading, checking and writing a file of definitions. */
class DefinitionsFileTest {
    /** The format as 0.7.0 writes it. Later versions must read this file unchanged. */
    private static final Path FIXTURE = Path.of("src/test/resources/definitions/format-1.yaml");

    @TempDir
    private Path directory;

    private static Definitions parse(String yaml) {
        return DefinitionsReader.parse("f", yaml);
    }

    @Test
    void theFixtureIsReadAndWrittenAgain() throws IOException {
        Definitions read = DefinitionsReader.read(FIXTURE);
        QueueCommand.Configure mail = SettingTable.change(
                QueueRef.of(1), Optional.empty(), read.queues().get(Label.of("shop.mail")));
        assertThat(mail.appliedTo(QueueSettings.DEFAULT))
                .isEqualTo(new QueueSettings(
                        false,
                        true,
                        1000,
                        10L << 30,
                        Rate.perSecond(100),
                        20,
                        86_400_000,
                        new Fairness(true, 2, new Rate(1, 10_000), 50),
                        false));
        assertThat(mail.optionsAfter(QueueOptions.DEFAULT))
                .isEqualTo(new QueueOptions(0, Optional.of(Label.of("none"))));
        assertThat(read.schedules().get("tick").item()).containsExactly(-1, 0);
        assertThat(DefinitionsWriter.yaml(read)).isEqualTo(Files.readString(FIXTURE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                          | 1 | the file is empty
            {}                                          | 1 | the file is empty
            [a]                                         | 1 | must be a mapping
            queue: {}                                   | 1 | did you mean 'queues'?
            queues:¶ a:¶  max-deliveries: 5             | 3 | did you mean 'maxDeliveries'?
            queues:¶ a:¶ a:                             | 3 | twice, first in line 2
            queues:¶ a: {rate: 100}                     | 2 | such as 100/s
            queues:¶ a: {maxDeliveries: 9999999999}     | 2 | from 1 to 2147483647
            queues:¶ a: {maxBytes: lots}                | 2 | 64KiB
            queues:¶ a: {keepDone: 400d}                | 2 | 366 days
            queues:¶ a: {visibilityTimeout: 13h}        | 2 | 0s to 12h
            queues:¶ a: {fair: maybe}                   | 2 | true or false
            queues:¶ a: {deadLetters: none}             | 2 | maxDeliveries: none
            queues:¶ a: {deadLetters: null}             | 2 | has no value
            queues:¶ a: {groupRate: 1/s}                | 2 | add 'fair: true'
            queues:¶ a.fifo: {fair: true}               | 2 | cannot be fair
            queues:¶ a: {deadLetters: b}¶ b: {maxDeliveries: 3} | 3 | add 'deadLetters: LABEL'
            queues:¶ a: {maxLeased: 0}                  | 2 | write 'none'
            queues:¶ a: {maxItems: 0}                   | 2 | write 'none'
            queues:¶ a: {maxDeliveries: 0}              | 2 | write 'none'
            queues:¶ a: {maxBytes: 0KiB}                | 2 | write 'none'
            queues:¶ a: {rate: 0}                       | 2 | write 'none'
            queues:¶ a: {fair: true, groupRate: 0}      | 2 | write 'none'
            scope: x.*, y.*                             | 1 | write a list
            S{cron: @daily, queue: a, item: x}          | 3 | @ in quotes
            scope: []                                   | 1 | at least one pattern
            scope: [*]                                  | 1 | in quotes
            scope: [*.mail]                             | 1 | in quotes
            scope: b*¶queues: {a: {}}                   | 2 | inside the scope
            scope: b?¶grants: {c: {b*: push}}           | 2 | inside the scope
            grants: {c: {a: [admin]}}                   | 1 | [read, push, take, declare, manage]
            grants: {c: [push]}                         | 1 | must be a mapping
            scope: a¶---¶scope: b                       | 3 | second document
            scope: !env X                               | 1 | tags are not supported
            queues: &a {b: *a}                          | 1 | no earlier anchor
            queues: {a:¶                                | 2 | not YAML
            S{every: 5m, queue: b, item: x}             | 3 | has no queue 'b'
            S{cron: 61 * * * *, queue: a, item: x}      | 3 | 59
            S{cron: 1 * * * *, zone: Mars, queue: a, item: x} | 3 | zone:
            S{every: 5m, zone: UTC, queue: a, item: x}  | 3 | has no time zone
            S{queue: a, item: x}                        | 3 | either cron
            S{every: 5m, queue: a}                      | 3 | either item
            S{every: 5m, queue: a, item: {b: 1}}        | 3 | in quotes
            """)
    void aMistakeHasItsLineAndTheRightForm(String text, int line, String remedy) {
        String yaml = text.replace("S{", "queues: {a: {}}¶schedules:¶ s: {").replace('¶', '\n');
        assertThatThrownBy(() -> parse(yaml))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        thrown -> assertThat(thrown.mistakes())
                                .singleElement()
                                .asString()
                                .startsWith("f:" + line + ": ")
                                .contains(remedy));
    }

    @Test
    void allMistakesAreToldAtOnce() {
        assertThatThrownBy(() -> parse("grants: {c: {a: x}}\nqueues: {a: {rate: x}}"))
                .hasMessageMatching("f:1: .*\\Rf:2: .*");
    }

    @Test
    void jsonWithTabsAByteOrderMarkAndWindowsLineEndsIsRead() throws IOException {
        String json =
                "\uFEFF{\r\n\t\"queues\":\t{\r\n\t\t\"a\\/\\ud83d\\ude00\":{\"maxItems\":7,\"fair\":true}\r\n\t}\r\n}\r\n";
        for (Charset charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
            assertThat(DefinitionsReader.read(Files.writeString(directory.resolve("f.json"), json, charset))
                            .queues())
                    .isEqualTo(parse("queues: {a/😀: {maxItems: 7, fair: on}}").queues());
        }
        assertThat(parse(
                                "queues:\r\n a:\r\nschedules:\r\n s:\r\n  every: 1h\r\n  queue: a\r\n  item: |\r\n   x\r\n   y\r\n")
                        .schedules()
                        .get("s")
                        .item())
                .isEqualTo(Item.of("x\ny\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "007", "1e3", "0x1F", "1.10", "true", "2027-01-01", "'*'", "'null'"})
    void labelsAndBodiesStayText(String written) {
        ScheduleDefinition read = parse(
                        "queues: {@: {}}\nschedules: {s: {every: 1h, queue: @, item: @}}".replace("@", written))
                .schedules()
                .get("s");
        assertThat(List.of(read.queue().toString(), Item.text(read.item()))).containsOnly(written.replace("'", ""));
    }

    @Test
    void eachCharacterSurvivesAnExport() {
        for (int first = 0; first < 0x10400; first += 1024) {
            String text = IntStream.range(first, first + 1024)
                    .filter(point -> Character.getType(point) != Character.SURROGATE)
                    .mapToObj(Character::toString)
                    .collect(Collectors.joining(" "));
            String yaml = "queues: {a: {}}\nschedules: {s: {every: 1h, queue: a, item: " + Written.quoted(text) + "}}";
            assertThat(parse(yaml).schedules().get("s").item())
                    .as("from %x", first)
                    .isEqualTo(Item.of(text));
        }
    }

    @Test
    void anchorsShareSettings() {
        assertThat(parse("queues: {a: &usual {rate: 1/s, maxItems: 1}, b: {maxItems: 2, <<: *usual}}")
                        .queues())
                .isEqualTo(parse("queues: {a: {rate: 1/s, maxItems: 1}, b: {rate: 1/s, maxItems: 2}}")
                        .queues());
    }

    @Test
    void sizeNestingAndAliasesAreBounded() throws IOException {
        Path large = Files.writeString(directory.resolve("large.yaml"), "#".repeat(DefinitionsReader.MAX_BYTES + 1));
        assertThatThrownBy(() -> DefinitionsReader.read(large)).hasMessageContaining("longer than 8388608 bytes");
        assertThatThrownBy(() -> parse("[".repeat(100_000))).hasMessage("f:1: nested more than 16 levels deep");
        String doubling = IntStream.range(0, 60)
                .mapToObj(i -> "- &a" + (i + 1) + " [*a" + i + ", *a" + i + "]\n")
                .collect(Collectors.joining("", "- &a0 x\n", ""));
        assertThatThrownBy(() -> parse(doubling)).hasMessageContaining("too many values");
        assertThatThrownBy(() -> parse("queues: {a: {maxItems: " + "x".repeat(100_000) + "}}"))
                .message()
                .hasSizeLessThan(200);
    }

    @ParameterizedTest
    @CsvSource({
        "a*,a*,true",
        "a*,ab?*c,true",
        "*.x,a*.x,true",
        "a?,a\\*,true",
        "a*,*,false",
        "a*,?b,false",
        "a?,a*,false",
        "a\\*,a*,false",
        "ab*,a*,false"
    })
    void aGrantIsInsideAScopeOnlyWholly(String scope, String grant, boolean inside) {
        assertThat(new Scope(List.of(scope)).allowsPattern(grant)).isEqualTo(inside);
    }

    @Test
    void eachFlagOfQueueSetHasAKey() {
        TestEnvironment world = new TestEnvironment(directory);
        assertThat(world.run("queue", "set", "jobs")).isEqualTo(2);
        assertThat(Pattern.compile("--[a-z-]+")
                        .matcher(world.err().lines().findFirst().orElseThrow())
                        .results()
                        .map(MatchResult::group))
                .containsExactlyElementsOf(SettingWords.ROWS.values().stream()
                        .flatMap(row -> row.flags().stream())
                        .map(OptionRow.Flag::name)
                        .toList());
    }

    @Test
    void theSchemaAndTheManualHaveEachKey() throws IOException {
        assertThat(schemaKeys("properties")).isEqualTo(DefinitionsReader.KEYS);
        assertThat(schemaKeys("definitions", "queue", "properties"))
                .containsExactlyElementsOf(SettingWords.ROWS.keySet());
        assertThat(schemaKeys("definitions", "schedule", "properties")).isEqualTo(ScheduleKeys.KEYS);
        assertThat(Files.readString(Path.of("../ratis-node/docs/reference/definitions.md")))
                .contains(Stream.concat(SettingWords.ROWS.keySet().stream(), ScheduleKeys.KEYS.stream())
                        .map(key -> "`" + key + "`")
                        .toList());
    }

    private static List<String> schemaKeys(String... path) throws IOException {
        YamlValue.Mapping at = (YamlValue.Mapping)
                YamlTree.read("schema", Files.readString(Path.of("../conf/definitions/schema.json")))
                        .orElseThrow();
        for (String key : path) {
            at = (YamlValue.Mapping) at.pairs().stream()
                    .filter(pair -> pair.key().equals(key))
                    .findFirst()
                    .orElseThrow()
                    .value();
        }
        return at.pairs().stream().map(YamlValue.Pair::key).toList();
    }

    @Test
    void filesOfTemplatesAndOtherLanguagesAreRead() {
        Definitions read = parse("""
    x-usual: &usual {maxItems: 1e+06, maxLeased: 10_000}
    queues: {a: {<<: *usual, maxBytes: 1.5e+09, rate: 1_000/s, deadLetters: 1e3}, b: []}
    schedules: []
    grants: []
    """);
        assertThat(read.queues())
                .isEqualTo(parse(
                                "queues: {a: {maxItems: 1000000, maxLeased: 10000, maxBytes: 1500000000, rate: 1000/s, deadLetters: '1e3'}, b: {}}")
                        .queues());
        assertThat(DefinitionsWriter.yaml(read)).contains("1e3", "grants: {}");
        assertThat(read.warnings()).isEmpty();
        for (String wrong : List.of("10.000", "1e-1", "1e99", "1e999999999", "0e0")) {
            assertThatThrownBy(() -> parse("queues: {a: {maxItems: " + wrong + "}}"))
                    .as(wrong)
                    .isInstanceOf(ConfigException.class);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    scope: shop.*          | scope: shop.billing.*  | 7 | 'shop.*' and 'shop.billing.*' overlap
    scope: shop.*          | scope: '*.mail'        | 7 | overlap
    scope: shop.*          | queues: {shop.a: {}}   | 7 | queue 'shop.a' belongs to both
    queues: {a: {}}        | queues: {a: {}}        | 7 | queue 'a' belongs to both
    grants: {c: {a: push}} | scope: a¶grants: {}    | 7 | client 'c' on 'a' belongs to both
    queues: {a: {}}¶S a}}  | queues: {b: {}}¶S b}}  | 7 | both have a schedule 's'
    scope: shop.*          | grants: {z: {'*': take}} | 0 | on '*' covers queues in the scope of
    scope: shop.*          | queues: {t: {deadLetters: shop.a}} | 0 | dead letters to 'shop.a' in the scope of
    scope: a               | queue: {}              | 7 | two.yaml:1: unknown key
    scope: shop.*          | queues:¶ ${ENV}.mail:  | 0 | two.yaml:2: '${ENV}' is used as written
    scope: [<no value>.*]  | scope: shop.*          | 0 | one.yaml:1: '<no value>' is used as written
    """)
    void aCheckOfTwoFilesHasOneLine(String one, String two, int code, String line) throws IOException {
        TestEnvironment world = new TestEnvironment(directory);
        assertThat(world.run("definitions", "check", saved("one.yaml", one), saved("two.yaml", two)))
                .isEqualTo(code);
        assertThat(world.err()).contains(line).hasLineCount(1);
    }

    private String saved(String name, String text) throws IOException {
        return Files.writeString(
                        directory.resolve(name),
                        text.replace("¶S", "¶schedules: {s: {every: 1h, item: x, queue:")
                                .replace('¶', '\n'))
                .toString();
    }

    @Test
    void twoPatternsOverlapExactlyIfALabelMatchesBoth() {
        List<Label> labels = texts("ab", 6).map(Label::of).toList();
        List<Scope> scopes =
                texts("ab*?", 3).map(pattern -> new Scope(List.of(pattern))).toList();
        for (Scope one : scopes) {
            for (Scope other : scopes) {
                assertThat(one.overlapWith(other.patterns().get(0)).isPresent())
                        .as("%s and %s", one.patterns(), other.patterns())
                        .isEqualTo(labels.stream().anyMatch(label -> one.allows(label) && other.allows(label)));
            }
        }
    }

    private static Stream<String> texts(String letters, int longest) {
        return longest == 0
                ? Stream.empty()
                : Stream.concat(Stream.of(""), texts(letters, longest - 1))
                        .flatMap(start -> letters.chars().mapToObj(letter -> start + (char) letter));
    }
}
