package org.ftqueue.shell.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.shell.environment.Screen;
import org.ftqueue.shell.render.DisplayWidth;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * Renders help for the width that the terminal has at that moment. Help is written for 100 columns. Picocli refuses fewer than 55, and keeps
 * the line breaks inside sentences, so narrower help is wrapped here.
 *
 * @param sections picocli's keys of the parts of a help, in their order
 */
record HelpWidth(List<String> sections, Screen screen) implements IHelpSectionRenderer {
    /** The key of the one section that picocli renders. */
    static final String SECTION = "fitted";

    static final int USUAL_COLUMNS = 100;

    private static final int UNBROKEN_COLUMNS = 1_000;

    /** Of a description that has no room beside its term. */
    private static final int INDENT_BELOW = 8;

    /** Separates a term, such as an option or an example, from its description. */
    private static final Pattern GAP = Pattern.compile("(?<=\\S) {2,}");

    @Override
    public String render(Help help) {
        int columns = screen.columns().orElse(USUAL_COLUMNS);
        if (columns >= USUAL_COLUMNS) {
            return renderSections(help);
        }
        UsageMessageSpec usage = help.commandSpec().usageMessage();
        int width = usage.width();
        usage.width(UNBROKEN_COLUMNS);
        try {
            return fit(renderSections(help), screen) + "\n";
        } finally {
            usage.width(width);
        }
    }

    private String renderSections(Help help) {
        StringBuilder text = new StringBuilder();
        Map<String, IHelpSectionRenderer> renderers =
                help.commandSpec().usageMessage().sectionMap();
        for (String section : sections) {
            text.append(Objects.requireNonNull(renderers.get(section)).render(help));
        }
        return text.toString();
    }

    /** Returns the text in lines that fit the screen, without a final line feed. */
    static String fit(String text, Screen screen) {
        int columns = screen.columns().orElse(USUAL_COLUMNS);
        List<String> lines = text.lines().toList();
        List<String> fitted = new ArrayList<>();
        int start = 0;
        while (start < lines.size()) {
            int end = start + 1;
            while (end < lines.size() && isProse(lines.get(start)) && continues(lines.get(end - 1), lines.get(end))) {
                end++;
            }
            List<String> paragraph = lines.subList(start, end);
            if (paragraph.stream().allMatch(line -> DisplayWidth.of(line) <= columns)) {
                fitted.addAll(paragraph);
            } else if (paragraph.size() == 1) {
                fitted.addAll(fitLine(paragraph.get(0), columns));
            } else {
                String joined =
                        String.join(" ", paragraph.stream().map(String::strip).toList());
                fitted.addAll(wrap("", joined, indentOf(paragraph.get(1)), columns));
            }
            start = end;
        }
        return String.join("\n", fitted);
    }

    private static boolean isProse(String line) {
        return !line.isEmpty() && indentOf(line) == 0 && !GAP.matcher(line).find() && !line.startsWith("Usage:");
    }

    /** Returns whether a sentence goes on in the next line. */
    private static boolean continues(String line, String next) {
        return !line.endsWith(":")
                && !next.isBlank()
                && !GAP.matcher(next).find()
                && (!line.endsWith(".") || indentOf(next) > 0);
    }

    private static List<String> fitLine(String line, int columns) {
        int written = indentOf(line);
        int indent = written > columns / 2 ? INDENT_BELOW : written;
        String[] parts = GAP.split(line.strip());
        Matcher gap = GAP.matcher(line);
        if (!gap.find()) {
            return wrap(" ".repeat(indent), parts[0], indent == 0 || indent > 4 ? indent : indent + 2, columns);
        }
        boolean beside = gap.end() <= columns / 2;
        int column = beside ? gap.end() : Math.max(INDENT_BELOW, indent);
        List<String> lines =
                new ArrayList<>(beside ? List.of() : wrap(" ".repeat(indent), parts[0], indent + 2, columns));
        for (int part = 1; part < parts.length; part++) {
            String prefix = lines.isEmpty() ? line.substring(0, column) : " ".repeat(column);
            lines.addAll(wrap(prefix, parts[part], column, columns));
        }
        return lines;
    }

    /** Returns the prefix and the text, with an indent for each line after the first. */
    private static List<String> wrap(String prefix, String text, int indent, int columns) {
        List<String> lines = new ArrayList<>();
        for (String part : DisplayWidth.wrap(text, columns - prefix.length(), columns - indent)) {
            lines.add((lines.isEmpty() ? prefix : " ".repeat(indent)) + part);
        }
        return lines;
    }

    private static int indentOf(String line) {
        return line.length() - line.stripLeading().length();
    }
}
