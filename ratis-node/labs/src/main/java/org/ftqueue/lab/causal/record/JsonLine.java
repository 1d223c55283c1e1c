package org.ftqueue.lab.causal.record;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The fields of one JSON object. What is missing, or of another type, is an {@link IllegalArgumentException} that names it. */
final class JsonLine {
    private static final JsonFactory JSON = new JsonFactory();
    /** Nothing in a record is nested deeper than a write in a list of a write. */
    private static final int MAX_DEPTH = 8;

    /** The line ends before its object does. */
    static final class CutOffException extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        CutOffException(Throwable cause) {
            super("is cut off", cause);
        }
    }

    private final Map<?, ?> fields;

    private JsonLine(Map<?, ?> fields) {
        this.fields = fields;
    }

    static JsonLine parse(String line) {
        try (JsonParser parser = JSON.createParser(line)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("is not a JSON object");
            }
            JsonLine object = new JsonLine((Map<?, ?>) value(parser, 0));
            if (parser.nextToken() != null) {
                throw new IllegalArgumentException("has text after its JSON object");
            }
            return object;
        } catch (JsonEOFException e) {
            throw new CutOffException(e);
        } catch (JacksonException e) {
            if (!line.endsWith("}")) {
                throw new CutOffException(e);
            }
            throw new IllegalArgumentException(
                    "is not a JSON object: "
                            + e.getOriginalMessage().lines().findFirst().orElse(""),
                    e);
        } catch (IOException e) {
            throw new IllegalArgumentException("is not a JSON object", e);
        }
    }

    private static Object value(JsonParser parser, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("is nested too deeply");
        }
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> object = new LinkedHashMap<>();
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    String name = parser.currentName();
                    parser.nextToken();
                    object.put(name, value(parser, depth + 1));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(parser, depth + 1));
                }
                yield list;
            }
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_STRING -> parser.getText();
            default -> throw new IllegalArgumentException("has " + parser.getText() + " where a value is expected");
        };
    }

    boolean has(String name) {
        return fields.containsKey(name);
    }

    String text(String name) {
        return get(name, String.class, "text");
    }

    long number(String name) {
        return get(name, Long.class, "a whole number");
    }

    int id(String name) {
        return Math.toIntExact(number(name));
    }

    boolean flag(String name) {
        return get(name, Boolean.class, "true or false");
    }

    JsonLine object(String name) {
        return new JsonLine(get(name, Map.class, "an object"));
    }

    Optional<JsonLine> optionalObject(String name) {
        return has(name) ? Optional.of(object(name)) : Optional.empty();
    }

    List<JsonLine> objects(String name) {
        List<JsonLine> objects = new ArrayList<>();
        for (Object element : get(name, List.class, "a list")) {
            if (!(element instanceof Map<?, ?> map)) {
                throw new IllegalArgumentException("'" + name + "' is not a list of objects");
            }
            objects.add(new JsonLine(map));
        }
        return objects;
    }

    private <T> T get(String name, Class<T> type, String what) {
        Object value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("has no '" + name + "'");
        }
        if (!type.isInstance(value)) {
            throw new IllegalArgumentException("'" + name + "' is not " + what);
        }
        return type.cast(value);
    }
}
