package org.ftqueue.it.bench.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import org.ftqueue.client.NodeAddress;

/** The calls of an interface that a Java program uses. Its {@link #main} is the process of such a {@link Client}. */
interface Calls {
    JsonFactory JSON = new JsonFactory().setRootValueSeparator("\n");

    /** Blocks, and returns the number of jobs that it has handled. */
    long run(Request request) throws Exception;

    /** Takes a {@link Column} and an address. Answers each {@link Request} of standard input with a line. */
    static void main(String[] args) {
        try (BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
            Calls calls = switch (Column.valueOf(args[0])) {
                case JAVA -> new JavaCalls(NodeAddress.parseList(args[1]));
                case JSON ->
                    request -> {
                        try (HttpCalls http = new HttpCalls(NodeAddress.parse(args[1]))) {
                            return http.json(request);
                        }
                    };
                case SQS ->
                    request -> {
                        try (HttpCalls http = new HttpCalls(NodeAddress.parse(args[1]))) {
                            return http.sqs(request);
                        }
                    };
                case GRPC -> new GrpcCalls(args[1]);
                case PYTHON, ASYNC, FTQ -> throw new IllegalArgumentException(args[0] + " is not a Java program");
            };
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                System.out.println(calls.run(Request.parse(line)));
            }
            // A relay or a listener would keep this JVM alive.
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    /** Returns a text as a JSON string. */
    static String quote(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }

    /** Opens the target of an export, which discards its bytes. */
    static JsonGenerator export() throws IOException {
        return JSON.createGenerator(new FileOutputStream("/dev/null"));
    }

    static void write(JsonGenerator export, String id, String body) throws IOException {
        export.writeStartObject();
        export.writeStringField("id", id);
        export.writeStringField("item", body);
        export.writeEndObject();
    }
}
