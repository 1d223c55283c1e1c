package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ftqueue.it.campaign.Faults;
import org.ftqueue.it.fault.FaultKind;
import org.ftqueue.it.fault.Victim;
import org.ftqueue.it.mutant.MemoryRun;
import org.ftqueue.it.mutant.Mutant;
import org.ftqueue.it.tier.SecondTier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test, kind of fault and mutant is in {@code .ci/run} or in exactly one slice of {@code .ci/release}. */
class SlicesTest {
    private final Slices slices;

    SlicesTest() throws IOException {
        slices = new Slices(Files.readString(Path.of("../.ci/slices")));
    }

    @Test
    void eachTestOfTheThirdTierIsInOneSlice() throws IOException {
        assertThat(slices.problemsOfTests(TiersTest.testSources())).isEmpty();
    }

    @Test
    void eachKindOfFaultAndEachVictimRunsOnce() {
        assertThat(slices.problems("faults --kinds", List.of(FaultKind.values()), SecondTier.FAULTS))
                .isEmpty();
        assertThat(slices.problems("faults --victims", List.of(Victim.values()), List.of()))
                .isEmpty();
    }

    @Test
    void eachMutantRunsOnce() {
        assertThat(slices.problems("mutants", List.of(Mutant.values()), MemoryRun.allMutants()))
                .isEmpty();
    }

    @Test
    void eachFaultRunHasValidOptions() {
        assertThat(slices.after("faults"))
                .isNotEmpty()
                .allSatisfy(options -> Faults.commands()
                        .parseArgs(("run --users 6 --brief --seed 1 --out run " + options).split(" +")));
    }

    @Test
    void theScriptListsTheSlicesWithConsecutiveNumbers() throws Exception {
        assertThat(slices.lines()).allMatch(line -> line.matches("(slice|tests|mutants|faults) \\S.*"));
        assertThat(slices.lines().get(0)).startsWith("slice ");
        List<String> listed = release("--list", 0).lines().toList();

        assertThat(listed).isEqualTo(slices.after("slice").toList());
        for (int i = 0; i < listed.size(); i++) {
            assertThat(listed.get(i)).startsWith((i + 1) + ": ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "99", "1,2", "--all", ""})
    void theScriptRejectsOtherArguments(String argument) throws Exception {
        assertThat(release(argument, 2)).startsWith("'" + argument + "' is no slice; give numbers from 1 to ");
    }

    /** A tilde stands for the end of a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tests AIT#b            | AIT    | ~ @Test @Tag("full") void a()~ @Test void b()  | slices: tests AIT#a
            tests AIT#a            | AIT    | @Tag("full")~ @Test void a()~ @Test void b()   | slices: tests AIT#b
            mutants a              | AIT    | ~ @Test void a() { Tier.sized(1, 2); }         | slices: tests AIT
            tests AIT~tests AIT#a* | AIT    | ~ @Test void ab()                              | AIT#ab runs 2 times
            tests AIT#b*           | AIT    | ~ @Test void a()~ @BeforeEach void b()         | AIT#b* does not exist
            tests BIT              | AIT    | ~ @Test void a()                               | BIT does not exist
            mutants a              | ACases | ~ @Test @Tag("full") void a()                  | ACases is no test class
            """)
    void itFindsEachProblemOfTests(String text, String type, String source, String problem) {
        assertThat(new Slices(text.replace('~', '\n'))
                        .problemsOfTests(Map.of(type + ".java", source.replace('~', '\n'))))
                .singleElement()
                .asString()
                .contains(problem);
    }

    @Test
    void itFindsMissingRepeatedAndUnknownNames() {
        Slices wrong = new Slices("faults --kinds a,\\\n  b,z\nfaults --kinds c --tls\n# faults --kinds c");

        assertThat(wrong.problems("faults --kinds", List.of("a", "b", "c"), List.of("b")))
                .containsExactly(
                        "b runs 2 times; keep one",
                        "add to a slice in .ci/slices: faults --kinds c",
                        "z does not exist; correct it in .ci/slices");
    }

    private static String release(String argument, int expectedCode) throws IOException, InterruptedException {
        Process script = new ProcessBuilder("../.ci/release", argument)
                .redirectErrorStream(true)
                .start();
        String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(script.waitFor()).as(output).isEqualTo(expectedCode);
        return output;
    }
}
