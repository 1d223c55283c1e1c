package org.ftqueue.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.jsontype.impl.LaissezFaireSubTypeValidator;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.BasicPolymorphicTypeValidator;

/** A body never chooses a class, even if the application's mapper would let it. */
class JsonTest {
    @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
    interface Open {}

    record Chosen() implements Open {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Listed.class))
    interface Closed {}

    record Listed(int number) implements Closed {}

    static Stream<Object> mappers() {
        return Stream.of(
                new ObjectMapper().activateDefaultTyping(LaissezFaireSubTypeValidator.instance),
                JsonMapper.builder()
                        .activateDefaultTyping(BasicPolymorphicTypeValidator.builder()
                                .allowIfBaseType(Object.class)
                                .build())
                        .build());
    }

    @ParameterizedTest
    @MethodSource("mappers")
    void onlyListedSubtypesAreRead(Object mapper) {
        Bodies bodies = bodiesOf(mapper);
        assertThat(bodies.json() instanceof Jackson3Json).isEqualTo(mapper instanceof JsonMapper);
        assertThat(bodies.read(Item.of("[\"java.util.TreeMap\",{}]"), Object.class))
                .isInstanceOf(List.class);
        byte[] chosen = bodies.write(new Chosen());
        assertThatThrownBy(() -> bodies.read(chosen, Open.class))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("denied");
        assertThat(bodies.read(bodies.write(new Listed(1)), Closed.class)).isEqualTo(new Listed(1));
    }

    record Task(Class<?> type, Map<Class<?>, String> byType) {}

    @ParameterizedTest
    @MethodSource("mappers")
    void aValueNamesNoClass(Object mapper) {
        Bodies bodies = bodiesOf(mapper);
        for (String body : List.of("{\"type\":\"java.util.TreeMap\"}", "{\"byType\":{\"java.util.TreeMap\":\"\"}}")) {
            assertThatThrownBy(() -> bodies.read(Item.of(body), Task.class))
                    .hasMessageContaining("must not name a class");
        }
    }

    record Times(OffsetDateTime offset, ZonedDateTime zoned) {}

    static Stream<Object> mappersWithDates() {
        return Stream.of(
                new ObjectMapper()
                        .findAndRegisterModules()
                        .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                        .setTimeZone(TimeZone.getTimeZone("Asia/Tokyo")),
                new JsonMapper());
    }

    @ParameterizedTest
    @MethodSource("mappersWithDates")
    void offsetsArriveInTextThatOtherLanguagesRead(Object mapper) {
        Bodies bodies = bodiesOf(mapper);
        Times sent = new Times(
                OffsetDateTime.parse("2027-03-28T00:30+02:00"),
                ZonedDateTime.parse("2027-03-28T00:30+01:00[Europe/Berlin]"));
        byte[] body = bodies.write(sent);
        assertThat(body).asString().contains("\"2027-03-28T00:30:00+01:00\"");
        assertThat(bodies.read(body, Times.class))
                .isEqualTo(new Times(
                        OffsetDateTime.parse("2027-03-28T00:30+02:00"), ZonedDateTime.parse("2027-03-28T00:30+01:00")));
    }

    @Test
    void theMapperMayBeASubclass() {
        ObjectMapper own = new ObjectMapper() {
            private static final long serialVersionUID = 1;
        };
        assertThat(bodiesOf(own).write(List.of(1))).asString().isEqualTo("[1]");
    }

    private static Bodies bodiesOf(Object mapper) {
        return new Bodies(new FtqAutoConfiguration().ftqJson(new StaticListableBeanFactory(Map.of("mapper", mapper))));
    }
}
