package org.ftqueue.edge.sqs;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.ftqueue.edge.sqs.action.SqsError;
import org.jspecify.annotations.Nullable;

/** The dotted names of a form as a tree, which is then given the shape of the JSON encoding. Not thread-safe. */
final class FormTree {
    /** The JSON name of each list, by the name of its elements in a form. */
    private static final Map<String, String> LISTS = Map.ofEntries(
            Map.entry("AttributeName", "AttributeNames"),
            Map.entry("MessageAttributeName", "MessageAttributeNames"),
            Map.entry("MessageSystemAttributeName", "MessageSystemAttributeNames"),
            Map.entry("TagKey", "TagKeys"),
            Map.entry("AWSAccountId", "AWSAccountIds"),
            Map.entry("ActionName", "Actions"),
            Map.entry("StringListValue", "StringListValues"),
            Map.entry("BinaryListValue", "BinaryListValues"),
            Map.entry("SendMessageBatchRequestEntry", "Entries"),
            Map.entry("DeleteMessageBatchRequestEntry", "Entries"),
            Map.entry("ChangeMessageVisibilityBatchRequestEntry", "Entries"));

    private static final Set<String> MAPS =
            Set.of("Attributes", "MessageAttributes", "MessageSystemAttributes", "Tags");
    private static final Pattern INDEX = Pattern.compile("0|[1-9][0-9]{0,8}");

    private final Map<String, FormTree> children = new LinkedHashMap<>();
    private @Nullable String value;

    /** Adds one field; throws an {@code SqsException} if it contradicts another or exceeds a bound. */
    void add(String name, String text, DecodedRequest bounds) {
        String[] parts = name.split("\\.", DecodedRequest.MAX_DEPTH + 1);
        if (parts.length > DecodedRequest.MAX_DEPTH || name.length() > DecodedRequest.MAX_NAME_CHARS) {
            throw DecodedRequest.malformed("a name is too long");
        }
        FormTree node = this;
        for (String part : parts) {
            if (node.children.isEmpty()) {
                bounds.countValue();
            }
            node = node.children.computeIfAbsent(part, absent -> new FormTree());
        }
        if (node.value != null && !node.value.equals(text)) {
            throw DecodedRequest.malformed("a name occurs twice");
        }
        node.value = text;
    }

    /** Returns the children as a JSON object. Lists and maps may also come under their JSON names, as empty ones do. */
    Map<String, Object> toObject() {
        Map<String, Object> fields = new LinkedHashMap<>();
        children.forEach((name, child) -> {
            String plural = name.endsWith("s") ? name : name + "s";
            if (MAPS.contains(plural)) {
                putOnce(fields, plural, child.toMap(plural.equals("Tags") ? "Key" : "Name"));
            } else if (LISTS.containsKey(name) || LISTS.containsValue(name)) {
                putOnce(
                        fields,
                        LISTS.getOrDefault(name, name),
                        child.elements().stream().map(FormTree::toValue).toList());
            } else {
                putOnce(fields, name, child.toValue());
            }
        });
        return fields;
    }

    private Object toValue() {
        if (value != null && !children.isEmpty()) {
            throw DecodedRequest.malformed("a name has both a value and parts");
        }
        return value == null ? toObject() : value;
    }

    private Map<String, Object> toMap(String keyName) {
        Map<String, Object> entries = new LinkedHashMap<>();
        for (FormTree entry : elements()) {
            FormTree key = entry.children.get(keyName);
            FormTree content = entry.children.get("Value");
            if (key == null || key.value == null || content == null) {
                throw SqsError.MISSING_PARAMETER.because(
                        "An attribute or tag is incomplete. Give its " + keyName + " and its Value.");
            }
            putOnce(entries, key.value, content.toValue());
        }
        return entries;
    }

    /** A single element needs no index. */
    private Collection<FormTree> elements() {
        Map<Integer, FormTree> numbered = new TreeMap<>();
        children.forEach((index, child) -> {
            if (INDEX.matcher(index).matches()) {
                numbered.put(Integer.valueOf(index), child);
            }
        });
        if (numbered.isEmpty()) {
            return "".equals(value) ? List.of() : List.of(this);
        } else if (numbered.size() < children.size() || value != null) {
            throw DecodedRequest.malformed("a list has an element without a number");
        }
        return numbered.values();
    }

    private static void putOnce(Map<String, Object> fields, String name, Object content) {
        if (fields.put(name, content) != null) {
            throw DecodedRequest.malformed("a name occurs twice");
        }
    }
}
