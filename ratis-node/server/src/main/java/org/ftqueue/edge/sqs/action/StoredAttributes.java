package org.ftqueue.edge.sqs.action;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.SqsCommands.LargeAttribute;
import org.ftqueue.api.SqsCommands.Message;

/**
 * The attributes of a message as the cluster stores them.
 *
 * @param ofItem those that every client sees
 * @param large  those that do not fit there
 */
record StoredAttributes(Attributes ofItem, List<LargeAttribute> large) {
    /** Names the large attributes for the clients that do not receive them. */
    static final String OMITTED = "FTQueue.OmittedAttributes";

    /**
     * Leaves the longest attributes out of the item until the others fit.
     *
     * @param system always stay in the item
     * @throws IllegalArgumentException if these alone are too long
     */
    static StoredAttributes split(List<MessageAttribute> attributes, Map<String, String> system) {
        List<MessageAttribute> small = new ArrayList<>(attributes);
        List<LargeAttribute> large = new ArrayList<>();
        Map<String, String> values = values(small, large, system);
        while (!small.isEmpty() && !fit(values, small, large)) {
            MessageAttribute longest = Collections.max(small, Comparator.comparingInt(MessageAttribute::size));
            small.remove(longest);
            large.add(new LargeAttribute(longest.name(), longest.type(), longest.bytes()));
            values = values(small, large, system);
        }
        return new StoredAttributes(values.isEmpty() ? Attributes.NONE : new Attributes(values), large);
    }

    private static Map<String, String> values(
            List<MessageAttribute> small, List<LargeAttribute> large, Map<String, String> system) {
        Map<String, String> values = MessageAttribute.stored(small);
        values.putAll(system);
        if (!large.isEmpty()) {
            values.put(OMITTED, large.stream().map(LargeAttribute::name).collect(Collectors.joining(",")));
        }
        return values;
    }

    private static boolean fit(Map<String, String> values, List<MessageAttribute> small, List<LargeAttribute> large) {
        int bytes = 0;
        for (Map.Entry<String, String> each : values.entrySet()) {
            bytes += Attributes.BYTES_BESIDE_EACH
                    + each.getKey().length()
                    + each.getValue().getBytes(StandardCharsets.UTF_8).length;
        }
        // The list of names must not overwrite an attribute of the program.
        return large.isEmpty()
                ? bytes <= Message.MAX_ATTRIBUTE_BYTES
                : bytes <= Message.MAX_ATTRIBUTE_BYTES_BESIDE_LARGE
                        && small.stream().noneMatch(each -> each.name().equals(OMITTED));
    }

    /** Returns all attributes in a new list, in the order of their names. */
    List<MessageAttribute> ofMessage() {
        List<MessageAttribute> attributes = MessageAttribute.of(ofItem);
        if (large.isEmpty()) {
            return attributes;
        }
        Map<String, MessageAttribute> byName = new TreeMap<>();
        attributes.forEach(each -> byName.put(each.name(), each));
        byName.remove(OMITTED);
        large.forEach(each -> byName.put(each.name(), MessageAttribute.of(each)));
        return new ArrayList<>(byName.values());
    }
}
