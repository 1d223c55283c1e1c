package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.node.ThreeNodes.N1;
import static org.ftqueue.node.ThreeNodes.N2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.internal.cluster.NodeLevels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Node n1 starts beside a member n2 of another release, in a cluster at level 1. */
@Timeout(Waits.TEST_SECONDS)
class OlderMembersTest {
    private static final String REMEDY =
            ", and a rolling upgrade needs 0.10.0 or newer; stop all nodes, start the new version on each, then run 'ftq cluster upgrade'";

    @TempDir
    Path data;

    private ThreeNodes cluster;
    private ClusterConfig config;
    private NodeIdentity identity;
    private PosingNode member;

    @BeforeEach
    void configure() {
        cluster = new ThreeNodes(data, 1000);
        config = cluster.config();
        identity = NodeIdentity.founder(config.name(), N1, config.nodes());
    }

    @AfterEach
    void stop() {
        cluster.close();
        member.close();
    }

    private void runMember(String clusterName, Level newest) throws IOException {
        List<Member> members = config.nodes().stream()
                .map(node -> new Member(node.id(), 1, node.endpoints()))
                .toList();
        NodeInfo answer = new NodeInfo(
                N2,
                clusterName,
                Optional.empty(),
                new NodeLevels(Level.FIRST, newest),
                new Membership(identity.group(), 0, false, members));
        member = new PosingNode(config.node(N2).orElseThrow(), Optional.empty(), answer);
    }

    /** Leaves the directory of a node that has run before. */
    private void runAndStop() throws IOException {
        identity.write(Files.createDirectories(config.dataOf(N1)));
        cluster.start(N1, StartMode.REFUSE);
        cluster.stop(N1);
    }

    private Map<Path, String> storedFiles() throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(config.dataOf(N1))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, HexFormat.of().formatHex(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @ParameterizedTest
    @CsvSource({"1, 0.1.0", "7, 0.7.0 or 0.8.0", "8, 0.9.0"})
    void anOlderMemberRefusesTheStartAndTheDirectoryStays(int newest, String version) throws IOException {
        runAndStop();
        Map<Path, String> before = storedFiles();
        runMember(config.name(), Level.KNOWN.get(newest - 1));

        assertThatThrownBy(() -> cluster.start(N1, StartMode.REFUSE))
                .isInstanceOf(NodeStartException.class)
                .hasMessage("n2 runs FTQueue " + version + REMEDY);
        assertThat(storedFiles()).isEqualTo(before);
    }

    @ParameterizedTest
    @EnumSource(names = {"BOOTSTRAP", "JOIN"})
    void anEmptyNodeIsRefusedToo(StartMode mode) throws IOException {
        runMember(config.name(), Level.FIFTH);

        assertThatThrownBy(() -> cluster.start(N1, mode)).hasMessage("n2 runs FTQueue 0.5.0" + REMEDY);
        assertThat(NodeIdentity.find(config.dataOf(N1), config.name(), N1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"test, 9", "another, 5"})
    void thePreviousReleaseOrAnotherClusterRefusesNoStart(String clusterName, int newest) throws IOException {
        runAndStop();
        runMember(clusterName, Level.KNOWN.get(newest - 1));

        cluster.start(N1, StartMode.REFUSE);

        assertThat(cluster.status(N1).id()).isEqualTo(N1);
    }
}
