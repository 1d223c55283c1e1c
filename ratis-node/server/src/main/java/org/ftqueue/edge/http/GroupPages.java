package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Optional;
import org.ftqueue.api.GroupCommand;
import org.ftqueue.api.GroupCommand.MoveGroup;
import org.ftqueue.api.GroupCommand.PauseGroup;
import org.ftqueue.api.GroupCommand.PurgeGroup;
import org.ftqueue.api.GroupCommand.ResumeGroup;
import org.ftqueue.api.GroupInfo;
import org.ftqueue.api.GroupStep;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.Rate;
import org.ftqueue.internal.wire.queue.GroupCodec;
import org.ftqueue.internal.wire.queue.GroupOps;

/** Answers the console's requests for the groups of a fair queue, under the names of {@code ftq group list -o json}. */
final class GroupPages {
    private static final int ROWS = 10;

    private GroupPages() {}

    /** Lists the largest groups, or the one that the request names. */
    static void list(ConsoleCall call) {
        Query.ListGroups list = new Query.ListGroups(
                call.queue("queue"), ROWS, call.request().optional("group").map(Label::of));
        ItemPages.read(call, GroupOps.LIST_GROUPS, list, GroupPages::json);
    }

    /** Returns the group that the request must name. */
    static Label group(ConsoleCall call) {
        return Label.of(call.request().parameter("group"));
    }

    static void pause(ConsoleCall call) {
        ItemPages.change(call, new PauseGroup(call.queue("queue"), group(call)));
    }

    static void resume(ConsoleCall call) {
        ItemPages.change(call, new ResumeGroup(call.queue("queue"), group(call)));
    }

    /** Executes one step; the page asks for the next. */
    static void purge(ConsoleCall call) {
        step(call, new PurgeGroup(call.queue("queue"), group(call), end(call)));
    }

    /** As {@link #purge}. */
    static void move(ConsoleCall call) {
        step(call, new MoveGroup(call.queue("queue"), group(call), call.queue("to"), GroupStep.MAX_ITEMS, end(call)));
    }

    private static long end(ConsoleCall call) {
        Optional<String> end = call.request().optional("end");
        if (end.isPresent() && !end.get().matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException("end is the number that the previous step has answered");
        }
        return end.map(Long::parseLong).orElse(GroupStep.FIRST);
    }

    private static void step(ConsoleCall call, GroupCommand command) {
        call.submit(
                ItemPages.ofSeenQueue(call, command),
                outcome -> call.end(outcome, reply -> Page.json(json(GroupCodec.decodeStep(reply)))));
    }

    private static String json(GroupStep step) {
        return JsonText.object(json -> {
            json.writeNumberField("count", step.count());
            json.writeNumberField("end", step.end());
            json.writeBooleanField("more", step.more());
        });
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
        JsonText.optional(json, "heldBy", group.heldByWord());
        json.writeEndObject();
    }
}
