package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.api.ItemFilter;
import org.ftqueue.api.ItemPage;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.observe.failure.Cause;
import org.ftqueue.observe.failure.Counted;
import org.ftqueue.observe.failure.FailureGroup;
import org.ftqueue.observe.failure.FailureSelection;
import org.ftqueue.observe.failure.FailureSource;
import org.ftqueue.observe.failure.FailureTally;
import org.ftqueue.observe.failure.ReasonSample;

/**
 * Answers the console's requests for failed jobs. Each reads one page of a listing, so the node keeps nothing between them; the browser
 * adds up the pages, and changes the jobs that it has seen.
 */
final class FailurePages {
    private FailurePages() {}

    /** Groups the jobs of one page, under the names of {@code ftq queue failures -o json}. */
    static void causes(ConsoleCall call) {
        Label queue = Label.of(call.request().parameter("queue"));
        FailureSource source = source(call);
        read(
                call,
                Query.MAX_PAGE,
                page -> JsonText.object(json -> {
                    FailureTally tally = new FailureTally();
                    page.items().forEach(item -> tally.add(queue, source, item));
                    json.writeArrayFieldStart("failures");
                    for (FailureGroup group : tally.groups()) {
                        write(json, group);
                    }
                    json.writeEndArray();
                    JsonText.optional(json, "next", page.next());
                }));
    }

    /** Lists the jobs of one page: all, or those of the cause that the request names. */
    static void jobs(ConsoleCall call) {
        FailureSource source = source(call);
        Optional<String> cause = call.request().optional("cause").map(Cause::parseId);
        read(call, ItemPages.MOST_ITEMS, page -> {
            List<QueuedItem> jobs = page.items().stream()
                    .filter(source::has)
                    .filter(job ->
                            cause.isEmpty() || cause.get().equals(Cause.of(job).id()))
                    .toList();
            return ItemJson.of(new ItemPage(jobs, page.next()), ItemPages.PREVIEW_BYTES, false);
        });
    }

    /** Lists the ids of the jobs of one page that were counted for a cause, their reasons, and how they were seen. */
    static void ids(ConsoleCall call) {
        FailureSelection selection = new FailureSelection(
                source(call),
                Cause.parseId(call.request().parameter("cause")),
                call.request().optional("lastAt").map(FailurePages::instant));
        read(
                call,
                Query.MAX_PAGE,
                page -> JsonText.object(json -> {
                    List<QueuedItem> jobs =
                            page.items().stream().filter(selection::has).toList();
                    writeTexts(json, "ids", jobs.stream().map(QueuedItem::id).toList());
                    writeTexts(json, "seen", jobs.stream().map(SeenText::of).toList());
                    writeReasons(json, jobs);
                    JsonText.optional(json, "next", page.next());
                }));
    }

    private static FailureSource source(ConsoleCall call) {
        return FailureSource.parse(call.request().parameter("source"));
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("lastAt is a time such as 2026-03-01T09:30:00Z", e);
        }
    }

    private static void read(ConsoleCall call, int count, Function<ItemPage, String> json) {
        Query.Items items = new Query.Items(
                call.queue("queue"),
                source(call).limit(ItemFilter.ALL),
                call.request().optional("from").map(ItemPage.Cursor::parse),
                count,
                Cause.BODY_BYTES);
        ItemPages.read(call, ItemOps.ITEMS, items, json);
    }

    private static void write(JsonGenerator json, FailureGroup group) throws IOException {
        Counted total = group.total();
        json.writeStartObject();
        json.writeStringField("causeId", group.cause().id());
        JsonText.optional(json, "task", group.cause().task());
        json.writeStringField("cause", group.cause().text());
        json.writeNumberField("count", total.count());
        JsonText.optional(json, "firstAt", total.firstAt());
        JsonText.optional(json, "lastAt", total.lastAt());
        json.writeStringField("exampleId", group.exampleId().toString());
        json.writeEndObject();
    }

    private static void writeTexts(JsonGenerator json, String name, List<?> values) throws IOException {
        json.writeArrayFieldStart(name);
        for (Object value : values) {
            json.writeString(value.toString());
        }
        json.writeEndArray();
    }

    private static void writeReasons(JsonGenerator json, List<QueuedItem> jobs) throws IOException {
        ReasonSample reasons = new ReasonSample();
        jobs.forEach(reasons::add);
        json.writeArrayFieldStart("reasons");
        for (ReasonSample.Line reason : reasons.mostFrequent()) {
            json.writeStartObject();
            json.writeStringField("text", reason.text());
            json.writeNumberField("count", reason.count());
            json.writeStringField("hash", reason.hash().toString());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
