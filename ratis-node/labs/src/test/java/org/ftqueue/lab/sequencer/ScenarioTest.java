package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What is in {@code scenario/*.scenario} is what happens. After a deliberate change {@code -Dftq.scenarios=write} writes
 * them anew, to be read before they are committed.
 */
class ScenarioTest {
    private static final Path DIRECTORY = Path.of("src/test/resources/scenario");
    private static final int FEWEST = 4;

    static Stream<Path> scenarios() throws IOException {
        return Files.list(DIRECTORY).sorted();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void itHappensAsItIsWritten(Path file) throws IOException {
        String written = Files.readString(file);
        String happened = Scenario.transcript(written);
        if ("write".equals(System.getProperty("ftq.scenarios"))) {
            Files.writeString(file, happened);
        }
        assertThat(happened).as(file.toString()).isEqualTo(written);
    }

    @Test
    void thePageShowsOneOfThem() throws IOException {
        assertThat(Files.readString(Path.of("../docs/labs/sequencer.md")))
                .contains(Files.readString(DIRECTORY.resolve("lost-order-then-another.scenario")));
    }

    @Test
    void thereAreSome() throws IOException {
        assertThat(scenarios()).hasSizeGreaterThanOrEqualTo(FEWEST);
    }
}
