package org.ftqueue.edge.sqs.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.api.Reason;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.records.JsonValues;
import org.ftqueue.text.Excerpts;

/**
 * Reads the parts of a request that has matched its route. A name that the call does not know is a mistake, since ignoring it could widen
 * the effect. Methods throw {@link IllegalArgumentException}.
 *
 * @param path the segments, as they were sent
 */
record Given(HttpRequest request, List<String> path) {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);
    private static final int MOST_BODY_BYTES = 128 << 10;
    private static final int DEFAULT_PAGE = 100;

    /** Reads the value of one field of a body, up to its last token. */
    interface Field {
        void read(String name, JsonParser value) throws IOException;
    }

    /** Returns the label of the queue, or the name of the batch. */
    Label name() {
        return Label.of(decoded(path.get(2)));
    }

    QueueRef queue() {
        return QueueRef.of(name());
    }

    ItemId id() {
        return ItemId.parse(decoded(path.get(4)));
    }

    /** In a path, a plus is no blank. */
    private static String decoded(String segment) {
        return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    boolean hasQuery() {
        return !query().isEmpty();
    }

    private String query() {
        return Objects.requireNonNullElse(request.target().getRawQuery(), "");
    }

    /** Returns the query parameters, which may have only these names. */
    Map<String, String> parameters(String... known) {
        Map<String, String> given = new HashMap<>();
        for (String pair : hasQuery() ? query().split("&", -1) : new String[0]) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2
                    || !List.of(known).contains(parts[0])
                    || given.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8)) != null) {
                throw new IllegalArgumentException(
                        known.length == 0
                                ? "this request has no query parameters"
                                : "give only these query parameters, each once and with a value: "
                                        + String.join(", ", known));
            }
        }
        return given;
    }

    /** Returns the only parameter, {@code wait}; zero without it. */
    Duration waitTime() {
        String text = parameters("wait").get("wait");
        try {
            Duration wait = text == null ? Duration.ZERO : Durations.parse(Excerpts.cut(text, 40));
            if (wait.compareTo(LONGEST_WAIT) > 0) {
                throw new IllegalArgumentException(
                        "the limit is " + LONGEST_WAIT.toSeconds() + "s; ask again to wait longer");
            }
            return wait;
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException("wait: " + wrong.getMessage(), wrong);
        }
    }

    /** Returns the parameter {@code count}, the most rows of a page. */
    static int count(Map<String, String> parameters) {
        return number(parameters, "count").orElse(DEFAULT_PAGE);
    }

    static Optional<Integer> number(Map<String, String> parameters, String name) {
        Optional<String> text = Optional.ofNullable(parameters.get(name));
        if (text.filter(digits -> !digits.matches("[0-9]{1,9}")).isPresent()) {
            throw new IllegalArgumentException(name + " is a whole number, not " + Excerpts.quote(text.get()));
        }
        return text.map(Integer::valueOf);
    }

    /** Requires that it has no parameters and no fields. */
    void requirePlain() {
        readBody(List.of(), (name, value) -> {});
    }

    /** Passes each field that is not null. The body is empty, or an object with these names, and there are no parameters. */
    void readBody(Collection<String> known, Field each) {
        var unused = parameters();
        String form =
                known.isEmpty() ? "this request has no body" : "the body is an object with " + String.join(", ", known);
        if (request.body().size() > MOST_BODY_BYTES) {
            throw JsonError.of(Reason.TOO_LARGE, "this body has at most " + MOST_BODY_BYTES + " bytes");
        }
        try (JsonParser json = JsonValues.FACTORY.createParser(PushBody.text(request))) {
            json.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
            JsonToken first = json.nextToken();
            if (first == JsonToken.START_OBJECT) {
                readFields(json, known, each, form);
            }
            if (first != null && (first != JsonToken.START_OBJECT || json.nextToken() != null)) {
                throw new IllegalArgumentException(form);
            }
        } catch (JsonProcessingException notJson) {
            throw new IllegalArgumentException(JsonValues.cause(notJson) + "; " + form, notJson);
        } catch (IOException notText) {
            throw new IllegalArgumentException("the body is not UTF-8; send it uncompressed", notText);
        }
    }

    private static void readFields(JsonParser json, Collection<String> known, Field each, String form)
            throws IOException {
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException("unknown name " + Excerpts.quote(name) + "; " + form);
            }
            try {
                if (json.nextToken() != JsonToken.VALUE_NULL) {
                    each.read(name, json);
                }
            } catch (IllegalArgumentException wrong) {
                throw new IllegalArgumentException(name + ": " + wrong.getMessage(), wrong);
            }
        }
    }
}
