package org.ftqueue.outbox.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.api.Attributes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AttributesJsonTest {
    @Test
    void everyEscapeAndSpaceIsRead() {
        assertThat(AttributesJson.parse(
                                " {\n\"a\" :\t\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u00Fc\\ud83c\\udf88ü \",\r\"b\":\"\"} ")
                        .values())
                .isEqualTo(Map.of("a", "\"\\/\b\f\n\r\tü🎈ü ", "b", ""));
        assertThat(AttributesJson.parse("{ }").isEmpty()).isTrue();
    }

    @Test
    void numbersAndBooleansKeepTheirTextAndNullIsAbsent() {
        assertThat(AttributesJson.parse("{'a': 12345678901234567890, 'b': -1.50, 'c': true, 'd': null, 'e': 'null'}"
                                .replace('\'', '"'))
                        .values())
                .isEqualTo(Map.of("a", "12345678901234567890", "b", "-1.50", "c", "true", "e", "null"));
        assertThat(AttributesJson.parse("null").isEmpty()).isTrue();
    }

    @Test
    void sixteenNamesAreTheLimit() {
        assertThat(AttributesJson.parse(names(16)).values()).hasSize(16);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AttributesJson.parse(names(17)))
                .withMessageContaining("at most 16");
    }

    private static String names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "\"" + i + "\":\"\"").collect(Collectors.joining(",", "{", "}"));
    }

    /** A single quote stands for a double one. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null x",
                "[1]",
                "{",
                "{'a'}",
                "{'a':01}",
                "{'a':[]}",
                "{'a':{}}",
                "{'a':'b',}",
                "{'a':'b'",
                "{'a':'b",
                "{'a':'b'}x",
                "{'a':'b' 'c':'d'}",
                "{'a':'b','a':'c'}",
                "{'a':'\n'}",
                "{'a':'\\x'}",
                "{'a':'\\u+123'}",
                "{'a':'\\u12",
                "{'a':'\\ud83c'}",
                "{a:'b'}"
            })
    void anythingElseIsRefused(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AttributesJson.parse(text.replace('\'', '"')))
                .withMessageContaining("JSON object");
    }

    @Test
    void anEmptyArrayIsNoAttributes() {
        assertThat(AttributesJson.parse("[ ]")).isEqualTo(Attributes.NONE);
    }
}
