package org.ftqueue.shell.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ServiceUnitTest {
    private static final Path UNIT = Path.of("../conf/systemd/ftq@.service");

    @Test
    void isThatOfTheDistributionWithThePathsAndTheUserOfThePackage() throws IOException {
        assertThat(ServiceUnit.ofPackage(Files.readString(UNIT)))
                .startsWith("[Unit]\n")
                .contains(
                        "\nExecStart=/usr/bin/ftq node start --config /etc/ftqueue/cluster.yaml --id %i ",
                        "\nUser=ftqueue\n")
                .doesNotContain("DynamicUser", "/usr/local");
    }

    @Test
    void aUnitThatItDoesNotKnowFailsTheBuild() throws IOException {
        String changed = Files.readString(UNIT).replace("/usr/local/", "/opt/");

        assertThatThrownBy(() -> ServiceUnit.ofPackage(changed)).hasMessageContaining("/usr/local/ftqueue/");
    }
}
