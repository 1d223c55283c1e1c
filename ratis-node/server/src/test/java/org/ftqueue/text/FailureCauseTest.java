package org.ftqueue.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FailureCauseTest {
    private final Random random = new Random(1);

    @Test
    void recordedMessagesHaveOneCauseForEachKindOfFailure() throws IOException {
        List<List<String>> causes = Stream.of(Files.readString(Path.of("src/test/resources/failure-reasons.txt"))
                        .split("\n\n"))
                .skip(1)
                .map(kind -> kind.lines()
                        .map(line -> FailureCause.of(line.replace("\\n", "\n")))
                        .distinct()
                        .toList())
                .toList();

        assertThat(causes)
                .hasSizeGreaterThan(20)
                .doesNotHaveDuplicates()
                .allSatisfy(kind -> assertThat(kind).hasSize(1));
    }

    @Test
    void aCommonStatusNeedsNoWord() {
        for (String text : List.of("request failed (%d)", "POST /charge -> %d", "Failed to send mail: %d")) {
            assertThat(FailureCause.of(text.formatted(400))).isNotEqualTo(FailureCause.of(text.formatted(503)));
            assertThat(FailureCause.of(text.formatted(377))).isEqualTo(FailureCause.of(text.formatted(4711)));
        }
    }

    private byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void everyValueBecomesOnePlaceholder() {
        List<Supplier<Object>> values = List.of(
                random::nextLong,
                () -> random.nextGaussian() / 1_000,
                () -> new UUID(random.nextLong(), random.nextLong()),
                () -> HexFormat.of().formatHex(bytes(4)),
                () -> HexFormat.ofDelimiter(":").formatHex(bytes(6)),
                () -> "fe80::" + Integer.toHexString(random.nextInt(1 << 16)),
                () -> "10.0." + random.nextInt(256) + ".7:" + random.nextInt(65_536),
                () -> (char) ('a' + random.nextInt(26)) + ".é+x@example.org",
                () -> random.ints(1 + random.nextInt(4))
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(", ")),
                () -> Instant.ofEpochMilli(random.nextLong(1L << 41)),
                () -> DateTimeFormatter.RFC_1123_DATE_TIME.format(
                        Instant.ofEpochMilli(random.nextLong(1L << 41)).atOffset(ZoneOffset.ofHours(-5))));

        for (Supplier<Object> value : values) {
            assertThat(Stream.generate(value)
                            .limit(3_000)
                            .map(each -> FailureCause.of("bad value " + each + ", added"))
                            .distinct())
                    .containsExactly("bad value #, added");
        }
    }

    @Test
    void namesStayAndIdsWithAPrefixDoNot() {
        assertThat(FailureCause.of("OAuth2Error: S3 has no cus_NffrFeUfNVqHib or cus_9s6XKzkNRiz8i3\r\n  at a.B"))
                .isEqualTo("OAuth2Error: S3 has no cus_# or cus_#");
        assertThat(FailureCause.of("订单123不存在")).isEqualTo("订单#不存在");
    }

    @Test
    void ofAProgramsOutputTheLastErrorCounts() {
        assertThat(FailureCause.of("exit code 1: ...back (most recent call last):\n  File \"a.py\"\nKeyError: 7"))
                .isEqualTo("exit code 1: KeyError: #");
        assertThat(FailureCause.of("exit code 1: a.js:1\nTypeError: no\n    at onError (a.js:1)\n\nNode.js v20"))
                .isEqualTo("exit code 1: TypeError: no");
        assertThat(FailureCause.of("exit code 2: sending to north\nmailbox full"))
                .isEqualTo("exit code 2: mailbox full");
        assertThat(FailureCause.of("exit code 2")).isEqualTo("exit code 2");
    }

    @Test
    void theLastAttemptOfATaskHasTheCauseOfTheEarlierOnes() {
        String error = "ValueError: invalid literal for int() with base 10: ";
        assertThat(FailureCause.of("the task has used its 3 deliveries; caused by " + error + "'north'"))
                .isEqualTo(FailureCause.of(error + "'south'"));
    }

    @Test
    void aValidationErrorNamesItsFieldAndNotItsInput() {
        assertThat(FailureCause.of("ValidationError: 1 validation error for User\nage\n  no integer [input_value='x']"))
                .isEqualTo("ValidationError: # validation error for User: age");
        assertThat(FailureCause.of("ValidationError: 1 validation error for User\n  Value error [input_value='x']"))
                .isEqualTo("ValidationError: # validation error for User");
    }

    @Test
    void aCauseIsBounded() {
        assertThat(FailureCause.of(" \n")).isEmpty();
        assertThat(FailureCause.of("x" + "😀".repeat(5_000))).hasSize(FailureCause.MAX_LENGTH - 1);
    }

    @Test
    void codesStayAndTheIdsBesideThemDoNot() {
        for (String code : List.of(
                "status_code=503", "HTTP 429", "SQLSTATE 40P01", "520 Server Error", "An error occurred (404)")) {
            assertThat(FailureCause.of(code + " for order 404 at http://10.0.0.7/status/17"))
                    .isEqualTo(code + " for order # at http://#/status/#");
        }
    }

    @Test
    void aLongMessageDoesNotHideItsRootCause() {
        assertThat(FailureCause.of("Failed: " + "word ".repeat(150) + "; caused by KeyError: 7"))
                .endsWith("; caused by KeyError");
    }

    @Test
    void theComplaintOfAWrapperDoesNotHideTheError() {
        assertThat(FailureCause.of("exit code 2: fatal: no such branch\nmake: *** Error 1"))
                .isEqualTo("exit code 2: fatal: no such branch; then make: *** Error #");
        assertThat(FailureCause.of(
                        "exit code 1: Error: Command failed: convert\n    at a (a.js:1) {\n  status: 65,\n}"))
                .isEqualTo("exit code 1: Error: Command failed: convert, status 65");
    }

    @Test
    void anErrorThatAProgramHasSurvivedDoesNotHideItsLastLine() {
        assertThat(FailureCause.of("exit code 2: CacheError: cold\nsending\nmailbox full"))
                .isEqualTo("exit code 2: CacheError: cold; then mailbox full");
    }
}
