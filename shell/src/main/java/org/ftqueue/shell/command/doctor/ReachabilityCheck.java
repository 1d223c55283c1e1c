package org.ftqueue.shell.command.doctor;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.api.NodeId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.environment.ClusterView;

/**
 * Whether each node can be reached from here, and what it says of itself.
 *
 * @param toStart a node that need not run yet: the examination is about starting it
 */
record ReachabilityCheck(Optional<NodeId> toStart, Supplier<ClusterView> look) implements Check {

    @Override
    public String name() {
        return "door";
    }

    @Override
    public String subject() {
        return "every node";
    }

    @Override
    public List<Finding> examine() {
        ClusterView view = look.get();
        if (view.refusal().isPresent()) {
            return List.of(failed(
                    view.refusal().get(), "connect as a user, or with a certificate or key, that the nodes accept"));
        }
        return view.members().stream().map(member -> of(member, view)).toList();
    }

    private Finding of(ClusterView.Member member, ClusterView view) {
        String subject = member.name();
        if (member.status().isEmpty() && mayBeDown(member, view)) {
            return warning(
                    subject,
                    "no answer at " + member.address() + " yet",
                    "start the node; if it runs and is slow, try a longer --deadline");
        }
        if (member.status().isEmpty()) {
            return failed(
                    subject,
                    "no answer at " + member.address(),
                    "start the node, try a longer --deadline, or check the network path to it: nc -vz "
                            + member.address().host() + " " + member.address().port());
        }
        return judge(subject, member.address(), member.status().get());
    }

    private boolean mayBeDown(ClusterView.Member member, ClusterView view) {
        return toStart.isPresent()
                && (member.id().equals(toStart) || view.answering().isEmpty());
    }

    private Finding judge(String subject, NodeAddress address, NodeStatus status) {
        String way = address.relay().map(relay -> " through " + relay.entry()).orElse("");
        String found =
                address + " answers" + way + ": " + status.role() + ", " + status.state() + ", term " + status.term();
        if (status.state().equals("closed")) {
            return failed(subject, found, "read its log, then restart it");
        }
        if (status.state().equals(NodeStatus.STALLED)) {
            return failed(subject, found, "check its disk, which does not finish writes");
        }
        return status.state().equals("running")
                ? ok(subject, found)
                : warning(subject, found, "wait; if this persists, read its log");
    }
}
