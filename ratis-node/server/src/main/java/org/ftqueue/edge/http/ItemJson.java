package org.ftqueue.edge.http;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.ScheduleInfo;
import org.ftqueue.view.JobView;
import org.ftqueue.view.ScheduleView;
import org.ftqueue.view.View;
import org.ftqueue.wire.TaskName;

/** Writes the views of jobs and schedules for the console. A body is Base64, so that the page gets its exact bytes. Thread-safe. */
final class ItemJson {
    private static final View<QueuedItem> JOB = JobView.create();
    private static final View<ScheduleInfo> SCHEDULE = ScheduleView.create();

    private ItemJson() {}

    /** Returns a page of items, with so many bytes of each body and result. Only a whole item has its attributes and checkpoints; the rest takes at most about 17 KiB. */
    static String of(ItemPage page, int mostBytes, boolean whole) {
        return JsonText.page(
                "items",
                page.items().stream().map(item -> job(item, mostBytes, whole)).toList(),
                page.next());
    }

    /** Returns a page of schedules, with so many bytes of each item. */
    static String of(ScheduleInfo.Page page, int mostBytes) {
        return JsonText.page(
                "schedules",
                page.schedules().stream().map(info -> schedule(info, mostBytes)).toList(),
                page.next().map(Query.ListSchedules::after));
    }

    /** Returns the state that each item of a command had; null for an item that was left alone. */
    static String of(List<Optional<ItemState>> states) {
        return JsonText.object(Map.of(
                "states",
                states.stream().map(state -> state.map(ItemState::word)).toList()));
    }

    private static Map<String, Object> job(QueuedItem item, int mostBytes, boolean whole) {
        Map<String, Object> fields = JOB.of(item);
        fields.put("seen", SeenText.of(item));
        fields.put("steps", item.checkpoints().size());
        fields.put(
                "result",
                item.result().map(result -> Map.of("bytes", result.length, "base64", base64(result, mostBytes))));
        if (whole) {
            // A list of texts, since a browser would reorder the names of an object and round its numbers.
            fields.put(
                    "checkpoints",
                    item.checkpoints().entrySet().stream()
                            .map(each -> Map.of("name", each.getKey(), "value", each.getValue()))
                            .toList());
        } else {
            fields.remove("attributes");
            fields.remove("checkpoints");
        }
        return withBody(fields, item.body(), mostBytes);
    }

    private static Map<String, Object> schedule(ScheduleInfo info, int mostBytes) {
        Map<String, Object> fields = SCHEDULE.of(info);
        fields.put("bytes", info.definition().item().length);
        return withBody(fields, info.definition().item(), mostBytes);
    }

    /** Replaces the body by its beginning, and adds the name of the task that it calls. */
    private static Map<String, Object> withBody(Map<String, Object> fields, byte[] body, int mostBytes) {
        fields.remove("item");
        fields.put("task", Optional.of(TaskName.of(body)).filter(name -> !name.isEmpty()));
        fields.put("base64", base64(body, mostBytes));
        return fields;
    }

    private static String base64(byte[] bytes, int mostBytes) {
        return Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, Math.min(bytes.length, mostBytes)));
    }
}
