package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.Reason;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Terminal;
import org.ftqueue.text.TextLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Every name that people's scripts, files and dashboards have from the previous release still means the same. */
class ReleasedNamesTest {
    private static final Path DOCS = Path.of("..", "ratis-node", "docs");

    /** Tests of the node hold these tables against what it does. */
    private static final Pattern ROW = Pattern.compile("\\| `([^`]+)` \\| ([^|]*)\\| ([^|]*)\\| ([^|]*)\\|.*");

    private static final Pattern FILE = Pattern.compile("<!-- keys( of .*)?: written by .*");

    @Test
    void exitCodes() {
        SortedMap<String, String> now = new TreeMap<>();
        for (ExitCode code : ExitCode.values()) {
            now.put(Integer.toString(code.code()), code.name());
        }
        Releases.check("exit-codes.txt", now, Releases.Keeping.EXACTLY);
    }

    @Test
    void reasons() {
        SortedMap<String, String> now = new TreeMap<>();
        for (Reason reason : Reason.values()) {
            now.put(
                    reason.name(),
                    reason.code() + ", exit code " + ExitCode.of(reason).code());
        }
        Releases.check("reasons.txt", now, Releases.Keeping.EXACTLY);
    }

    @Test
    void commands(@TempDir Path home) {
        InputStream nothing = InputStream.nullInputStream();
        Environment environment = new Environment(
                nothing,
                TextLines.reader("standard input", nothing),
                System.out,
                System.err,
                Terminal.NONE,
                Map.of("HOME", home.toString()),
                Optional.empty());
        // A hidden name still works, and the next release does not promise it.
        CommandLine root = FtqRoot.tree(environment);
        Releases.write(Releases.ofThisBuild("commands.txt"), CommandNames.of(root, false));
        Releases.check("commands.txt", name -> true, CommandNames.of(root, true), CommandNames::keeps);
    }

    /** Labels may be added: a query that does not name them goes on. An untyped metric has the same series as a gauge. */
    @Test
    void metrics() throws IOException {
        SortedMap<String, String> now = new TreeMap<>();
        for (String line : Files.readAllLines(DOCS.resolve("reference/metrics.md"))) {
            Matcher row = ROW.matcher(line);
            if (row.matches()) {
                now.put(
                        row.group(1),
                        (row.group(2) + row.group(3)).replaceAll("[`,]", "").strip());
            }
        }
        Releases.check(
                "metrics.txt",
                now,
                (name, before, all) -> all.containsKey(name)
                        && words(all.get(name).replace("untyped", "gauge"))
                                .containsAll(words(before.replace("untyped", "gauge"))));
    }

    /** What could be left out still can; what had to be there need not be any more. */
    @Test
    void configurationKeys() throws IOException {
        SortedMap<String, String> now = new TreeMap<>();
        String file = "";
        for (String line : Files.readAllLines(DOCS.resolve("reference/configuration.md"))) {
            Matcher begin = FILE.matcher(line);
            Matcher row = ROW.matcher(line);
            if (begin.matches()) {
                file = begin.group(1) == null ? " of a cluster" : begin.group(1);
            } else if (!file.isEmpty() && row.matches()) {
                String unit = row.group(3).strip();
                now.put(
                        "file" + file + ": " + row.group(1).replace("[]", ""),
                        (unit.isEmpty() ? "no unit" : unit)
                                + (row.group(4).strip().equals("required") ? ", required" : ""));
            } else if (line.startsWith("<!-- end")) {
                file = "";
            }
        }
        assertThat(now).isNotEmpty();
        Releases.check(
                "configuration.txt",
                now,
                (name, before, all) -> before.equals(all.get(name)) || before.equals(all.get(name) + ", required"));
    }

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }
}
