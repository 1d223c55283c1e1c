package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Slow;
import org.junit.jupiter.api.Test;

/** Tries the regular expressions of the product's Java code on long texts: those in constants, and literals in calls. */
@Slow
class LinearPatternsTest {
    private static final List<String> MODULES = List.of(
            "ratis-node/client",
            "ratis-node/core",
            "ratis-node/server",
            "ratis-node/labs",
            "ratis-node/testing",
            "ratis-node/outbox",
            "ratis-node/spring",
            "shell");

    private static final Pattern LITERAL = Pattern.compile(
            "\\.(matches|split|replace(?:All|First)(?!\\(\"[^\"]*+\"\\)))\\(\\s*\"((?:[^\"\\\\]|\\\\.)*+)\"[,)]");

    /** Beginnings of the names of patterns that never see a long text. */
    private static final List<String> SHORT_TEXTS = List.of(
            // only the build runs them
            "shell.packaging.",
            // hints that a node makes of a label and a group, which have fixed limits
            "report.RejectionHints.FULL",
            "report.RejectionHints.GROUP_FULL");

    @Test
    void noPatternIsQuadratic() throws Exception {
        Map<String, PatternCost> patterns = new TreeMap<>();
        for (String module : MODULES) {
            Path root = Path.of("..", module, "src/main/java/org/ftqueue");
            try (Stream<Path> tree = Files.walk(root)) {
                for (Path file : tree.filter(Files::isRegularFile).toList()) {
                    String name = root.relativize(file)
                            .toString()
                            .replace(".java", "")
                            .replace('/', '.');
                    collect(name, Files.readString(file), patterns);
                }
            }
        }
        assertThat(patterns).hasSizeGreaterThan(150);
        for (String name : SHORT_TEXTS) {
            assertThat(patterns.keySet().removeIf(key -> key.startsWith(name)))
                    .as(name)
                    .isTrue();
        }
        Map<String, String> slow = new TreeMap<>();
        patterns.forEach((name, cost) -> cost.slowText().ifPresent(text -> slow.put(name, text)));
        assertThat(slow)
                .as("anchor these, make their repetitions possessive, or bound the text first")
                .isEmpty();
    }

    @Test
    void aQuadraticPatternIsFound() {
        assertThat(new PatternCost(Pattern.compile("[\\w.-]*password="), true).slowText())
                .isPresent();
        assertThat(new PatternCost(Pattern.compile("[\\w.-]*password="), false).slowText())
                .isEmpty();
    }

    private static void collect(String name, String source, Map<String, PatternCost> patterns)
            throws ReflectiveOperationException {
        for (MatchResult call : LITERAL.matcher(source).results().toList()) {
            Pattern pattern = Pattern.compile(
                    call.group(2).replaceAll("(?<!\\\\)\\\\u", "\\\\\\\\u").translateEscapes());
            patterns.put(
                    name + ": " + pattern,
                    new PatternCost(pattern, !call.group(1).equals("matches")));
        }
        if (!source.contains("Pattern.compile(") || name.startsWith("shell.packaging.")) {
            return;
        }
        for (Class<?> type : Class.forName("org.ftqueue." + name).getNestMembers()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getType() == Pattern.class && Modifier.isStatic(field.getModifiers())) {
                    field.setAccessible(true);
                    patterns.put(
                            name + "." + field.getName(),
                            new PatternCost((Pattern) field.get(null), searches(field.getName(), source)));
                }
            }
        }
    }

    /** Assumes a search unless the first call after each use of the constant is one that does not search. */
    private static boolean searches(String constant, String source) {
        List<String> calls = Pattern.compile("(?s)\\b" + constant
                        + "\\b(?! =).*?\\b(matches|lookingAt|find|results|replaceAll|replaceFirst)\\(")
                .matcher(source)
                .results()
                .map(use -> use.group(1))
                .toList();
        return calls.isEmpty() || !List.of("matches", "lookingAt").containsAll(calls);
    }
}
