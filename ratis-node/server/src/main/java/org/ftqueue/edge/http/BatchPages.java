package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.BatchInfo.State;
import org.ftqueue.api.JobCommand.IfUnchanged;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.internal.wire.queue.JobOps;

/** Answers the console's requests about batches, on the thread of each call. */
final class BatchPages {
    private BatchPages() {}

    /** Lists the batches of one page that have the {@code state} and contain {@code match}. It can be empty although more follow. */
    static void list(ConsoleCall call) {
        HttpRequest request = call.request();
        Predicate<State> wanted = states(request.optional("state").orElse(""));
        String match = request.optional("match").orElse("");
        Query.ListBatches list = new Query.ListBatches(request.optional("from").map(Label::of));
        ItemPages.read(
                call,
                JobOps.LIST_BATCHES,
                list,
                page -> json(
                        page.batches().stream()
                                .filter(batch -> wanted.test(batch.state())
                                        && batch.name().toString().contains(match))
                                .toList(),
                        page.next().flatMap(Query.ListBatches::after)));
    }

    private static Predicate<State> states(String word) {
        return switch (word) {
            case "" -> state -> true;
            case "unfinished" -> state -> state != State.FINISHED;
            case "blocked" -> state -> state == State.BLOCKED;
            case "finished" -> state -> state == State.FINISHED;
            default -> throw new IllegalArgumentException("a state is unfinished, blocked or finished");
        };
    }

    /** Answers a list with the one batch that the request names. */
    static void show(ConsoleCall call) {
        ItemPages.read(
                call,
                JobOps.SHOW_BATCH,
                new Query.ShowBatch(name(call)),
                batch -> json(List.of(batch), Optional.empty()));
    }

    static void close(ConsoleCall call) {
        change(call, new QueueCommand.CloseBatch(name(call)));
    }

    static void closeAlways(ConsoleCall call) {
        change(call, new QueueCommand.CloseBatchAlways(name(call)));
    }

    static void remove(ConsoleCall call) {
        change(call, new QueueCommand.RemoveBatch(name(call)));
    }

    private static void change(ConsoleCall call, QueueCommand command) {
        ItemPages.change(call, new IfUnchanged(SeenText.batch(call.request().parameter("seen")), command));
    }

    private static Label name(ConsoleCall call) {
        return Label.of(call.request().parameter("batch"));
    }

    private static String json(List<BatchInfo> batches, Optional<Label> next) {
        return JsonText.object(json -> {
            json.writeArrayFieldStart("batches");
            for (BatchInfo batch : batches) {
                write(json, batch);
            }
            json.writeEndArray();
            JsonText.optional(json, "next", next);
        });
    }

    private static void write(JsonGenerator json, BatchInfo batch) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", batch.name().toString());
        json.writeStringField("state", batch.state().word());
        json.writeStringField("seen", SeenText.of(batch));
        json.writeNumberField("pending", batch.pending());
        json.writeNumberField("done", batch.done());
        json.writeNumberField("failed", batch.failed());
        json.writeStringField("queue", batch.queue().toString());
        JsonText.optional(json, "parent", batch.parent());
        json.writeNumberField("leftMillis", batch.leftMillis());
        json.writeBooleanField("timedOut", batch.timedOut());
        JsonText.optional(json, "followUp", batch.followUp());
        json.writeStringField("failure", batch.failure());
        json.writeBooleanField("always", batch.always());
        json.writeBooleanField("blockedByMembers", batch.isBlockedByMembers());
        json.writeEndObject();
    }
}
