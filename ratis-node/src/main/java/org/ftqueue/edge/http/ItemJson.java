package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuedItem;

/** Writes items for the console. A body is Base64, so that the page gets its exact bytes. Thread-safe. */
final class ItemJson {
    private ItemJson() {}

    /** Returns a page of items, with so many bytes of each body and result. Without attributes, the rest of an item takes at most about 14 KiB. */
    static String of(ItemPage page, int mostBytes, boolean withAttributes) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("items");
            for (QueuedItem item : page.items()) {
                json.writeStartObject();
                fields(json, item, mostBytes);
                if (withAttributes) {
                    attributes(json, item.attributes());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            JsonText.optional(json, "next", page.next());
        });
    }

    /** Returns the state that each item of a command had; null for an item that was not found. */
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
        json.writeStringField("state", item.state().word());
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
        bytes(json, item.length(), item.body(), mostBytes);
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
