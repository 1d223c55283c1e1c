package org.ftqueue.edge.sqs;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.sqs.action.SqsError;

/** The AWS query protocol of older SDKs: a form in the body or the URL, and XML in return. */
final class QueryEncoding implements Encoding {
    /** Their answers have no result element. */
    private static final Set<String> WITHOUT_RESULT = Set.of(
            "ChangeMessageVisibility",
            "DeleteMessage",
            "DeleteQueue",
            "PurgeQueue",
            "SetQueueAttributes",
            "TagQueue",
            "UntagQueue");

    @Override
    public String contentType() {
        return "text/xml; charset=utf-8";
    }

    @Override
    public DecodedRequest decode(HttpRequest request) {
        DecodedRequest parameters = new DecodedRequest();
        FormTree form = new FormTree();
        BiConsumer<String, String> fields = (name, value) -> {
            form.add(name, value, parameters);
            if (name.equals("Action")) {
                parameters.setAction(value);
            }
        };
        String query = request.target().getRawQuery();
        if (query != null) {
            FormFields.read(new ByteArrayInputStream(query.getBytes(StandardCharsets.ISO_8859_1)), parameters, fields);
        }
        FormFields.read(request.body().open(), parameters, fields);
        if (parameters.action().isEmpty()) {
            throw SqsError.MISSING_ACTION.because(
                    "The request names no action of SQS. Send a parameter like 'Action=ListQueues'.");
        }
        boolean creates = parameters.action().equals("CreateQueue");
        form.toObject().forEach((name, value) -> {
            if (!name.equals("Action") && !name.equals("Version")) {
                parameters.values().put(creates && name.equals("Tags") ? "tags" : name, value);
            }
        });
        return parameters;
    }

    @Override
    public HttpBody result(String action, Map<String, Object> result, String requestId) {
        XmlWriter xml = new XmlWriter(action + "Response");
        if (!WITHOUT_RESULT.contains(action)) {
            write(xml, action, action + "Result", result);
        }
        xml.begin("ResponseMetadata");
        xml.element("RequestId", requestId);
        return xml.finish();
    }

    private static void write(XmlWriter xml, String action, String name, Object value) {
        if (value instanceof Map<?, ?> structure) {
            xml.begin(name);
            structure.forEach((member, content) -> writeMember(xml, action, member.toString(), content));
            xml.end();
        } else {
            xml.element(name, value.toString());
        }
    }

    /** No member of an answer is itself a structure, so a map here has a user's keys, which are written as text. */
    private static void writeMember(XmlWriter xml, String action, String name, Object value) {
        if (value instanceof List<?> elements) {
            elements.forEach(element -> write(xml, action, elementName(action, name), element));
        } else if (value instanceof Map<?, ?> entries) {
            entries.forEach((key, content) -> {
                xml.begin(elementName(action, name));
                xml.element(name.equals("Tags") ? "Key" : "Name", key.toString());
                write(xml, action, "Value", content);
                xml.end();
            });
        } else {
            write(xml, action, name, value);
        }
    }

    private static String elementName(String action, String plural) {
        return switch (plural) {
            case "Successful", "Results" -> action + "ResultEntry";
            case "Failed" -> "BatchResultErrorEntry";
            case "queueUrls" -> "QueueUrl";
            default -> plural.substring(0, plural.length() - 1);
        };
    }

    @Override
    public HttpBody error(SqsError error, String message, String requestId) {
        XmlWriter xml = new XmlWriter("ErrorResponse");
        xml.begin("Error");
        xml.element("Type", error.isSenderFault() ? "Sender" : "Receiver");
        xml.element("Code", error.code());
        xml.element("Message", message);
        xml.element("Detail", "");
        xml.end();
        xml.element("RequestId", requestId);
        return xml.finish();
    }
}
