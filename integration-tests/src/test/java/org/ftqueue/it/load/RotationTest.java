package org.ftqueue.it.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RotationTest {
    private final List<String> passes = new ArrayList<>();
    private final Rotation rotation = new Rotation(3, passes::add);

    @Test
    void aPassedTenantIsNextAndTheTurnsAreExactAgain() {
        rotation.pushed(9);

        for (long number : new long[] {0, 2, 3, 1, 5, 6, 4, 8, 7}) {
            assertThat(rotation.delivered(number)).isEqualTo(number);
        }

        assertThat(passes).containsExactly("item 2 came in the turn of item 1", "item 3 came in the turn of item 1");
    }

    @Test
    void aSkippedOrRepeatedItemIsNotTheDueOne() {
        rotation.pushed(9);
        rotation.delivered(0);

        assertThat(rotation.delivered(4)).isEqualTo(1);
        assertThat(rotation.delivered(0)).isEqualTo(3);
    }
}
