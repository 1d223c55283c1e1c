package org.ftqueue.internal.cluster;

import java.util.Objects;
import org.ftqueue.api.NodeId;

/**
 * A node as the cluster knows it.
 *
 * @param incarnation tells apart the machines, one after the other, that have this id: a node that lost its disk has
 *                    forgotten what it voted and acknowledged, and comes back as somebody else. 1 for those that the
 *                    cluster began with; everybody else has drawn a number
 */
public record Member(NodeId id, int incarnation, Endpoints endpoints) {
    public Member {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(endpoints, "endpoints");
        if (incarnation < 1) {
            throw new IllegalArgumentException("incarnations count from 1, not from " + incarnation);
        }
    }

    /** {@code n3}, or {@code n3.58213} for another incarnation than the first. */
    public String name() {
        return nameOf(id, incarnation);
    }

    public static String nameOf(NodeId id, int incarnation) {
        return incarnation == 1 ? id.value() : id + "." + incarnation;
    }
}
