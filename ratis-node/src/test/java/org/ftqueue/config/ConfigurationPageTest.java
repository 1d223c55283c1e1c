package org.ftqueue.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.config.ConfigKey.Section;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables in {@code docs/configuration.md} are those of the declaration, and the examples there and elsewhere are good. */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("docs/configuration.md");
    private static final String BEGIN = "<!-- %s: written by ConfigurationPageTest -->\n";
    private static final String END = "<!-- end of %s -->\n";
    private static final Pattern YAML = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);
    private static final Pattern VARIABLE = Pattern.compile("`(FTQ_[A-Z0-9_]+)=[^`]+`");

    private static final String REWRITE = "mvn -q test -pl ratis-node -Dtest=ConfigurationPageTest -Dftq.write=true";

    @Test
    void theTablesAreTheDeclarations() throws Exception {
        String page = Files.readString(PAGE);
        String right = withTables(withTables(page, "keys", ConfigKeys.FILE), "keys of a group", GroupKeys.FILE);
        right = withTables(right, "keys of data centres", CausalKeys.FILE);
        if (Boolean.getBoolean("ftq.write")) {
            Files.writeString(PAGE, right);
        } else {
            assertThat(page)
                    .as("the keys have changed; '%s' writes them into %s", REWRITE, PAGE)
                    .isEqualTo(right);
        }
    }

    private static String withTables(String page, String title, ConfigSchema schema) {
        String before = BEGIN.formatted(title);
        int begin = page.indexOf(before) + before.length();
        int end = page.indexOf(END.formatted(title));
        assertThat(begin).isGreaterThan(before.length());
        assertThat(end).isGreaterThanOrEqualTo(begin);
        return page.substring(0, begin) + tables(schema) + page.substring(end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/configuration.md", "docs/operating.md"})
    void theExamplesOfAPageAreGood(Path page) throws Exception {
        Matcher example = YAML.matcher(Files.readString(page));
        int examples = 0;
        for (; example.find(); examples++) {
            String yaml = example.group(1);
            // Each throws if there is a mistake.
            if (GroupKeys.FILE.isOf("page", yaml)) {
                GroupConfigFile.parse("page", yaml, Overrides.NONE);
            } else if (CausalKeys.FILE.isOf("page", yaml)) {
                CausalConfigFile.parse("page", yaml, Overrides.NONE);
            } else {
                ClusterConfigFile.parse("page", yaml, Path.of("/conf"), Overrides.NONE);
            }
        }
        assertThat(examples).isPositive();
    }

    @Test
    void theVariablesThatItNamesExist() throws Exception {
        List<String> keys = Stream.concat(
                        ConfigKeys.FILE.keys().stream().map(key -> key.path("nodes.n1")),
                        GroupKeys.FILE.keys().stream().map(key -> key.path("members.0")))
                .map(Overrides::variable)
                .toList();
        Stream<String> named =
                VARIABLE.matcher(Files.readString(PAGE)).results().map(variable -> variable.group(1));
        assertThat(named.filter(Overrides::isVariable)).hasSize(7).isSubsetOf(keys);
    }

    private static String tables(ConfigSchema schema) {
        StringBuilder out = new StringBuilder();
        List<Section> sections = new ArrayList<>(List.of(Section.TOP));
        sections.addAll(schema.sections());
        for (Section section : sections) {
            out.append("\n### ").append(heading(section)).append("\n\n");
            out.append("| key | values | unit | when left out | meaning |\n|---|---|---|---|---|\n");
            for (ConfigKey<?> key : schema.of(section)) {
                row(out, key);
            }
        }
        return out.append('\n').toString();
    }

    private static String heading(Section section) {
        return switch (section) {
            case TOP -> "At the top";
            case NODES -> "`nodes`, a list with one entry for each node";
            case TLS -> "`tls`";
            case RAFT -> "`raft`";
            case LIMITS -> "`limits`";
            case MEMBERS -> "`members`, a list with one entry for each member";
            case MULTICAST -> "`multicast`";
            case DATA_CENTRES -> "`dataCentres`, a list with one entry for each of them";
            case LINKS -> "`links`, with one key for each slow link";
            case PREREQUISITES -> "`prerequisites`, with one key for each key of the store that has one";
        };
    }

    private static void row(StringBuilder out, ConfigKey<?> key) {
        Stream.of("`" + key.name() + "`", key.type().says(), key.type().unit(), key.says(), key.meaning())
                .forEach(cell -> out.append("| ").append(cell).append(cell.isEmpty() ? "" : " "));
        out.append("|\n");
    }
}
