package org.ftqueue.it.source;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of {@code .ci/slices}, and what it lacks or repeats. */
record Slices(String text) {
    private static final String FULL = "@Tag(\"full\")";

    /** From the first annotation of a method to its name. */
    private static final Pattern METHOD =
            Pattern.compile("^ +(@.*?)\\bvoid (\\w+)\\(", Pattern.MULTILINE | Pattern.DOTALL);

    private static final Pattern TEST = Pattern.compile("@(Parameterized|Repeated)?Test\\b");

    /** What makes a test do more with {@code -Pfull}. */
    private static final Pattern GROWS = Pattern.compile(
            "\\bTier\\.(sized|seeds?)\\b|\"ftq\\.(sim\\.|causal\\.seeds|damage)|\\bTransports[#.]throughGrpc");

    /** Returns the lines that are neither empty nor comments, with their continuations. */
    List<String> lines() {
        return text.replaceAll("\\\\\n *", "")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** Returns the rest of each line that begins with these words. */
    Stream<String> after(String words) {
        return lines().stream()
                .filter(line -> line.startsWith(words + " "))
                .map(line -> line.substring(words.length() + 1));
    }

    /** Returns the names that follow these words. Lines with further options are variants, and are left out. */
    List<String> names(String words) {
        return after(words)
                .filter(rest -> !rest.contains("--"))
                .flatMap(Pattern.compile("[ ,]+")::splitAsStream)
                .toList();
    }

    /** Returns a line for each of {@code all} that is not exactly once in the second tier or after {@code words}, and for unknown names. */
    List<String> problems(String words, List<?> all, List<?> ofSecondTier) {
        List<String> known = all.stream().map(Object::toString).toList();
        List<String> run = new ArrayList<>(names(words));
        ofSecondTier.forEach(each -> run.add(each.toString()));
        List<String> problems = new ArrayList<>();
        known.forEach(name -> count(problems, words, name, Collections.frequency(run, name), true));
        run.stream().filter(name -> !known.contains(name)).forEach(name -> problems.add(unknown(name)));
        return problems;
    }

    /** Returns the same for the tests in these sources, which are given by their paths. */
    List<String> problemsOfTests(Map<String, String> sources) {
        List<String> listed = names("tests");
        List<String> unused = new ArrayList<>(listed);
        List<String> problems = new ArrayList<>();
        sources.forEach((file, source) -> {
            String type = Path.of(file).getFileName().toString().replace(".java", "");
            if (!type.matches(".*(Test|IT)")) {
                if (source.contains(FULL)) {
                    problems.add(type + " is no test class, so no slice can name its tests; move them to one");
                }
                return;
            }
            List<String> own = listed.stream()
                    .filter(name -> name.split("#")[0].equals(type))
                    .toList();
            unused.removeIf(type::equals);
            boolean whole = source.lines().anyMatch(FULL::equals);
            if (own.isEmpty() && (whole || GROWS.matcher(source).find())) {
                count(problems, "tests", type, 0, true);
                return;
            }
            METHOD.matcher(source)
                    .results()
                    .filter(method -> TEST.matcher(method.group(1)).find())
                    .forEach(method -> {
                        String test = type + "#" + method.group(2);
                        List<String> matching = own.stream()
                                .filter(name -> name.equals(type) || test.matches(name.replace("*", ".*")))
                                .toList();
                        unused.removeAll(matching);
                        count(
                                problems,
                                "tests",
                                test,
                                matching.size(),
                                whole || method.group(1).contains(FULL));
                    });
        });
        unused.forEach(name -> problems.add(unknown(name)));
        return problems;
    }

    private static void count(List<String> problems, String words, String name, int times, boolean required) {
        if (times > 1) {
            problems.add(name + " runs " + times + " times; keep one");
        } else if (times == 0 && required) {
            problems.add("add to a slice in .ci/slices: " + words + " " + name);
        }
    }

    private static String unknown(String name) {
        return name + " does not exist; correct it in .ci/slices";
    }
}
