package org.ftqueue.edge.sqs;

import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.ftqueue.edge.http.HttpBody;

/** Writes XML 1.0 as UTF-8. Names of elements are written as they are, so they must not come from a caller. */
final class XmlWriter {
    /** Writes the content of the root element. Elements that it leaves open are closed. */
    interface Content {
        void write(XMLStreamWriter xml) throws XMLStreamException;
    }

    private XmlWriter() {}

    /** Returns a document with this root element, in the namespace of SQS. */
    static HttpBody document(String root, Content content) {
        HttpBody body = new HttpBody();
        try {
            // A shared factory would keep its last document in the heap.
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(body, "UTF-8");
            xml.writeStartDocument();
            xml.writeStartElement(root);
            xml.writeDefaultNamespace("http://queue.amazonaws.com/doc/2012-11-05/");
            content.write(xml);
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("cannot write " + root, e);
        }
        return body;
    }

    /** Writes an element with text. A character that XML cannot hold becomes U+FFFD. */
    static void element(XMLStreamWriter xml, String name, String text) throws XMLStreamException {
        xml.writeStartElement(name);
        int from = 0;
        for (int at = 0; at < text.length(); ) {
            int character = text.codePointAt(at);
            if (!survivesParsing(character)) {
                xml.writeCharacters(text.substring(from, at));
                xml.writeEntityRef(character == '\r' ? "#xD" : "#xFFFD");
                from = at + 1;
            }
            at += Character.charCount(character);
        }
        xml.writeCharacters(text.substring(from));
        xml.writeEndElement();
    }

    /** The JDK writes the other characters unchanged. A parser would refuse them, or read a carriage return as a line feed. */
    private static boolean survivesParsing(int character) {
        return character < Character.MIN_SURROGATE
                ? character >= ' ' || character == '\t' || character == '\n'
                : character > Character.MAX_SURROGATE && character != 0xFFFE && character != 0xFFFF;
    }
}
