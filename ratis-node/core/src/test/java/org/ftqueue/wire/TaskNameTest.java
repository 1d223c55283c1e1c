package org.ftqueue.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.ftqueue.internal.wire.WireReader;
import org.ftqueue.internal.wire.WireWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskNameTest {
    private static final List<String> PIECES = List.of("task", "\"", "\\", "{", "]", ":", "\n", "é", "😀", "/", " ");
    private static final List<String> KEYS = List.of("task", "job_class", "displayName");

    private final Random random = new Random(1);

    private static String of(String body) {
        return TaskName.of(body.getBytes(StandardCharsets.UTF_8));
    }

    private String text() {
        return random.ints(1 + random.nextInt(5), 0, PIECES.size())
                .mapToObj(PIECES::get)
                .collect(Collectors.joining());
    }

    private byte[] written(String name) throws IOException {
        StringWriter body = new StringWriter().append(random.nextBoolean() ? "\uFEFF\r\n" : "");
        try (JsonGenerator json = new JsonFactory().createGenerator(body)) {
            json.setHighestNonEscapedChar(random.nextBoolean() ? 127 : 0);
            (random.nextBoolean() ? json.useDefaultPrettyPrinter() : json).writeStartObject();
            for (int before = random.nextInt(3); before > 0; before--) {
                json.writeStringField("x" + text(), text());
                json.writeObjectFieldStart("kwargs");
                json.writeStringField(KEYS.get(random.nextInt(KEYS.size())), text());
                json.writeEndObject();
            }
            String key = KEYS.get(random.nextInt(KEYS.size()));
            json.writeStringField(key, name);
            json.writeStringField("job", key);
            json.writeArrayFieldStart("args");
        }
        return body.toString().getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void itReadsWhatJacksonWritesAndNoOtherNameFromACutBody() throws IOException {
        for (int i = 0; i < 2_000; i++) {
            String name = text();
            byte[] body = written(name);

            assertThat(TaskName.of(body)).isEqualTo(name);
            assertThat(TaskName.of(Arrays.copyOf(body, random.nextInt(body.length))))
                    .isIn(name, "");
        }
    }

    /** An exception would stop every node. */
    @Test
    void damagedBodiesGiveANameThatCanBeSent() throws IOException {
        for (int i = 0; i < 5_000; i++) {
            byte[] body = written(text());
            random.ints(4, 0, body.length)
                    .forEach(at -> body[at] = (byte) (random.nextBoolean() ? '\\' : random.nextInt()));
            String name = TaskName.of(body);

            assertThat(new WireReader(new WireWriter().text8(name).toByteArray()).text8("name"))
                    .isEqualTo(name);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "task",
                "[{\"task\":\"a\"}]",
                "{\"task\":7}",
                "{\"job_class\":[\"a\"]}",
                "{\"displayName\":\"Ann Lee\",\"kind\":\"job\",\"data\":{\"job\":1}}",
                "{} {\"task\":\"a\"}",
                "{\"task\":\"\\u12\"}",
                "{\"task\":\"\\ud83d\"}"
            })
    void otherBodiesHaveNoName(String body) {
        assertThat(of(body)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Billing::InvoiceJob | {"job_class":"Billing::InvoiceJob","job_id":"5e1c","arguments":[{"task":"x"}]}
            App\\Jobs\\Invoice  | {"uuid":"5e1c","displayName":"App\\\\Jobs\\\\Invoice","job":"Illuminate\\\\Queue\\\\Call
            send                | {"job_class":"A","displayName":"B","job":"C","task":"send"}
            A                   | {"job":"C","job_class":"A","displayName":"B"}
            """)
    void jobClassesAreNamesUnlessThereIsATask(String name, String body) {
        assertThat(of(body)).isEqualTo(name);
    }

    @Test
    void theNameAndTheSearchAreBounded() {
        assertThat(of("{\"task\":\"" + "é".repeat(100) + "\"}")).hasSize(100);
        assertThat(of("{\"task\":\"" + "é".repeat(100) + "e\"}")).isEmpty();
        assertThat(of(" ".repeat(1_013) + "{\"task\":\"a\"}")).isEqualTo("a");
        assertThat(of(" ".repeat(1_014) + "{\"task\":\"a\"}")).isEmpty();
    }
}
