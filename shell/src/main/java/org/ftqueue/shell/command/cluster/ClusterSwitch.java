package org.ftqueue.shell.command.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ConfigException;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterPlace;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.KnownClusters.Known;
import org.ftqueue.shell.environment.StateDirectory;
import org.ftqueue.shell.invocation.GlobalOptions;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.text.ShellWord;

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
        ClusterPlace place = ClusterPlace.of(directory);
        if (state.temporary().isPresent()) {
            if (!state.current().equals(Optional.of(place))) {
                remark("commands still go to the temporary cluster; for the one that has started, add "
                        + option(place));
            }
            return;
        }
        ClusterChoice cluster = choice(place);
        boolean changed = !state.isCurrent(place, true) || !state.isCurrent(place, false);
        Known known = state.makeCurrent(place, cluster.title(Optional.empty()));
        say(known, cluster, changed);
    }

    /** A copy of a backup has been started. The current cluster stays, since new workers would run the copy's jobs again. */
    public void restored(Path directory) {
        ClusterPlace place = ClusterPlace.of(directory);
        if (state.temporary().isPresent() || state.isCurrent(place, true) || state.isCurrent(place, false)) {
            started(directory);
        } else {
            remark("commands and new workers do not go to this copy; add " + option(place) + ", or run 'ftq use "
                    + ShellWord.of(place) + "'");
        }
    }

    /**
     * Its processes have ended. If it was the current one, the one before it is current again, if that answers. No older
     * one is: commands that fail do less harm than commands to a cluster that nobody thinks of any more.
     *
     * @param forGood its directory will be deleted, so that it cannot stay the current one
     */
    public void stopped(Path directory, boolean forGood) throws InterruptedException {
        if (state.temporary().isPresent() && !forGood) {
            return;
        }
        ClusterPlace place = ClusterPlace.of(directory);
        List<Known> before = state.clusters().before(place).stream().limit(1).toList();
        state.clusters().retire(place);
        if (!state.isCurrent(place, true) && !state.isCurrent(place, false)) {
            return;
        }
        Optional<Known> back = SeenCluster.look(before, shell.environment()).stream()
                .filter(seen -> forGood || seen.answers())
                .map(SeenCluster::known)
                .findFirst();
        if (back.isPresent() || forGood) {
            state.replaceCurrent(place, back.map(Known::place));
        }
        back.ifPresent(known -> say(known, choice(known.place()), true));
    }

    /**
     * Somebody wants this one: here, whatever was said before, and in shells that begin later.
     *
     * @param wish how to call it, if no other cluster is called so
     */
    void chosen(ClusterPlace place, String wish) {
        if (state.temporary().isPresent()) {
            throw Failure.usage("this shell has a temporary cluster, and keeps it to its end; add " + option(place)
                    + " to a command for another one");
        }
        ClusterChoice cluster = choice(place);
        Known known = state.makeCurrent(place, wish);
        // Not before it is written down: a shell that fails to change its cluster stays where it is.
        shell.outer().ifPresent(line -> {
            line.forgetCluster();
            state.chooseHere();
        });
        say(known, cluster, true);
        if (shell.outer().isPresent() && ClusterChoice.hasVariable(shell.environment())) {
            remark("elsewhere " + ClusterChoice.VARIABLE + " decides");
        }
    }

    private static ClusterChoice choice(ClusterPlace place) {
        return ClusterChoice.of(ClusterChoice.Source.CURRENT, place, "the cluster");
    }

    /** Where the next command of this shell or user goes that names no cluster; empty if there is no such cluster. */
    Optional<ClusterChoice> current() {
        try {
            return Optional.of(ClusterChoice.choose(
                    shell.outer().flatMap(GlobalOptions::connect),
                    shell.outer().flatMap(GlobalOptions::directory),
                    shell.environment()));
        } catch (Failure | ConfigException none) {
            return Optional.empty();
        }
    }

    /** @param changed whether there is something to say if commands do go there */
    private void say(Known current, ClusterChoice cluster, boolean changed) {
        Optional<ClusterChoice> decided = current();
        if (state.temporary().isPresent()) {
            return;
        }
        if (decided.isEmpty()) {
            // The next command will say what is wrong.
            return;
        }
        ClusterChoice next = decided.get();
        if (next.meets(cluster)) {
            if (changed) {
                remark("commands now go to " + current);
            }
            return;
        }
        boolean variable = next.source() == ClusterChoice.Source.CONNECT_VARIABLE;
        String why = variable
                ? ClusterChoice.VARIABLE + " is set"
                : (next.source() == ClusterChoice.Source.DIR_OPTION ? "--dir" : "--connect") + " was given before";
        String there = shell.outer().isPresent()
                ? "'use " + ShellWord.of(current.name()) + "' changes that"
                : "for " + current.name() + " add " + option(current.place()) + ", or unset " + ClusterChoice.VARIABLE;
        remark("commands still go to " + NodeAddress.join(next.nodes()) + ", because " + why + "; " + there);
    }

    private static String option(ClusterPlace place) {
        return (place.directory().isPresent() ? "--dir " : "--connect ") + ShellWord.of(place);
    }

    private void remark(String line) {
        shell.output().remark(line);
    }
}
