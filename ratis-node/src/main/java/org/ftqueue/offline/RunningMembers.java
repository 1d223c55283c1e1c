package org.ftqueue.offline;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.Member;

/**
 * Finds the members that still run. A lock shows that for a data directory, but not for a copy of it, which then lacks what its node has
 * accepted since. A node that has run after the copy and has stopped again cannot be found.
 */
final class RunningMembers {
    private static final int CONNECT_MILLIS = 2_000;

    private RunningMembers() {}

    /** Returns the members whose Raft address accepts a connection. Sends nothing, and blocks for up to 2 s for each member. */
    static List<Member> among(List<Member> members) {
        return members.stream()
                .filter(member -> accepts(HostAndPort.parse(member.endpoints().raft())))
                .toList();
    }

    private static boolean accepts(HostAndPort address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException stoppedOrUnreachable) {
            return false;
        }
    }
}
