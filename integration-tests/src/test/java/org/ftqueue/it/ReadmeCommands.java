package org.ftqueue.it;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that a Markdown file tells its readers to type. An {@code sh} block has only commands. A {@code console} block has
 * commands after {@code $}, lines for the prompt after {@code ftq>}, and their output. In that output, {@code …} stands for any
 * text, and a command may fail if the next line is an error of {@code ftq}. A {@code text} block that begins with {@code # NAME.ftq} is a
 * file to save.
 */
record ReadmeCommands(List<Block> blocks) {
    private static final Pattern OPEN = Pattern.compile("\\s*```(sh|console|text)\\s*");
    private static final Pattern FILE = Pattern.compile("# (\\S+\\.ftq)");
    private static final String COMMAND = "$ ";
    private static final String PROMPT = "ftq> ";
    private static final Pattern CLOSE = Pattern.compile("\\s*```\\s*");
    private static final Pattern WHOLE_BUILD = Pattern.compile("^\\s*mvn\\b.*\\bverify\\b.*");
    private static final Pattern BUILD = Pattern.compile("^\\s*mvn -q -DskipTests package\\b.*");
    private static final String ERROR = "ftq: ";

    /** A pipe's errors name their line, and those of a prompt do not. */
    private static final Pattern PLACE = Pattern.compile("^ftq: standard input, line \\d+(, command \\d+)?: ");

    private static final String NOT_RUN = "# not run by the test: ";

    /**
     * @param line   number of the first line of the block in the file
     * @param output lines that the commands must print in this order, among others
     */
    record Block(int line, List<String> commands, List<String> output) {
        /** The author says why it is not run. */
        boolean isExcluded() {
            return !commands.isEmpty() && commands.get(0).strip().startsWith(NOT_RUN);
        }

        /** Runs all tests, this one among them. */
        boolean runsTheTests() {
            return commands.stream()
                    .anyMatch(command -> WHOLE_BUILD.matcher(command).matches());
        }

        /** A script of everything but what builds, or runs all tests. */
        String script() {
            return commands.stream()
                    .filter(command -> !WHOLE_BUILD.matcher(command).matches())
                    .filter(command -> !BUILD.matcher(command).matches())
                    .reduce("", (script, command) -> script + command + "\n");
        }

        /** Returns the first line of the block's output that these printed lines lack; empty if they have all, in that order. */
        Optional<String> missingFrom(List<String> printed) {
            int found = 0;
            for (String line : printed) {
                if (found < output.size()
                        && shows(output.get(found), PLACE.matcher(line).replaceFirst(ERROR))) {
                    found++;
                }
            }
            return output.stream().skip(found).findFirst();
        }

        /** The width of a table's column depends on its cells, so blanks and the dashes of a rule are not counted. */
        private static boolean shows(String shown, String printed) {
            String pattern =
                    Stream.of(narrow(shown).split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
            return narrow(printed).matches(pattern);
        }

        private static String narrow(String line) {
            return line.strip().replaceAll("\\s+", " ").replaceAll("-{3,}", "---");
        }

        boolean isEmpty() {
            return script().lines()
                    .allMatch(command -> command.isBlank() || command.strip().startsWith("#"));
        }
    }

    static ReadmeCommands in(String markdown) {
        List<Block> blocks = new ArrayList<>();
        List<String> lines = markdown.lines().toList();
        List<String> commands = null;
        String language = "";
        int first = 0;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            Matcher open = OPEN.matcher(line);
            if (commands == null && open.matches()) {
                language = open.group(1);
                commands = new ArrayList<>();
                first = i + 2;
            } else if (commands != null && CLOSE.matcher(line).matches()) {
                switch (language) {
                    case "sh" -> blocks.add(new Block(first, List.copyOf(commands), List.of()));
                    case "console" -> blocks.add(session(first, commands));
                    default -> file(first, commands).ifPresent(blocks::add);
                }
                commands = null;
            } else if (commands != null) {
                commands.add(line);
            }
        }
        if (commands != null) {
            throw new IllegalArgumentException("the block that begins in line " + first + " has no end");
        }
        return new ReadmeCommands(List.copyOf(blocks));
    }

    /** The lines for the prompt are piped into the last command, which prints tables as on a terminal. */
    private static Block session(int first, List<String> lines) {
        List<String> commands = new ArrayList<>();
        List<String> typed = new ArrayList<>();
        List<String> output = new ArrayList<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            boolean mayFail = i + 1 < lines.size() && lines.get(i + 1).startsWith(ERROR);
            if (line.startsWith(COMMAND)) {
                String command = line.substring(COMMAND.length());
                commands.add(mayFail ? "set +e\n" + command + "\nset -e" : command);
            } else if (line.startsWith(PROMPT)) {
                typed.add((mayFail ? "-" : "") + line.substring(PROMPT.length()));
            } else {
                output.add(line);
            }
        }
        if (!typed.isEmpty()) {
            commands.addAll(withInput(commands.remove(commands.size() - 1) + " -o table", typed));
        }
        return new Block(first, List.copyOf(commands), List.copyOf(output));
    }

    private static Optional<Block> file(int first, List<String> lines) {
        return lines.stream()
                .findFirst()
                .map(FILE::matcher)
                .filter(Matcher::matches)
                .map(name -> new Block(first, withInput("cat > " + name.group(1), lines), List.of()));
    }

    private static List<String> withInput(String command, List<String> input) {
        return List.of(command + " <<'END'", String.join("\n", input), "END");
    }
}
