package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.it.campaign.Faults;
import org.ftqueue.it.fault.FaultKind;
import org.ftqueue.it.fault.Victim;
import org.ftqueue.it.mutant.MemoryRun;
import org.ftqueue.it.mutant.Mutant;
import org.ftqueue.it.tier.SecondTier;
import org.junit.jupiter.api.Test;

/** Each kind of fault and each mutant runs once: in {@code .ci/run}, in memory, or in a line of {@code .ci/slices}. */
class SlicesTest {
    private final List<String> lines;

    SlicesTest() throws IOException {
        lines = Files.readString(Path.of("../.ci/slices"))
                .replace("\\\n", "")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    @Test
    void eachKindOfFaultAndEachVictimRunsOnce() {
        assertThat(Stream.concat(listedAfter("faults --kinds "), SecondTier.FAULTS.stream()))
                .containsExactlyInAnyOrderElementsOf(names(FaultKind.values()));
        assertThat(listedAfter("faults --victims ")).containsExactlyInAnyOrderElementsOf(names(Victim.values()));
    }

    @Test
    void eachMutantRunsOnce() {
        assertThat(Stream.concat(
                        listedAfter("test MutantsIT -Dftq.mutants="),
                        MemoryRun.allMutants().stream().map(Mutant::toString)))
                .containsExactlyInAnyOrderElementsOf(names(Mutant.values()));
    }

    @Test
    void eachLineHasANameOfItsOwnAndValidOptions() {
        assertThat(lines).allMatch(line -> line.matches("[a-z][\\w-]* (faults --|test \\w+ -D).+"));
        assertThat(lines).map(line -> line.split(" ")[0]).doesNotHaveDuplicates();
        assertThat(after("faults "))
                .isNotEmpty()
                .allSatisfy(options ->
                        Faults.commands().parseArgs(("run --users 6 --brief --out run " + options).split(" ")));
    }

    private Stream<String> after(String start) {
        return lines.stream()
                .map(line -> line.split(" ", 2)[1])
                .filter(rest -> rest.startsWith(start))
                .map(rest -> rest.substring(start.length()));
    }

    /** Lines with further options are variants, and are left out. */
    private Stream<String> listedAfter(String start) {
        return after(start).filter(list -> !list.contains(" ")).flatMap(Pattern.compile(",")::splitAsStream);
    }

    private static List<String> names(Object[] constants) {
        return Stream.of(constants).map(Object::toString).toList();
    }
}
