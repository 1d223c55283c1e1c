package org.ftqueue.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LibraryVersionsTest {
    @Test
    void theClientHasTheVersionOfThePom() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml")))
                .contains("<version>" + LibraryVersions.ofClient().orElseThrow() + "</version>");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftqueue-outbox", "ftqueue-spring-boot-starter", "ftqueue-test"})
    void anotherVersionIsRefusedWithBothNames(String library, @TempDir Path classes) throws IOException {
        add(classes, "ftqueue-client", "1.2.0");
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, null)) {
            assertThatCode(() -> LibraryVersions.requireOne(loader)).doesNotThrowAnyException();
            add(classes, library, "1.2.0");
            assertThatCode(() -> LibraryVersions.requireOne(loader)).doesNotThrowAnyException();
            add(classes, library, "1.2.1");
            assertThatIllegalStateException()
                    .isThrownBy(() -> LibraryVersions.requireOne(loader))
                    .withMessage("ftqueue-client has version 1.2.0, but " + library
                            + " has version 1.2.1; give all dependencies of the group org.ftqueue the same version");
        }
    }

    private static void add(Path classes, String artifact, String version) throws IOException {
        Path directory = Files.createDirectories(classes.resolve("META-INF/maven/org.ftqueue/" + artifact));
        Files.writeString(directory.resolve("pom.properties"), "version=" + version);
    }
}
