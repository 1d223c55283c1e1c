package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.lab.causal.config.CausalConfig;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.DataCentreConfig;
import org.ftqueue.shell.command.local.LocalTree;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Fault;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalProcess;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.targets.Target;

/**
 * Causal data centres that are processes of this machine. Their directory has {@code causal.yaml}, and for each
 * {@code N/pid} and {@code N/data-centre.log} beside what it keeps itself.
 */
final class LocalRun extends LocalProcesses<Integer> implements Target<Integer> {
    private final CausalConfig config;

    private LocalRun(Path root, CausalConfig config) {
        super(TargetKind.RUN, "data centre", root);
        this.config = config;
    }

    public static LocalRun open(Path root) {
        if (!TargetKind.RUN.isIn(root)) {
            throw Failure.configuration("there are no data centres in " + root + "; 'ftq causal local start --dir "
                    + ShellWord.of(root) + "' makes some");
        }
        return new LocalRun(root, CausalConfigFile.read(TargetKind.RUN.fileIn(root)));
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
                List.of("causal", TargetKind.RUN.fileIn(root()).toString(), id.toString()));
    }

    public RunView view() {
        return RunView.of(config, PROBE_TIMEOUT);
    }

    @Override
    protected List<String> arguments(Integer id) {
        return List.of(
                "causal",
                "start",
                "--config",
                TargetKind.RUN.fileIn(root()).toString(),
                "--dc",
                id.toString(),
                "--dir",
                root().toString());
    }

    @Override
    protected boolean isSetting(String variable) {
        return CausalConfigFile.isVariable(variable);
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

    @Override
    public LocalRun processes() {
        return this;
    }

    @Override
    public Integer member(String word, Invocation shell) {
        return RunOption.dataCentre(config, shell.state().resolveLast(word, root()))
                .id();
    }

    @Override
    public void printStatus(Invocation shell) {
        shell.print(DataCentreTable.of(this, view()));
    }

    @Override
    public String howToStart(Integer id) {
        return "'ftq causal local restart " + id + "' starts it";
    }

    @Override
    public Restarted restart(Integer id, Invocation shell) throws IOException, InterruptedException {
        shell.state().beforeFault(Fault.of(Fault.Kind.DOWN, "restart", name(id)));
        Process process = restart(id, shell.environment());
        shell.state().repaired(Fault.Kind.DOWN, List.of(name(id)));
        awaitLinked(Map.of(id, process));
        return new Restarted(LocalTree.done(id, process.pid(), "restarted"), Optional.empty());
    }
}
