package org.ftqueue.it.fault;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.ClusterSpec.Own;
import org.ftqueue.it.process.Replicas;
import org.ftqueue.it.process.TestCluster;

/**
 * Runs an experiment on a new cluster with the same size and software as the cluster of the run. That one never has an empty state
 * again: crashed clients leave sessions behind, and mail waits until the end.
 *
 * @param first the cluster of the run; after a failure its directory gets the logs and data of the second one
 */
record SecondCluster(TestCluster first, Experiment experiment) implements Fault {
    /** Long, so that neither a full garbage collection nor a busy machine changes the leader. */
    private static final int ELECTION_TIMEOUT_MILLIS = 1_500;

    /** What is done to the second cluster. {@code toString} describes it in one line. */
    interface Experiment {
        /** Returns the cluster that the experiment needs, given one with default settings. */
        default ClusterSpec adapt(ClusterSpec defaults) {
            return defaults;
        }

        /**
         * Runs it, and leaves all nodes running.
         *
         * @throws ViolationException if the cluster broke a guarantee
         */
        void run(TestCluster cluster) throws InterruptedException;
    }

    @Override
    public void inject() {
        Set<Own> own =
                first.spec().own().stream().filter(Own.CERTIFICATE::equals).collect(Collectors.toSet());
        ClusterSpec spec = new ClusterSpec(first.nodes().size(), RaftConfig.DEFAULT, own, 0, 0)
                .withElectionTimeout(ELECTION_TIMEOUT_MILLIS);
        if (first.spec().raft().throughGrpc()) {
            spec = spec.throughGrpc();
        }
        try (TestCluster cluster = TestCluster.start(first.distribution(), experiment.adapt(spec))) {
            try {
                runAndCompare(cluster);
            } catch (RuntimeException e) {
                // A node that has exited explains whatever else went wrong.
                List<String> incidents = cluster.incidents();
                cluster.killAll();
                cluster.keepEvidence(first.directory().resolve("second-cluster"));
                require(Verdict.of(incidents));
                throw e;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during: " + experiment, e);
        }
    }

    private void runAndCompare(TestCluster cluster) throws InterruptedException {
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        experiment.run(cluster);
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            require(Replicas.verdict(cluster, client));
        }
        require(Verdict.of(cluster.incidents()));
    }

    /**
     * Returns if the check passed.
     *
     * @throws ViolationException    if it found a violation
     * @throws IllegalStateException if it could not decide
     */
    static void require(Verdict verdict) {
        if (verdict instanceof Verdict.Violated) {
            throw new ViolationException(verdict.toString());
        } else if (verdict instanceof Verdict.Undecided undecided) {
            throw new IllegalStateException(undecided.why());
        }
    }

    @Override
    public void heal() {
        // The second cluster is gone.
    }

    @Override
    public String toString() {
        return "in a second cluster, " + experiment;
    }
}
