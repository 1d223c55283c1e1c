package org.ftqueue.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Writes the values of a {@link View} as JSON. Bytes that are not UTF-8 become <code>{"base64": "…"}</code>. Thread-safe. */
public final class ViewJson {
    private ViewJson() {}

    /** Writes these fields into an open object. */
    public static void fields(JsonGenerator json, Map<?, ?> fields) throws IOException {
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            json.writeFieldName(field.getKey().toString());
            value(json, field.getValue());
        }
    }

    /** Writes one value. */
    public static void value(JsonGenerator json, Object value) throws IOException {
        if (value.equals(Optional.empty()) || value.equals(OptionalLong.empty())) {
            json.writeNull();
        } else if (value instanceof Optional<?> present) {
            value(json, present.orElseThrow());
        } else if (value instanceof OptionalLong present) {
            json.writeNumber(present.orElseThrow());
        } else if (value instanceof Integer
                || value instanceof Long
                || value instanceof BigDecimal
                || value instanceof Boolean) {
            json.writeObject(value);
        } else if (value instanceof View.Millis millis) {
            json.writeNumber(millis.value());
        } else if (value instanceof View.Json raw) {
            json.writeRawValue(raw.text());
        } else if (value instanceof byte[] bytes) {
            value(json, textOrBase64(bytes));
        } else if (value instanceof Map<?, ?> object) {
            json.writeStartObject();
            fields(json, object);
            json.writeEndObject();
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                value(json, element);
            }
            json.writeEndArray();
        } else {
            json.writeString(value.toString());
        }
    }

    private static Object textOrBase64(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
        } catch (CharacterCodingException notText) {
            return Map.of("base64", Base64.getEncoder().encodeToString(bytes));
        }
    }
}
