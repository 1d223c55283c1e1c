package org.ftqueue.lab.clock.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.lab.clock.analysis.SweepPoint;
import org.ftqueue.lab.clock.log.RunDirectory;
import org.ftqueue.lab.clock.log.Series;
import org.ftqueue.lab.clock.log.SweepCsv;
import org.ftqueue.lab.clock.log.WholeFile;
import org.ftqueue.lab.page.HtmlPage;
import org.ftqueue.lab.page.MarkdownPage;
import org.ftqueue.lab.page.Report;

/**
 * Writes {@code report.html} and {@code report.md} beside the records that they are of, over older ones. The same records
 * give the same bytes.
 */
public final class Reports {
    /** The results of a sweep, in its directory. */
    public static final String SWEEP = "sweep.csv";

    public static final String HTML = HtmlPage.FILE;
    public static final String MARKDOWN = MarkdownPage.FILE;

    private Reports() {}

    /**
     * Of a run, of an experiment or of a sweep, whichever the directory holds.
     *
     * @return how the groups of an experiment differ, a paragraph each; empty for anything else
     * @throws IOException              if a file cannot be read or written
     * @throws IllegalArgumentException in one line, if there are no records, or they are not what they should be; nothing is
     *                                  written then
     */
    public static List<String> write(Path directory) throws IOException {
        Report report = read(directory);
        String html = HtmlPage.of(report);
        String markdown = MarkdownPage.of(report);
        WholeFile.write(directory.resolve(HTML), out -> out.append(html));
        WholeFile.write(directory.resolve(MARKDOWN), out -> out.append(markdown));
        return ExperimentReport.differences(report);
    }

    private static Report read(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IllegalArgumentException(directory + " is not a directory");
        }
        if (Files.isRegularFile(directory.resolve(SWEEP))) {
            List<SweepPoint> points = SweepCsv.read(directory.resolve(SWEEP));
            if (points.isEmpty()) {
                throw new IllegalArgumentException(directory.resolve(SWEEP) + " has no results");
            }
            return SweepReport.of(points);
        }
        if (RunDirectory.holdsRun(directory)) {
            return RunReport.of(Measured.of(
                    directory.toAbsolutePath().normalize().getFileName().toString(),
                    new RunDirectory(directory).read()));
        }
        List<Series> all = Series.read(directory);
        if (all.isEmpty()) {
            throw new IllegalArgumentException(
                    "%s holds no records: a run has a run.yaml, an experiment NAME/run-1, NAME/run-2 …, a sweep a %s"
                            .formatted(directory, SWEEP));
        }
        return ExperimentReport.of(all.stream().map(Group::of).toList());
    }
}
