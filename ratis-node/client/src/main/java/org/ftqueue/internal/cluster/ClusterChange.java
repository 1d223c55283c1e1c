package org.ftqueue.internal.cluster;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.ftqueue.api.NodeId;

/**
 * What an operator wants to be otherwise about a cluster. Asked again after it happened, each changes nothing more. As text, each is a
 * line for the log.
 */
public sealed interface ClusterChange {

    /**
     * Who is to belong to the cluster; at most one joins and one goes. For the node that leads.
     *
     * @param before names of those who belong to it now, as {@link Member#name} has them; if others do, nothing is changed
     * @param after  all who belong to it then
     * @param force  also if a majority of them does not answer: nothing is decided any more until it does
     */
    record Members(List<String> before, List<Member> after, boolean force) implements ClusterChange {
        public Members {
            before = List.copyOf(before);
            after = List.copyOf(after);
        }

        @Override
        public String toString() {
            return "members " + before + " become "
                    + after.stream().map(Member::name).toList();
        }
    }

    /**
     * Another node is to lead. For the node that leads.
     *
     * @param to empty for whichever has the most of the log
     */
    record HandOver(Optional<NodeId> to) implements ClusterChange {
        public HandOver {
            Objects.requireNonNull(to, "to");
        }

        @Override
        public String toString() {
            return to.map(node -> node + " leads").orElse("another node leads");
        }
    }

    /** The cluster is to use whatever all of its nodes know by now. For the node that leads. Answer: the {@link Level}. */
    record Upgrade() implements ClusterChange {
        @Override
        public String toString() {
            return "upgrade";
        }
    }

    /**
     * A node serves no clients, because it is about to stop, or does so again. For that node.
     *
     * @param node whom it is meant for: an address can have become somebody else's
     */
    record Drain(NodeId node, boolean drained) implements ClusterChange {
        public Drain {
            Objects.requireNonNull(node, "node");
        }

        @Override
        public String toString() {
            return node + (drained ? " is drained" : " serves again");
        }
    }
}
