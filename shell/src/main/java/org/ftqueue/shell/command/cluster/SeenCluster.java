package org.ftqueue.shell.command.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.ftqueue.config.ConfigException;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.ParallelWithTimeout;
import org.ftqueue.shell.environment.ParallelWithTimeout.Ended;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.targets.TargetView;

/**
 * A known cluster and how it answered a moment ago.
 *
 * @param choice how it is reached; empty if its file cannot be read
 * @param state in a word or two
 */
record SeenCluster(String name, Optional<ClusterChoice> choice, String state, boolean answers) {
    /** Nodes that are learned from others are asked after those. */
    private static final Duration ALL_TOGETHER = Invocation.NODE_PATIENCE.multipliedBy(4);

    /** Looks at all of them at the same time. */
    static List<SeenCluster> look(List<String> clusters, Environment environment) throws InterruptedException {
        List<SeenCluster> unseen =
                clusters.stream().map(name -> unseen(name, environment)).toList();
        List<Callable<SeenCluster>> looks = new ArrayList<>();
        unseen.forEach(cluster -> looks.add(cluster::look));
        List<Ended<SeenCluster>> ended = ParallelWithTimeout.run(looks, ALL_TOGETHER);
        List<SeenCluster> seen = new ArrayList<>();
        for (int i = 0; i < unseen.size(); i++) {
            seen.add(ended.get(i) instanceof Ended.Value<SeenCluster> value ? value.value() : unseen.get(i));
        }
        return seen;
    }

    private static SeenCluster unseen(String name, Environment environment) {
        try {
            ClusterChoice choice = ClusterChoice.of(name, environment);
            return new SeenCluster(name, Optional.of(choice), "unreachable", false);
        } catch (Failure | ConfigException damaged) {
            return new SeenCluster(name, Optional.empty(), "unreadable", false);
        }
    }

    private SeenCluster look() {
        return choice.map(this::look).orElse(this);
    }

    private SeenCluster look(ClusterChoice choice) {
        TargetView view = TargetView.of(choice, Invocation.NODE_PATIENCE);
        return new SeenCluster(name, this.choice, view.state(), view.answers());
    }

    /** Returns its directory, or the addresses that were given for it. */
    static String where(String name, Environment environment) {
        return environment
                .state()
                .contexts()
                .find(name)
                .flatMap(context ->
                        context.get(ContextFile.Key.DIRECTORY).or(() -> context.get(ContextFile.Key.ADDRESSES)))
                .orElse(name);
    }

    /** Whether commands that go to the one go to the other. */
    boolean isReachedBy(ClusterChoice other) {
        return choice.filter(other::meets).isPresent();
    }
}
