package org.ftqueue.shell.command.test;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.shell.environment.Failure;

/**
 * A field of a command's JSON, as text.
 *
 * @param value the text, number, truth value or {@code null}; one a line for a list; empty if there is no such field
 * @param names all fields that have a value, without indexes
 */
record JsonField(Optional<String> value, Set<String> names) {
    private static final JsonFactory FACTORY = new JsonFactory();

    /**
     * Looks a field up.
     *
     * @param name such as {@code health}, {@code nodes[0].role} or {@code nodes.0.role}; {@code nodes.role} means that of all nodes
     * @throws Failure if the output is no JSON
     */
    static JsonField in(String output, String name) {
        List<String> wanted = List.of(name.replace("[]", "")
                .replace("[", ".")
                .replace("]", "")
                .replaceFirst("^\\.", "")
                .split("\\.", -1));
        List<String> values = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>();
        boolean found = false;
        try (JsonParser json = FACTORY.createParser(output)) {
            JsonToken previous = null;
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                boolean emptyList = token == JsonToken.END_ARRAY && previous == JsonToken.START_ARRAY;
                if (token.isScalarValue() || emptyList) {
                    List<Object> path = path(json.getParsingContext());
                    names.add(withoutIndexes(path));
                    if (matches(path, wanted)) {
                        found = true;
                        if (!emptyList) {
                            values.add(json.getText());
                        }
                    }
                }
                previous = token;
            }
        } catch (IOException noJson) {
            throw Failure.usage(
                    "--field needs JSON, and the command has printed other text; compare it with TEXT or" + " --match");
        }
        return new JsonField(found ? Optional.of(String.join("\n", values)) : Optional.empty(), names);
    }

    /** Names as text, and indexes as numbers. */
    private static List<Object> path(JsonStreamContext innermost) {
        List<Object> path = new ArrayList<>();
        for (JsonStreamContext at = innermost; !at.inRoot(); at = at.getParent()) {
            path.add(0, at.inArray() ? at.getCurrentIndex() : at.getCurrentName());
        }
        return path;
    }

    private static boolean matches(List<Object> path, List<String> wanted) {
        int next = 0;
        for (Object step : path) {
            if (next < wanted.size() && wanted.get(next).equals(step.toString())) {
                next++;
            } else if (!(step instanceof Integer)) {
                return false;
            }
        }
        return next == wanted.size();
    }

    private static String withoutIndexes(List<Object> path) {
        return String.join(
                ".",
                path.stream()
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList());
    }
}
