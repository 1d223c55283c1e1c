package org.ftqueue.edge.sqs.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.Progress;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.edge.http.JsonText;

/** Writes the fields of a job as {@code ftq queue status -o json} has them. {@code JsonApiIT} compares the two. */
record StatusJson(JsonGenerator json) {
    @FunctionalInterface
    private interface Fields<T> {
        void write(T value) throws IOException;
    }

    void write(QueuedItem job) throws IOException {
        json.writeStringField("id", job.id().toString());
        bytes("item", Optional.of(job.body()));
        json.writeStringField("state", job.stateWord());
        json.writeStringField("queue", job.queue().toString());
        json.writeNumberField("deliveries", job.deliveries());
        json.writeNumberField("bytes", job.length());
        object("attributes", Optional.of(job.attributes().values()), this::attributes);
        JsonText.optional(json, "pushedAt", job.pushedAt());
        JsonText.optional(json, "dueAt", job.dueAt());
        JsonText.optional(json, "expiresAt", job.expiresAt());
        JsonText.optional(json, "group", job.group());
        object("holder", job.holder(), this::holder);
        object("failure", job.failure(), this::failure);
        JsonText.optional(json, "batch", job.batch());
        JsonText.optional(json, "doneAt", job.doneAt());
        bytes("result", job.result());
        json.writeStringField("idempotencyKey", job.idempotencyKey());
        object("checkpoints", Optional.of(job.checkpoints()), this::checkpoints);
        object("progress", job.progress(), this::progress);
    }

    private void attributes(Map<String, String> values) throws IOException {
        for (Map.Entry<String, String> each : values.entrySet()) {
            json.writeStringField(each.getKey(), each.getValue());
        }
    }

    private void checkpoints(Map<String, String> values) throws IOException {
        for (Map.Entry<String, String> each : values.entrySet()) {
            json.writeFieldName(each.getKey());
            json.writeRawValue(each.getValue());
        }
    }

    private void holder(QueuedItem.Holder holder) throws IOException {
        names(Optional.of(holder));
        JsonText.optional(json, "since", holder.since());
    }

    private void failure(QueuedItem.Failure failure) throws IOException {
        json.writeStringField("reason", failure.reason());
        JsonText.optional(json, "at", failure.at());
        names(failure.worker());
        json.writeStringField("queue", failure.queue().toString());
        json.writeNumberField("deliveries", failure.deliveries());
    }

    private void names(Optional<QueuedItem.Holder> holder) throws IOException {
        JsonText.optional(
                json, "identity", holder.map(QueuedItem.Holder::identity).filter(name -> !name.isEmpty()));
        JsonText.optional(json, "worker", holder.map(QueuedItem.Holder::worker).filter(name -> !name.isEmpty()));
    }

    private void progress(Progress progress) throws IOException {
        json.writeNumberField("done", progress.done());
        JsonText.optional(json, "total", progress.total());
        json.writeStringField("text", progress.text());
    }

    private void bytes(String name, Optional<byte[]> value) throws IOException {
        try {
            json.writeStringField(
                    name,
                    value.isEmpty()
                            ? null
                            : UTF_8.newDecoder()
                                    .decode(ByteBuffer.wrap(value.get()))
                                    .toString());
        } catch (CharacterCodingException notText) {
            object(name, value, bytes -> json.writeBinaryField("base64", bytes));
        }
    }

    private <T> void object(String name, Optional<T> value, Fields<T> fields) throws IOException {
        if (value.isEmpty()) {
            json.writeNullField(name);
            return;
        }
        json.writeObjectFieldStart(name);
        fields.write(value.get());
        json.writeEndObject();
    }
}
