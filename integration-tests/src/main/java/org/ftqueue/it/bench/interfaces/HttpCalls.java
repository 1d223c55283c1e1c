package org.ftqueue.it.bench.interfaces;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.protocol.SqsConnection;

/** The JSON API and SQS, on one connection for a turn, since a node closes idle ones. It computes no signatures and checksums. */
final class HttpCalls implements AutoCloseable {
    private static final int SQS_BATCH = 10;

    private final SqsConnection connection;

    HttpCalls(NodeAddress server) {
        connection = new SqsConnection(server);
    }

    long json(Request request) throws IOException {
        if (request.operation() == Operation.LIST) {
            return list(request);
        }
        long pushed = 0;
        for (List<Job> batch : Job.batches(request, request.batch())) {
            String records = batch.stream()
                    .map(job -> fields(request, job, "item", "group"))
                    .collect(Collectors.joining("},{", "[{", "}]"));
            String answer =
                    connection.push(request.queue(), records, key()).join().body();
            List<String> ids = strings(answer, "ids");
            if (ids.isEmpty()) {
                throw new IOException(answer);
            }
            pushed += ids.size();
        }
        return pushed;
    }

    private long list(Request request) throws IOException {
        long listed = 0;
        for (List<String> next = List.of(""); !next.isEmpty(); ) {
            String from = next.get(0).isEmpty() ? "" : "&from=" + next.get(0);
            String page = connection
                    .get("/v1/queues/" + request.queue() + "/jobs?count=1000" + from)
                    .join()
                    .orThrow();
            listed += strings(page, "item").size();
            next = strings("{" + page.substring(page.lastIndexOf("\"next\":")), "next");
        }
        return listed;
    }

    long sqs(Request request) throws IOException {
        long done = 0;
        if (request.operation() == Operation.TAKE) {
            while (done < request.count()) {
                String messages = call(request, "ReceiveMessage", "\"MaxNumberOfMessages\":" + SQS_BATCH);
                List<String> handles = strings(messages, "ReceiptHandle").stream()
                        .map(handle -> field("ReceiptHandle", handle))
                        .toList();
                done += strings(call(request, "DeleteMessageBatch", entries(handles)), "Id")
                        .size();
            }
            return done;
        }
        for (List<Job> batch : Job.batches(request, Math.min(request.batch(), SQS_BATCH))) {
            List<String> messages = batch.stream()
                    .map(job -> fields(request, job, "MessageBody", "MessageGroupId"))
                    .toList();
            String answer = request.operation() == Operation.PUSH_ONE
                    ? call(request, "SendMessage", messages.get(0))
                    : call(request, "SendMessageBatch", entries(messages));
            done += strings(answer, "MessageId").size();
        }
        return done;
    }

    private String call(Request request, String action, String fields) {
        String json = "{" + field("QueueUrl", "http://localhost/000000000000/" + request.queue()) + "," + fields + "}";
        return connection.call(action, json, key()).join().orThrow();
    }

    private static String fields(Request request, Job job, String body, String tenant) {
        return field(body, job.body())
                + (request.operation() == Operation.PUSH_TENANTS ? "," + field(tenant, job.tenant()) : "")
                + (request.operation() == Operation.PUSH_UNIQUE
                        ? "," + field("unique", job.body()) + "," + field("until", "done")
                        : "");
    }

    private static String field(String name, String value) {
        return '"' + name + "\":" + Calls.quote(value);
    }

    private static String entries(List<String> fields) {
        return IntStream.range(0, fields.size())
                .mapToObj(id -> "{\"Id\":\"" + id + "\"," + fields.get(id) + "}")
                .collect(Collectors.joining(",", "\"Entries\":[", "]"));
    }

    /** Decodes all strings of an answer, as a program would, and returns those of a field, or of an array with that name. */
    private static List<String> strings(String json, String name) throws IOException {
        List<String> found = new ArrayList<>();
        try (JsonParser parser = Calls.JSON.createParser(json)) {
            String field = "";
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                String text = parser.getText();
                if (token == JsonToken.FIELD_NAME) {
                    field = text;
                } else if (token == JsonToken.VALUE_STRING && field.equals(name)) {
                    found.add(text);
                }
            }
        }
        return found;
    }

    @Override
    public void close() {
        connection.close();
    }

    private static UUID key() {
        return new UUID(
                ThreadLocalRandom.current().nextLong(),
                ThreadLocalRandom.current().nextLong());
    }
}
