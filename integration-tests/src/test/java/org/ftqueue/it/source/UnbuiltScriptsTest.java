package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script that needs a build says how to get it. */
class UnbuiltScriptsTest {
    @TempDir
    Path clone;

    @Test
    void inAFreshClone() throws IOException, InterruptedException {
        assertThat(refusal()).startsWith("nothing is built; run: mvn");
    }

    @Test
    void afterABuildWithoutTests() throws IOException, InterruptedException {
        Files.createDirectories(clone.resolve("integration-tests/target/classes"));
        Files.createDirectories(clone.resolve("shell/target/ftqueue-1/lib"));
        Files.createFile(clone.resolve("shell/target/ftqueue-1.built"));
        assertThat(refusal()).startsWith("the tests are not compiled; run: mvn");
    }

    private String refusal() throws IOException, InterruptedException {
        Path scripts = Files.createDirectories(clone.resolve("integration-tests"));
        for (String name : List.of("simulate", "built.sh")) {
            Files.copy(Path.of(name), scripts.resolve(name));
        }
        Process process = new ProcessBuilder("bash", scripts.resolve("simulate").toString()).start();
        String error = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isEqualTo(7);
        return error;
    }
}
