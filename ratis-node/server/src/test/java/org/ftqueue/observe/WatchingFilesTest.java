package org.ftqueue.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Alert rules and dashboard ask for metrics that there are; {@code MetricsDocumentTest} compares the document with a node. */
class WatchingFilesTest {
    private static final Path CONFIGURATION = Path.of("../../conf");
    private static final String GUIDE = "../ratis-node/docs/operating/monitoring.md";
    private static final Pattern ENTRY = Pattern.compile("(?m)^### (\\w+)\n\n(Critical\\. )?[^#\\s]");
    private static final Pattern METRIC = Pattern.compile("\\b(?:ftqueue|jvm|process|system)_[a-z0-9_]+");

    /** Of a histogram or a summary. */
    private static final Pattern PART = Pattern.compile("_(bucket|sum|count)$");

    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z0-9_]+)` \\| [a-z]+ \\|");
    private static final Pattern RULE = Pattern.compile("(?s)- alert: (\\w+)(.*?)(?=- alert:|\\z)");

    private static Set<String> documented() throws IOException {
        return ROW.matcher(Files.readString(Path.of("../docs/reference/metrics.md")))
                .results()
                .map(row -> row.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @ParameterizedTest
    @ValueSource(strings = {"prometheus/alerts.yml", "prometheus/alerts-test.yml", "grafana/ftqueue.json", GUIDE})
    void everyMetricThatIsNamedExists(String file) throws IOException {
        Set<String> documented = documented();
        assertThat(METRIC.matcher(Files.readString(CONFIGURATION.resolve(file)))
                        .results()
                        .map(MatchResult::group)
                        .map(name -> documented.contains(name)
                                ? name
                                : PART.matcher(name).replaceFirst(""))
                        .distinct())
                .hasSizeGreaterThan(5)
                .isSubsetOf(documented);
    }

    @Test
    void everyAlertSaysWhatToDoAndIsTried() throws IOException {
        String tried = Files.readString(CONFIGURATION.resolve("prometheus/alerts-test.yml"));
        List<MatchResult> rules = RULE.matcher(Files.readString(CONFIGURATION.resolve("prometheus/alerts.yml")))
                .results()
                .toList();
        assertThat(rules).hasSizeGreaterThan(10).allSatisfy(rule -> {
            assertThat(rule.group(2)).contains("summary: ", "description: ", "severity: ");
            assertThat(tried).contains("alertname: " + rule.group(1));
        });
    }

    @Test
    void eachEntryOfTheGuideIsAnAlertWithItsSeverity() throws IOException {
        List<String> alerts = RULE.matcher(Files.readString(CONFIGURATION.resolve("prometheus/alerts.yml")))
                .results()
                .map(rule -> rule.group(1) + (rule.group(2).contains("severity: critical") ? ", critical" : ""))
                .toList();

        assertThat(ENTRY.matcher(Files.readString(CONFIGURATION.resolve(GUIDE)))
                        .results()
                        .map(entry -> entry.group(1) + (entry.group(2) != null ? ", critical" : "")))
                .as("the sections of operating/monitoring.md")
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .isSubsetOf(alerts)
                .containsAll(alerts.stream()
                        .filter(alert -> alert.endsWith(", critical"))
                        .toList());
    }
}
