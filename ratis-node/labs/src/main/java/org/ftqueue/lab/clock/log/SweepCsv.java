package org.ftqueue.lab.clock.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.lab.clock.analysis.SweepPoint;
import org.ftqueue.text.TextReader;

/**
 * The results of a sweep as CSV: a line of names, then a line for each cell. No field needs quotes.
 *
 * <table>
 * <caption>Columns</caption>
 * <tr><td>machines</td><td>how many</td></tr>
 * <tr><td>die</td><td>its sides</td></tr>
 * <tr><td>fast_rate</td><td>ticks per second of all machines but one</td></tr>
 * <tr><td>slow_rate</td><td>of the one</td></tr>
 * <tr><td>runs</td><td>that were made of this cell</td></tr>
 * <tr><td>seconds</td><td>of virtual time that each lasted</td></tr>
 * <tr><td>growth, growth_low, growth_high</td><td>of the slow machine's queue in messages per second: mean and 95 % interval</td></tr>
 * <tr><td>drift_speed</td><td>by how much more the slow machine's clock is behind with every second</td></tr>
 * <tr><td>mean_drift, mean_drift_low, mean_drift_high</td><td>how far it was behind on average: mean and 95 % interval</td></tr>
 * <tr><td>leading_speed</td><td>of the leading clock, per second</td></tr>
 * <tr><td>falls_behind</td><td>whether the queue grows by more than chance explains: true or false</td></tr>
 * </table>
 */
public final class SweepCsv {
    public static final String HEADER =
            "machines,die,fast_rate,slow_rate,runs,seconds,growth,growth_low,growth_high,drift_speed,mean_drift,mean_drift_low,mean_drift_high,leading_speed,falls_behind";

    private static final int COLUMNS = HEADER.split(",").length;

    private SweepCsv() {}

    /** Appends the line of names. */
    public static void writeHeader(Appendable out) throws IOException {
        out.append(HEADER).append('\n');
    }

    /** Appends the line of one cell. */
    public static void write(SweepPoint point, Appendable out) throws IOException {
        out.append(point.machines() + "," + point.die())
                .append("," + point.fastRate() + "," + point.slowRate())
                .append("," + point.runs() + "," + point.seconds())
                .append("," + point.growth() + "," + point.growthLow() + "," + point.growthHigh())
                .append("," + point.driftSpeed())
                .append("," + point.meanDrift() + "," + point.meanDriftLow() + "," + point.meanDriftHigh())
                .append("," + point.leadingSpeed())
                .append("," + point.fallsBehind())
                .append('\n');
    }

    /**
     * All cells of a file. A half line at its end is left out: the sweep was killed.
     *
     * @throws IllegalArgumentException that names the file and the line which is none
     */
    public static List<SweepPoint> read(Path file) throws IOException {
        String text = TextReader.readOwnFile(file);
        List<String> lines = text.lines().toList();
        if (lines.isEmpty() || !lines.get(0).equals(HEADER)) {
            throw new IllegalArgumentException(file + ":1: is not '" + HEADER + "'");
        }
        List<SweepPoint> points = new ArrayList<>();
        int whole = text.endsWith("\n") ? lines.size() : lines.size() - 1;
        for (int i = 1; i < whole; i++) {
            points.add(parse(file + ":" + (i + 1), lines.get(i)));
        }
        return points;
    }

    private static SweepPoint parse(String where, String line) {
        String[] fields = line.split(",", -1);
        if (fields.length != COLUMNS) {
            throw new IllegalArgumentException(
                    "%s: a cell has %d columns, not %d".formatted(where, COLUMNS, fields.length));
        }
        try {
            return new SweepPoint(
                    Integer.parseInt(fields[0]),
                    Integer.parseInt(fields[1]),
                    Integer.parseInt(fields[2]),
                    Integer.parseInt(fields[3]),
                    Integer.parseInt(fields[4]),
                    Long.parseLong(fields[5]),
                    Double.parseDouble(fields[6]),
                    Double.parseDouble(fields[7]),
                    Double.parseDouble(fields[8]),
                    Double.parseDouble(fields[9]),
                    Double.parseDouble(fields[10]),
                    Double.parseDouble(fields[11]),
                    Double.parseDouble(fields[12]),
                    Double.parseDouble(fields[13]),
                    Boolean.parseBoolean(fields[14]));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(where + ": not a number: " + line, e);
        }
    }
}
