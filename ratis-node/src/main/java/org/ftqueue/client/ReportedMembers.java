package org.ftqueue.client;

import java.util.List;

/** Tells ftq the members of which a client has heard, without a request. Not for applications. */
public final class ReportedMembers {
    private ReportedMembers() {}

    /** Returns their addresses, each with the cluster's id; none until a node has reported them. Any thread. */
    public static List<NodeAddress> of(FtqClient client) {
        return client.dispatcher().route().members();
    }
}
