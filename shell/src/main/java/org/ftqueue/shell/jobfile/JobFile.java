package org.ftqueue.shell.jobfile;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.ftqueue.records.Job;
import org.ftqueue.records.RecordField;
import org.ftqueue.shell.environment.Failure;

/**
 * How to read a file of jobs. Separator and header are detected unless they are given.
 *
 * @param source     the file as messages name it
 * @param rows       whether each row is a body, rather than a record
 * @param groupFrom  with {@code rows}, the column that has the group
 * @param encoding   of a file without a byte-order mark; empty for UTF-8
 * @param headerLine of a CSV file, from 1; or {@link #NO_HEADER}
 * @param quotes     empty to refuse a file in which they can be read in both ways
 * @param escapes    the same for backslashes
 * @param oddRows    empty to refuse a file that has one
 */
public record JobFile(
        String source,
        boolean rows,
        Optional<String> groupFrom,
        Optional<Charset> encoding,
        Optional<String> separator,
        Optional<Integer> headerLine,
        Optional<Switch> quotes,
        Optional<Switch> escapes,
        Optional<OddRows> oddRows) {
    /** Whether quotes or backslashes have a meaning, or are text. */
    public enum Switch {
        ON,
        OFF
    }

    /** What becomes of a row that looks like a rule, a count, a total or a repeated header. */
    public enum OddRows {
        SKIP,
        KEEP
    }

    /** Stands for the line of the header if the first row is data. The columns are then called column1, column2 and so on. */
    public static final int NO_HEADER = 0;

    /** Also below a comment, which is then refused rather than taken for a CSV header. */
    private static final Pattern OBJECT = Pattern.compile("((//|#|```).*+\\s++)?\\{");

    /**
     * Passes each job to {@code jobs}, in order, and holds one at a time. Blocks until the input ends.
     *
     * @param remarks gets lines that say which rows were not read as jobs
     * @throws Failure at the first mistake, with its line and column
     */
    public void read(InputStream in, Consumer<Job> jobs, Consumer<String> remarks) throws IOException {
        FileText text = new FileText(this, in);
        String head = text.head();
        if (!isJson(head.stripLeading())) {
            new CsvJobs(this, text, CsvLayout.of(this, head), jobs).read(remarks);
        } else if (rows) {
            new JsonRows(this, text).read(jobs);
        } else {
            new JsonRecords(this, text).read(jobs);
        }
    }

    boolean hasHeader() {
        return !headerLine.equals(Optional.of(NO_HEADER));
    }

    /** Returns whether a name tells the header of a CSV file from its other rows. */
    boolean hasKnownNames() {
        return !rows || groupFrom.isPresent();
    }

    /** Returns whether {@link #groupFrom} names this column. */
    boolean hasGroupIn(String column) {
        return groupFrom.map(RecordField::normal).equals(Optional.of(RecordField.normal(column)));
    }

    private boolean isJson(String head) {
        String name = source.toLowerCase(Locale.ROOT);
        return separator.isEmpty()
                && headerLine.isEmpty()
                && (OBJECT.matcher(head).lookingAt()
                        || (head.startsWith("[") && !name.endsWith(".csv"))
                        || name.endsWith(".jsonl")
                        || name.endsWith(".ndjson"));
    }

    /** Returns the failure for a mistake that concerns a whole record. */
    public Failure mistake(long line, String problem) {
        return Failure.configuration(source + ", line " + line + ": " + problem);
    }

    /** Returns the failure for a record that can be read in two ways. */
    Failure ambiguous(long line, String choice) {
        return Failure.usage(source + ", line " + line + ": " + choice);
    }

    /** Returns the failure for a mistake in a column: a cell of CSV or a character, from 1. */
    Failure mistake(long line, long column, String problem) {
        return Failure.configuration(source + ", line " + line + ", column " + column + ": " + problem);
    }
}
