package org.ftqueue.shell.jobfile;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.records.JsonValues;
import org.ftqueue.records.RecordField;
import org.ftqueue.shell.render.Cell;

/** Writes items as the JSON Lines that {@link JobFile} reads. Thread-safe. */
public final class ExportLines {
    private ExportLines() {}

    /** Returns one line of UTF-8 for each item. The items must have their whole bodies. */
    public static byte[] of(List<QueuedItem> items) {
        return of(items, PushOptions.NONE);
    }

    /** Returns the line of an item with its unique key, which only the stored state of a node can tell. */
    public static byte[] of(QueuedItem item, PushOptions unique) {
        return of(List.of(item), unique);
    }

    private static byte[] of(List<QueuedItem> items, PushOptions unique) {
        StringWriter lines = new StringWriter();
        try (JsonGenerator json = JsonValues.FACTORY.createGenerator(lines)) {
            json.setRootValueSeparator(null);
            for (QueuedItem item : items) {
                json.writeStartObject();
                json.writeStringField("id", item.id().toString());
                writeRecord(item, json);
                write(RecordField.UNIQUE.title(), unique.unique(), json);
                if (unique.untilDone()) {
                    json.writeStringField(RecordField.UNTIL.title(), "done");
                }
                writeForReaders(item, json);
                json.writeEndObject();
                json.writeRaw('\n');
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return lines.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void writeRecord(QueuedItem item, JsonGenerator json) throws IOException {
        String text = Item.text(item.body());
        if (Arrays.equals(Item.of(text), item.body())) {
            json.writeStringField(RecordField.ITEM.title(), text);
        } else {
            json.writeBinaryField(RecordField.ITEM_BASE64.title(), item.body());
        }
        write(RecordField.GROUP.title(), item.group(), json);
        if (!item.attributes().isEmpty()) {
            json.writeObjectFieldStart(RecordField.ATTRIBUTES.title());
            for (Map.Entry<String, String> each : item.attributes().values().entrySet()) {
                json.writeStringField(each.getKey(), each.getValue());
            }
            json.writeEndObject();
        }
        Optional<Instant> dueAt = item.dueAt().filter(any -> item.state() == ItemState.DELAYED);
        write(RecordField.DUE_AT.title(), dueAt, json);
        write(
                RecordField.TTL.title(),
                item.expiresAt().flatMap(end -> dueAt.or(item::pushedAt).map(start -> ttl(start, end))),
                json);
    }

    /** The whole time to live, since the rest would depend on this machine's clock. */
    private static String ttl(Instant start, Instant end) {
        // A push time is up to a second early, and the end is converted from another clock.
        long seconds = Duration.between(start, end).plusMillis(100).toSeconds();
        return Durations.format(Duration.ofMillis(Math.min(PushOptions.MAX_MILLIS, Math.max(1, seconds) * 1_000)));
    }

    private static void writeForReaders(QueuedItem item, JsonGenerator json) throws IOException {
        json.writeStringField(RecordField.STATE.title(), item.stateWord());
        write("pushedAt", item.pushedAt(), json);
        write("doneAt", item.doneAt(), json);
        write(RecordField.BATCH.title(), item.batch(), json);
        if (item.deliveries() > 0 || item.failure().isPresent()) {
            json.writeNumberField(RecordField.DELIVERIES.title(), item.deliveries());
            json.writeStringField(RecordField.IDEMPOTENCY_KEY.title(), item.idempotencyKey());
        }
        if (!item.checkpoints().isEmpty()) {
            json.writeFieldName(RecordField.CHECKPOINTS.title());
            json.writeRawValue(new Cell.Json(item.saved().toJson()).text());
        }
        if (item.failure().isPresent()) {
            QueuedItem.Failure failure = item.failure().get();
            json.writeObjectFieldStart("failure");
            json.writeStringField("reason", failure.reason());
            write("at", failure.at(), json);
            json.writeStringField("queue", failure.queue().toString());
            json.writeNumberField("deliveries", failure.deliveries());
            json.writeEndObject();
        }
    }

    private static void write(String name, Optional<?> value, JsonGenerator json) throws IOException {
        if (value.isPresent()) {
            json.writeStringField(name, value.get().toString());
        }
    }
}
