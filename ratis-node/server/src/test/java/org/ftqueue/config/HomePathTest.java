package org.ftqueue.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HomePathTest {

    @ParameterizedTest
    @CsvSource({
        "~, /srv/me",
        "~/, /srv/me",
        "~/queues/a, /srv/me/queues/a",
        "~me/queues, ~me/queues",
        "queues/~, queues/~",
        "./~, ./~",
        "~$letter.docx, ~$letter.docx",
        "/srv/~, /srv/~"
    })
    void onlyATildeOfItsOwnAtTheBeginningIsTheHomeDirectory(String text, String path) {
        assertThat(HomePath.of(text, Map.of("HOME", "/srv/me"))).isEqualTo(Path.of(path));
    }

    @Test
    void withoutTheVariableTheSystemKnowsIt() {
        assertThat(HomePath.of("~", Map.of())).isEqualTo(Path.of(System.getProperty("user.home")));
    }

    @Test
    void theDataOfACluster(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("cluster.yaml"), """
                cluster: office
                data: ~/queues
                nodes:
                  - {id: n1, raft: 7101, binary: 7201}
                """);
        assertThat(ClusterConfigFile.read(file).data()).isEqualTo(HomePath.of("~/queues", System.getenv()));
    }
}
