package org.ftqueue.shell.render;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Tables for people. A single value stands alone: a box around one number helps nobody. */
final class TableRenderer {
    private static final int HASH_DIGITS = 16;
    /** A bar between two blanks. */
    private static final int BETWEEN = 3;

    private TableRenderer() {}

    static void render(Result result, OptionalInt columns, PrintStream out) {
        int[] shown = IntStream.range(0, result.columns().size())
                .filter(i -> result.columns().get(i).inTable())
                .toArray();
        if (shown.length == 0) {
            return;
        }
        if (shown.length == 1 && result.rows().size() == 1 && !(result.shape() instanceof Result.Shape.Rows)) {
            out.print(shownText(result.rows().get(0).get(shown[0])) + "\n");
            return;
        }
        List<Fitting.Fit> fits = fits(result, shown, columns);
        boolean[] leftAligned = new boolean[fits.size()];
        for (int i = 0; i < leftAligned.length; i++) {
            leftAligned[i] = isText(result.rows(), fits.get(i).index());
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(fits.stream()
                .map(fit -> DisplayWidth.cut(result.columns().get(fit.index()).header(), fit.width()))
                .toList());
        for (List<Cell> row : result.rows()) {
            rows.add(fits.stream()
                    .map(fit -> DisplayWidth.cut(shownText(row.get(fit.index())), fit.width()))
                    .toList());
        }
        TableLines.of(leftAligned, rows).forEach(line -> out.print(trimmed(line, columns) + "\n"));
    }

    /** The rule below the header is one character longer than the rows, and must not reach the terminal's last column. */
    private static String trimmed(String line, OptionalInt columns) {
        boolean fullRule = line.startsWith("-") && line.length() == columns.orElse(0);
        return fullRule ? line.substring(0, line.length() - 1) : line.stripTrailing();
    }

    private static List<Fitting.Fit> fits(Result result, int[] shown, OptionalInt columns) {
        // A blank stands in front of the first column, and a table as wide as the terminal would make it wrap.
        int available = columns.isPresent() ? columns.getAsInt() - 2 : Integer.MAX_VALUE;
        List<Fitting.Wish> wishes = new ArrayList<>();
        List<Fitting.Wish> withWholeLabel = new ArrayList<>();
        for (int i : shown) {
            Column column = result.columns().get(i);
            Fitting.Wish wish = new Fitting.Wish(width(result, i), column.rank(), isCut(result, i));
            wishes.add(wish);
            withWholeLabel.add(
                    column.path().equals("label") ? new Fitting.Wish(wish.width(), wish.rank(), false) : wish);
        }
        // The next command needs the whole label, so other columns are left out first, if that is enough.
        List<Fitting.Fit> fits = Fitting.fit(withWholeLabel, available, BETWEEN);
        if (Fitting.width(fits, BETWEEN) > available) {
            fits = Fitting.fit(wishes, available, BETWEEN);
        }
        return fits.stream()
                .map(fit -> new Fitting.Fit(shown[fit.index()], fit.width()))
                .toList();
    }

    private static int width(Result result, int column) {
        int cells = result.rows().stream()
                .mapToInt(row -> DisplayWidth.of(shownText(row.get(column))))
                .max()
                .orElse(0);
        return Math.max(cells, DisplayWidth.of(result.columns().get(column).header()));
    }

    private static String shownText(Cell cell) {
        if (cell instanceof Cell.Hash hash && hash.hex().length() > HASH_DIGITS) {
            return hash.hex().substring(0, HASH_DIGITS) + "…";
        }
        if (cell instanceof Cell.Limit limit && limit.lifted()) {
            return "no limit";
        }
        if (cell instanceof Cell.Millis millis) {
            return millis.withUnit();
        }
        return cell instanceof Cell.Absent ? "-" : Cell.visible(cell.display());
    }

    /** An address without its end is of no use; it is left out instead. Labels and items are what the table is about. */
    private static boolean isCut(Result result, int column) {
        return result.columns().get(column).rank() == 0 && isText(result.rows(), column);
    }

    private static boolean isText(List<List<Cell>> rows, int column) {
        return rows.stream()
                .map(row -> row.get(column))
                .anyMatch(cell -> !cell.isNumber() && !(cell instanceof Cell.Absent));
    }
}
