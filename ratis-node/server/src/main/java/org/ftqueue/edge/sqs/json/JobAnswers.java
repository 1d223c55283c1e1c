package org.ftqueue.edge.sqs.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.http.JsonText;
import org.ftqueue.internal.wire.queue.ItemOps;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.records.JsonValues;
import org.ftqueue.view.JobView;
import org.ftqueue.view.ViewJson;

/** Writes the answers of the JSON API. Each method throws a {@link JsonError} for an outcome that was not applied. Thread-safe. */
public final class JobAnswers {
    static final Map<String, String> FIELDS = Map.of("Content-Type", "application/json", "Cache-Control", "no-store");

    private JobAnswers() {}

    /** Returns the ids of pushed jobs; {@code keyed} says whether the push had an idempotency key. */
    public static HttpResponse pushed(Outcome outcome, boolean keyed, Optional<String> warning) {
        List<ItemId> ids = SqsOps.PUSH_JOBS.decodeReply(
                JsonError.unlessApplied(outcome, keyed).reply());
        return answer(201, json -> {
            json.writeArrayFieldStart("ids");
            for (ItemId id : ids) {
                json.writeString(id.toString());
            }
            json.writeEndArray();
            if (warning.isPresent()) {
                json.writeStringField("warning", warning.get());
            }
        });
    }

    /** Returns the JSON of {@code ftq queue status}. */
    public static HttpResponse status(Outcome outcome) {
        QueuedItem job =
                JobOps.STATUS.decodeReply(JsonError.unlessApplied(outcome, true).reply());
        return answer(200, json -> ViewJson.fields(json, JobView.create().of(job)));
    }

    /** Returns the JSON of {@code ftq queue cancel}. The caller has no session, and so no request id. */
    public static HttpResponse cancelled(Outcome outcome, ItemId id) {
        Outcome.Applied applied = JsonError.unlessApplied(outcome, true);
        ItemState was = ItemOps.DELETE
                .decodeReply(applied.reply())
                .get(0)
                .orElseThrow(() -> JsonError.of(
                        Reason.ITEM_GONE,
                        "the queue has no job " + id
                                + "; it is done, cancelled, deleted or in another queue, or the id is wrong"));
        return answer(200, json -> {
            json.writeNumberField("cancelled", was == ItemState.DEAD ? 0 : 1);
            json.writeArrayFieldStart("items");
            json.writeStartObject();
            json.writeStringField("id", id.toString());
            json.writeStringField("was", was.word());
            json.writeEndObject();
            json.writeEndArray();
            json.writeStringField("position", applied.position().toString());
            json.writeNullField("requestId");
        });
    }

    /** Returns the OpenAPI file. */
    public static HttpResponse description() {
        HttpBody body = new HttpBody();
        try (InputStream file = Objects.requireNonNull(JobAnswers.class.getResourceAsStream("openapi.json"))) {
            file.transferTo(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new HttpResponse(200, FIELDS, body, false);
    }

    private static HttpResponse answer(int status, JsonText.Fields fields) {
        return new HttpResponse(status, FIELDS, object(fields), false);
    }

    /** Writes into blocks, since an escaped item can have 6 MiB. */
    static HttpBody object(JsonText.Fields fields) {
        HttpBody body = new HttpBody();
        try (JsonGenerator json = JsonValues.FACTORY.createGenerator(body)) {
            json.writeStartObject();
            fields.writeTo(json);
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return body;
    }
}
