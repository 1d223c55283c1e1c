package org.ftqueue.edge.sqs;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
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
        return XmlWriter.document(action + "Response", xml -> {
            if (!WITHOUT_RESULT.contains(action)) {
                write(xml, action, action + "Result", result);
            }
            xml.writeStartElement("ResponseMetadata");
            XmlWriter.element(xml, "RequestId", requestId);
        });
    }

    private static void write(XMLStreamWriter xml, String action, String name, Object value) throws XMLStreamException {
        if (value instanceof Map<?, ?> structure) {
            xml.writeStartElement(name);
            for (Map.Entry<?, ?> member : structure.entrySet()) {
                writeMember(xml, action, member.getKey().toString(), member.getValue());
            }
            xml.writeEndElement();
        } else {
            XmlWriter.element(xml, name, value.toString());
        }
    }

    /** No member of an answer is itself a structure, so a map here has a user's keys, which are written as text. */
    private static void writeMember(XMLStreamWriter xml, String action, String name, Object value)
            throws XMLStreamException {
        if (value instanceof List<?> elements) {
            for (Object element : elements) {
                write(xml, action, elementName(action, name), element);
            }
        } else if (value instanceof Map<?, ?> entries) {
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                xml.writeStartElement(elementName(action, name));
                XmlWriter.element(
                        xml,
                        name.equals("Tags") ? "Key" : "Name",
                        entry.getKey().toString());
                write(xml, action, "Value", entry.getValue());
                xml.writeEndElement();
            }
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
        return XmlWriter.document("ErrorResponse", xml -> {
            xml.writeStartElement("Error");
            XmlWriter.element(xml, "Type", error.isSenderFault() ? "Sender" : "Receiver");
            XmlWriter.element(xml, "Code", error.code());
            XmlWriter.element(xml, "Message", message);
            XmlWriter.element(xml, "Detail", "");
            xml.writeEndElement();
            XmlWriter.element(xml, "RequestId", requestId);
        });
    }
}
