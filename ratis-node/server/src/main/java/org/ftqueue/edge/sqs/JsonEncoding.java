package org.ftqueue.edge.sqs;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.sqs.action.SqsError;

/** AWS JSON 1.0, which SDKs have used since 2023. */
final class JsonEncoding implements Encoding {
    /** The header field that names the action. */
    static final String TARGET = "x-amz-target";

    private static final String SERVICE = "AmazonSQS.";

    /** Without a table of names, in which those of callers would stay. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(DecodedRequest.MAX_CHARS)
                    .maxNameLength(DecodedRequest.MAX_NAME_CHARS)
                    .build())
            .build();

    @Override
    public String contentType() {
        return "application/x-amz-json-1.0";
    }

    @Override
    public DecodedRequest decode(HttpRequest request) {
        String target = request.field(TARGET);
        if (!target.startsWith(SERVICE)) {
            throw SqsError.INVALID_ACTION.because(
                    "The request names no action of SQS. Send a header like 'X-Amz-Target: AmazonSQS.ListQueues'.");
        }
        DecodedRequest parameters = new DecodedRequest();
        parameters.setAction(target.substring(SERVICE.length()));
        if (request.body().size() == 0) {
            return parameters;
        }
        // Jackson's own decoder accepts overlong UTF-8, and UTF-16.
        try (JsonParser json =
                JSON.createParser(new InputStreamReader(request.body().open(), StandardCharsets.UTF_8.newDecoder()))) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw DecodedRequest.malformed("the body is not a JSON object");
            }
            readFields(json, parameters.values(), parameters, 1);
            if (json.nextToken() != null) {
                throw DecodedRequest.malformed("text follows the JSON object");
            }
            return parameters;
        } catch (CharacterCodingException e) {
            throw DecodedRequest.malformed("it is not valid UTF-8");
        } catch (StreamConstraintsException e) {
            throw DecodedRequest.malformed("a name or number is too long");
        } catch (IOException e) {
            throw DecodedRequest.malformed("the body is not valid JSON");
        }
    }

    /** A field with null counts as absent. */
    private static void readFields(JsonParser json, Map<String, Object> fields, DecodedRequest bounds, int depth)
            throws IOException {
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            if (json.nextToken() == JsonToken.VALUE_NULL) {
                bounds.countValue();
            } else if (fields.put(bounds.counted(name), readValue(json, bounds, depth + 1)) != null) {
                throw DecodedRequest.malformed("a name occurs twice");
            }
        }
    }

    private static Object readValue(JsonParser json, DecodedRequest bounds, int depth) throws IOException {
        bounds.countValue();
        if (depth > DecodedRequest.MAX_DEPTH) {
            throw DecodedRequest.malformed("it has more than " + DecodedRequest.MAX_DEPTH + " levels");
        } else if (json.hasToken(JsonToken.VALUE_NULL)) {
            throw DecodedRequest.malformed("a list contains null");
        } else if (json.hasToken(JsonToken.START_OBJECT)) {
            Map<String, Object> fields = new LinkedHashMap<>();
            readFields(json, fields, bounds, depth);
            return fields;
        } else if (json.hasToken(JsonToken.START_ARRAY)) {
            List<Object> elements = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                elements.add(readValue(json, bounds, depth + 1));
            }
            return elements;
        }
        try {
            return bounds.counted(json.getText());
        } catch (StreamConstraintsException e) {
            throw bounds.tooLong();
        }
    }

    @Override
    public HttpBody result(String action, Map<String, Object> result, String requestId) {
        return encode(result);
    }

    @Override
    public HttpBody error(SqsError error, String message, String requestId) {
        return encode(new TreeMap<>(Map.of("__type", "com.amazonaws.sqs#" + error.type(), "message", message)));
    }

    private static HttpBody encode(Map<String, ?> object) {
        HttpBody body = new HttpBody();
        try (JsonGenerator json = JSON.createGenerator(body)) {
            write(json, object);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return body;
    }

    private static void write(JsonGenerator json, Object value) throws IOException {
        if (value instanceof Map<?, ?> fields) {
            json.writeStartObject();
            for (Map.Entry<?, ?> field : fields.entrySet()) {
                json.writeFieldName(field.getKey().toString());
                write(json, field.getValue());
            }
            json.writeEndObject();
        } else if (value instanceof List<?> elements) {
            json.writeStartArray();
            for (Object element : elements) {
                write(json, element);
            }
            json.writeEndArray();
        } else {
            json.writeObject(value);
        }
    }
}
