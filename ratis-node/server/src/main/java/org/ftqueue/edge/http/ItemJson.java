package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.wire.TaskName;

/** Writes items for the console. A body is Base64, so that the page gets its exact bytes. Thread-safe. */
final class ItemJson {
    private ItemJson() {}

    /** Returns a page of items, with so many bytes of each body and result. Only a whole item has its attributes and checkpoints; the rest takes at most about 17 KiB. */
    static String of(ItemPage page, int mostBytes, boolean whole) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("items");
            for (QueuedItem item : page.items()) {
                json.writeStartObject();
                fields(json, item, mostBytes);
                if (whole) {
                    attributes(json, item.attributes());
                    checkpoints(json, item.checkpoints());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            JsonText.optional(json, "next", page.next());
        });
    }

    /** Returns the state that each item of a command had; null for an item that was left alone. */
    static String of(List<Optional<ItemState>> states) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("states");
            for (Optional<ItemState> state : states) {
                json.writeString(state.map(ItemState::word).orElse(null));
            }
            json.writeEndArray();
        });
    }

    private static void fields(JsonGenerator json, QueuedItem item, int mostBytes) throws IOException {
        json.writeStringField("id", item.id().toString());
        json.writeStringField("queue", item.queue().toString());
        json.writeStringField("state", item.stateWord());
        json.writeStringField("seen", SeenText.of(item));
        json.writeNumberField("deliveries", item.deliveries());
        JsonText.optional(json, "group", item.group());
        JsonText.optional(json, "pushedAt", item.pushedAt());
        JsonText.optional(json, "dueAt", item.dueAt());
        JsonText.optional(json, "expiresAt", item.expiresAt());
        holder(json, "holder", item.holder());
        if (item.failure().isPresent()) {
            QueuedItem.Failure failure = item.failure().get();
            json.writeObjectFieldStart("failure");
            json.writeStringField("reason", failure.reason());
            JsonText.optional(json, "at", failure.at());
            holder(json, "worker", failure.worker());
            json.writeStringField("queue", failure.queue().toString());
            json.writeEndObject();
        }
        JsonText.optional(json, "batch", item.batch());
        JsonText.optional(json, "doneAt", item.doneAt());
        if (item.result().isPresent()) {
            byte[] result = item.result().get();
            json.writeObjectFieldStart("result");
            bytes(json, result.length, result, mostBytes);
            json.writeEndObject();
        }
        if (item.progress().isPresent()) {
            progress(json, item.progress().get());
        }
        json.writeNumberField("steps", item.checkpoints().size());
        task(json, item.body());
        bytes(json, item.length(), item.body(), mostBytes);
    }

    /** Writes the name of the task that a body calls, or null, into an open object. */
    static void task(JsonGenerator json, byte[] body) throws IOException {
        String name = TaskName.of(body);
        json.writeStringField("task", name.isEmpty() ? null : name);
    }

    private static void progress(JsonGenerator json, Progress progress) throws IOException {
        json.writeObjectFieldStart("progress");
        json.writeNumberField("done", progress.done());
        JsonText.optional(json, "total", progress.total());
        json.writeStringField("text", progress.text());
        json.writeEndObject();
    }

    /** Writes a list of texts, since a browser would reorder the names of an object and round its numbers. */
    private static void checkpoints(JsonGenerator json, Map<String, String> checkpoints) throws IOException {
        json.writeArrayFieldStart("checkpoints");
        for (Map.Entry<String, String> checkpoint : checkpoints.entrySet()) {
            json.writeStartObject();
            json.writeStringField("name", checkpoint.getKey());
            json.writeStringField("value", checkpoint.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes the whole length of a body or result, and its beginning, into an open object. */
    static void bytes(JsonGenerator json, int length, byte[] bytes, int mostBytes) throws IOException {
        json.writeNumberField("length", length);
        json.writeFieldName("base64");
        json.writeBinary(bytes, 0, Math.min(bytes.length, mostBytes));
    }

    private static void holder(JsonGenerator json, String name, Optional<QueuedItem.Holder> holder) throws IOException {
        if (holder.isPresent()) {
            json.writeObjectFieldStart(name);
            json.writeStringField("identity", holder.get().identity());
            json.writeStringField("worker", holder.get().worker());
            JsonText.optional(json, "since", holder.get().since());
            json.writeEndObject();
        }
    }

    static void attributes(JsonGenerator json, Attributes attributes) throws IOException {
        json.writeObjectFieldStart("attributes");
        for (Map.Entry<String, String> attribute : attributes.values().entrySet()) {
            json.writeStringField(attribute.getKey(), attribute.getValue());
        }
        json.writeEndObject();
    }
}
