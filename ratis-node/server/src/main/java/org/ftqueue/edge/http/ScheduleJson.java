package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.Instant;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.ScheduleInfo;

/** Writes schedules for the console. Thread-safe. */
final class ScheduleJson {
    private ScheduleJson() {}

    /** Returns a page of schedules, with so many bytes of each item in Base64. */
    static String of(ScheduleInfo.Page page, int itemBytes) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("schedules");
            for (ScheduleInfo info : page.schedules()) {
                json.writeStartObject();
                fields(json, info, itemBytes);
                json.writeEndObject();
            }
            json.writeEndArray();
            JsonText.optional(json, "next", page.next().map(Query.ListSchedules::after));
        });
    }

    private static void fields(JsonGenerator json, ScheduleInfo info, int itemBytes) throws IOException {
        json.writeStringField("name", info.definition().name());
        json.writeStringField("when", info.definition().timetable().toString());
        json.writeStringField("queue", info.definition().queue().toString());
        json.writeBooleanField("paused", info.paused());
        json.writeArrayFieldStart("next");
        for (Instant time : info.next()) {
            json.writeString(time.toString());
        }
        json.writeEndArray();
        JsonText.optional(json, "lastDue", info.last().map(ScheduleInfo.Run::due));
        JsonText.optional(json, "lastItem", info.last().flatMap(ScheduleInfo.Run::item));
        json.writeStringField(
                "lastFailure", info.last().map(ScheduleInfo.Run::failure).orElse(""));
        PushOptions options = info.definition().options();
        json.writeBooleanField("unique", options.unique().isPresent());
        json.writeNumberField("ttlMillis", options.ttlMillis());
        JsonText.optional(json, "group", options.group());
        ItemJson.attributes(json, options.attributes());
        byte[] item = info.definition().item();
        ItemJson.task(json, item);
        ItemJson.bytes(json, item.length, item, itemBytes);
    }
}
