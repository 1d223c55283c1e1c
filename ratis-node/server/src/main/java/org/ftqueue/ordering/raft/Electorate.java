package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.ftqueue.api.NodeId;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.ordering.raft.disk.LogRecord;
import org.ftqueue.ordering.raft.disk.MemberRewrite;
import org.ftqueue.ordering.raft.disk.RaftDirectory;

/**
 * The members as a stopped node knows them. An election goes by the last configuration in the log, even if it is not committed.
 * All lists are empty if the node never heard of a leader. Immutable.
 *
 * @param applied  the members that the node applied last
 * @param current  those of the last configuration, or its new half
 * @param previous its old half; empty unless it is a joint one
 */
public record Electorate(List<Member> applied, List<Member> current, List<Member> previous) {

    /** @param lastInLog the last entry of the log that names members */
    static Electorate read(RaftDirectory directory, Optional<LogRecord> lastInLog) throws IOException {
        Optional<RaftConfiguration> applied = directory.members().map(LogProtoUtils::toRaftConfiguration);
        long appliedIndex = applied.map(RaftConfiguration::getLogEntryIndex).orElse(-1L);
        Optional<RaftConfiguration> last =
                lastInLog.isPresent() && lastInLog.get().index() > appliedIndex
                        ? Optional.of(LogProtoUtils.toRaftConfiguration(MemberRewrite.read(lastInLog.get())))
                        : applied;
        return new Electorate(
                members(applied.map(RaftConfiguration::getCurrentPeers)),
                members(last.map(RaftConfiguration::getCurrentPeers)),
                members(last.map(RaftConfiguration::getPreviousPeers)));
    }

    private static List<Member> members(Optional<Collection<RaftPeer>> peers) {
        return peers.stream()
                .flatMap(Collection::stream)
                .flatMap(peer -> RaftPeers.member(peer).stream())
                .toList();
    }

    /** Returns all of them, sorted by id, with the newest incarnation of each. */
    List<Member> all() {
        Map<NodeId, Member> all = new TreeMap<>();
        Stream.of(applied, previous, current).flatMap(List::stream).forEach(member -> all.put(member.id(), member));
        return List.copyOf(all.values());
    }

    /** Returns whether these votes make that node the leader. Ratis elects no node that is leaving. */
    public boolean elect(NodeId candidate, Set<NodeId> voters) {
        return current.stream().anyMatch(member -> member.id().equals(candidate))
                && isMajority(voters, current)
                && (previous.isEmpty() || isMajority(voters, previous));
    }

    private static boolean isMajority(Set<NodeId> voters, List<Member> members) {
        return members.stream().map(Member::id).filter(voters::contains).count() > members.size() / 2;
    }
}
