package org.ftqueue.shell.command.work.route;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Label;
import org.ftqueue.client.WorkItem;
import org.ftqueue.internal.worker.JobRun;

/** Writes the request for a job, and takes answers apart. Numbers keep their digits. Thread-safe. */
final class RouteJson {
    /** Unlike the factory for files, it decodes bytes itself, and so refuses malformed UTF-8. */
    static final JsonFactory FACTORY = new JsonFactory();

    private static final int MOST_NAMES = 20_000;

    /**
     * One value of an object.
     *
     * @param json without white space
     * @param text the content of a string, and otherwise the JSON
     */
    record Value(String json, String text) {}

    /** JSON that is too large to take apart. The message names the limit, as words that follow "with". */
    static final class ExcessException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private ExcessException(String excess) {
            super(excess);
        }
    }

    private RouteJson() {}

    static byte[] request(WorkItem item, Instant deadline) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
            json.writeStartObject();
            json.writeStringField("id", item.id().toString());
            json.writeStringField("queue", JobRun.of(item).queue().toString());
            String text = new String(item.bytes(), StandardCharsets.UTF_8);
            if (Arrays.equals(text.getBytes(StandardCharsets.UTF_8), item.bytes())) {
                json.writeStringField("item", text);
            } else {
                json.writeBinaryField("itemBase64", item.bytes());
            }
            json.writeNumberField("delivery", item.deliveries());
            json.writeStringField("idempotencyKey", item.idempotencyKey());
            json.writeStringField("group", item.group().map(Label::toString).orElse(null));
            json.writeObjectFieldStart("attributes");
            for (Map.Entry<String, String> attribute : item.attributes().entrySet()) {
                json.writeStringField(attribute.getKey(), attribute.getValue());
            }
            json.writeEndObject();
            json.writeFieldName("checkpoints");
            json.writeRawValue(new Checkpoints(item.checkpoints()).toJson());
            json.writeStringField(
                    "deadline", deadline.truncatedTo(ChronoUnit.MILLIS).toString());
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Returns the values of an object in their order; none unless the bytes are exactly one object with distinct names.
     *
     * @throws ExcessException if the object exceeds a limit
     */
    static Map<String, Value> members(byte[] object) {
        try (JsonParser json = FACTORY.createParser(object)) {
            return members(json);
        } catch (IOException notJson) {
            return Map.of();
        }
    }

    /** The same for a text. */
    static Map<String, Value> members(String object) {
        try (JsonParser json = FACTORY.createParser(object)) {
            return members(json);
        } catch (IOException notJson) {
            return Map.of();
        }
    }

    private static Map<String, Value> members(JsonParser json) throws IOException {
        if (json.nextToken() != JsonToken.START_OBJECT) {
            return Map.of();
        }
        Map<String, Value> members = new LinkedHashMap<>();
        try {
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                if (members.put(name, nextValue(json)) != null) {
                    return Map.of();
                } else if (members.size() > MOST_NAMES) {
                    throw new ExcessException("more than " + MOST_NAMES + " names in one object");
                }
            }
        } catch (StreamConstraintsException excess) {
            StreamReadConstraints most = FACTORY.streamReadConstraints();
            throw new ExcessException(
                    json.getParsingContext().getNestingDepth() >= most.getMaxNestingDepth()
                            ? "JSON that is nested more than " + most.getMaxNestingDepth() + " deep"
                            : "a number of more than " + most.getMaxNumberLength() + " digits, or a name of more than "
                                    + most.getMaxNameLength() + " characters");
        }
        return json.nextToken() == null ? members : Map.of();
    }

    private static Value nextValue(JsonParser json) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator copy = FACTORY.createGenerator(text)) {
            do {
                if (json.nextToken().isNumeric()) {
                    copy.writeNumber(json.getText());
                } else {
                    copy.copyCurrentEvent(json);
                }
            } while (!copy.getOutputContext().inRoot());
        }
        String compact = text.toString();
        return new Value(compact, json.hasToken(JsonToken.VALUE_STRING) ? json.getText() : compact);
    }
}
