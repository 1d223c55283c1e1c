package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.ordering.raft.rpc.PlayedPeers.entry;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.ftqueue.Slow;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.ordering.raft.rpc.PlayedPeers;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node fsyncs the directory of its term and vote before others rely on them. The flight recorder counts the fsyncs. */
@Timeout(Waits.TEST_SECONDS)
@Slow
class DurableVoteTest {
    @TempDir
    Path directory;

    private final List<NodeConfig> nodes = List.of(TestServer.node("n1"), TestServer.node("n2"));
    private final Recording recording = new Recording();

    @BeforeEach
    void record() {
        recording.enable("jdk.FileForce").withoutThreshold();
        recording.start();
    }

    @AfterEach
    void stop() {
        recording.close();
    }

    @Test
    void aVoterSyncsBeforeItAnswers() throws Exception {
        try (TestServer voter = start(0, false, TestServer.NEVER_MILLIS)) {
            assertThat(new PlayedPeers(voter.division(), true).vote("n2", 1, TermIndex.valueOf(1, 0)))
                    .isTrue();

            assertThat(directorySyncs(voter)).isEqualTo(1);
        }
    }

    @Test
    void aFollowerSyncsBeforeItsFirstAcknowledgementInEachTerm() throws Exception {
        try (TestServer follower = start(0, false, TestServer.NEVER_MILLIS)) {
            PlayedPeers peers = new PlayedPeers(follower.division(), true);
            peers.append("n2", 1, null, entry(1, 0)).get();
            peers.append("n2", 1, TermIndex.valueOf(1, 0), entry(1, 1)).get();
            peers.append("n2", 2, TermIndex.valueOf(1, 1), entry(2, 2)).get();

            assertThat(directorySyncs(follower)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCandidateSyncsItsOwnVote(boolean throughGrpc) throws Exception {
        try (TestServer voter = start(1, throughGrpc, TestServer.NEVER_MILLIS);
                TestServer candidate = start(0, throughGrpc, TestServer.SOON_MILLIS)) {
            candidate.awaitLeading();

            assertThat(directorySyncs(candidate)).isEqualTo(1);
            assertThat(directorySyncs(voter))
                    .as("its vote, and its first acknowledgement")
                    .isEqualTo(2);
        }
    }

    private TestServer start(int node, boolean throughGrpc, int firstElectionMillis) throws IOException {
        NodeConfig self = nodes.get(node);
        return TestServer.start(
                TestServer.patient(1, throughGrpc),
                self,
                nodes,
                directory.resolve(self.id().value()),
                new BaseStateMachine(),
                firstElectionMillis);
    }

    private long directorySyncs(TestServer server) throws IOException {
        String current = server.division()
                .getRaftStorage()
                .getStorageDir()
                .getCurrentDir()
                .getPath();
        Path events = directory.resolve("events.jfr");
        recording.dump(events);
        return RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.hasField("path") && current.equals(event.getString("path")))
                .count();
    }
}
