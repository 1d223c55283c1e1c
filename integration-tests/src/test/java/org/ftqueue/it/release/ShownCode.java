package org.ftqueue.it.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Java names and calls in the code of the user documentation. Immutable. */
final class ShownCode {
    private static final Pattern CODE = Pattern.compile("(?s)```(\\w*)(.*?)```|`([^`]+)`");
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*\"");
    private static final Pattern NAME = Pattern.compile("(\\w+)(\\()?");

    private final Set<String> words = new HashSet<>();
    private final Set<String> calls = new HashSet<>();

    private ShownCode() {}

    /** Reads the README, the manual without its internals, and the Java examples in {@code conf}. */
    static ShownCode ofRepository(Path root) throws IOException {
        List<String> pages = new ArrayList<>(List.of(Files.readString(root.resolve("README.md"))));
        Path manual = root.resolve("ratis-node/docs");
        for (Path page : files(manual, ".md")) {
            if (!page.startsWith(manual.resolve("internals"))) {
                pages.add(Files.readString(page));
            }
        }
        for (Path example : files(root.resolve("conf"), ".java")) {
            pages.add("```java\n" + Files.readString(example) + "```");
        }
        return of(pages);
    }

    /** Reads the Java blocks and the inline code of these Markdown pages. */
    static ShownCode of(List<String> pages) {
        ShownCode shown = new ShownCode();
        pages.stream().flatMap(page -> CODE.matcher(page).results()).forEach(code -> {
            if (code.group(3) != null) {
                shown.add(code.group(3));
            } else if (code.group(1).equals("java")) {
                shown.add(code.group(2));
            }
        });
        return shown;
    }

    boolean names(String word) {
        return words.contains(word);
    }

    boolean calls(String name, int arguments) {
        return calls.contains(name + "/" + arguments);
    }

    private void add(String codeWithStrings) {
        String code = STRING.matcher(codeWithStrings).replaceAll("\"\"");
        Matcher name = NAME.matcher(code);
        while (name.find()) {
            words.add(name.group(1));
            if (name.group(2) != null) {
                calls.add(name.group(1) + "/" + arguments(code.substring(name.end())));
            }
        }
    }

    /** Counts the arguments of a call, given the code after its opening parenthesis. */
    private static int arguments(String code) {
        int count = code.startsWith(")") ? 0 : 1;
        for (int i = 0, depth = 0; i < code.length() && depth >= 0; i++) {
            switch (code.charAt(i)) {
                case '(', '{' -> depth++;
                case ')', '}' -> depth--;
                case ',' -> count += depth == 0 ? 1 : 0;
                default -> {}
            }
        }
        return count;
    }

    private static List<Path> files(Path directory, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(ending)).toList();
        }
    }
}
