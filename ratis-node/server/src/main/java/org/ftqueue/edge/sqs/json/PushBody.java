package org.ftqueue.edge.sqs.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PushbackReader;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.ftqueue.api.Envelope;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand.Push;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands.PushJobs;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.sqs.action.Checksums;
import org.ftqueue.edge.sqs.action.KeyToken;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.records.JobBuilder;
import org.ftqueue.records.JsonValues;
import org.ftqueue.records.PushRecords;

/** Turns the body and the header fields of a push into its command. Thread-safe. */
final class PushBody {
    private static final int MAX_KEY_CHARS = 255;
    private static final int MAX_TRACE_CHARS = 512;
    private static final int JOB_HEAP_BYTES = 400;
    private static final int ATTRIBUTE_HEAP_BYTES = 150;
    private static final String TRACE_PARENT = "traceparent";
    private static final String TRACE_STATE = "tracestate";
    private static final String FORM = "the body is one record, such as {\"item\": \"hello\"}, or an array of 1 to "
            + PushJobs.MAX_JOBS + " records";

    /** The longest string is an item in Base64. */
    private static final JsonFactory JSON = JsonValues.FACTORY
            .rebuild()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Item.MAX_BYTES / 2 * 3)
                    .build())
            .build();

    private PushBody() {}

    /** Throws a {@link JsonError} if any part is wrong. */
    static JobRequest.Push read(Label queue, HttpRequest request) {
        Set<String> warnings = new TreeSet<>();
        List<Push> jobs = jobs(queue, request, warnings::add);
        byte[] content = encode(queue, jobs);
        if (!fits(content)) {
            throw tooLarge();
        }
        // A retry may belong to another trace, so the token leaves that out.
        String token = token(request, content);
        int bytes = content.length;
        if (isTrace(request.field(TRACE_PARENT))) {
            List<Push> traced = jobs.stream().map(job -> traced(job, request)).toList();
            byte[] longer = encode(queue, traced);
            if (fits(longer)) {
                jobs = traced;
                bytes = longer.length;
            }
        }
        int objectBytes = jobs.stream()
                .mapToInt(job -> JOB_HEAP_BYTES
                        + ATTRIBUTE_HEAP_BYTES
                                * job.options().attributes().values().size())
                .sum();
        return new JobRequest.Push(
                new PushJobs(queue, token, jobs, 0),
                2 * bytes + objectBytes,
                warnings.stream().findFirst());
    }

    private static byte[] encode(Label queue, List<Push> jobs) {
        return QueueOps.encode(new PushJobs(queue, "", jobs, 0));
    }

    private static boolean fits(byte[] withoutToken) {
        return withoutToken.length + KeyToken.CHARS <= Envelope.MAX_COMMAND_BYTES;
    }

    private static List<Push> jobs(Label queue, HttpRequest request, Consumer<String> warnings) {
        try (JsonParser json = JSON.createParser(text(request))) {
            JsonToken first = json.nextToken();
            List<Push> jobs = List.of();
            if (first == JsonToken.START_ARRAY) {
                jobs = array(queue, json, warnings);
            } else if (first == JsonToken.START_OBJECT) {
                jobs = List.of(job(queue, json, "", warnings));
            }
            if (jobs.isEmpty() || json.nextToken() != null) {
                throw JsonError.of(Reason.MALFORMED, FORM);
            }
            return jobs;
        } catch (StreamConstraintsException tooLong) {
            throw tooLarge();
        } catch (JsonProcessingException notJson) {
            throw JsonError.of(Reason.MALFORMED, JsonValues.cause(notJson) + "; " + FORM);
        } catch (IOException notText) {
            throw JsonError.of(
                    Reason.MALFORMED, "the body is not UTF-8; send it uncompressed, and use itemBase64 for bytes");
        }
    }

    /** Reports the bytes that the parser's own decoder would replace. Skips a byte-order mark, which files from Windows have. */
    static Reader text(HttpRequest request) throws IOException {
        PushbackReader text =
                new PushbackReader(new InputStreamReader(request.body().open(), UTF_8.newDecoder()));
        int first = text.read();
        if (first >= 0 && first != '\uFEFF') {
            text.unread(first);
        }
        return text;
    }

    private static List<Push> array(Label queue, JsonParser json, Consumer<String> warnings) throws IOException {
        List<Push> jobs = new ArrayList<>();
        int bytes = 0;
        while (json.nextToken() != JsonToken.END_ARRAY) {
            Push job = job(queue, json, "record " + (jobs.size() + 1) + ": ", warnings);
            jobs.add(job);
            bytes += job.items().get(0).length + job.options().attributes().storedBytes();
            if (jobs.size() > PushJobs.MAX_JOBS || bytes > Envelope.MAX_COMMAND_BYTES) {
                throw tooLarge();
            }
        }
        return jobs;
    }

    private static Push job(Label queue, JsonParser json, String where, Consumer<String> warnings) throws IOException {
        try {
            return PushRecords.read(json, false, warnings).to(queue);
        } catch (IllegalArgumentException wrong) {
            throw JsonError.of(
                    wrong.getCause() instanceof JobBuilder.ItemTooLarge ? Reason.TOO_LARGE : Reason.MALFORMED,
                    where + wrong.getMessage());
        }
    }

    private static JsonError tooLarge() {
        return JsonError.of(
                Reason.TOO_LARGE,
                "a request has at most " + PushJobs.MAX_JOBS
                        + " records, with 1 MiB of items and options together; send fewer or smaller ones");
    }

    /** Empty without a key. */
    private static String token(HttpRequest request, byte[] content) {
        String key = request.idempotencyKey().orElse(null);
        if (key == null) {
            return "";
        } else if (key.isEmpty() || key.length() > MAX_KEY_CHARS) {
            throw JsonError.of(
                    Reason.MALFORMED, "Idempotency-Key has 1 to " + MAX_KEY_CHARS + " characters, such as a UUID");
        }
        return KeyToken.of(key, Checksums.digest("SHA-256").digest(content));
    }

    private static boolean isTrace(String field) {
        return !field.isEmpty() && field.length() <= MAX_TRACE_CHARS;
    }

    /** A trace never fails a push: it is left out where it would exceed a limit. */
    private static Push traced(Push job, HttpRequest request) {
        if (job.options().attributes().values().containsKey(TRACE_PARENT)) {
            return job;
        }
        try {
            PushOptions options = job.options().withAttribute(TRACE_PARENT, request.field(TRACE_PARENT));
            String state = request.field(TRACE_STATE);
            return new Push(
                    job.queue(), job.items(), isTrace(state) ? options.withAttribute(TRACE_STATE, state) : options);
        } catch (IllegalArgumentException tooMany) {
            return job;
        }
    }
}
