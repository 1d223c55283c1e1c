package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.ftqueue.view.ViewJson;

/** Writes the JSON objects that the console reads. Thread-safe. */
public final class JsonText {
    private static final JsonFactory JSON = new JsonFactory();

    /** Writes the fields of an object. */
    @FunctionalInterface
    public interface Fields {
        /** Writes them to a generator that is inside the object. */
        void writeTo(JsonGenerator json) throws IOException;
    }

    private JsonText() {}

    /** Returns one object with these fields. */
    public static String object(Fields fields) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            json.writeStartObject();
            fields.writeTo(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Returns one object with these values of a view. */
    static String object(Map<String, ?> fields) {
        return object(json -> ViewJson.fields(json, fields));
    }

    /** Returns one page of a listing. {@code next} is the place where the next page begins, and is empty at the end. */
    static String page(String name, List<?> rows, Optional<?> next) {
        return object(json -> {
            ViewJson.fields(json, Map.of(name, rows));
            optional(json, "next", next);
        });
    }

    /** Writes a field with the {@code toString()} of the value, or with null if there is no value. */
    public static void optional(JsonGenerator json, String name, Optional<?> value) throws IOException {
        json.writeStringField(name, value.map(Object::toString).orElse(null));
    }

    /** Writes a field with the number, or with null if there is none. */
    public static void optional(JsonGenerator json, String name, OptionalLong value) throws IOException {
        if (value.isPresent()) {
            json.writeNumberField(name, value.getAsLong());
        } else {
            json.writeNullField(name);
        }
    }
}
