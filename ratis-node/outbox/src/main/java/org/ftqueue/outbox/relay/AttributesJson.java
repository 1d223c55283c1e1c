package org.ftqueue.outbox.relay;

import java.util.HashMap;
import java.util.Map;
import org.ftqueue.api.Attributes;
import org.ftqueue.internal.text.JsonScanner;

/** Reads the column {@code attributes}: a JSON object whose numbers and booleans become text. A null counts as absent. */
final class AttributesJson {
    private AttributesJson() {}

    /** @throws IllegalArgumentException if the text is anything else, has a name twice, or exceeds the limits of attributes */
    static Attributes parse(String text) {
        JsonScanner json = new JsonScanner(
                text,
                "attributes must be a JSON object such as {\"tenant\": \"acme\"}, with each name once, and no lists or objects as values");
        // PHP writes an empty map as an array.
        boolean array = json.skip('[');
        json.require(!array || json.skip(']'));
        if (array || json.skipNull()) {
            json.requireEnd();
            return Attributes.NONE;
        }
        Map<String, String> values = new HashMap<>();
        json.require(json.skip('{'));
        json.elements('}', () -> {
            String name = json.string();
            json.require(json.skip(':'));
            json.require(json.skipNull() || values.put(name, json.scalar()) == null);
            if (values.size() > Attributes.MAX_COUNT) {
                throw new IllegalArgumentException("attributes must have at most " + Attributes.MAX_COUNT + " names");
            }
        });
        json.requireEnd();
        return new Attributes(values);
    }
}
