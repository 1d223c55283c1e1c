package org.ftqueue.edge.sqs.json;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Outcome;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpResponse;
import org.ftqueue.edge.http.JsonText;
import org.ftqueue.internal.wire.queue.SqsOps;
import org.ftqueue.records.JsonValues;
import org.ftqueue.view.ViewJson;

/** Writes the answers of the JSON API. Thread-safe. */
public final class JobAnswers {
    static final Map<String, String> FIELDS = Map.of("Content-Type", "application/json", "Cache-Control", "no-store");

    private JobAnswers() {}

    /** Returns the ids of pushed jobs; {@code keyed} says whether the push had an idempotency key. May throw a {@link JsonError}. */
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

    static HttpResponse of(Map<String, Object> fields) {
        return answer(200, json -> ViewJson.fields(json, fields));
    }

    /** The caller has no session, and so no request id. */
    static HttpResponse changed(Map<String, Object> fields, Outcome.Applied done) {
        Map<String, Object> all = new TreeMap<>(fields);
        all.put("position", done.position());
        all.put("requestId", Optional.empty());
        return of(all);
    }

    /** @param next the parameter {@code from} of the next page; empty at the end */
    static HttpResponse page(String name, List<Map<String, Object>> rows, Outcome.Applied done, Optional<?> next) {
        return answer(200, json -> {
            ViewJson.fields(json, Map.of(name, rows));
            json.writeStringField("position", done.position().toString());
            JsonText.optional(json, "next", next);
        });
    }

    /** Returns the OpenAPI file. */
    static HttpResponse description() {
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
