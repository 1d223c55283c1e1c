package org.ftqueue.shell.command.labs.report;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.shell.command.test.TestRun;
import org.ftqueue.shell.recording.Recorder;

/** Names and writes the reports of one {@code ftq test}. For one thread. */
public final class ReportFiles {
    private final Path directory;
    private final Map<String, Long> scriptsByName;

    /** In lower case, because some file systems ignore case. */
    private final Set<String> taken = new HashSet<>();

    /** Creates the reports of these scripts, and no file yet. */
    public ReportFiles(Path directory, List<Path> scripts) {
        this.directory = directory;
        this.scriptsByName = scripts.stream().collect(Collectors.groupingBy(ReportFiles::name, Collectors.counting()));
    }

    /**
     * Chooses the file for a run, and writes a report that calls the run unfinished. So no older report stays if the process is killed.
     * Scripts with the same name get that of their directory in front, and a number if that is not enough.
     */
    public Path begin(TestRun unfinished) throws IOException {
        Path script = unfinished.script();
        Path parent = script.toAbsolutePath().normalize().getParent();
        boolean shared = scriptsByName.getOrDefault(name(script), 0L) > 1;
        String name = (shared && parent != null ? name(parent) + "-" : "") + name(script);
        String end = (unfinished.repetition() == 0 ? "" : "." + unfinished.repetition()) + ".html";
        String free = name + end;
        for (int number = 2; !taken.add(free.toLowerCase(Locale.ROOT)); number++) {
            free = name + "-" + number + end;
        }
        Path file = directory.resolve(free);
        write(file, unfinished, new Recorder(() -> 0, Map.of()));
        return file;
    }

    /** Ends the recording, and writes its report to the file that {@link #begin} has returned. */
    public void write(Path file, TestRun run, Recorder recorder) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        Files.write(file, ReportPage.of(run, recorder).getBytes(StandardCharsets.UTF_8));
    }

    private static String name(Path path) {
        Path last = path.getFileName();
        return last == null ? "root" : last.toString().replaceFirst("(?i)(?<=.)\\.ftq$", "");
    }
}
