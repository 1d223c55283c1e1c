package org.ftqueue.shell.command.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ConfigException;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterOptions;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.KnownContexts;
import org.ftqueue.shell.environment.StateDirectory;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;

/**
 * Changes which cluster commands go to, and says so on standard error, whatever the format of the answer: otherwise
 * people learn it from what they did to the wrong one.
 */
public final class ClusterSwitch {
    private final Invocation shell;
    private final StateDirectory state;

    /** @param shell of the command that makes the change */
    public ClusterSwitch(Invocation shell) {
        this.shell = shell;
        this.state = shell.environment().state();
    }

    /** A cluster or group of this machine has been started, and is the current one from now on. */
    public void started(Path directory) {
        if (state.temporary().isPresent()) {
            if (!state.temporary().map(KnownContexts::canonical).equals(Optional.of(directory))) {
                remark("commands still go to the temporary cluster; for the one that has started, add --dir "
                        + ShellWord.of(directory));
            }
            return;
        }
        String name = state.contexts()
                .add(
                        directory,
                        ClusterChoice.ofDirectory(directory, "the cluster").title(Optional.empty()));
        boolean changed = !state.isCurrent(name, true) || !state.isCurrent(name, false);
        state.makeCurrent(name);
        say(name, changed);
    }

    /** A copy of a backup has been started. The current cluster stays, since new workers would run the copy's jobs again. */
    public void restored(Path directory) {
        if (state.temporary().isPresent()
                || state.contexts().at(directory).filter(this::isCurrent).isPresent()) {
            started(directory);
        } else {
            remark("commands and new workers do not go to this copy; add --dir " + ShellWord.of(directory)
                    + ", or run 'ftq use " + ShellWord.of(directory) + "'");
        }
    }

    /** Returns whether it is the current context of this process, or of later ones. */
    boolean isCurrent(String name) {
        return state.isCurrent(name, true) || state.isCurrent(name, false);
    }

    /**
     * Its processes have ended. If it was the current one, the one before it is current again, if that is local and
     * answers. No other one is: commands that fail do less harm than commands to a cluster that nobody thinks of any more.
     *
     * @param forGood its directory will be deleted, so that it cannot stay the current one
     */
    public void stopped(Path directory, boolean forGood) throws InterruptedException {
        KnownContexts contexts = state.contexts();
        Optional<String> name = state.temporary().isPresent() && !forGood ? Optional.empty() : contexts.at(directory);
        if (name.isEmpty()) {
            return;
        }
        List<String> before = contexts.before(name.get()).stream()
                .limit(isCurrent(name.get()) ? 1 : 0)
                .filter(other -> contexts.find(other)
                        .flatMap(context -> context.get(ContextFile.Key.LOCAL))
                        .isPresent())
                .toList();
        contexts.retire(name.get());
        for (SeenCluster back : SeenCluster.look(before, shell.environment())) {
            if (forGood || back.answers()) {
                state.replaceCurrent(name.get(), back.name());
                say(back.name(), true);
            }
        }
        if (forGood) {
            contexts.forget(name.get());
        }
    }

    /** Throws a {@link Failure} if this shell cannot change its cluster. */
    void requireChoice() {
        if (state.temporary().isPresent()) {
            throw Failure.usage("this shell has a temporary cluster, and keeps it to its end; add --context, --dir or"
                    + " --connect to a command for another one");
        }
    }

    /** The user has chosen this context: in a script or at the prompt for that shell, and otherwise for all later commands. */
    void chosen(String name) {
        // Fails unless its files can be used.
        ClusterChoice.of(name, shell.environment());
        if (shell.outer().isPresent()) {
            state.makeCurrentHere(name);
            shell.outer().get().forgetCluster();
            remark("commands now go to " + nameAndPlace(name) + ", in this shell only");
        } else {
            state.makeCurrent(name);
            say(name, true);
        }
    }

    private ClusterOptions ofShell() {
        return shell.outer().map(GlobalOptions::cluster).orElse(ClusterOptions.NONE);
    }

    /** Where the next command of this shell or user goes that names no cluster; empty if there is no such cluster. */
    Optional<ClusterChoice> current() {
        try {
            return Optional.of(ClusterChoice.choose(ofShell(), shell.environment()));
        } catch (Failure | ConfigException none) {
            return Optional.empty();
        }
    }

    /** @param changed whether there is something to say if commands do go there */
    private void say(String current, boolean changed) {
        Optional<ClusterChoice> decided = current();
        if (state.temporary().isPresent()) {
            return;
        }
        if (decided.isEmpty()) {
            // The next command will say what is wrong.
            return;
        }
        ClusterChoice next = decided.get();
        ClusterChoice cluster = ClusterChoice.of(current, shell.environment());
        if (next.meets(cluster) && contextName(next).equals(contextName(cluster))) {
            if (changed) {
                remark("commands now go to " + nameAndPlace(current));
            }
            return;
        }
        String source = next.source().words();
        String why = source + (ofShell().isEmpty() ? " is set" : " was given before");
        String there = shell.outer().isPresent()
                ? "'use " + ShellWord.of(current) + "' changes that"
                : "for " + current + " add " + option(current) + ", or unset " + source;
        remark("commands still go to " + NodeAddress.join(next.nodes()) + ", because " + why + "; " + there);
    }

    private static Optional<String> contextName(ClusterChoice choice) {
        return choice.context().flatMap(ContextFile::name);
    }

    private String nameAndPlace(String name) {
        return name + " (" + SeenCluster.where(name, shell.environment()) + ")";
    }

    private String option(String name) {
        return state.contexts()
                .directoryOf(name)
                .map(directory -> "--dir " + ShellWord.of(directory))
                .orElse("--context " + ShellWord.of(name));
    }

    private void remark(String line) {
        shell.output().remark(line);
    }
}
