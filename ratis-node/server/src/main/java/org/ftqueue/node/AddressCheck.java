package org.ftqueue.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;

/**
 * Compares the addresses of the configuration with those in the log. The log counts, since every node has the same one; a
 * configuration that says otherwise has a mistake, or the nodes have moved, and nobody but the operator knows which.
 *
 * @param refusal empty if the node may start
 * @param notices what is no mistake, but good to know
 */
record AddressCheck(Optional<String> refusal, List<String> notices) {

    static AddressCheck of(ClusterConfig config, NodeId self, Membership log) {
        List<String> moved = new ArrayList<>();
        List<String> notices = new ArrayList<>();
        for (Member member : log.members()) {
            Optional<NodeConfig> told = config.node(member.id());
            if (told.isEmpty()) {
                notices.add(member.id() + " (" + member.endpoints().binary()
                        + ") belongs to the cluster and is not in the configuration");
            } else if (differ(told.get().endpoints(), member.endpoints())) {
                String difference = difference(member, told.get().endpoints());
                // Whoever was added since the configuration was written is where the log says.
                (member.id().equals(self) || member.incarnation() == 1 ? moved : notices).add(difference);
            }
        }
        config.nodes().stream()
                .filter(node -> log.member(node.id()).isEmpty())
                .forEach(
                        node -> notices.add(node.id() + " is in the configuration and does not belong to the cluster"));
        return new AddressCheck(
                moved.isEmpty()
                        ? Optional.empty()
                        : Optional.of(String.join("; ", moved) + ": correct the configuration, or, if nodes have moved,"
                                + " stop all of them and run 'ftq node readdress --config FILE --id " + self
                                + "' for each"),
                notices);
    }

    /** The other ports are for people and programs, which are told where they are. */
    private static boolean differ(Endpoints told, Endpoints logged) {
        return !told.raft().equals(logged.raft()) || !told.binary().equals(logged.binary());
    }

    private static String difference(Member member, Endpoints told) {
        return member.id() + " is at " + addresses(member.endpoints()) + " in the log, but at " + addresses(told)
                + " in the configuration";
    }

    private static String addresses(Endpoints endpoints) {
        return endpoints.raft() + " and " + endpoints.binary();
    }
}
