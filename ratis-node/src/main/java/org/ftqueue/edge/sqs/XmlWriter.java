package org.ftqueue.edge.sqs;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import org.ftqueue.edge.http.HttpBody;

/** Writes XML 1.0 as UTF-8. Names of elements are written as they are, so they must not come from a caller. Not thread-safe. */
final class XmlWriter {
    private static final int FLUSH_CHARS = 8_192;
    private static final int REPLACEMENT = 0xFFFD;

    private final HttpBody body = new HttpBody();
    private final StringBuilder pending = new StringBuilder(512);
    private final ArrayDeque<String> open = new ArrayDeque<>();

    /** Begins a document with this root element, in the namespace of SQS. */
    XmlWriter(String root) {
        pending.append("<?xml version=\"1.0\"?><")
                .append(root)
                .append(" xmlns=\"http://queue.amazonaws.com/doc/2012-11-05/\">");
        open.push(root);
    }

    /** Opens an element. */
    void begin(String name) {
        pending.append('<').append(name).append('>');
        open.push(name);
    }

    /** Closes the innermost element. */
    void end() {
        pending.append("</").append(open.pop()).append('>');
    }

    /** Writes an element with text. A character that XML cannot hold becomes U+FFFD. */
    void element(String name, String text) {
        begin(name);
        int at = 0;
        while (at < text.length()) {
            int character = text.codePointAt(at);
            at += Character.charCount(character);
            switch (character) {
                case '<' -> pending.append("&lt;");
                case '>' -> pending.append("&gt;");
                case '&' -> pending.append("&amp;");
                // A parser would read it as a line feed.
                case '\r' -> pending.append("&#xD;");
                default -> pending.appendCodePoint(isAllowed(character) ? character : REPLACEMENT);
            }
            if (pending.length() >= FLUSH_CHARS) {
                flush();
            }
        }
        end();
    }

    private static boolean isAllowed(int character) {
        return character < Character.MIN_SURROGATE
                ? character >= ' ' || character == '\t' || character == '\n'
                : character > Character.MAX_SURROGATE && character != 0xFFFE && character != 0xFFFF;
    }

    private void flush() {
        body.write(pending.toString().getBytes(StandardCharsets.UTF_8));
        pending.setLength(0);
    }

    /** Closes all elements and returns the document. */
    HttpBody finish() {
        while (!open.isEmpty()) {
            end();
        }
        flush();
        return body;
    }
}
