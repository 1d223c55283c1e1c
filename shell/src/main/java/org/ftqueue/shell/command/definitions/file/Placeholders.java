package org.ftqueue.shell.command.definitions.file;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.config.YamlValue;

/** Finds what a template has left unexpanded. Such a text is a valid label or item, so it gets only a warning. */
final class Placeholders {
    private static final int MOST_TOLD = 20;
    /** A variable of the shell or of envsubst, and what Go's templates print for a missing value. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^${}]{1,60}}|<no value>");

    private final String file;
    private final Set<String> warnings = new LinkedHashSet<>();

    private Placeholders(String file) {
        this.file = file;
    }

    /** Returns a warning with the line for each of the first 20 placeholders in these keys and their values. */
    static List<String> in(String file, Collection<YamlValue.Pair> pairs) {
        Placeholders found = new Placeholders(file);
        pairs.forEach(found::searchPair);
        return List.copyOf(found.warnings);
    }

    private void searchPair(YamlValue.Pair pair) {
        searchText(pair.line(), pair.key());
        searchValue(pair.value());
    }

    private void searchValue(YamlValue value) {
        if (value instanceof YamlValue.Scalar scalar) {
            searchText(scalar.line(), scalar.text());
        } else if (value instanceof YamlValue.Sequence list) {
            list.values().forEach(this::searchValue);
        } else if (value instanceof YamlValue.Mapping mapping) {
            mapping.pairs().forEach(this::searchPair);
        }
    }

    private void searchText(int line, String text) {
        Matcher placeholder = PLACEHOLDER.matcher(text);
        if (warnings.size() < MOST_TOLD && placeholder.find()) {
            warnings.add(file + ":" + line + ": '" + placeholder.group()
                    + "' is used as written, since ftq expands no variables; check the step that makes this file");
        }
    }
}
