package org.ftqueue.shell.command.queue.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ftqueue.shell.environment.Encodings;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.jobfile.JobFile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how the file of an import is read. */
final class FileOptions {
    @Option(names = "--rows", description = "Make each JSON line, or each CSV row as a JSON object of texts, one body.")
    private boolean rows;

    @Option(
            names = "--group-from",
            paramLabel = "COLUMN",
            description = "With --rows: the column that has the group or tenant.")
    private @Nullable String groupFrom;

    @Option(
            names = "--encoding",
            paramLabel = "CHARSET",
            description = "Encoding of a file without a byte-order mark, such as windows-1252 (default: utf-8).")
    private @Nullable String encoding;

    @Option(
            names = "--separator",
            paramLabel = "CHAR",
            description = "Separator of CSV cells, or 'tab' (default: comma, semicolon, tab or |, as detected).")
    private @Nullable String separator;

    @Option(
            names = "--header-line",
            paramLabel = "N",
            description =
                    "Line of the CSV header (default: the first with the name item). --rows needs it, unless --group-from names a column of the first row.")
    private @Nullable Integer headerLine;

    @Option(
            names = "--no-header",
            description = "With --rows: the first CSV row is a job. The columns are called column1, column2, ….")
    private boolean noHeader;

    @Option(
            names = "--quotes",
            paramLabel = "on|off",
            description = "Whether quotes enclose CSV cells; off keeps them as text (default: on, unless in doubt).")
    private @Nullable String quotes;

    @Option(
            names = "--escapes",
            paramLabel = "on|off",
            description =
                    "Whether backslashes in CSV cells begin escapes, as in mysql -B (default: off, unless in doubt).")
    private @Nullable String escapes;

    @Option(
            names = "--odd-rows",
            paramLabel = "skip|keep",
            description = "For CSV rows that look like a rule, a count, a total or the header (default: refuse).")
    private @Nullable String oddRows;

    /** Returns them for the file that messages name so. Throws a {@link Failure} if one is wrong. */
    JobFile of(String source) {
        if (groupFrom != null && !rows) {
            throw Failure.usage("--group-from goes with --rows; a record has its group under the name 'group'");
        } else if (noHeader && (!rows || headerLine != null)) {
            throw Failure.usage("--no-header goes with --rows, and not with --header-line");
        } else if (headerLine != null && headerLine < 1) {
            throw Failure.usage("--header-line is " + headerLine + "; lines are counted from 1");
        }
        return new JobFile(
                source,
                rows,
                Optional.ofNullable(groupFrom),
                Optional.ofNullable(encoding).map(Encodings::named),
                Optional.ofNullable(separator).map(FileOptions::character),
                noHeader ? Optional.of(JobFile.NO_HEADER) : Optional.ofNullable(headerLine),
                choice("--quotes", quotes, JobFile.Switch.values()),
                choice("--escapes", escapes, JobFile.Switch.values()),
                choice("--odd-rows", oddRows, JobFile.OddRows.values()));
    }

    /** Returns them as they are typed. */
    List<String> words() {
        List<String> words = new ArrayList<>(rows ? List.of("--rows") : List.of());
        Optional.ofNullable(groupFrom).ifPresent(value -> words.add("--group-from=" + value));
        Optional.ofNullable(encoding).ifPresent(value -> words.add("--encoding=" + value));
        Optional.ofNullable(separator).ifPresent(value -> words.add("--separator=" + value));
        Optional.ofNullable(headerLine).ifPresent(value -> words.add("--header-line=" + value));
        Optional.ofNullable(quotes).ifPresent(value -> words.add("--quotes=" + value));
        Optional.ofNullable(escapes).ifPresent(value -> words.add("--escapes=" + value));
        Optional.ofNullable(oddRows).ifPresent(value -> words.add("--odd-rows=" + value));
        if (noHeader) {
            words.add("--no-header");
        }
        return words;
    }

    private static <T extends Enum<T>> Optional<T> choice(String option, @Nullable String typed, T[] values) {
        List<String> words = Arrays.stream(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT))
                .toList();
        if (typed != null && !words.contains(typed)) {
            throw Failure.usage(option + " is " + String.join(" or ", words));
        }
        return Optional.ofNullable(typed).map(word -> values[words.indexOf(word)]);
    }

    private static String character(String typed) {
        if (typed.equalsIgnoreCase("tab") || typed.equals("\\t")) {
            return "\t";
        } else if (typed.length() != 1 || "\"\r\n".contains(typed)) {
            throw Failure.usage("--separator is 'tab', or one character that is no quote or line end");
        }
        return typed;
    }
}
