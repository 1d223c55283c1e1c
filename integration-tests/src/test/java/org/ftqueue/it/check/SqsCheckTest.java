package org.ftqueue.it.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories are written as {@code send BODY ID [GROUP]}, {@code receive BODY ID COUNT}, {@code delete BODY}, {@code postpone BODY} and {@code left COUNT}. */
class SqsCheckTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "send a x; send a x; receive a x 1; delete a",
                "send a x; postpone a; send b y; receive b y 1; postpone b; left 2",
                "send a x; receive a x 1; receive a x 3; delete a",
                "send a x; send b y; receive b y 1; receive a x 2",
                "send a x g; send b y h; receive b y 1; receive a x 1",
                "send a x g; send b y g; receive a x 1; receive b y 1; receive a x 2; receive b y 2"
            })
    void acceptsALegalHistory(String history) {
        assertThat(violations(history)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            send a x; send b y; receive b y 1                    | lost
            receive a x 1                                        | never sent
            send a x; send a y; receive a x 1                    | another id
            send a x; receive a y 1                              | another id
            send a x; receive a x 1; receive a x 1               | stored twice
            send a x; receive a x 1; delete a; receive a x 1     | stored twice
            send a x; receive a x 1; delete a; receive a x 2     | received after its delete
            send a x g; send b y g; receive b y 1; receive a x 1 | out of order
            send a x; postpone a; receive a x 1                  | received during its long wait
            send a x; postpone a; left 0                         | lost
            send a x; postpone a; left 2                         | stored twice
            """)
    void findsTheViolationInABrokenHistory(String history, String violation) {
        assertThat(violations(history)).singleElement().asString().startsWith(violation);
    }

    private static List<String> violations(String history) {
        return SqsCheck.violations(
                Stream.of(history.split("; ")).map(SqsCheckTest::step).toList());
    }

    private static SqsCheck.Step step(String text) {
        String[] words = text.split(" ");
        return switch (words[0]) {
            case "send" -> new SqsCheck.Sent(words[1], words.length > 3 ? words[3] : "", words[2]);
            case "receive" -> new SqsCheck.Received(words[1], words[2], Integer.parseInt(words[3]));
            case "postpone" -> new SqsCheck.Postponed(words[1]);
            case "left" -> new SqsCheck.Left(Integer.parseInt(words[1]));
            default -> new SqsCheck.Deleted(words[1]);
        };
    }

    @Test
    void aPushOfTheJsonApiIsStoredOnce() {
        var push = new SqsCheck.Pushed("j", "1-0");
        var first = new SqsCheck.Received("j", "x", 1);

        assertThat(SqsCheck.violations(List.of(push, push, first))).isEmpty();
        assertThat(SqsCheck.violations(List.of(push)))
                .singleElement()
                .asString()
                .startsWith("lost");
        assertThat(SqsCheck.violations(List.of(push, new SqsCheck.Pushed("j", "1-1"), first)))
                .hasSize(1);
        assertThat(SqsCheck.violations(List.of(push, first, new SqsCheck.Received("j", "y", 1))))
                .hasSize(1);
    }
}
