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
 * @param leader   empty unless {@code availability} is led
 * @param addresses of the nodes, for clients
 * @param availability what the nodes' answers say of the cluster
 * @param users     names of chat accounts, a thousand at most
 * @param group     how it is, if it is a sequencer group, which nobody leads
 */
public record ClusterSnapshot(
        Optional<String> name,
        Optional<Leader> leader,
        Availability availability,
        List<String> nodes,
        List<String> addresses,
        List<Queue> queues,
        List<String> users,
        Optional<GroupState> group) {

    /** So many times as long as the first. */
    private static final int SECOND_LOOK = 4;

    /** @param words in the prompt */
    public record GroupState(String words, boolean running) {}

    /** @param missesMember whether a member is {@linkplain NodeHealth#isLost lost}; the prompt waits too briefly to count a missing answer */
    public record Leader(String id, long term, boolean missesMember) {
        /** Creates one that hears all members. */
        public Leader(String id, long term) {
            this(id, term, false);
        }
    }

    public record Queue(int id, String label) {}

    /** Of a Raft cluster. */
    public ClusterSnapshot(
            Optional<String> name,
            Optional<Leader> leader,
            Availability availability,
            List<String> nodes,
            List<String> addresses,
            List<Queue> queues,
            List<String> users) {
        this(name, leader, availability, nodes, addresses, queues, users, Optional.empty());
    }

    public static final ClusterSnapshot NO_CLUSTER = new ClusterSnapshot(
            Optional.empty(), Optional.empty(), Availability.UNREACHABLE, List.of(), List.of(), List.of(), List.of());

    public ClusterSnapshot {
        if (leader.isPresent() != (availability == Availability.LED)) {
            throw new IllegalArgumentException("leader " + leader + " of a cluster that is " + availability.words());
        }
        nodes = List.copyOf(nodes);
        addresses = List.copyOf(addresses);
        queues = List.copyOf(queues);
        users = List.copyOf(users);
    }

    public static ClusterSnapshot of(ClusterChoice choice, ClusterView view, List<Queue> queues, List<String> users) {
        Health health = Health.of(view);
        boolean missesMember = health.nodes().stream().anyMatch(NodeHealth::isLost);
        return new ClusterSnapshot(
                Optional.of(choice.title(view.name())),
                health.leader().map(status -> new Leader(status.id().value(), status.term(), missesMember)),
                health.availability(),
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
                Optional.empty(),
                Availability.UNREACHABLE,
                List.of(),
                lab.addresses().stream().map(NodeAddress::toString).toList(),
                List.of(),
                List.of(),
                Optional.of(new GroupState(lab.prompt(), lab.isRunning())));
    }

    /** What a file says of a cluster that was not asked. */
    static ClusterSnapshot of(ClusterConfig config) {
        return new ClusterSnapshot(
                Optional.of(config.name()),
                Optional.empty(),
                Availability.UNREACHABLE,
                config.nodes().stream().map(node -> node.id().value()).toList(),
                config.nodes().stream().map(NodeConfig::binaryAddress).toList(),
                List.of(),
                List.of());
    }

    ClusterSnapshot with(List<Queue> seenQueues, List<String> seenUsers) {
        return new ClusterSnapshot(name, leader, availability, nodes, addresses, seenQueues, seenUsers, group);
    }

    /**
     * {@code ftq:demo n2* t7> }: the cluster, who leads it, in which term, and {@code (degraded)} if a member is missing; or {@code (no leader)}, {@code (no quorum)},
     * {@code (unreachable)}. Of a group {@code ftq:demo 3 of 3> }, or {@code (joining)}, {@code (stalled)}.
     */
    public String prompt() {
        return "ftq:" + name.map(known -> known + " " + state()).orElse("(no cluster)") + "> ";
    }

    /** What of the prompt deserves a warning; empty if all is well. */
    Optional<String> warning() {
        boolean well = leader.filter(known -> !known.missesMember()).isPresent()
                || group.filter(GroupState::running).isPresent();
        return name.isPresent() && !well ? Optional.of(state()) : Optional.empty();
    }

    private String state() {
        if (group.isPresent()) {
            return group.get().words();
        }
        return leader.map(known -> known.id() + "* t" + known.term() + (known.missesMember() ? " (degraded)" : ""))
                .orElse("(" + availability.words() + ")");
    }
}
