package org.ftqueue.shell.jobfile;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.records.RecordField;
import org.ftqueue.shell.environment.Failure;

/**
 * The separator and the header of a CSV file.
 *
 * @param headerLine from 1; the header is the first row from here on that is not empty
 */
record CsvLayout(String separator, long headerLine) {
    /** Of equally good ones the first wins: a comma also occurs in numbers and in prose. */
    private static final List<String> SEPARATORS = List.of("\t", ";", ",", "|", "│");

    /** For a file of one column, whose cells a spreadsheet does not quote for the separators of other countries. */
    private static final String NO_SEPARATOR = "\u001f";

    private static final Pattern DECLARED = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[\r\n]");
    private static final String POWERSHELL_TYPE = "#TYPE ";
    private static final int MAX_TITLE_ROWS = 20;

    /** A possible header among the rows that a separator gives. */
    private record Candidate(String separator, CsvRow header, List<CsvRow> rows) {
        long fittingRows() {
            return asWideAs(header, rows);
        }
    }

    /** Detects what the options leave open, from the start of the text. */
    static CsvLayout of(JobFile file, String head) throws IOException {
        Matcher declared = DECLARED.matcher(head);
        boolean declares = declared.lookingAt();
        Optional<String> given =
                file.separator().or(() -> declares ? Optional.of(declared.group(1)) : Optional.empty());
        int firstLine = file.headerLine()
                .filter(any -> file.hasHeader())
                .orElse(declares || head.startsWith(POWERSHELL_TYPE) ? 2 : 1);
        List<Candidate> candidates = new ArrayList<>();
        for (String separator : given.map(List::of).orElse(SEPARATORS)) {
            List<CsvRow> rows = rows(file, head, separator, firstLine);
            header(file, rows)
                    .filter(header -> header.cells().size() > 1)
                    .ifPresent(header -> candidates.add(new Candidate(separator, header, rows)));
        }
        Optional<Candidate> best = candidates.stream()
                .max(Comparator.comparingLong(Candidate::fittingRows)
                        .thenComparingInt(each -> each.header().filled()));
        if (best.isPresent()) {
            Candidate found = best.get();
            return new CsvLayout(
                    found.separator() + (given.isEmpty() && isSpaced(found.header()) ? " " : ""),
                    found.header().line());
        }
        String separator = given.orElse(NO_SEPARATOR);
        Optional<CsvRow> single = header(file, rows(file, head, separator, firstLine));
        // No row has a known name. The first one is then refused for its names, and not for its quotes.
        for (String other : single.isEmpty() && given.isEmpty() ? SEPARATORS : List.<String>of()) {
            if (rows(file, head, other, firstLine).stream().limit(1).anyMatch(row -> row.filled() > 1)) {
                return new CsvLayout(other, firstLine);
            }
        }
        return new CsvLayout(separator, single.map(CsvRow::line).orElse((long) firstLine));
    }

    /** Returns whether some programs write such a file without any quoting, as {@code mysql -B} and {@code psql -A} do. */
    boolean mayLackQuoting(JobFile file) {
        return separator.equals("\t")
                || separator.equals("|")
                || (separator.equals(NO_SEPARATOR)
                        && file.source().toLowerCase(Locale.ROOT).endsWith(".tsv"));
    }

    private static List<CsvRow> rows(JobFile file, String head, String separator, int firstLine) throws IOException {
        List<CsvRow> rows = new ArrayList<>();
        try {
            CsvRow.parse(file, new StringReader(head), separator, line -> {}, rows::add);
        } catch (Failure wrongSeparatorOrCut) {
            // The rows before it decide. A real mistake is reported when the file is read.
        }
        return rows.stream()
                .dropWhile(row -> row.line() < firstLine
                        || row.filled() == 0
                        || (file.headerLine().isEmpty() && Decoration.hasOnlyDashes(row)))
                .toList();
    }

    /** Returns the first row with a known name. Without such names, it is the first row, which the user must confirm. */
    private static Optional<CsvRow> header(JobFile file, List<CsvRow> rows) {
        if (file.headerLine().isPresent() || !file.hasKnownNames()) {
            return rows.stream().findFirst();
        }
        Predicate<String> known = file.rows() ? cell -> file.hasGroupIn(CsvRow.trim(cell)) : RecordField::isBody;
        return rows.stream()
                .limit(MAX_TITLE_ROWS)
                .filter(row -> row.cells().stream().anyMatch(known))
                .findFirst();
    }

    private static long asWideAs(CsvRow header, List<CsvRow> rows) {
        return rows.stream()
                .filter(row -> row.line() >= header.line()
                        && row.cells().size() == header.cells().size())
                .count();
    }

    /** Whether a space follows each separator, as people type it. */
    private static boolean isSpaced(CsvRow row) {
        return row.cells().size() > 1
                && !row.cells().get(0).startsWith(" ")
                && row.cells().stream().skip(1).allMatch(cell -> cell.startsWith(" "));
    }
}
