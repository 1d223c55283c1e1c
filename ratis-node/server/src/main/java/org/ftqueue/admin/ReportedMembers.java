package org.ftqueue.admin;

import java.util.List;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;

/** Tells ftq the members of which a client has heard, without a request. Not for applications. */
public final class ReportedMembers {
    private ReportedMembers() {}

    /** Returns their addresses, each with the cluster's id; none until a node has reported them. Any thread. */
    public static List<NodeAddress> of(FtqClient client) {
        return client.dispatcher().route().members();
    }
}
