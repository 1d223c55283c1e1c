package org.ftqueue.lab.causal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.internal.wire.Documented;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** {@code docs/labs/causal-wire.md} says what the code does. */
class CausalWireDocumentTest {
    private static final Path DOCUMENT = Path.of("../docs/labs/causal-wire.md");
    private static final List<String> PACKAGES =
            List.of("internal.wire.", "lab.causal.", "lab.causal.wire.", "lab.causal.node.");

    private static List<String> lines;

    @BeforeAll
    static void read() throws Exception {
        lines = Files.readAllLines(DOCUMENT);
    }

    @Test
    void everyLimitInTheTableIsTheConstantBesideIt() throws Exception {
        assertThat(Documented.checkLimits(lines, PACKAGES)).isEqualTo(6);
    }
}
