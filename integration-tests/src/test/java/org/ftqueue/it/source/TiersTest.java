package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every test class but the listed ones runs in the first or the second tier, and the first tier runs for any user, repeatably. */
class TiersTest {
    private static final Path REPOSITORY = Path.of("..");
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
    private static final String TEST = "^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate)\\b";

    /** The classes that only the third tier runs, each with a class that covers its feature in the other tiers. */
    private static final Map<String, String> THIRD_TIER = Map.ofEntries(
            Map.entry("/ChatKillsIT.java", "/TwoOfFiveIT.java"),
            Map.entry("/DeploymentIT.java", "/WorkerScenariosIT.java"),
            Map.entry("/DjangoImportIT.java", "/LongProgramsIT.java"),
            Map.entry("/FullHeapIT.java", "/HeapAdmissionTest.java"),
            Map.entry("/HaltStepsIT.java", "/HaltIT.java"),
            Map.entry("/ImageIT.java", "/ImageBuildTest.java"),
            Map.entry("/JobMutantsTest.java", "/QueueModelTest.java"),
            Map.entry("/LargePushesIT.java", "/LargeFramesTest.java"),
            Map.entry("/LargestItemsIT.java", "/BacklogIT.java"),
            Map.entry("/PausedLeaderIT.java", "/FaultsIT.java"),
            Map.entry("/PipelineIT.java", "/WorkerIT.java"),
            Map.entry("/PreviousOutboxIT.java", "/PostgresOutboxIT.java"),
            Map.entry("/PythonBatchIT.java", "/BatchRulesTest.java"),
            Map.entry("/RestoreDrillIT.java", "/BackupIT.java"),
            Map.entry("/RouteServersIT.java", "/RouteExamplesIT.java"),
            Map.entry("/RouteReloadsIT.java", "/RouteTrapsIT.java"),
            Map.entry("/RouteDeploymentIT.java", "/RouteTrapsIT.java"),
            Map.entry("/SlowDisksIT.java", "/SlowVotesTest.java"),
            Map.entry("/SmallContainerIT.java", "/LargeItemConsumersTest.java"),
            Map.entry("/SmallHeapIT.java", "/LogMemoryTest.java"),
            Map.entry("/SnapshotIT.java", "/BacklogIT.java"),
            Map.entry("/SpringBookingIT.java", "/DjangoBookingIT.java"),
            Map.entry("/SpringImportIT.java", "/LongProgramsIT.java"),
            Map.entry("/TeamsPageIT.java", "/SharedByTeamsIT.java"),
            Map.entry("/TwoClustersThroughGrpcIT.java", "/TwoClustersIT.java"),
            Map.entry("/UnpluggedHostIT.java", "/ChangedAddressTest.java"));

    @Test
    void everyTestClassBelongsToATier() throws IOException {
        Map<String, String> sources = testSources();

        assertThat(sources).hasSizeGreaterThan(100);
        assertThat(THIRD_TIER.values())
                .allMatch(cover -> sources.keySet().stream().anyMatch(file -> file.endsWith(cover)));
        sources.forEach(
                (file, source) -> assertThat(problems(file, source)).as(file).isEmpty());
    }

    /** A tilde stands for the end of a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shell/Checks.java             | class Checks {~    @Test                  | Maven does not find it
            shell/AIT.java                | class AIT {~    @Test                     | Maven does not find it
            shell/ATest.java              | @Disabled~class ATest {~    @Test         | it is disabled
            integration-tests/AIT.java    | @Tag("full")~class AIT {~    @Test        | only single methods
            integration-tests/AIT.java    | class AIT {~    @Tag("full")~    @Test    | only single methods
            integration-tests/AIT.java    | class AIT {~    @Tag("nightly")~    @Test | no tier has its tag
            integration-tests/AIT.java    | @Smoke~@NeedsRoot~class AIT {~    @Test   | needs root
            shell/ATest.java              | class ATest {~    @Test~    assumeTrue(a) | can be skipped
            shell/ACases.java             | abstract class ACases {~    @Tag("full")  | no slice finds
            shell/Inputs.java             | ~    Random random = new Random();        | no fixed seed
            """)
    void itFindsEachProblem(String file, String source, String problem) {
        assertThat(problems(file, source.replace('~', '\n')))
                .singleElement()
                .asString()
                .contains(problem);
    }

    private static List<String> problems(String file, String source) {
        List<String> problems = new ArrayList<>();
        if (has(source, "new (Splittable)?Random\\(\\)|(?i:seed\\w* =|Random\\().*System\\.(nanoTime|currentTime)")) {
            problems.add("it has no fixed seed; take one from Tier.seed()");
        }
        if (!has(source, TEST) || has(source, "^(public )?abstract class")) {
            if (has(source, "^ *@Tag\\(\"full\"") && !file.matches(".*(Test|IT)\\.java")) {
                problems.add("no slice finds its tests of the third tier; move them to a test class");
            }
            return problems;
        }
        boolean integration = file.startsWith("integration-tests/") && file.endsWith("IT.java");
        if (!integration && !file.endsWith("Test.java")) {
            problems.add("Maven does not find it; end its name in Test, or in integration-tests in IT");
        }
        if (has(source, "^ *@Disabled")) {
            problems.add("it is disabled; fix it or delete it");
        }
        boolean onlyThird =
                has(source, "^@Tag\\(\"full\"") || count(source, "^ +@Tag\\(\"full\"") >= count(source, TEST);
        if (onlyThird && THIRD_TIER.keySet().stream().noneMatch(file::endsWith)) {
            problems.add("only single methods may be left to -Pfull; give the class small counts with Tier.sized");
        }
        if (has(source, "^ *@Tag\\((?!\"(full|hunt)\")")) {
            problems.add("no tier has its tag; use @Slow, @Smoke, @Alone or @NeedsRoot");
        }
        boolean smoke = has(source, "^ *@Smoke");
        if (smoke && has(source, "^ *@NeedsRoot")) {
            problems.add("it is in the first tier and needs root; remove @Smoke");
        }
        boolean first = integration ? smoke : !has(source, "^@(Slow|NeedsRoot)");
        if (first && has(source, "^ *(Assumptions\\.)?assum(e[A-Z]|ing)\\w*\\(")) {
            problems.add("it is in the first tier and can be skipped; move it to the second");
        }
        return problems;
    }

    private static long count(String source, String regex) {
        return Pattern.compile(regex, Pattern.MULTILINE)
                .matcher(source)
                .results()
                .count();
    }

    private static boolean has(String source, String regex) {
        return Pattern.compile(regex, Pattern.MULTILINE).matcher(source).find();
    }

    /** Returns the text of each test source but this one, which quotes sources, by its path in the repository. */
    private static Map<String, String> testSources() throws IOException {
        Map<String, String> sources = new TreeMap<>();
        List<String> modules = MODULE.matcher(Files.readString(REPOSITORY.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
        for (String module : modules) {
            try (Stream<Path> tree = Files.walk(REPOSITORY.resolve(module).resolve("src/test/java"))) {
                for (Path file : tree.filter(Files::isRegularFile).toList()) {
                    if (!file.endsWith("TiersTest.java")) {
                        sources.put(REPOSITORY.relativize(file).toString(), Files.readString(file));
                    }
                }
            }
        }
        return sources;
    }
}
