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
    private static final String MINE = ".local/state/ftqueue/contexts/mine.context";

    @TempDir
    private Path home;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(home.resolve(file).getParent());
        Files.writeString(home.resolve(file), text);
    }

    private List<NodeAddress> find(String variable, String value) {
        return ClusterDiscovery.find(Map.of("HOME", home.toString(), variable, value));
    }

    private List<NodeAddress> current() {
        return find("FTQ_CERTIFICATE", "of-another-cluster.pem");
    }

    private void startLocalCluster() throws IOException {
        write(CURRENT, "mine\n");
        write(MINE, Files.readString(Path.of("src/test/resources/format-1-local.context")));
    }

    @Test
    void theVariablesComeBeforeTheCurrentContext() throws IOException {
        startLocalCluster();

        assertThat(find("FTQ_CONNECT", "127.0.0.1:2, 127.0.0.1:3")).hasToString("[127.0.0.1:2, 127.0.0.1:3]");
        for (String variable : List.of("FTQ_CONNECT", "FTQ_CONTEXT")) {
            assertThatThrownBy(() -> find(variable, " ")).hasMessageContaining(variable + " is empty");
        }
        assertThat(ClusterDiscovery.find(Map.of("FTQ_CONNECT", "h:1", "FTQ_CONTEXT", "")))
                .hasToString("[h:1]");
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

    @Test
    void onlyALocalContextIsFollowedWithoutItsNameAndOnlyItsClusterWillDo() throws IOException {
        startLocalCluster();
        assertThat(current())
                .hasToString("[127.0.0.1:7201, 127.0.0.1:7202]")
                .allSatisfy(node -> assertThat(node.clusterId()).contains(new UUID(1, 2)));

        write(MINE, "ftq-context: 1\naddresses: h:1\n");
        assertThatThrownBy(this::current)
                .hasMessageContaining("only one that 'ftq local' has started; set FTQ_CONTEXT");
        assertThat(find("FTQ_CONTEXT", "mine")).hasToString("[h:1]");
        assertThatThrownBy(() -> find("FTQ_CONTEXT", "prod")).hasMessageContaining("'prod' is neither a file nor");

        write(CURRENT, home + "\n");
        assertThatThrownBy(this::current).hasMessageContaining("run 'ftq use' of 0.11.0 once");
    }

    @Test
    void mistakesAreNamedWithoutSecrets() throws IOException {
        String secret = "1".repeat(64);
        assertThatThrownBy(this::current).hasMessageContaining("ftq local start");
        assertThatThrownBy(() -> find("FTQ_CONNECT", "ftqkey_00000000_" + secret))
                .hasMessageContaining("not an address")
                .hasMessageNotContaining(secret);
        assertThatThrownBy(() -> find("FTQ_CONTEXT", "ftquser_" + secret)).hasMessageNotContaining(secret);
        assertThatThrownBy(() -> find("FTQ_CONTEXT", "ftqkey_00000000_" + secret))
                .hasMessageNotContaining(secret);
        assertThatThrownBy(() -> ClusterDiscovery.find(Map.of("FTQ_CONNECT", "h:1", "FTQ_ACCESS_KEY", secret)))
                .hasMessageContaining("TLS needs");
    }
}
