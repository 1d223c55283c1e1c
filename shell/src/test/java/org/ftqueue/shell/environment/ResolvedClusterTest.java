package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client finds the addresses that ftq found, whatever syntax the file has. */
class ResolvedClusterTest {
    private static final String ANCHORS = """
            cluster: anchors
            data: data
            nodes:
              - {id: n1, host: &h 127.0.0.2, raft: 7101, binary: 7201}
              - {id: n2, host: *h, raft: 7102, binary: 7202}
            """;

    @TempDir
    private Path home;

    @Test
    void anchorsAreResolvedUntilTheFileChanges() throws IOException {
        use("a", ClusterChoice.FILE, ANCHORS);
        assertThat(found()).hasToString("[127.0.0.2:7201, 127.0.0.2:7202]");

        Files.writeString(home.resolve("a").resolve(ClusterChoice.FILE), ANCHORS.replace("0.2", "0.3"));
        assertThatThrownBy(this::found).hasMessageContaining("run 'ftq use " + home.resolve("a") + "'");
    }

    @Test
    void theClusterThatBecomesCurrentAgainIsResolved() throws IOException {
        ClusterPlace first = use("a", ClusterChoice.FILE, ANCHORS);
        ClusterPlace second = use("b", ClusterChoice.FILE, ANCHORS.replace("0.2", "0.3"));
        state().replaceCurrent(second, Optional.of(first));
        assertThat(found()).hasToString("[127.0.0.2:7201, 127.0.0.2:7202]");
    }

    @Test
    void aGroupIsResolved() throws IOException {
        use("g", "group.yaml", Files.readString(Path.of("../conf/sequencer-3.yaml")));
        String address =
                GroupConfigFile.read(home.resolve("g").resolve("group.yaml")).address();
        assertThat(found()).isEqualTo(NodeAddress.parseList(address));
    }

    private ClusterPlace use(String directory, String file, String text) throws IOException {
        Path path = Files.createDirectories(home.resolve(directory));
        Files.writeString(path.resolve(file), text);
        Files.writeString(path.resolve(ClusterChoice.FOUNDED_FILE), "");
        ClusterPlace place = ClusterPlace.of(path);
        state().makeCurrent(place, directory);
        return place;
    }

    private StateDirectory state() {
        return new StateDirectory(home.resolve("ftqueue"));
    }

    private List<NodeAddress> found() {
        return ClientOptions.fromEnvironment(Map.of("XDG_STATE_HOME", home.toString()))
                .nodes();
    }
}
