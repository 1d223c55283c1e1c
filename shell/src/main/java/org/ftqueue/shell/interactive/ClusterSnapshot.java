package org.ftqueue.shell.interactive;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.health.Availability;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.health.NodeHealth;
import org.ftqueue.shell.targets.LabView;
import org.ftqueue.shell.targets.RaftView;
import org.ftqueue.shell.targets.TargetView;

/**
 * What the shell knows of its cluster between two commands; may be a second old.
 *
 * @param name     what people call the cluster; empty if none is chosen
 * @param state    as the prompt shows it
 * @param addresses of the nodes, for clients
 * @param users     names of chat accounts, a thousand at most
 */
public record ClusterSnapshot(
        Optional<String> name,
        State state,
        List<String> nodes,
        List<String> addresses,
        List<Queue> queues,
        List<String> users) {

    /** So many times as long as the first. */
    private static final int SECOND_LOOK = 4;

    /** @param well false if the prompt shows the words as a warning */
    public record State(String words, boolean well) {
        public static final State UNREACHABLE = leaderless(Availability.UNREACHABLE);

        static State of(Health health) {
            // The prompt waits only briefly for the nodes, so a missing answer alone is no fault.
            boolean well = health.nodes().stream().noneMatch(NodeHealth::isLost);
            return health.leader()
                    .map(leader -> new State(leader.id() + "* t" + leader.term() + (well ? "" : " (degraded)"), well))
                    .orElseGet(() -> leaderless(health.availability()));
        }

        private static State leaderless(Availability availability) {
            return new State("(" + availability.words() + ")", false);
        }
    }

    public record Queue(int id, String label) {}

    public static final ClusterSnapshot NO_CLUSTER =
            new ClusterSnapshot(Optional.empty(), State.UNREACHABLE, List.of(), List.of(), List.of(), List.of());

    public ClusterSnapshot {
        nodes = List.copyOf(nodes);
        addresses = List.copyOf(addresses);
        queues = List.copyOf(queues);
        users = List.copyOf(users);
    }

    public static ClusterSnapshot of(ClusterChoice choice, ClusterView view, List<Queue> queues, List<String> users) {
        return new ClusterSnapshot(
                Optional.of(choice.title(view.name())),
                State.of(Health.of(view)),
                view.members().stream()
                        .flatMap(member -> member.id().stream())
                        .map(NodeId::value)
                        .toList(),
                view.members().stream()
                        .map(member -> member.address().toString())
                        .toList(),
                queues,
                users);
    }

    /** Looks at the cluster or group, but not for its queues. */
    public static ClusterSnapshot look(ClusterChoice choice, Duration patience) {
        return of(choice, view(choice, patience));
    }

    /** That nobody answers is more often late than true on a busy machine, so it is believed the second time. */
    static TargetView view(ClusterChoice choice, Duration patience) {
        TargetView view = TargetView.of(choice, patience);
        return view.answers() ? view : TargetView.of(choice, patience.multipliedBy(SECOND_LOOK));
    }

    /** Returns a snapshot without queues and users. */
    static ClusterSnapshot of(ClusterChoice choice, TargetView view) {
        if (!(view instanceof LabView lab)) {
            return of(choice, ((RaftView) view).nodes(), List.of(), List.of());
        }
        return new ClusterSnapshot(
                Optional.of(choice.title(lab.name())),
                new State(lab.prompt(), lab.isRunning()),
                List.of(),
                lab.addresses().stream().map(NodeAddress::toString).toList(),
                List.of(),
                List.of());
    }

    /** What a file says of a cluster that was not asked. */
    static ClusterSnapshot of(ClusterConfig config) {
        return new ClusterSnapshot(
                Optional.of(config.name()),
                State.UNREACHABLE,
                config.nodes().stream().map(node -> node.id().value()).toList(),
                config.nodes().stream().map(NodeConfig::binaryAddress).toList(),
                List.of(),
                List.of());
    }

    ClusterSnapshot with(List<Queue> seenQueues, List<String> seenUsers) {
        return new ClusterSnapshot(name, state, nodes, addresses, seenQueues, seenUsers);
    }

    /**
     * {@code ftq:demo n2* t7> }: the cluster, who leads it, in which term, and {@code (degraded)} if a member is missing; or {@code (no leader)}, {@code (no quorum)},
     * {@code (unreachable)}. Of a group {@code ftq:demo 3 of 3> }, or {@code (joining)}, {@code (stalled)}.
     */
    public String prompt() {
        return "ftq:" + name.map(known -> known + " " + state.words()).orElse("(no cluster)") + "> ";
    }

    /** What of the prompt deserves a warning; empty if all is well. */
    Optional<String> warning() {
        return name.isPresent() && !state.well() ? Optional.of(state.words()) : Optional.empty();
    }
}
