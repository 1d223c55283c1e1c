package org.ftqueue.ordering.raft;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RatisVersionTest {
    @TempDir
    Path classPath;

    @Test
    void acceptsTheVersionOfThisBuild() {
        assertThatCode(() -> RatisVersion.require(RaftServer.class.getClassLoader()))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ratis-common", "ratis-server", "ratis-grpc"})
    void refusesOneJarOfAnotherVersion(String other) throws IOException {
        for (String artifact : List.of("ratis-common", "ratis-server", "ratis-grpc")) {
            Path directory = Files.createDirectories(classPath.resolve("META-INF/maven/org.apache.ratis/" + artifact));
            Files.writeString(
                    directory.resolve("pom.properties"), "version=" + (artifact.equals(other) ? "3.3.1" : "3.3.0"));
        }

        assertRefused("the version of " + other + " is 3.3.1");
    }

    @Test
    void refusesJarsThatNameNoVersion() throws IOException {
        assertRefused("the version of ratis-common is unknown");
    }

    private void assertRefused(String cause) throws IOException {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classPath.toUri().toURL()}, null)) {
            assertThatThrownBy(() -> RatisVersion.require(loader))
                    .isInstanceOf(IOException.class)
                    .hasMessage(
                            cause
                                    + ", but this node runs only on Apache Ratis 3.3.0: put the jars of that version on the class path");
        }
    }
}
