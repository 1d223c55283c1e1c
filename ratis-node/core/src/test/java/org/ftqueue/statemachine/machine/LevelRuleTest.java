package org.ftqueue.statemachine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.internal.cluster.Level;
import org.junit.jupiter.api.Test;

/** The table of rules is the one place that says what a level changes. */
class LevelRuleTest {
    private static final Path PAGE = Path.of("../docs/internals/levels.md");

    private static final Set<String> COMPARISONS =
            Set.of("isAbove", "isAtLeast", "orLower", "number", "since", "equals");

    private static final List<JavaAccess<?>> ACCESSES = new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    .importPackages("org.ftqueue.statemachine")
                    .stream()
                    .<JavaAccess<?>>flatMap(type -> type.getAccessesFromSelf().stream())
                    .toList();

    /** The host checks the level of a command against the cluster's, and never lowers that. */
    @Test
    void onlyTheTableTheFormatsAndTheHostsChecksCompareLevels() {
        Set<String> places = new TreeSet<>();
        for (JavaAccess<?> access : ACCESSES) {
            if (access.getTargetOwner().isEquivalentTo(Level.class) && COMPARISONS.contains(access.getName())) {
                String type = outermost(access.getOriginOwner());
                places.add(
                        type.equals("StateMachineHost")
                                ? type + "." + access.getOrigin().getName()
                                : type);
            }
        }
        assertThat(places)
                .as("add a row to LevelRule, and ask queues.follows(rule)")
                .filteredOn(place -> !place.matches(".*(Format|Snapshot)"))
                .containsExactly(
                        "LevelRule",
                        "StateMachineHost.beyondLevel",
                        "StateMachineHost.raise",
                        "StateMachineHost.raiseTo");
    }

    private static String outermost(JavaClass type) {
        return type.getEnclosingClass().map(LevelRuleTest::outermost).orElse(type.getSimpleName());
    }

    @Test
    void everyRuleIsUsed() {
        List<String> used = ACCESSES.stream()
                .filter(access -> access.getTargetOwner().isEquivalentTo(LevelRule.class)
                        && !access.getOriginOwner().isEquivalentTo(LevelRule.class))
                .map(JavaAccess::getName)
                .toList();
        assertThat(LevelRule.values()).allSatisfy(rule -> assertThat(used).contains(rule.name()));
    }

    @Test
    void thePageHasEachVisibleRuleUnderItsLevel() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(missingIn(page)).isEmpty();
        assertThat(missingIn(page.replace("# Changes at level 4", "# Changes at level 9")))
                .contains(LevelRule.TAKE_REPORTS_STALL)
                .doesNotContain(LevelRule.SESSION_EVICTION);
    }

    private static List<LevelRule> missingIn(String page) {
        List<String> sections = List.of(page.split("\n#+ "));
        return Arrays.stream(LevelRule.values())
                .filter(rule -> rule.upgradeNote().isPresent())
                .filter(rule -> sections.stream()
                        .filter(section -> section.startsWith("Changes at level " + rule.firstLevel() + "\n"))
                        .noneMatch(section ->
                                section.contains("\n| " + rule.upgradeNote().orElseThrow())))
                .toList();
    }
}
