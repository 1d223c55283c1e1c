package org.ftqueue.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.ftqueue.api.Attributes;
import org.ftqueue.text.Excerpts;

/** Reads the values of records from JSON. A value of the wrong kind is an {@link IllegalArgumentException}. Thread-safe. */
public final class JsonValues {
    /** Without a table of names, which would grow with the file. */
    public static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .build();

    static final String ATTRIBUTES = "write them as a JSON object, such as {\"trace\": \"a1\"}";
    private static final int LONGEST_CAUSE = 160;

    private JsonValues() {}

    /** Returns the current string, or a number or boolean as it is written. */
    public static String text(JsonParser json, String name) throws IOException {
        if (!json.currentToken().isScalarValue()) {
            throw new IllegalArgumentException(
                    Excerpts.quote(name) + " is an object or an array; write it as a string");
        }
        return json.getText();
    }

    /** Reads the object that has just begun. A null is no attribute. */
    public static Attributes attributes(JsonParser json) throws IOException {
        Map<String, String> values = new HashMap<>();
        for (String name = json.nextFieldName();
                name != null && values.size() <= Attributes.MAX_COUNT;
                name = json.nextFieldName()) {
            if (json.nextToken() != JsonToken.VALUE_NULL
                    && values.put(name, JobBuilder.whole(text(json, name))) != null) {
                throw new IllegalArgumentException("the attribute " + Excerpts.quote(name) + " is given twice");
            }
        }
        return new Attributes(values);
    }

    /** Reads an object from the text of a cell. */
    public static Attributes attributes(String text) {
        try (JsonParser json = FACTORY.createParser(text)) {
            Attributes all = json.nextToken() == JsonToken.START_OBJECT ? attributes(json) : null;
            if (all == null || json.nextToken() != null) {
                throw new IllegalArgumentException(ATTRIBUTES);
            }
            return all;
        } catch (IOException notJson) {
            throw new IllegalArgumentException(ATTRIBUTES, notJson);
        }
    }

    /** Returns the cause of a syntax error, without the parser's advice to programmers. */
    public static String cause(JsonProcessingException error) {
        String cause = error instanceof JsonEOFException
                ? "it ends in the middle of a value"
                : error.getOriginalMessage().split(" \\((for |start marker|not recognized)|[:,] (enable|from) `", 2)[0];
        return "not valid JSON: " + Excerpts.cut(cause, LONGEST_CAUSE);
    }
}
