package org.ftqueue.offline;

import java.util.List;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.env.HostConnector;
import org.ftqueue.internal.cluster.Member;

/**
 * Finds the members that still run. A lock shows that for a data directory, but not for a copy of it, which then lacks what its node has
 * accepted since. A node that has run after the copy and has stopped again cannot be found.
 */
final class RunningMembers {
    private static final int CONNECT_MILLIS = 2_000;

    private RunningMembers() {}

    /** Returns the members whose Raft address accepts a connection. Sends nothing, and blocks for up to 2 s for each name and address. */
    static List<Member> among(List<Member> members) {
        return members.stream()
                .filter(member -> {
                    HostAndPort raft = HostAndPort.parse(member.endpoints().raft());
                    return HostConnector.accepts(raft.host(), raft.port(), CONNECT_MILLIS);
                })
                .toList();
    }
}
