package org.ftqueue.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Sources;
import org.ftqueue.tls.AccessKey;
import org.junit.jupiter.api.Test;

class ChildProcessesTest {
    private static final Pattern STARTS_A_PROGRAM =
            Pattern.compile("new ProcessBuilder|ProcessBuilder::new|\\.exec\\(");

    @Test
    void keysAndPasswordsAreSecretsAndAddressesAndCertificateFilesAreNot() {
        Map<String, String> variables = Map.of(
                "FTQ_ACCESS_KEY", "worker.key",
                "FTQ_PASSWORD", "open sesame",
                "FTQ_DATABASE_URL", "mysql://shop:sesame@db/shop",
                "FTQ_TLS_KEY", "-----BEGIN EC PRIVATE KEY-----\nAAAA\n-----END EC PRIVATE KEY-----",
                "FTQ_MISTYPED", AccessKey.PREFIX + "0123",
                "FTQ_CERTIFICATE", "ca.crt",
                "FTQ_CONNECT", "127.0.0.1:7201",
                "DEPLOY_KEY", "-----BEGIN PRIVATE KEY-----");

        assertThat(ChildProcesses.secrets(variables))
                .containsOnlyKeys("FTQ_ACCESS_KEY", "FTQ_PASSWORD", "FTQ_DATABASE_URL", "FTQ_TLS_KEY", "FTQ_MISTYPED");
    }

    @Test
    void noOtherClassOfTheProductStartsAProgram() throws IOException {
        List<String> starting = new ArrayList<>();
        for (Path module : Sources.productModules()) {
            try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (STARTS_A_PROGRAM.matcher(Files.readString(file)).find()) {
                        starting.add(file.getFileName().toString());
                    }
                }
            }
        }

        assertThat(starting).containsExactly("ChildProcesses.java");
    }
}
