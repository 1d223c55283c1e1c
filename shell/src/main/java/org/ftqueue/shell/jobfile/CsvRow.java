package org.ftqueue.shell.jobfile;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.ftqueue.records.RecordField;
import org.ftqueue.shell.environment.Failure;

/**
 * The cells of one row of a CSV file.
 *
 * @param line where it begins, from 1
 * @param quoted the indexes of the cells that were in quotes
 */
record CsvRow(long line, List<String> cells, List<Integer> quoted) {
    /** As many as a spreadsheet has. */
    private static final int MAX_CELLS = 16_384;

    /** No text has it, since the reader refuses it. */
    private static final char NO_QUOTE = '\0';

    /** Returns how many cells are not blank. */
    int filled() {
        int filled = 0;
        for (int i = 0; i < cells.size(); i++) {
            filled += trim(cells.get(i)).isEmpty() ? 0 : 1;
        }
        return filled;
    }

    /** Returns it with each cell as {@link #trim} leaves it. */
    CsvRow trimmed() {
        return new CsvRow(line, cells.stream().map(CsvRow::trim).toList(), quoted);
    }

    /** Returns a cell without the invisible characters around it. */
    static String trim(String cell) {
        int from = 0;
        int to = cell.length();
        while (from < to && RecordField.isSpace(cell.charAt(from))) {
            from++;
        }
        while (from < to && RecordField.isSpace(cell.charAt(to - 1))) {
            to--;
        }
        return cell.substring(from, to);
    }

    /**
     * Passes each row of a text on, also the empty ones.
     *
     * @param begins gets the line of each row before it is read
     * @throws Failure if the text is not CSV
     */
    static void parse(JobFile file, Reader text, String separator, LongConsumer begins, Consumer<CsvRow> rows)
            throws IOException {
        Cells cells = new Cells(file, begins);
        try (CsvReader<CsvRow> reader = CsvReader.builder()
                .fieldSeparator(separator)
                .quoteCharacter(file.quotes().equals(Optional.of(JobFile.Switch.OFF)) ? NO_QUOTE : '"')
                .skipEmptyLines(false)
                .allowUnclosedQuote(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .build(cells, text)) {
            reader.forEach(rows);
        } catch (CsvParseException error) {
            throw error.getCause() instanceof Failure own
                    ? own
                    : cells.mistake(
                            "a cell that begins with a quote must end with one, and each quote inside it must be doubled; if quotes are text, add --quotes off");
        }
    }

    /** Collects a row, and so knows the column of a syntax error. */
    private static final class Cells extends AbstractBaseCsvCallbackHandler<CsvRow> {
        private final JobFile file;
        private final LongConsumer begins;
        private List<String> cells = new ArrayList<>();
        private List<Integer> quotedCells = new ArrayList<>();

        Cells(JobFile file, LongConsumer begins) {
            this.file = file;
            this.begins = begins;
        }

        @Override
        protected void handleBegin(long line) {
            begins.accept(line);
            cells = new ArrayList<>();
            quotedCells = new ArrayList<>();
        }

        @Override
        protected void handleField(int index, char[] text, int offset, int length, boolean quoted) {
            if (index == MAX_CELLS) {
                throw mistake("a row has at most " + MAX_CELLS + " cells");
            }
            cells.add(new String(text, offset, length));
            if (quoted) {
                quotedCells.add(index);
            }
        }

        @Override
        protected CsvRow buildRecord() {
            return new CsvRow(getStartingLineNumber(), cells, quotedCells);
        }

        Failure mistake(String problem) {
            return file.mistake(getStartingLineNumber(), cells.size() + 1L, problem);
        }
    }
}
