package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Optional;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Rate;
import org.ftqueue.wire.queue.GroupOps;

/** Answers the console's request for the groups of a fair queue, under the names of {@code ftq group list -o json}. */
final class GroupPages {
    private static final int ROWS = 10;

    private GroupPages() {}

    /** Lists the largest groups, or the one that the request names. */
    static void list(ConsoleCall call) {
        Query.ListGroups list = new Query.ListGroups(
                call.queue("queue"), ROWS, call.request().optional("group").map(Label::of));
        ItemPages.read(call, GroupOps.LIST_GROUPS, list, GroupPages::json);
    }

    private static String json(GroupInfo.Page page) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("groups");
            for (GroupInfo group : page.groups()) {
                write(json, group);
            }
            json.writeEndArray();
            json.writeBooleanField("more", page.more());
        });
    }

    private static void write(JsonGenerator json, GroupInfo group) throws IOException {
        json.writeStartObject();
        JsonText.optional(json, "group", group.group());
        json.writeNumberField("ready", group.ready());
        json.writeNumberField("leased", group.leased());
        json.writeNumberField("delayed", group.delayed());
        json.writeNumberField("priority", group.priority());
        json.writeNumberField("maxLeased", group.maxLeased());
        JsonText.optional(json, "rate", Optional.of(group.rate()).filter(Rate::limits));
        JsonText.optional(json, "heldBy", group.heldBy().map(GroupInfo.Limit::word));
        json.writeEndObject();
    }
}
