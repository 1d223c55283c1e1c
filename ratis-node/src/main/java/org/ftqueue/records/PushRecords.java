package org.ftqueue.records;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Optional;
import org.ftqueue.api.Label;
import org.ftqueue.text.Excerpts;

/**
 * Reads records that programs send. An import ignores names such as {@code id} and {@code batch}, and warns. A program would not see a
 * warning, so they are refused here. Thread-safe.
 */
public final class PushRecords {
    private PushRecords() {}

    /**
     * Reads the record that begins at the current token, up to its last token.
     *
     * @param withQueue whether it must have a {@code queue}; otherwise it must have none
     * @throws IllegalArgumentException with the wrong field and its right form
     * @throws IOException if it is not JSON; see {@link JsonValues#cause}
     */
    public static PushRecord read(JsonParser json, boolean withQueue) throws IOException {
        if (!json.isExpectedStartObjectToken()) {
            throw new IllegalArgumentException("a record is an object, such as " + example(withQueue));
        }
        JobBuilder builder = new JobBuilder();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            readValue(json, field(name, withQueue), builder);
        }
        if (!builder.hasBody()) {
            throw new IllegalArgumentException("the record has no item; write it like " + example(withQueue));
        }
        Job job = builder.build(1);
        Optional<Label> queue = job.past().queue().map(Label::of);
        if (withQueue && queue.isEmpty()) {
            throw new IllegalArgumentException("the record has no queue; write it like " + example(true));
        }
        return new PushRecord(queue, job.body(), job.options());
    }

    private static RecordField field(String name, boolean withQueue) {
        RecordField field = RecordField.find(name);
        if (field == null
                || field == RecordField.IGNORED
                || (field.isPast() && !(withQueue && field == RecordField.QUEUE))) {
            throw new IllegalArgumentException("unknown name " + Excerpts.quote(name) + "; " + RecordField.NAMES);
        }
        return field;
    }

    private static void readValue(JsonParser json, RecordField field, JobBuilder job) throws IOException {
        JsonToken value = json.nextToken();
        if (field == RecordField.ATTRIBUTES && value == JsonToken.START_OBJECT) {
            job.setAttributes(JsonValues.attributes(json));
        } else if (field == RecordField.ATTRIBUTES && value == JsonToken.START_ARRAY) {
            // PHP writes an empty map as [].
            if (json.nextToken() != JsonToken.END_ARRAY) {
                throw new IllegalArgumentException("attributes: " + JsonValues.ATTRIBUTES);
            }
        } else if (field == RecordField.ITEM && value.isStructStart()) {
            throw new IllegalArgumentException(
                    "'item' is an object or an array; write it as a string, for example with JSON.stringify");
        } else if (value != JsonToken.VALUE_NULL) {
            job.set(field, JsonValues.text(json, field.title()));
        }
    }

    private static String example(boolean withQueue) {
        return "{" + (withQueue ? "\"queue\": \"mail\", " : "") + "\"item\": \"hello\"}";
    }
}
