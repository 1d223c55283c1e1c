package org.ftqueue.internal.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterDiscoveryTest {
    private static final String CURRENT = ".local/state/ftqueue/current";

    @TempDir
    private Path home;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text);
    }

    private List<NodeAddress> find(String variable, String value) {
        return ClusterDiscovery.find(Map.of("HOME", home.toString(), variable, value));
    }

    private void startLocalCluster() throws IOException {
        write(CURRENT, home + "\n");
        write("founded", "");
    }

    @Test
    void theVariablesComeBeforeTheCurrentContext() throws IOException {
        startLocalCluster();
        write("cluster.yaml", "nodes:\n  - {id: n1, binary: 1}\n");
        assertThat(find("FTQ_CONNECT", "127.0.0.1:2, 127.0.0.1:3")).hasToString("[127.0.0.1:2, 127.0.0.1:3]");
        assertThat(find("FTQ_CONNECT", " ")).hasToString("[127.0.0.1:1]");
        ContextFileTest.assertIsTheFixture(find("FTQ_CONTEXT", Files.readString(ContextFileTest.FIXTURE)));
        assertThatThrownBy(() -> ClusterDiscovery.find(Map.of("FTQ_CONNECT", "h:1", "FTQ_CONTEXT", "prod")))
                .hasMessageContaining("both FTQ_CONNECT and FTQ_CONTEXT");
    }

    @Test
    void aContextGivesTheIdentityWhateverOtherVariablesSay() {
        String file = ContextFileTest.FIXTURE.toString();
        ContextFileTest.assertIsTheFixture(ClusterDiscovery.find(
                Map.of("HOME", home.toString(), "FTQ_CONTEXT", file, "FTQ_CERTIFICATE", "other.pem")));
        ContextFileTest.assertIsTheFixture(ClientOptions.ofContext(file).nodes());
    }

    /** The addresses are what ftq 0.9.0 stored. */
    @Test
    void onlyALocalContextIsFollowedWithoutItsName() throws IOException {
        write("cluster.yaml", "nodes:\n  - {id: n1, binary: 1}\n");
        for (String current : List.of("prod", "127.0.0.1:1", home.toString())) {
            write(CURRENT, current + "\n");
            assertThatThrownBy(() -> find("FTQ_CONNECT", "")).hasMessageContaining("set FTQ_CONTEXT");
        }
        write(".local/state/ftqueue/clusters", "mine\t" + home + "\n");
        assertThat(find("FTQ_CONTEXT", "mine")).hasToString("[127.0.0.1:1]");
        assertThatThrownBy(() -> find("FTQ_CONTEXT", "prod")).hasMessageContaining("'prod' is neither a file nor");
    }

    @Test
    void aLocalClusterIsKnownByItsIdAlsoInAnEditedFile() throws IOException {
        UUID id = new UUID(1, 2);
        startLocalCluster();
        write("ann's data/n1/node.json", "{\"clusterId\": \"" + id + "\"}");
        write("cluster.yaml", "\uFEFF" + """
                data: 'ann''s data'
                nodes:
                  - {id: n1, host: "::1", raft: 1, binary: 2}
                # - {id: n2, binary: 4}
                  - id: n3
                    binary: 6 # for clients
                """.replace("\n", "\r\n"));
        assertThat(find("FTQ_CERTIFICATE", "of-another-cluster.pem"))
                .hasToString("[[::1]:2, 127.0.0.1:6]")
                .allSatisfy(node -> assertThat(node.clusterId()).contains(id));
    }

    @Test
    void aFileThatFtqHasNotResolvedIsReadRightlyOrRefused() throws IOException {
        startLocalCluster();
        List<String> cases = List.of(Files.readString(Path.of("src/test/resources/cluster-files.txt"))
                .split("\n== "));
        assertThat(cases.subList(1, cases.size())).isNotEmpty().allSatisfy(each -> {
            String[] expectedAndText = each.split("\n", 2);
            write("cluster.yaml", expectedAndText[1]);
            if (expectedAndText[0].equals("refused")) {
                assertThatThrownBy(() -> find("FTQ_CONNECT", "")).hasMessageContaining("run 'ftq use ");
            } else {
                assertThat(NodeAddress.join(find("FTQ_CONNECT", ""))).isEqualTo(expectedAndText[0].replace(",", ", "));
            }
        });
    }

    @Test
    void mistakesAreNamedWithoutSecrets() throws IOException {
        String secret = "1".repeat(64);
        assertThatThrownBy(() -> find("FTQ_CONNECT", "")).hasMessageContaining("ftq local start");
        assertThatThrownBy(() -> find("FTQ_CONNECT", "ftqkey_00000000_" + secret))
                .hasMessageContaining("not an address")
                .hasMessageNotContaining(secret);
        startLocalCluster();
        assertThatThrownBy(() -> find("FTQ_CONNECT", "")).hasMessageContaining("has no nodes");
        assertThatThrownBy(() -> find("FTQ_CONTEXT", "ftqkey_00000000_" + secret))
                .hasMessageNotContaining(secret);
        assertThatThrownBy(() -> ClusterDiscovery.find(Map.of("FTQ_CONNECT", "h:1", "FTQ_ACCESS_KEY", secret)))
                .hasMessageContaining("TLS needs");
    }
}
