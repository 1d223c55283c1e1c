package org.ftqueue.edge.sqs.action;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ftqueue.edge.sqs.action.SqsError.INVALID_PARAMETER;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.api.SqsCommands.LargeAttribute;
import org.jspecify.annotations.Nullable;

/**
 * One attribute of a message. It is stored as an attribute of the item under its own name, so that every client sees it. The types
 * other than {@code String} are stored together in {@link #TYPES}.
 *
 * @param value base64 if it is binary
 */
record MessageAttribute(String name, String type, String value) {
    // These names cannot be those of message attributes.
    static final String TYPES = "AWS.DataTypes";
    static final String TRACE = "AWS.TraceHeader";
    static final String DEDUPLICATION_ID = "AWS.MessageDeduplicationId";

    /** The group of a message in a standard queue, where it has an effect only if the queue is fair. */
    static final String TENANT = SqsCommands.GROUP_ID;

    private static final int MOST = LargeAttribute.MAX_COUNT;
    private static final String STRING = "String";
    private static final String BINARY = "Binary";
    private static final Pattern NAME =
            Pattern.compile("(?i)(?!aws[.]|amazon[.]|[.]|.*[.][.])[a-z0-9_.-]{1,256}(?<![.])");
    private static final Pattern TYPE = Pattern.compile("(String|Number|Binary)([.]\\P{Cntrl}{1,249})?");
    private static final Pattern NUMBER =
            Pattern.compile("[-+]?([0-9]++([.][0-9]*+)?|[.][0-9]++)([eE][-+]?[0-9]{1,3})?");

    /** Returns the attributes of a request in the order of their names, or throws {@link SqsException}. */
    static List<MessageAttribute> parse(Parameters given) {
        if (given.values().size() > MOST) {
            throw INVALID_PARAMETER.because("a message has at most " + MOST + " attributes, not "
                    + given.values().size());
        }
        List<MessageAttribute> attributes = new ArrayList<>();
        for (String name : given.names()) {
            String type = given.object(name).text("DataType");
            MessageAttribute attribute =
                    new MessageAttribute(name, type, given.object(name).text(valueField(type)));
            String problem = NAME.matcher(name).matches()
                    ? attribute.problem()
                    : "needs a name of up to 256 letters, digits, '_', '-' and single inner dots that does not begin with 'AWS.' or 'Amazon.'";
            if (problem != null) {
                throw INVALID_PARAMETER.because("the message attribute " + Parameters.quote(name) + " " + problem);
            }
            attributes.add(attribute.isBinary() ? binary(name, type, attribute.bytes()) : attribute);
        }
        return attributes;
    }

    private static MessageAttribute binary(String name, String type, byte[] bytes) {
        return new MessageAttribute(name, type, Base64.getEncoder().encodeToString(bytes));
    }

    private @Nullable String problem() {
        if (!TYPE.matcher(type).matches() || !Parameters.isAllowed(type)) {
            return "needs the DataType String, Number or Binary, with an optional .suffix";
        } else if (value.isEmpty()) {
            return "needs a " + valueField(type) + " that is not empty";
        } else if (!Parameters.isAllowed(value)) {
            return "has a character that XML 1.0 does not allow; send it as Binary";
        } else if (type.startsWith("Number") && !NUMBER.matcher(value).matches()) {
            return "has the type Number, and needs a decimal number as its value";
        }
        try {
            var unused = bytes();
            return null;
        } catch (IllegalArgumentException e) {
            return "has the type Binary, and needs base64 as its value";
        }
    }

    /** Returns them as attributes of an item, in a new map. */
    static Map<String, String> stored(List<MessageAttribute> attributes) {
        Map<String, String> stored = new HashMap<>();
        for (MessageAttribute attribute : attributes) {
            stored.put(attribute.name, attribute.value);
            if (!attribute.type.equals(STRING)) {
                stored.merge(TYPES, attribute.name + "=" + attribute.type, (first, second) -> first + "\n" + second);
            }
        }
        return stored;
    }

    /** Returns the attributes of any item in a new list. Other clients can store values that SQS does not allow as text; these become binary. */
    static List<MessageAttribute> of(Attributes stored) {
        List<MessageAttribute> attributes = new ArrayList<>();
        stored.values().forEach((name, value) -> {
            if (!name.startsWith("AWS.") && !value.isEmpty()) {
                String type = stored.values()
                        .getOrDefault(TYPES, "")
                        .lines()
                        .filter(line -> line.startsWith(name + "="))
                        .map(line -> line.substring(name.length() + 1))
                        .findFirst()
                        .orElse(STRING);
                MessageAttribute typed = new MessageAttribute(name, type, value);
                attributes.add(typed.problem() == null ? typed : binary(name, BINARY, value.getBytes(UTF_8)));
            }
        });
        return attributes;
    }

    /** Returns a large attribute as it was sent; as binary if a client of the binary protocol stored what SQS does not allow. */
    static MessageAttribute of(LargeAttribute large) {
        MessageAttribute typed = large.type().startsWith(BINARY)
                ? binary(large.name(), large.type(), large.value())
                : new MessageAttribute(large.name(), large.type(), new String(large.value(), UTF_8));
        return typed.problem() == null ? typed : binary(large.name(), BINARY, large.value());
    }

    private static String valueField(String type) {
        return type.startsWith(BINARY) ? "BinaryValue" : "StringValue";
    }

    boolean isBinary() {
        return type.startsWith(BINARY);
    }

    byte[] bytes() {
        return isBinary() ? Base64.getDecoder().decode(value) : value.getBytes(UTF_8);
    }

    /** Returns the bytes that it adds to the size of its message. */
    int size() {
        return name.length() + type.getBytes(UTF_8).length + bytes().length;
    }

    /** Returns whether an element of {@code MessageAttributeNames} asks for it. */
    boolean matches(String asked) {
        return asked.equals("All")
                || asked.equals("*")
                || asked.equals(name)
                || (asked.endsWith(".*") && name.regionMatches(0, asked, 0, asked.length() - 2));
    }

    Map<String, Object> fields() {
        return Map.of("DataType", type, valueField(type), value);
    }
}
