package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.LocalProcesses;

/**
 * Causal data centres that are processes of this machine. Their directory has {@code causal.yaml}, and for each
 * {@code N/pid} and {@code N/data-centre.log} beside what it keeps itself.
 */
public final class LocalRun extends LocalProcesses<Integer> {
    private final CausalConfig config;

    private LocalRun(Path root, CausalConfig config) {
        super(root);
        this.config = config;
    }

    public static Path file(Path root) {
        return root.resolve("causal.yaml");
    }

    public static boolean existsIn(Path root) {
        return Files.exists(file(root));
    }

    public static LocalRun open(Path root) {
        if (!existsIn(root)) {
            throw Failure.configuration("there are no data centres in " + root + "; 'ftq causal local start --dir "
                    + ShellWord.of(root) + "' makes some");
        }
        return new LocalRun(root, CausalConfigFile.read(file(root)));
    }

    public CausalConfig config() {
        return config;
    }

    @Override
    public List<Integer> ids() {
        return config.dataCentres().stream().map(DataCentreConfig::id).toList();
    }

    /** Where a data centre keeps its log and its record. */
    public Path directory(int id) {
        return root().resolve(Integer.toString(id));
    }

    @Override
    public LocalProcess process(Integer id) {
        return new LocalProcess(
                directory(id).resolve("pid"),
                directory(id).resolve("data-centre.log"),
                List.of("causal", file(root()).toString(), id.toString()));
    }

    @Override
    String name(Integer id) {
        return "data centre " + id;
    }

    public RunView view() {
        return RunView.of(config, PROBE_TIMEOUT);
    }

    /** Starts those that have no process, and returns them. What they have kept they still know. */
    public Map<Integer, Process> startDead(List<Integer> ids, Environment environment) throws IOException {
        String file = file(root()).toString();
        String directory = root().toString();
        return startDead(
                ids,
                id -> List.of("causal", "start", "--config", file, "--dc", id.toString(), "--dir", directory),
                "another 'ftq causal local' is starting data centres",
                environment);
    }

    /**
     * Returns when those that were started answer, and have links to all that answer.
     *
     * @throws Failure if one of them ends, or that is not so in time
     */
    public RunView awaitLinked(Map<Integer, Process> started) throws IOException, InterruptedException {
        return await(
                started,
                late -> Optional.of(view())
                        .filter(view -> view.answering().containsAll(started.keySet()) && view.linked()),
                "not all data centres have found each other",
                this::whereLogsAre);
    }
}
