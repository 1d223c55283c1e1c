package org.ftqueue.shell.invocation;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.EffectiveConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.Overrides;
import org.ftqueue.lab.causal.config.CausalConfigFile;
import org.ftqueue.lab.causal.config.EffectiveCausal;
import org.ftqueue.lab.sequencer.config.EffectiveGroup;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.ftqueue.shell.environment.Failure;
import picocli.CommandLine.Option;

/** {@code --set}, for the commands that a cluster's file is given to. */
public final class SetOption {
    @Option(
            names = "--set",
            paramLabel = "KEY=VALUE",
            description = "Override a configuration key, such as raft.electionTimeoutMinMillis=500 or "
                    + "nodes.n1.host=10.0.0.5. Repeatable.")
    private List<String> flags = new ArrayList<>();

    /** Returns each {@code KEY=VALUE}, in the order given. */
    public List<String> flags() {
        return List.copyOf(flags);
    }

    public boolean isGiven() {
        return !flags.isEmpty();
    }

    /** The file of a Raft cluster with what flags and variables say instead. */
    public EffectiveConfig read(Path file, Invocation shell) {
        refuseGroup(file);
        refuseDataCentres(file);
        return ClusterConfigFile.read(file, overrides(shell));
    }

    /** The file of a sequencer group, likewise. */
    public EffectiveGroup readGroup(Path file, Invocation shell) {
        refuseCluster(file);
        refuseDataCentres(file);
        return GroupConfigFile.read(file, overrides(shell));
    }

    /** The file of a run of causal data centres, likewise. */
    public EffectiveCausal readRun(Path file, Invocation shell) {
        refuseCluster(file);
        refuseGroup(file);
        return CausalConfigFile.read(file, overrides(shell));
    }

    /** The node, or a failure that says which there are. */
    public static NodeConfig requireNode(ClusterConfig config, NodeId id, Path file) {
        return config.node(id)
                .orElseThrow(() -> Failure.configuration(file + " has no node " + id + ", only "
                        + config.nodes().stream().map(node -> node.id().value()).collect(Collectors.joining(", "))));
    }

    private static void refuseCluster(Path file) {
        if (ClusterConfigFile.describesCluster(file)) {
            throw Failure.configuration(file + " describes a Raft cluster; 'ftq node start' runs its nodes");
        }
    }

    private static void refuseGroup(Path file) {
        if (GroupConfigFile.describesGroup(file)) {
            throw Failure.configuration(file + " describes a sequencer group; 'ftq sequencer start' runs its members");
        }
    }

    private static void refuseDataCentres(Path file) {
        if (CausalConfigFile.describesDataCentres(file)) {
            throw Failure.configuration(file + " describes causal data centres; 'ftq causal start' runs them");
        }
    }

    private Overrides overrides(Invocation shell) {
        return new Overrides(flags, shell.environment().variables());
    }
}
