package org.ftqueue.shell.jobfile;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A row that a SQL tool or a spreadsheet adds to a table. Its text could also be a job, so the user decides. */
enum Decoration {
    RULE("a rule"),
    COUNT("a count of rows"),
    TOTAL("a row of totals"),
    HEADER("the header again");

    private static final Pattern DASHES = Pattern.compile("[+:| ]*+[-=\\u2500-\\u257F][-=+:| \\u2500-\\u257F]*+");
    private static final Pattern ROWS =
            Pattern.compile("\\([0-9]++ \\p{L}[\\p{L} ()]*\\)|[0-9]++ (rows?|record\\(s\\)) (in set|selected).*+");
    private static final Pattern SUM = Pattern.compile("(?i)((grand )?totals?|sum|summe|gesamt(summe|ergebnis)?):?");

    /** Further down, shorter dashes stand for missing values. */
    private static final int SHORTEST_RULE = 3;

    private final String title;

    Decoration(String title) {
        this.title = title;
    }

    /**
     * Returns what a row looks like, if not like a job.
     *
     * @param row    is not empty
     * @param header the names of the columns
     * @param first  whether it is the first row below the header
     * @param last   whether it is the last row of the file
     */
    static Optional<Decoration> of(CsvRow row, List<String> header, boolean first, boolean last) {
        List<String> cells = row.cells().stream().map(CsvRow::trim).toList();
        List<String> filled = cells.stream().filter(cell -> !cell.isEmpty()).toList();
        if (cells.equals(header)) {
            return Optional.of(HEADER);
        } else if (hasOnlyDashes(row) && (first || filled.stream().anyMatch(cell -> cell.length() >= SHORTEST_RULE))) {
            return Optional.of(RULE);
        } else if (filled.size() == 1 && ROWS.matcher(filled.get(0)).matches()) {
            return Optional.of(COUNT);
        }
        return last && SUM.matcher(filled.get(0)).matches() ? Optional.of(TOTAL) : Optional.empty();
    }

    /** Returns whether no cell of a row has anything but the characters of a rule. */
    static boolean hasOnlyDashes(CsvRow row) {
        return row.cells().stream()
                .allMatch(cell -> cell.isBlank() || DASHES.matcher(cell).matches());
    }

    /** Returns its name in a message, with an article. */
    String title() {
        return title;
    }
}
