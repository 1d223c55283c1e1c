package org.ftqueue.records;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Decides what each JSON type means in each field of a push: for the JSON API, the answers of routes, and imports. Programs write an unset
 * option as null, false or a zero value. As a key, such a value would make different jobs duplicates. Thread-safe.
 */
public final class JsonFields {
    private static final String ZERO_KEY =
            "\"unique\": 0 is the key \"0\", so all jobs that have it are duplicates of one;"
                    + " for a job without a key, leave it out or write null";

    private JsonFields() {}

    /**
     * Reads the value that begins at the current token into the job.
     *
     * @param warnings gets a line for a valid value that is probably a mistake
     * @throws IllegalArgumentException with the field's right form
     */
    public static void read(JsonParser json, RecordField field, JobBuilder job, Consumer<String> warnings)
            throws IOException {
        JsonToken type = json.currentToken();
        boolean option = field != RecordField.ITEM;
        if (type == JsonToken.VALUE_STRING || (type.isBoolean() && field == RecordField.REPLACE)) {
            job.set(field, json.getText());
        } else if (type.isNumeric()) {
            readNumber(json, field, job, warnings);
        } else if (type == JsonToken.START_OBJECT && field == RecordField.ATTRIBUTES) {
            job.setAttributes(JsonValues.attributes(json));
        } else if (type.isStructStart() && !(option && json.nextToken().isStructEnd())) {
            throw refusal(field, "an object or an array");
        } else if (type == JsonToken.VALUE_TRUE || (type == JsonToken.VALUE_FALSE && !option)) {
            throw refusal(field, json.getText());
        }
    }

    private static void readNumber(JsonParser json, RecordField field, JobBuilder job, Consumer<String> warnings)
            throws IOException {
        String text = json.getText();
        boolean zero = text.equals("0") || text.equals("0.0");
        if (zero && field == RecordField.UNIQUE) {
            warnings.accept(ZERO_KEY);
        }
        if (!zero
                || (field != RecordField.DUE_AT
                        && field != RecordField.ATTRIBUTES
                        && field != RecordField.UNTIL
                        && field != RecordField.BATCH
                        && field != RecordField.ITEM_BASE64)) {
            job.set(field, text);
        }
    }

    private static IllegalArgumentException refusal(RecordField field, String found) {
        String form = switch (field) {
            case ITEM -> "write it as a string, for example with JSON.stringify";
            case UNIQUE -> "write the key that duplicates share, such as \"order-42\"";
            case UNTIL -> "write \"done\"";
            case REPLACE -> "write true or false";
            case ATTRIBUTES -> JsonValues.ATTRIBUTES;
            case DELAY, TTL -> "write a duration, such as \"30s\"";
            case DUE_AT -> "write a time, such as \"2027-01-04T09:00Z\"";
            default -> "write it as a string";
        };
        return new IllegalArgumentException("'" + field.title() + "' is " + found + "; " + form);
    }
}
