package org.ftqueue.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.ConfigKey;
import org.ftqueue.config.ConfigKey.Section;
import org.ftqueue.config.ConfigKeys;
import org.ftqueue.config.ConfigSchema;
import org.ftqueue.config.Overrides;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.CausalKeys;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.lab.sequencer.config.GroupKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables in {@code docs/reference/configuration.md} are those of the declaration, and the examples there and elsewhere are good. */
class ConfigurationPageTest {
    private static final Path PAGE = Path.of("../docs/reference/configuration.md");
    private static final String BEGIN = "<!-- %s: written by ConfigurationPageTest -->\n";
    private static final String END = "<!-- end of %s -->\n";
    private static final Pattern YAML = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);
    private static final Pattern VARIABLE = Pattern.compile("`(FTQ_[A-Z0-9_]+)=[^`]+`");

    private static final List<String> OF_ANY_PROCESS = List.of("host", "bind");

    private static final String REWRITE =
            "mvn -q test -pl ratis-node/labs -am -Dtest=ConfigurationPageTest -Dftq.write=true";

    @Test
    void theTablesAreTheDeclarations() throws Exception {
        String page = Files.readString(PAGE);
        String right = withTable(page, "keys", ConfigKeys.FILE);
        right = withTable(right, "keys of a group", GroupKeys.FILE);
        right = withTable(right, "keys of data centres", CausalKeys.FILE);
        if (Boolean.getBoolean("ftq.write")) {
            Files.writeString(PAGE, right);
        } else {
            assertThat(page)
                    .as("the keys have changed; '%s' writes them into %s", REWRITE, PAGE)
                    .isEqualTo(right);
        }
    }

    private static String withTable(String page, String title, ConfigSchema schema) {
        String before = BEGIN.formatted(title);
        int begin = page.indexOf(before) + before.length();
        int end = page.indexOf(END.formatted(title));
        assertThat(begin).isGreaterThan(before.length());
        assertThat(end).isGreaterThanOrEqualTo(begin);
        return page.substring(0, begin) + table(schema) + page.substring(end);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../docs/reference/configuration.md", "../docs/operating/operating.md"})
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
        assertThat(named.filter(name -> ClusterConfigFile.isVariable(name) || GroupConfigFile.isVariable(name)))
                .hasSize(3)
                .isSubsetOf(keys);
    }

    private static String table(ConfigSchema schema) {
        StringBuilder out =
                new StringBuilder("\n| key | values | unit | when left out | meaning |\n|---|---|---|---|---|\n");
        Stream.concat(Stream.of(Section.TOP), schema.sections().stream())
                .flatMap(section -> schema.of(section).stream())
                .forEach(key -> row(out, key, schema != ConfigKeys.FILE));
        return out.append('\n').toString();
    }

    private static void row(StringBuilder out, ConfigKey<?> key, boolean belowThatOfNodes) {
        String values = key.type().says().replace("a number from ", "").replace(" to " + Long.MAX_VALUE, " or more");
        String meaning = key.meaning();
        if (belowThatOfNodes && (key.section() == Section.LIMITS || OF_ANY_PROCESS.contains(key.name()))) {
            values = "";
            meaning = "As in a cluster.";
        }
        Stream.of(
                        "`" + key.path(key.section().title() + "[]") + "`",
                        values,
                        key.type().unit(),
                        key.says(),
                        meaning)
                .forEach(cell -> out.append("| ").append(cell).append(cell.isEmpty() ? "" : " "));
        out.append("|\n");
    }
}
