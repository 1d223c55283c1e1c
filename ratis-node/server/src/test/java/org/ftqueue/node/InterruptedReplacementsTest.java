package org.ftqueue.node;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.ftqueue.harness.Waits;
import org.ftqueue.node.InterruptedChangesTest.Case;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The replacements among the cases of {@link InterruptedChangesTest}. They mostly wait, and a class of their own runs beside the others. */
@Timeout(Waits.TEST_SECONDS)
@Slow
@Tag("release")
class InterruptedReplacementsTest {
    static Stream<Case> cases() {
        return InterruptedChangesTest.allCases().filter(Case::replaces);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theReplacementEndsAndLosesNothing(Case scene, @TempDir Path data) throws Exception {
        InterruptedChangesTest.assertEndsAndLosesNothing(scene, data);
    }
}
