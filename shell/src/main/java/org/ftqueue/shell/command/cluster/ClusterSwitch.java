package org.ftqueue.shell.command.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ConfigException;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterOptions;
import org.ftqueue.shell.environment.ClusterPlace;
import org.ftqueue.shell.environment.Context;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.KnownContexts.Known;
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
     * Its processes have ended. If it was the current one, the one before it is current again, if that is local and
     * answers. No other one is: commands that fail do less harm than commands to a cluster that nobody thinks of any more.
     *
     * @param forGood its directory will be deleted, so that it cannot stay the current one
     */
    public void stopped(Path directory, boolean forGood) throws InterruptedException {
        if (state.temporary().isPresent() && !forGood) {
            return;
        }
        ClusterPlace place = ClusterPlace.of(directory);
        List<Known> before = state.contexts().before(place).stream()
                .limit(1)
                .filter(known -> known.place().isLocal())
                .toList();
        state.contexts().retire(place);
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

    /** Throws a {@link Failure} if this shell cannot change its cluster. */
    void requireChoice() {
        if (state.temporary().isPresent()) {
            throw Failure.usage("this shell has a temporary cluster, and keeps it to its end; add --context, --dir or"
                    + " --connect to a command for another one");
        }
    }

    /** The user has chosen this context: in a script or at the prompt for that shell, and otherwise for all later commands. */
    void chosen(Known known) {
        ClusterChoice cluster = choice(known.place());
        if (shell.outer().isPresent()) {
            state.makeCurrentHere(known.place());
            shell.outer().get().forgetCluster();
            remark("commands now go to " + nameAndPlace(known) + ", in this shell only");
        } else {
            state.makeCurrent(known);
            say(known, cluster, true);
        }
    }

    private ClusterChoice choice(ClusterPlace place) {
        return ClusterChoice.of(place, "the cluster", shell.environment());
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
        if (next.meets(cluster) && contextName(next).equals(contextName(cluster))) {
            if (changed) {
                remark("commands now go to " + nameAndPlace(current));
            }
            return;
        }
        String source = next.source().words();
        String why = source + (ofShell().isEmpty() ? " is set" : " was given before");
        String there = shell.outer().isPresent()
                ? "'use " + ShellWord.of(current.name()) + "' changes that"
                : "for " + current.name() + " add " + option(current.place()) + ", or unset " + source;
        remark("commands still go to " + NodeAddress.join(next.nodes()) + ", because " + why + "; " + there);
    }

    private static Optional<String> contextName(ClusterChoice choice) {
        return choice.context().flatMap(Context::name);
    }

    private String nameAndPlace(Known known) {
        return known.name() + " (" + SeenCluster.where(known, shell.environment()) + ")";
    }

    private static String option(ClusterPlace place) {
        return (place.directory().isPresent() ? "--dir " : "--context ") + ShellWord.of(place);
    }

    private void remark(String line) {
        shell.output().remark(line);
    }
}
