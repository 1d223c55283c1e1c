package org.ftqueue.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SqsConfigTest {
    private static final String NODES = "cluster: c\nnodes:\n  - {id: n1, raft: 1, binary: 2%s}\n";

    private static ClusterConfig parse(String yaml) {
        return ClusterConfigFile.parse("file", yaml, Path.of("/conf"), Overrides.NONE)
                .config();
    }

    @Test
    void portRegionAndUrlAreReadAndWrittenBack() {
        ClusterConfig config =
                parse(NODES.formatted(", sqs: 3") + "sqs: {region: eu-west-1, url: 'https://q.example:8443/'}");

        assertThat(config.nodes().get(0).sqsAddress()).contains("127.0.0.1:3");
        assertThat(config.sqs()).isEqualTo(new SqsConfig("eu-west-1", Optional.of("https://q.example:8443")));
        assertThat(parse(ClusterConfigFile.write(config))).isEqualTo(config);
    }

    @Test
    void aFileWithoutSqsHasNoSqsKeys() {
        assertThat(ClusterConfigFile.write(parse(NODES.formatted("")))).doesNotContain("sqs");
    }

    @Test
    void invalidValuesAreRefused() {
        assertThatThrownBy(() -> parse(NODES.formatted(", sqs: 2"))).hasMessageContaining("already used by n1");
        assertThatThrownBy(() -> parse(NODES.formatted("") + "sqs: {url: q.example}"))
                .hasMessageContaining("https://");
        assertThatThrownBy(() -> SqsConfig.parse("a:b", Optional.empty())).hasMessageStartingWith("the region must be");
    }
}
