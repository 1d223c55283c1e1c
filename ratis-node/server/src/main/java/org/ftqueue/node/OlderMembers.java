package org.ftqueue.node;

import java.util.Map;
import java.util.TreeMap;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Level;

/** Recognises nodes that are too old to run in one cluster with this version. */
final class OlderMembers {
    /** The newest level of the previous release. A rolling upgrade starts from no older one. */
    static final Level PREVIOUS_RELEASE = Level.NINTH;

    /** With these words, a node of the first release refuses the hello, and so tells nothing else about itself. */
    private static final String FIRST_RELEASE_GOODBYE = "this node speaks protocol version 1, not";

    private OlderMembers() {}

    /** Returns the newest level of each configured node of this cluster that is older than the previous release. */
    static Map<NodeId, Level> in(PeerDiscovery.Answers answers, String cluster) {
        Map<NodeId, Level> older = new TreeMap<>();
        answers.known().forEach((id, who) -> {
            if (who.node().equals(id)
                    && who.cluster().equals(cluster)
                    && PREVIOUS_RELEASE.isAbove(who.levels().node())) {
                older.put(id, who.levels().node());
            }
        });
        answers.silent().forEach((id, why) -> {
            if (why.contains(FIRST_RELEASE_GOODBYE)) {
                older.put(id, Level.FIRST);
            }
        });
        return older;
    }

    /** Returns the line that names the node, its version and the remedy. */
    static String refusal(NodeId node, Level newest) {
        return node + " runs FTQueue " + newest.versions() + ", and a rolling upgrade needs " + PREVIOUS_RELEASE.since()
                + " or newer; stop all nodes, start the new version on each, then run 'ftq cluster upgrade'";
    }
}
