package org.ftqueue.shell.render;

import java.io.PrintStream;
import java.util.Base64;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * RFC 4180: a header line, lines that end in CR LF, quotes where a value needs them. Bytes that are no text are base64.
 *
 * <p>Text that a spreadsheet would run as a formula has an apostrophe in front, since most of it was written by others. To
 * read it back, take one apostrophe from each cell that begins with apostrophes and one of {@link #FORMULA}'s characters.
 */
final class CsvRenderer {
    private static final String LINE_END = "\r\n";

    /** The characters that OWASP lists (CSV Injection), which spreadsheets in East Asia also take in full width. */
    private static final Pattern FORMULA = Pattern.compile("'*[-=+@\\t\\r\\n\uFF0D\uFF1D\uFF0B\uFF20]");

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]+(\\.[0-9]+)?([eE][-+]?[0-9]+)?");

    private CsvRenderer() {}

    /** @param terminal whether {@code out} is one; it would obey escape sequences, so they are made visible there */
    static void render(Result result, boolean terminal, PrintStream out) {
        line(result.columns(), i -> result.columns().get(i).path(), out);
        rows(result, terminal, out);
    }

    /** Without the header. */
    static void rows(Result result, boolean terminal, PrintStream out) {
        for (List<Cell> row : result.rows()) {
            line(result.columns(), i -> terminal ? Visible.line(text(row.get(i))) : text(row.get(i)), out);
        }
    }

    private static void line(List<Column> columns, IntFunction<String> value, PrintStream out) {
        out.print(IntStream.range(0, columns.size())
                .filter(i -> columns.get(i).inCsv())
                .mapToObj(i -> quoted(value.apply(i)))
                .collect(Collectors.joining(",")));
        out.print(LINE_END);
    }

    private static String text(Cell cell) {
        if (cell instanceof Cell.Bytes bytes) {
            return inert(bytes.text().orElseGet(() -> Base64.getEncoder().encodeToString(bytes.value())));
        }
        return cell instanceof Cell.Flag flag ? Boolean.toString(flag.value()) : inert(cell.display());
    }

    private static String inert(String value) {
        return FORMULA.matcher(value).lookingAt() && !NUMBER.matcher(value).matches() ? "'" + value : value;
    }

    private static String quoted(String value) {
        boolean needed = value.chars().anyMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
        return needed ? '"' + value.replace("\"", "\"\"") + '"' : value;
    }
}
