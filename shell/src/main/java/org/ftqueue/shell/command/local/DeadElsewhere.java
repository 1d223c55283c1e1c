package org.ftqueue.shell.command.local;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.config.ConfigException;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.local.LocalCluster;
import org.ftqueue.shell.local.LocalDirectory;
import org.ftqueue.shell.local.LocalProcesses;
import org.ftqueue.shell.local.LocalRun;
import org.ftqueue.text.ShellWord;

/**
 * Without {@code --dir}, {@code kill} means the current cluster and {@code start} the default one. This warns a
 * user who expects the start to undo the kill.
 */
public final class DeadElsewhere {

    private DeadElsewhere() {}

    /** Warns if the current cluster is not the one that is about to start, and has dead nodes. */
    static void ofCluster(Invocation shell, Path starting) throws IOException {
        try {
            Path current = shell.environment().state().currentDirectory().orElse(starting);
            LocalDirectory directory = LocalDirectory.at(current);
            if (isAnother(shell, current, starting) && LocalCluster.existsIn(directory)) {
                warn(shell, LocalCluster.open(directory), "nodes", "ftq local start");
            }
        } catch (Failure | ConfigException damaged) {
            // It must not keep another cluster from starting.
        }
    }

    /** Warns if the current run is not the one that is about to start, and has dead data centres. */
    public static void ofRun(Invocation shell, Path starting) throws IOException {
        try {
            Path current = shell.environment().state().currentRun().orElse(starting);
            if (isAnother(shell, current, starting) && LocalRun.existsIn(current)) {
                warn(shell, LocalRun.open(current), "data centres", "ftq causal local start");
            }
        } catch (Failure | ConfigException damaged) {
            // It must not keep another run from starting.
        }
    }

    private static boolean isAnother(Invocation shell, Path current, Path starting) throws IOException {
        return shell.options().directory().isEmpty()
                && !LocalProcesses.resolved(current).equals(LocalProcesses.resolved(starting));
    }

    private static void warn(Invocation shell, LocalProcesses<?> processes, String plural, String start) {
        int dead = processes.ids().size() - processes.running().size();
        if (dead > 0) {
            shell.output()
                    .remark("without --dir, this starts the " + plural + " of the default directory; " + dead + " of "
                            + processes.ids().size() + " in " + processes.root() + " will stay down until you run '"
                            + start + " --dir " + ShellWord.of(processes.root()) + "'");
        }
    }
}
