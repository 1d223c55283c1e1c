package org.ftqueue.shell.render;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/** Draws cells in columns with bars between them, and a rule below the header. */
final class TableLines {
    /** A wider cell is broken into lines. */
    private static final int WIDEST_CELL = 198;

    private final boolean[] leftAligned;
    private final int[] widths;
    private final List<String> lines = new ArrayList<>();

    private TableLines(boolean[] leftAligned, List<List<String>> rows) {
        this.leftAligned = leftAligned;
        this.widths = new int[leftAligned.length];
        for (List<String> row : rows) {
            for (int column = 0; column < widths.length; column++) {
                widths[column] = Math.max(widths[column], Math.min(WIDEST_CELL, DisplayWidth.of(row.get(column))));
            }
        }
    }

    /**
     * Returns the lines, which may end in spaces.
     *
     * @param rows the header first
     */
    static List<String> of(boolean[] leftAligned, List<List<String>> rows) {
        TableLines table = new TableLines(leftAligned, rows);
        table.addRow(rows.get(0));
        table.addRule();
        rows.subList(1, rows.size()).forEach(table::addRow);
        return table.lines;
    }

    private void addRule() {
        lines.add(String.join(
                "+",
                IntStream.of(widths).mapToObj(width -> "-".repeat(width + 2)).toList()));
    }

    private void addRow(List<String> row) {
        List<List<String>> cells = new ArrayList<>();
        int height = 0;
        for (String text : row) {
            List<String> cell = DisplayWidth.wrap(text, WIDEST_CELL, WIDEST_CELL);
            cells.add(cell);
            height = Math.max(height, cell.size());
        }
        for (int at = 0; at < height; at++) {
            StringJoiner line = new StringJoiner(" | ", " ", "");
            for (int column = 0; column < widths.length; column++) {
                List<String> cell = cells.get(column);
                line.add(DisplayWidth.pad(at < cell.size() ? cell.get(at) : "", widths[column], leftAligned[column]));
            }
            lines.add(line.toString());
        }
    }
}
