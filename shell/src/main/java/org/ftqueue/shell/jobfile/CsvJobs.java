package org.ftqueue.shell.jobfile;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.ftqueue.records.Job;
import org.ftqueue.records.JobBuilder;
import org.ftqueue.records.RecordField;
import org.ftqueue.text.Excerpts;
import org.jspecify.annotations.Nullable;

/** Makes a job of each row below the header of a CSV file. Used once. */
final class CsvJobs {
    private static final Pattern TOTAL = Pattern.compile("(?i)((grand )?totals?|sum|summe|gesamt):?");

    /** Thousands in one country, and a fraction in another. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[1-9][0-9]{0,2}[.,][0-9]{3}(?![0-9.,])");

    private final JobFile file;
    private final FileText text;

    /** Of each column; empty for one without a name. */
    private final List<String> names = new ArrayList<>();

    /** What each column sets. */
    private final List<RecordField> fields = new ArrayList<>();

    private long headerLine;
    private boolean hasTitle;
    private @Nullable CsvRow last;

    CsvJobs(JobFile file, FileText text) {
        this.file = file;
        this.text = text;
    }

    /** Passes each job on, as {@link JobFile#read}. */
    void read(CsvLayout layout, Consumer<Job> jobs, Consumer<String> remarks) throws IOException {
        CsvRow.parse(file, text, layout.separator(), text::beginRecord, row -> {
            if (row.filled() == 0) {
                return;
            } else if (row.line() < layout.headerLine()) {
                hasTitle = true;
            } else if (headerLine > 0) {
                jobs.accept(job(row));
                last = row;
            } else if (file.hasHeader()) {
                readHeader(row);
            } else {
                readHeader(new CsvRow(
                        row.line(),
                        IntStream.rangeClosed(1, row.cells().size())
                                .mapToObj(i -> "column" + i)
                                .toList()));
                jobs.accept(job(row));
            }
        });
        if (headerLine == 0 && hasTitle) {
            throw file.mistake(layout.headerLine(), "the file ends before its header");
        }
        remarkOnGuesses(remarks);
    }

    private void remarkOnGuesses(Consumer<String> remarks) {
        if (file.headerLine().isEmpty() && hasTitle) {
            remarks.accept(file.source() + ": line " + headerLine
                    + " is the header, and the text above it is skipped; --header-line names another line");
        }
        if (file.headerLine().isEmpty() && file.rows() && names.size() == 1) {
            remarks.accept(file.source() + " is read as CSV with the one column " + Excerpts.quote(names.get(0))
                    + "; for lines without a header, use --no-header or 'ftq queue push --file'");
        } else if (file.rows() && file.hasHeader() && headerLine > 0) {
            remarks.accept(file.source() + ": the header in line " + headerLine + " is "
                    + Excerpts.quote(String.join(", ", names)) + "; if that row is a job, use --no-header");
        }
        if (last != null && TOTAL.matcher(CsvRow.trim(last.cells().get(0))).matches()) {
            remarks.accept(
                    file.source() + ", line " + last.line() + ": looks like a row of totals, but becomes an item too");
        }
    }

    private void readHeader(CsvRow header) {
        headerLine = header.line();
        Set<String> seen = new HashSet<>();
        for (String cell : header.cells()) {
            String name = CsvRow.trim(cell);
            names.add(name);
            try {
                fields.add(name.isEmpty() ? RecordField.IGNORED : fieldOf(name));
            } catch (IllegalArgumentException wrong) {
                throw file.mistake(headerLine, names.size(), String.valueOf(wrong.getMessage()));
            }
            if (!name.isEmpty() && !seen.add(name)) {
                throw file.mistake(
                        headerLine, names.size(), "two columns are called " + Excerpts.quote(name) + "; rename one");
            }
        }
        if (file.groupFrom().isPresent() && !fields.contains(RecordField.GROUP)) {
            throw file.mistake(
                    headerLine,
                    "there is no column " + Excerpts.quote(file.groupFrom().get())
                            + " for --group-from; the header has " + Excerpts.quote(String.join(", ", names)));
        }
    }

    private RecordField fieldOf(String name) {
        if (!file.rows()) {
            return RecordField.named(name);
        } else if (file.headerLine().isEmpty() && CsvLayout.isValue(name)) {
            throw new IllegalArgumentException(
                    Excerpts.quote(name)
                            + " looks like a value, not like the name of a column; give the line of the header with --header-line, or use --no-header");
        }
        return file.groupFrom().map(RecordField::normal).equals(Optional.of(RecordField.normal(name)))
                ? RecordField.GROUP
                : RecordField.IGNORED;
    }

    private Job job(CsvRow row) {
        checkShape(row);
        JobBuilder job = new JobBuilder();
        int column = 0;
        try {
            for (; column < Math.min(fields.size(), row.cells().size()); column++) {
                RecordField field = fields.get(column);
                String cell = row.cells().get(column);
                String value = field == RecordField.ITEM ? cell : CsvRow.trim(cell);
                if ((field == RecordField.DELAY || field == RecordField.TTL)
                        && AMBIGUOUS.matcher(value).lookingAt()) {
                    throw new IllegalArgumentException(
                            Excerpts.quote(value) + " may have thousands or a fraction; write it like 1500s or 1500ms");
                } else if (!value.isEmpty()) {
                    job.set(field, value);
                }
            }
            column = Math.max(0, fields.indexOf(RecordField.ITEM));
            if (file.rows()) {
                job.set(RecordField.ITEM, asJson(row));
            }
            return job.build(row.line());
        } catch (IllegalArgumentException wrong) {
            throw file.mistake(row.line(), column + 1L, String.valueOf(wrong.getMessage()));
        }
    }

    /** A row of another width is usually a cell without its quotes, or a file that was cut off. */
    private void checkShape(CsvRow row) {
        List<String> cells = row.cells();
        boolean repeatsHeader = names.size() > 1;
        for (int i = 0; i < Math.max(names.size(), cells.size()); i++) {
            String name = i < names.size() ? names.get(i) : "";
            String cell = i < cells.size() ? CsvRow.trim(cells.get(i)) : "";
            if (i >= cells.size() && !name.isEmpty()) {
                throw file.mistake(
                        row.line(),
                        i + 1L,
                        "the row ends before its cell for " + Excerpts.quote(name)
                                + "; give each row as many cells as the header in line " + headerLine
                                + ", and quote cells with line breaks");
            } else if (name.isEmpty() && !cell.isEmpty()) {
                throw file.mistake(
                        row.line(),
                        i + 1L,
                        "the header in line " + headerLine + " has no name for " + Excerpts.quote(cell)
                                + "; name the column, quote a cell that contains the separator, or give --header-line");
            }
            repeatsHeader &= cell.equals(name);
        }
        if (repeatsHeader) {
            throw file.mistake(row.line(), 1, "the header is repeated; remove this line");
        }
    }

    private String asJson(CsvRow row) {
        StringBuilder json = new StringBuilder("{");
        for (int i = 0; i < names.size(); i++) {
            if (!names.get(i).isEmpty()) {
                JsonStringEncoder.getInstance()
                        .quoteAsString(names.get(i), json.append(json.length() > 1 ? ",\"" : "\""));
                JsonStringEncoder.getInstance().quoteAsString(row.cells().get(i), json.append("\":\""));
                json.append('"');
            }
        }
        return json.append('}').toString();
    }
}
