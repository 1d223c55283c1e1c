package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.ordering.ReplicatedStateMachine;
import org.ftqueue.ordering.raft.disk.RaftDirectory;

/**
 * Lets a group begin with a state instead of an empty log: each member gets a snapshot of it, the list of members, and no
 * log. To Ratis that is a node which has purged its log behind the snapshot. The group's first term is the one after.
 */
public final class InitialSnapshot {
    private static final long TERM = 1;

    private InitialSnapshot() {}

    /**
     * Writes the directory that {@link RaftEngine} is given. Members whose group, list and state are equal are one group.
     *
     * @param directory holds nothing of this group but the chunks of the state, which must be durable
     */
    public static void write(Path directory, UUID group, List<Member> members, ReplicatedStateMachine.Frozen state)
            throws IOException {
        RaftConfigurationProto.Builder configuration = RaftConfigurationProto.newBuilder();
        members.forEach(member -> configuration.addPeers(RaftPeers.peer(member).getRaftPeerProto()));
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(TERM)
                .setIndex(state.index())
                .setConfigurationEntry(configuration)
                .build();
        RaftDirectory.of(directory, group).create(entry, state::writeTo);
    }
}
