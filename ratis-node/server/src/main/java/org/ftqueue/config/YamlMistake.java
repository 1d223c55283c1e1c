package org.ftqueue.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** What the library says of a text that is no YAML, as one line that names file, line and cause. */
public final class YamlMistake {
    /** In front of a comment, a blank that is none to YAML. */
    private static final Pattern OTHER_BLANK = Pattern.compile("^[^#]*?([\\p{Z}&&[^ ]])");

    private YamlMistake() {}

    public static ConfigException of(String file, String yaml, YamlEngineException thrown) {
        if (thrown instanceof MarkedYamlEngineException marked) {
            int line = line(marked.getProblemMark());
            return notYaml(file + ":" + line, marked.getProblem() + context(marked) + otherBlank(yaml));
        }
        if (thrown instanceof ReaderException unfit) {
            long line = 1
                    + yaml.codePoints()
                            .limit(unfit.getPosition())
                            .filter(c -> c == '\n')
                            .count();
            return notYaml(file + ":" + line, String.format("character U+%04X is not allowed", unfit.getCodePoint()));
        }
        return notYaml(file, thrown.getMessage());
    }

    static ConfigException notYaml(String where, String problem) {
        String line = problem.lines().findFirst().orElse("");
        return new ConfigException(List.of(where + ": not YAML: " + line));
    }

    static int line(Optional<Mark> mark) {
        return mark.map(place -> place.getLine() + 1).orElse(1);
    }

    /** What the reader was in when it stumbled: an open quote may have begun far above. */
    private static String context(MarkedYamlEngineException e) {
        if (e.getContext() == null) {
            return "";
        }
        int began = line(e.getContextMark());
        return " " + e.getContext() + (began == line(e.getProblemMark()) ? "" : " that begins in line " + began);
    }

    /** Text that was copied from a web page may have some, which nobody sees. */
    private static String otherBlank(String yaml) {
        List<String> lines = yaml.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            var blank = OTHER_BLANK.matcher(lines.get(i));
            if (blank.find()) {
                return String.format(
                        "; line %d has a character that only looks like a space, U+%04X",
                        i + 1, blank.group(1).codePointAt(0));
            }
        }
        return "";
    }
}
