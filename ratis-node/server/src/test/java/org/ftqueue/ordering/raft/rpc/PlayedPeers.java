package org.ftqueue.ordering.raft.rpc;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.ftqueue.ordering.raft.guard.PeerServices;
import org.ftqueue.ordering.raft.guard.RatisGuard;
import org.ftqueue.ordering.raft.rules.RaftRuleCheck;

/** Plays all other nodes towards one real server, without a network. Every reply passes a {@link RaftRuleCheck}. */
public final class PlayedPeers {
    /** Each played snapshot has two parts with these bytes. */
    private static final ByteString HALF = ByteString.copyFromUtf8("half");

    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final RaftServer.Division division;
    private final RaftServer server;

    /** @param guarded false: the requests reach Ratis without the {@link RatisGuard} */
    public PlayedPeers(RaftServer.Division division, boolean guarded) {
        this(division, guarded, LogSpace.UNLIMITED);
    }

    /** Plays towards a guarded server whose disk has this space. */
    public PlayedPeers(RaftServer.Division division, LogSpace space) {
        this(division, true, space);
    }

    private PlayedPeers(RaftServer.Division division, boolean guarded, LogSpace space) {
        PeerServices services =
                new PeerServices(PeerServices.none().messages(), SnapshotChunks.NONE, new LogPins(), space);
        RaftServer ratis = division.getRaftServer();
        this.division = division;
        RaftServer checked = guarded ? RatisGuard.around(ratis, services) : ratis;
        this.server = new RaftRuleCheck(checked, violations::add).before(checked);
    }

    /** What the check has reported so far. */
    public List<String> violations() {
        return violations;
    }

    /** Sends entries that commit nothing; {@code previous} is null before the first entry of the log. */
    public CompletableFuture<AppendResult> append(
            String leader, long term, TermIndex previous, LogEntryProto... entries) throws IOException {
        return send(leader, term, previous, RaftLog.INVALID_LOG_INDEX, entries);
    }

    /** Sends a heartbeat with the leader's commit index; {@code previous} is null if it says nothing of the log. */
    public CompletableFuture<AppendResult> heartbeat(String leader, long term, TermIndex previous, long commit)
            throws IOException {
        return send(leader, term, previous, commit);
    }

    /** Sends one entry as Ratis does to a follower that is far behind the leader's commit index. */
    public CompletableFuture<AppendResult> appendCommitted(
            String leader, TermIndex previous, LogEntryProto entry, long commit) throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header(leader))
                .setLeaderTerm(entry.getTerm())
                .setPreviousLog(previous.toProto())
                .setLeaderCommit(entry.getIndex())
                .addEntries(entry);
        request.addCommitInfosBuilder()
                .setCommitIndex(commit)
                .getServerBuilder()
                .setId(ByteString.copyFromUtf8(leader));
        return server.appendEntriesAsync(request.build()).thenApply(AppendEntriesReplyProto::getResult);
    }

    private CompletableFuture<AppendResult> send(
            String leader, long term, TermIndex previous, long commit, LogEntryProto... entries) throws IOException {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header(leader))
                .setLeaderTerm(term)
                .setLeaderCommit(commit)
                .addAllEntries(Arrays.asList(entries));
        if (previous != null) {
            request.setPreviousLog(previous.toProto());
        }
        return server.appendEntriesAsync(request.build()).thenApply(AppendEntriesReplyProto::getResult);
    }

    /** Asks for a vote, and returns whether it is granted. */
    public boolean vote(String candidate, long term, TermIndex last) throws IOException {
        return server.requestVote(RequestVoteRequestProto.newBuilder()
                        .setServerRequest(header(candidate))
                        .setCandidateTerm(term)
                        .setCandidateLastEntry(last.toProto())
                        .build())
                .getServerReply()
                .getSuccess();
    }

    /** Sends part 0 or 1 of a snapshot as version 0.2.0 does: each part names members, and all leaders use the same id. */
    public InstallSnapshotResult snapshotPart(String leader, long term, TermIndex end, int part, LogEntryProto members)
            throws IOException {
        return snapshotPart(leader, term, end, part, members, 2L * HALF.size());
    }

    /** Sends such a part, which announces a snapshot of this length. */
    public InstallSnapshotResult snapshotPart(
            String leader, long term, TermIndex end, int part, LogEntryProto members, long totalBytes)
            throws IOException {
        InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(header(leader))
                .setLeaderTerm(term)
                .setLastRaftConfigurationLogEntryProto(members.toBuilder().clearTerm());
        request.getSnapshotChunkBuilder()
                .setRequestId("n1-0")
                .setRequestIndex(part)
                .setTotalSize(totalBytes)
                .setTermIndex(end.toProto())
                .setDone(part == 1)
                .addFileChunksBuilder()
                .setFilename("sm/snapshot." + end.getTerm() + "_" + end.getIndex())
                .setOffset((long) part * HALF.size())
                .setData(HALF)
                .setDone(part == 1)
                .setFileDigest(ByteString.copyFrom(
                        MD5FileUtil.newMD5().digest(HALF.concat(HALF).toByteArray())));
        return server.installSnapshot(request.build()).getResult();
    }

    /** Returns the ids of the members in force, sorted and separated by blanks. */
    public String members() {
        return String.join(
                " ",
                division.getRaftConf().getCurrentPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .sorted()
                        .toList());
    }

    /** Returns an entry that means nothing. */
    public static LogEntryProto entry(long term, long index) {
        return LogEntryProto.newBuilder()
                .setTerm(term)
                .setIndex(index)
                .setMetadataEntry(MetadataProto.getDefaultInstance())
                .build();
    }

    /** Returns a configuration entry of the members whose ids are separated by blanks. Nothing is sent to their addresses. */
    public static LogEntryProto configuration(long term, long index, String ids) {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(term).setIndex(index);
        for (String id : ids.split(" ")) {
            entry.getConfigurationEntryBuilder()
                    .addPeers(RaftPeerProto.newBuilder()
                            .setId(ByteString.copyFromUtf8(id))
                            .setStartupRole(RaftPeerRole.FOLLOWER)
                            .setAddress("127.0.0.1:1"));
        }
        return entry.build();
    }

    private RaftRpcRequestProto header(String sender) {
        RaftRpcRequestProto.Builder header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender))
                .setReplyId(division.getId().toByteString());
        header.getRaftGroupIdBuilder().setId(division.getMemberId().getGroupId().toByteString());
        return header.build();
    }
}
