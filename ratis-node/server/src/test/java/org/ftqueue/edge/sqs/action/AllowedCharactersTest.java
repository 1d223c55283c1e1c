package org.ftqueue.edge.sqs.action;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AllowedCharactersTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 1_022, 1_023, 1_024, 2_047})
    void aCharacterIsJudgedAlikeAtEachOffset(int offset) {
        String before = "x".repeat(offset);
        for (String after : List.of("", "y")) {
            for (String allowed : List.of("", "\t", "\r\n", "\uD7FF", "\uE000", "\uFFFD", "\uD83D\uDE00")) {
                assertThat(Parameters.isAllowed(before + allowed + after)).isTrue();
            }
            for (String refused : List.of("\0", "\u001F", "\uD83D", "\uDE00", "\uDE00\uD83D", "\uFFFE", "\uFFFF")) {
                assertThat(Parameters.isAllowed(before + refused + after)).isFalse();
            }
        }
    }
}
