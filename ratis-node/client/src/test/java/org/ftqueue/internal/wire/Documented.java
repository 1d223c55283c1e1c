package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a page about bytes claims, so that a test can hold it against the code. */
public final class Documented {
    private static final Pattern HEADLINE = Pattern.compile("# golden/([a-z/-]+)\\.hex: (.+)");
    private static final Pattern LIMIT = Pattern.compile("\\| [^|]+ \\| ([0-9,]+) \\| `([A-Za-z]+)\\.([A-Z_]+)` \\|");

    private Documented() {}

    /**
     * Holds every block of bytes against the golden file that its first line names, comments included.
     *
     * @return names of the golden files that are shown, in order, as {@link Golden#bytes} takes them
     */
    public static List<String> checkBytes(List<String> lines) {
        List<String> shown = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i).equals("```hex")) {
                Matcher headline = HEADLINE.matcher(lines.get(i + 1));
                assertThat(headline.matches()).as(lines.get(i + 1)).isTrue();
                int end = i + lines.subList(i, lines.size()).indexOf("```");
                List<String> block = new ArrayList<>(lines.subList(i + 1, end));
                block.set(0, "# " + headline.group(2));
                assertThat(String.join("\n", block))
                        .isEqualToNormalizingWhitespace(String.join("\n", Golden.lines(headline.group(1))));
                shown.add(headline.group(1));
                i = end;
            }
        }
        return shown;
    }

    /**
     * Holds every row of a table of limits against the constant beside it.
     *
     * @param packages where the classes are, below {@code org.ftqueue}, each with its last dot
     * @return how many rows there were
     */
    public static int checkLimits(List<String> lines, List<String> packages) throws Exception {
        int limits = 0;
        for (String line : lines) {
            Matcher limit = LIMIT.matcher(line);
            if (limit.matches()) {
                limits++;
                long documented = Long.parseLong(limit.group(1).replace(",", ""));
                assertThat(constant(limit.group(2), limit.group(3), packages))
                        .as(line)
                        .isEqualTo(documented);
            }
        }
        return limits;
    }

    private static long constant(String type, String name, List<String> packages) throws Exception {
        for (String place : packages) {
            try {
                Field field = Class.forName("org.ftqueue." + place + type).getDeclaredField(name);
                field.setAccessible(true);
                return ((Number) field.get(null)).longValue();
            } catch (ClassNotFoundException | NoSuchFieldException elsewhere) {
                // the next place
            }
        }
        throw new AssertionError("no constant " + type + "." + name);
    }
}
