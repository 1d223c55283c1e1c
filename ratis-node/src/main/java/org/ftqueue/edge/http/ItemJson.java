package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueuedItem;

/** Writes items for the console. A body is Base64, so that the page gets its exact bytes. Thread-safe. */
final class ItemJson {
    private ItemJson() {}

    /** Returns a page of items. Without attributes, an item takes at most about 12 KiB beside its body. */
    static String of(ItemPage page, boolean withAttributes) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("items");
            for (QueuedItem item : page.items()) {
                json.writeStartObject();
                fields(json, item);
                if (withAttributes) {
                    attributes(json, item);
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

    private static void fields(JsonGenerator json, QueuedItem item) throws IOException {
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
        json.writeNumberField("length", item.length());
        json.writeBinaryField("base64", item.body());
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

    private static void attributes(JsonGenerator json, QueuedItem item) throws IOException {
        json.writeObjectFieldStart("attributes");
        for (Map.Entry<String, String> attribute : item.attributes().values().entrySet()) {
            json.writeStringField(attribute.getKey(), attribute.getValue());
        }
        json.writeEndObject();
    }
}
